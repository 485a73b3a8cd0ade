// Masks passwords, keys and tokens in a document's text. It's only a safety net: it goes by their shape, or by the label before them.
//
// Every repeat is bounded or consumes what it has read, so the time is linear in the text's length.

/** It looks like a placeholder, so nobody runs the command as it is, and masking twice changes nothing. */
export const MASK = '<masked-secret>'

/** How a label ends. The name of a secret or a token often follows its label, so those values have to look random too. */
const PASSWORD_LABELS = ['password', 'passwd', 'passphrase', 'pwd', '_pass', '_pw', 'requirepass']
const KEY_KINDS = 'api app access secret private account signing encryption client routing license'.split(' ')
const TOKEN_LABELS = [
  'secret',
  'token',
  'bearer',
  'key_base',
  'key-data',
  'authorization: basic',
  ...KEY_KINDS.map((kind) => `${kind}[ _-]?key`),
]

/** What the keys of well-known clouds, code hosts, chat apps and model providers start with, and a JSON Web Token. */
const KEY_PREFIXES = [
  'AIza',
  'gh[pousr]_',
  'github_pat_',
  'glpat-',
  'hv[sb]\\.',
  'xox[abeprs]-',
  'xapp-',
  'nines_pat_',
  '[rs]k_(?:live|test)_',
  'npm_',
  'pypi-',
  'glsa_',
  'dop_v1_',
  'shpat_',
  'SG\\.',
  'sk-',
  'eyJ',
]

/** Values that stand for a secret, or say that there's none. */
const STAND_INS = new Set(
  `password pass passwd pwd secret token string str redacted hidden mysecretpassword
  true false yes no none null nil n/a required optional unchanged
  vault 1password bitwarden lastpass keepass`.split(/\s+/),
)
const STAND_IN_PARTS = [
  'your_',
  'your-',
  'your ',
  'yourpass',
  'example',
  'placeholder',
  'xxxx',
  '***',
  '...',
  '…',
  '://',
  'arn:',
]
/** A variable, a template, a path, a flag, A_NAME, an expression such as var.db_password or read(), or no word at all. */
const REFERENCE =
  /^(?:[$<{[(%\\]|[.~]*\/|--?[a-z]|![A-Z][a-z]+$|[A-Z]+(?:_[A-Z\d]+)*$|\*?[a-z_]+_password$|[a-z_]+(?:\.[a-zA-Z_][\w-]*)+$|[\w.]+[([](?:.*[)\]])?$|\W*$)/

function isPlaceholder(value: string): boolean {
  const lower = value.toLowerCase()
  return STAND_INS.has(lower) || STAND_IN_PARTS.some((part) => lower.includes(part)) || REFERENCE.test(value)
}

const isMadeUp = (key: string): boolean => /example|x{8}/i.test(key)
const isMixed = (value: string): boolean => /\d/.test(value) && /[a-z]/i.test(value)
const hasBothCases = (value: string): boolean => /[a-z]/.test(value) && /[A-Z]/.test(value)

/** A name such as tls-cert-2024 has no long run of letters and digits, and no capitals. */
const looksRandom = (value: string): boolean =>
  (value.length >= 8 && isMixed(value) && hasBothCases(value)) ||
  (value.match(/[a-z\d]{12,}/gi) ?? []).some((run) => isMixed(run) || /(?:[a-z][A-Z].*){5}/.test(run.slice(0, 60))) ||
  /^[\da-f-]{32,}$/.test(value)

/** A key may start with a slash or a capital, as a path or a variable does. */
const isLongKey = (value: string): boolean =>
  /^[a-z\d+/]{40,}=*$/i.test(value) && isMixed(value) && hasBothCases(value)

/** What a label is for, as in DB_PASSWORD_PROD, "Password (staging):" or "the password for the prod db is". */
const QUALIFIER =
  /(?:(?:_(?:prod|production|staging|dev|test)| \([\w -]{1,30}\)| (?:for|of|to|on)(?: [\w.@'’/-]{1,40}){1,5}?)(?=["'*`]{0,3} ?[:=]| (?:is|was)\b))?/
const SEPARATOR =
  /(?<separator>["'*`]{0,3}(?:[ \t]{0,40}(?:=>|:?=|[:|])|[ \t](?:is|was)(?: now| still)?:?[ \t]|[ \t])(?:\*\*[ \t])?[ \t\u00a0]{0,40})/
/** A quote before a space closes a string, as in: read -p "Password: " answer. */
const VALUE =
  /(?:(?<quote>["'`])(?![),;]?\s)(?<quoted>[^"'`\n]{1,4000})(?=\k<quote>)|(?<bare>(?:(?![&;,]\w{1,30}=)[^\s"'`]){1,4000}))/
/** As a word of its own, so not in "bypass:" or "first-pass:". */
const PASS = /(?<![\w-])pass(?=["'*`]{0,3} ?[:=])/
/** Chat's short form. */
const PW = /\bpw\b/
const LABELS = [...PASSWORD_LABELS, PASS.source, PW.source, ...TOKEN_LABELS].join('|')
/** Its value is read apart, since that may be another label, as in "the secret password: …". */
const LABEL = new RegExp(`(?<label>${LABELS})(?=(?<qualifier>${QUALIFIER.source})${SEPARATOR.source})`, 'gi')
const VALUE_HERE = new RegExp(VALUE.source, 'y')
/** After these a label is something else: part of an ARN, $PWD, 1Password, or a flag that takes no value. */
const NO_LABEL = /(?:\barn:\S*|\$|\b1|--(?:no|ask)-[\w-]*)$/

interface Labelled {
  readonly label: string
  readonly separator: string
  readonly value: string
  readonly isQuoted: boolean
  /** It's in quotes or ends its line, so it isn't the first word of a sentence. */
  readonly standsAlone: boolean
}

/** For a place that may just as well hold a word or a count. */
const looksLikePassword = (value: string): boolean =>
  value.length >= 6 && /[a-z]/i.test(value) && /[\d!@#$%^&]/.test(value) && !/\s/.test(value)

/** What stands before "pass:" in a login or a setting, as opposed to "second pass:". */
const BEFORE_PASS =
  /(?:^[ \t]*(?:- )?|[,;{|/(?&] ?|-pass\w{0,4} |export |\b(?:user\w{0,4}|login)\W{1,5}\S+ +)["'*`]{0,3}$/i

function isLabel(before: string, label: string, separator: string): boolean {
  const isPipe = separator.includes('|') && !before.trimStart().startsWith('|')
  if (isPipe || NO_LABEL.test(before)) return false
  const isTestResult = label === 'PASS' && separator.startsWith(':')
  return label.toLowerCase() !== 'pass' || (BEFORE_PASS.test(before) && !isTestResult)
}

/** A passphrase, a long number, or a word with a symbol inside. No sentence about a password goes on like that. */
const UNLIKE_PROSE = /^\w{3,}(?:[-_]\w{3,}){2,}$|^\d{6,}$|\w[!#$%^&*]\w/

function isSecret({ label, separator, value, isQuoted, standsAlone }: Labelled): boolean {
  if (isLongKey(value) && !isMadeUp(value)) return true
  if (isPlaceholder(value)) return false
  const isAssigned = /[:=]/.test(separator)
  // "Pass" is an everyday word too, so its value has to look the part.
  if (label === 'pass') return looksLikePassword(value) || (standsAlone && /^[a-z]{8,}$/i.test(value))
  if (label === 'pw' || PASSWORD_LABELS.includes(label)) {
    if (separator.includes('=') || (isAssigned && standsAlone)) return true
    // "The password is wrong" is prose, so here the value needs quotes or a look that no word has.
    if (/:|is|was/i.test(separator) && (isQuoted || UNLIKE_PROSE.test(value))) return true
    return isMixed(value) && value.length >= 6 && (separator.trim() !== '' || looksRandom(value))
  }
  if (label === 'bearer' || label.endsWith('basic'))
    return looksRandom(value) || (isMixed(value) && value.length >= 8)
  // In "revoke token 5f3a9c1e77b2d" it's an id.
  return looksRandom(value) && (separator.trim() !== '' || hasBothCases(value))
}

/** Masks the values that follow a label, as in "password: hunter2" or "API_KEY=…". */
function maskLabelled(text: string): string {
  let masked = ''
  let from = 0
  let readUntil = 0
  for (const { index, groups: { label = '', qualifier = '', separator = '' } = {} } of text.matchAll(LABEL)) {
    const start = index + label.length + qualifier.length + separator.length
    const before = text.slice(Math.max(0, index - 80), index).replace(/^.*\n/s, '')
    if (start < readUntil || !isLabel(before, label, separator)) continue
    VALUE_HERE.lastIndex = start
    const { quote = '', quoted, bare = '' } = VALUE_HERE.exec(text)?.groups ?? {}
    const value = quoted ?? bare.replace(bare.includes('(') ? /[.,;|]$/ : /[.,;)|]{1,2}$/, '')
    const end = start + quote.length + value.length
    // Backticks after "=" are a shell command that fetches the secret, and not the secret itself.
    const isCommand = quote === '`' && separator === '=' && value.includes(' ')
    if (isCommand) continue
    const isFlag = /--[\w-]*$/.test(before)
    const standsAlone = quote !== '' || /^[ \t]*(?:\r?\n|$|#)/.test(text.slice(end, end + 40))
    const name = /authorization: $/i.test(before) ? 'bearer' : label.toLowerCase()
    // "--password hunter2" assigns its value just as "password=hunter2" does.
    const labelled = { label: name, separator: isFlag && isMixed(value) ? '=' : separator, value }
    const isMasked = isSecret({ ...labelled, isQuoted: quote !== '', standsAlone })
    if (isMasked) {
      masked += text.slice(from, start + quote.length) + MASK
      from = end
    }
    // A long value isn't read again for each label inside it.
    if (isMasked || value.length > 100) readUntil = end
  }
  return masked + text.slice(from)
}

/** From its first line to its last, or as far as its lines go if it was cut off. */
const PRIVATE_KEY =
  /(PRIVATE KEY(?: BLOCK)?-{5})((?:(?!-{5})[\s\S]){1,15000}(?=-{5}END)|(?:\s{1,40}[\w+/=]{20,4000}){1,200})/g
/** A password may have a slash in it, but what starts like a port and goes on with one is a path. */
const IN_ADDRESS = /(:\/\/[^\s:/@]{0,100}:)([^\s/?"'`]{1,200}|(?!\d*\/|port\/)[\w+/=]{8,200})(?=@[\w[$<{])/g
/** In SQL and in XML. */
const IN_STATEMENT =
  /(\b(?:IDENTIFIED BY|(?:WITH|LOGIN|ENCRYPTED) PASSWORD) '|<password>(?=[^<\n]{1,200}<\/))([^'<\s]{1,200})/gi
/** Whoever has a webhook's address can post with it. */
const WEBHOOK = /(\/(?:services\/T\w{1,20}\/B\w{1,20}|webhooks\/\d{1,30})\/)([\w-]{20,200})/g
/** A webhook's signing secret may be in base64. */
const SIGNING_SECRET = /\bwhsec_[\w+/-]{16,200}={0,2}/g
const AFTER_USER = /( (?:-u|--user) ["']?[\w.@-]{1,100}:)([^\s"'`]{1,200})/g
/** The secret key follows its id in the file that AWS hands out. */
const AWS_KEY = /\bA[KS]IA[A-Z\d]{16}\b(?:[\s,:|]{1,5}[\w+/]{40}(?![\w+/=]))?/g
const PREFIXED_KEY = new RegExp(`(?<![\\w.-])(?:${KEY_PREFIXES.join('|')})[\\w-]{20,}(?:\\.[\\w-]{10,}){0,2}`, 'g')

/** The rest of a command, which may go on over several lines. */
const ARGUMENTS = /(?=\s)(?:[^\n|;&`]|(?<=\\)\n){0,300}?/.source
const FLAG_VALUE = /(?:'([^'\n]{1,200})'|"([^"\n]{1,200})"|([^\s"'`;|)]{1,200}))/.source
const APART = /(?: {1,9}(?:\\\n\s{0,40})?|=)/.source

/** The flags after which each tool takes a password. `gap` stands before the password, and `between` before the flag. */
const PASSWORD_FLAGS: readonly { tools: string; flags: string; gap?: string; between?: string }[] = [
  // A word after "-p " is the database.
  { tools: '(?:mysql|mariadb)[a-z-]{0,12}', flags: '-p', gap: '' },
  // After its own options, -p is the port of ssh.
  { tools: 'sshpass', flags: '-p', gap: ' {0,9}', between: '(?: -v)? {0,8}' },
  { tools: '(?:redis|valkey|keydb)-(?:cli|benchmark)', flags: '-a|--pass' },
  { tools: '(?:docker|podman|nerdctl|buildah|skopeo|oras|registry|oc|az|acr|cf) login', flags: '-p|--password' },
  { tools: '(?:docker|podman) login', flags: '-p', gap: '' },
  {
    tools: 'mongo(?:sh|dump|restore|export|import|stat|top)|cqlsh|rabbitmqadmin|cypher-shell',
    flags: '-p|--password',
  },
  // Without a user, it's rather the name of a container.
  { tools: 'mongo(?=.{0,300} --?u)', flags: '-p|--password' },
  { tools: 'sqlcmd|bcp|ipmitool|mosquitto_[ps]ub', flags: '-P', gap: ' {0,9}' },
  { tools: 'ldap(?:search|add|modify|delete|passwd|whoami)', flags: '-w' },
  { tools: 'influx', flags: '-password' },
  { tools: 'nodetool', flags: '-pw' },
  { tools: 'keytool', flags: '-storepass' },
  { tools: 'keytool', flags: '-keypass' },
]
const AFTER_FLAG = PASSWORD_FLAGS.map(
  ({ tools, flags, gap = APART, between = ARGUMENTS }) =>
    new RegExp(`((?<![\\w-])(?:${tools})${between}\\s(?:${flags})${gap})${FLAG_VALUE}`, 'g'),
)
/** Each of those patterns tries its tools at every word. Looking for the flags first is much quicker. */
const ANY_FLAG = new RegExp(`\\s(?:${PASSWORD_FLAGS.map(({ flags }) => flags).join('|')})`)
/** "mysql" may also name a container or a folder, and then these are the options of docker, find or kubectl. */
const OTHER_OPTION = /^(?:[\d.]+:[\d:]+(?:\/tcp)?|-[A-Z]|rint[f0]?|rune|erm|ath|=.*)$/

function maskAfterFlag(whole: string, start: string, single?: string, double?: string, bare = ''): string {
  const password = single ?? double ?? bare
  const isProse = ['flag', 'option'].includes(bare.replace(/[.,]$/, ''))
  if (isProse || isPlaceholder(password) || OTHER_OPTION.test(password)) return whole
  return start + whole.slice(start.length).replace(password, MASK)
}

const TABLE_RULE = /^[ |:]*-[ |:-]*$/
const PASSWORD_HEADING = /^\W{0,4}(?:\w+[ _])?(?:password|passwd|passphrase|pwd)(?: \([\w ]+\))?\W{0,4}$/i
const cellsOf = (row: string): string[] => row.split(/(?<!\\)\|/)

/** Masks a cell of a Password column, unless it says where the password is, as "ask Mia" or "Okta" do. */
function maskCell(cell: string): string {
  const value = cell.trim().replace(/^(`|\*\*)(.+)\1$/, '$2')
  const isPassword = value.length <= 200 && (looksLikePassword(value) || /^(?:[a-z][a-zA-Z]{3,}|\d{4,})$/.test(value))
  return isPassword && !isPlaceholder(value) ? cell.replace(value, MASK) : cell
}

/** Masks the Password columns of Markdown tables. */
function maskColumns(text: string): string {
  let isSecretColumn: boolean[] = []
  const rows = text.split('\n').map((row, at, all) => {
    const isInTable = row.includes('|')
    if (isInTable && !TABLE_RULE.test(row.trim()))
      return cellsOf(row)
        .map((cell, column) => (isSecretColumn[column] ? maskCell(cell) : cell))
        .join('|')
    const headings = isInTable ? cellsOf(all[at - 1] ?? '') : []
    isSecretColumn = headings.map((cell) => PASSWORD_HEADING.test(cell.trim()))
    return row
  })
  return rows.join('\n')
}

export function maskSecrets(text: string): string {
  const masked = (ANY_FLAG.test(text) ? AFTER_FLAG : [])
    .reduce((rest, flag) => rest.replace(flag, maskAfterFlag), text)
    .replace(PRIVATE_KEY, (whole, start: string, body: string) =>
      (body.match(/[a-z\d+/]{20,}/gi) ?? []).some(looksRandom)
        ? `${start}${/^\s*/.exec(body)?.[0]}${MASK}${body.slice(body.trimEnd().length)}`
        : whole,
    )
    .replace(IN_ADDRESS, (whole, user, password) => (isPlaceholder(password) ? whole : user + MASK))
    .replace(IN_STATEMENT, (whole, start, password) => (isPlaceholder(password) ? whole : start + MASK))
    .replace(WEBHOOK, (whole, path, key) => (looksRandom(key) && !isMadeUp(key) ? path + MASK : whole))
    .replace(AFTER_USER, (whole, user, password) =>
      isMixed(password) && !isPlaceholder(password) ? user + MASK : whole,
    )
    .replace(AWS_KEY, (key) => (isMadeUp(key) ? key : MASK))
    .replace(SIGNING_SECRET, (key) => (isPlaceholder(key) ? key : MASK))
    .replace(PREFIXED_KEY, (key) => (looksRandom(key) && !isMadeUp(key) ? MASK : key))
  return maskLabelled(maskColumns(masked))
}
