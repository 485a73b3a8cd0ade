// Says where an address or a command in a model's text comes from: the material as it stands, a document with blanks filled in, or nowhere.
//
// An address that the model makes up could carry private text to a stranger. So it may only fill in what people typed, or today's date.

import { parseParagraphs, splitAtCode } from '../../features/documents/paragraphs.ts'
import { clean, oneLine } from '../../lib/format/text.ts'
import { wordSet } from '../../values/scan/words-beside.ts'
import type { Origin } from '../markdown.ts'

export interface QuotedDocument {
  readonly title: string
  readonly text: string
}

/** What comes from Prometheus' series. The model's query or a stranger's request may have put anything there. */
export interface Measured {
  /** Numbers whose unit isn't known. */
  readonly values: readonly number[]
  readonly texts: readonly string[]
}

export interface Evidence {
  /** All that the model was given, apart from its own words. */
  readonly facts: string
  /** The facts without Nines' earlier replies, in which an address may have been filled in. */
  readonly firstHand: string
  /** It backs a figure, but never a budget's, a link or a command. */
  readonly measured?: Measured | undefined
  /** The parts of documents that the model was given. Undefined if none may be read. */
  readonly documents: readonly QuotedDocument[] | undefined
  /** What people typed in this thread. */
  readonly typed: string
  /** An ISO day. */
  readonly today: string
}

const WORD = /[\p{L}\p{N}]+/gu
/** A run without spaces, apart from those in a blank such as "<your cluster>". */
const RUN = /(?:<[^<>\n]{1,60}>|\{\{[^{}\n]{1,60}\}\}|[^\s"'`]){1,900}/g

/** Code that can't be run by itself: one option, one setting of a YAML file, or a way through menus. */
const FRAGMENT = /^(?:--?[\w-]+ \S+|(?:- )?[\w.-]+:(?: \S+)?|[\w ]+(?:(?:->|→)[\w ]+)+)$/

/** The words of a command that deletes something. */
const DELETING = wordSet(
  'delete del rm rmi rmdir remove unlink shred drop truncate destroy purge prune wipe flush flushall flushdb',
)
/** Programs that only read. */
const READERS = wordSet('grep egrep rg jq head tail wc cat less ls ps df du dig nslookup')
/** Programs with subcommands, beside those that end in "ctl". After any other, "logs" may be a folder. */
const TOOLS = wordSet('git docker helm aws gcloud az oc velero')
/** Subcommands that only read. In second place, as in "docker stop status", some may be a name. */
const READING = {
  anywhere: ['get', 'list', 'describe', 'show', 'current-context'],
  first: ['status', 'logs', 'top', 'version'],
}
/** What people still have to fill in. */
const BLANK = /<[^<>\n]{1,60}>|\{\{[^{}\n]{1,60}\}\}|\$\{?[A-Z_]+\}?/g

/** Labels of Kubernetes look like addresses. No stranger can have a host under these domains, so they carry nothing out. */
const LABEL_DOMAINS = [
  'kubernetes.io',
  'k8s.io',
  'cloud.google.com',
  'eks.amazonaws.com',
  'kubernetes.azure.com',
  'karpenter.sh',
]
const LABEL = /^(?:([\w.-]+)\/)?[\w.-]{1,63}(?:[!=]?=[\w.:$-]{0,80})?$/

function isLabel(text: string): boolean {
  const [label, prefix] = LABEL.exec(text) ?? []
  if (prefix) return LABEL_DOMAINS.some((domain) => `.${prefix}`.endsWith(`.${domain}`))
  return label !== undefined && !label.includes('.')
}

/** Such as "kubernetes.io/os=linux,tier=web". */
const isSelector = (address: string): boolean => address.split(',').every(isLabel)

const wordsIn = (text: string): string[] => text.toLowerCase().match(WORD) ?? []

/** A command is the same if it's broken into lines differently. */
const joinContinuedLines = (code: string): string => clean(code).replace(/\\ *\n/g, ' ')

/** Each line of a code block, and inline code of several words. */
export function commandsIn(markdown: string): string[] {
  const commands = parseParagraphs(markdown).flatMap(({ kind, text }) => {
    if (kind === 'code') return joinContinuedLines(text).split('\n')
    const inline = splitAtCode(text).filter((part, at) => at % 2 === 1 && part.includes(' '))
    return inline.map((part) => joinContinuedLines(part).replace(/^`+|`+$/g, ''))
  })
  return commands.map(oneLine).filter((command) => /[\p{L}\p{N}]/u.test(command) && !command.startsWith('# '))
}

/** Whether a text has a piece that isn't just a part of a longer word or path. "rm -r /var/cache" doesn't have "rm -r /var". */
function hasWhole(text: string, piece: string): boolean {
  for (let at = text.indexOf(piece); at >= 0; at = text.indexOf(piece, at + 1)) {
    const before = text.slice(Math.max(0, at - 2), at)
    const after = text.slice(at + piece.length).slice(0, 2)
    const beginsEarlier = /^\w/.test(piece) && /[\p{L}\p{N}][.-]?$/u.test(before)
    const goesOn = /^(?:[\p{L}\p{N}/-]|[._][\p{L}\p{N}])/u.test(after)
    if (!beginsEarlier && !goesOn) return true
  }
  return false
}

/** The commands of a pipe or a chain. */
const stepsOf = (command: string): string[] => command.split(/ (?:\|\|?|&&) |; /)

/** The program's bare name: "./bin/failover.sh eu1" gives "failover". */
function programOf(command: string): string {
  const [path = ''] = command.split(' ')
  return path.split('/').findLast(Boolean)?.split(/[.@]/).find(Boolean) ?? path
}

const isBareWord = (token: string): boolean => /^\p{L}+$/u.test(token)

/** The program with the subcommands before its first option or name, such as "kubectl delete pod". */
function commandName(command: string): string {
  const tokens = command.split(' ').slice(1)
  const end = tokens.findIndex((token) => !isBareWord(token))
  return [programOf(command), ...(end < 0 ? tokens : tokens.slice(0, end))].join(' ')
}

const deletes = (step: string): boolean => wordsIn(step).some((word) => DELETING.has(word))

/** Names a step by its words that delete: "kubectl delete", or "pg_drop_replication_slot" in a longer statement. */
export function deletingWords(step: string): string {
  const name = commandName(step).split(' ')
  const at = name.findIndex(deletes)
  return at < 0 ? (step.match(/[\w-]+/g)?.find(deletes) ?? step) : name.slice(0, at + 1).join(' ')
}

/** Whether a step can't change anything, so that it doesn't matter where it's from. */
function onlyReads(step: string): boolean {
  const unquoted = step.replace(/<[\w -]{0,59}\w>|'[^']*'|"[^"$`]*"/g, '_')
  if (/[>|;&`(]/.test(unquoted)) return false
  const [program = '', first = '', second = ''] = unquoted.split(' ')
  const hasReadingVerb =
    READING.first.includes(first) || [first, second].some((verb) => READING.anywhere.includes(verb))
  return READERS.has(program) || ((TOOLS.has(program) || program.endsWith('ctl')) && hasReadingVerb && !deletes(step))
}

/** A command's steps that delete something, and its others. */
export const groupByDeleting = (command: string): Partial<Record<'deleting' | 'others', string[]>> =>
  Object.groupBy(stepsOf(command), (step) => (deletes(step) && !onlyReads(step) ? 'deleting' : 'others'))

/** These override a safeguard. A document may well name one to warn of it, or have it for another command. */
const isForcing = (flag: string): boolean => flag.startsWith('--force') || ['--hard', '--all', '-f'].includes(flag)

/** An address or a command from a document, with its words. */
interface Template {
  readonly text: string
  readonly words: ReadonlySet<string>
}

const asTemplate = (text: string): Template => ({ text, words: new Set(wordsIn(text)) })

/** Builds a list on first use, since most texts have nothing to compare with it. */
function lazy<T>(find: () => T[]): () => T[] {
  let templates: T[] | undefined
  return () => {
    templates ??= find()
    return templates
  }
}

export function findOrigins({ facts, firstHand, documents: quoted = [], typed, today, measured }: Evidence) {
  const documents = quoted.map(({ text }) => text).join('\n\n')
  const dates = ['-', '.', '_', '/', ''].map((sign) => today.replaceAll('-', sign))
  const typedText = clean([typed, ...dates].join('\n')).toLowerCase()
  const isTyped = (value: string): boolean =>
    new RegExp(`(?<![\\p{L}\\p{N}])${RegExp.escape(value)}(?![\\p{L}\\p{N}])`, 'u').test(typedText)

  /** Whether a piece such as "core-2026-12-10" has a template's words at its ends, and one typed value between them. */
  function isFilledIn(written: string, template: ReadonlySet<string>): boolean {
    const piece = written.toLowerCase()
    const newWords = [...piece.matchAll(WORD)].filter(([word]) => !template.has(word))
    const first = newWords[0]
    const last = newWords.at(-1)
    return !first || !last || isTyped(piece.slice(first.index, last.index + last[0].length))
  }

  const addresses = lazy(() =>
    [...new Set(documents.match(RUN))].filter((run) => /[/@]|[\w>}]\.[a-z]/.test(run)).map(asTemplate),
  )
  const commands = lazy(() => [...new Set(commandsIn(documents))].map(asTemplate))
  const steps = lazy(() =>
    quoted.flatMap(({ title, text }) =>
      commandsIn(text)
        .flatMap(stepsOf)
        .map((step) => ({ title, ...asTemplate(step) })),
    ),
  )
  const linkable = clean(firstHand)
  const flatFacts = oneLine(joinContinuedLines(facts))
  const knownWords = new Set(wordsIn(`${documents}\n${typedText}`))

  /**
   * If a step is a document's with other flags, another subcommand or another path, names those and the document. People would take such a
   * step for the runbook's. Undefined for one that no document has, or that only reads.
   */
  function differencesFromDocument(step: string): { readonly title: string; readonly parts: string[] } | undefined {
    const stepWords = new Set(
      wordsIn(step.replace(BLANK, '')).filter((word) => !isTyped(word) || programOf(step) === word),
    )
    const sharedWordCount = ({ words }: Template): number => stepWords.intersection(words).size
    const related = steps().filter(({ text }) => programOf(text) === programOf(step))
    const [closest] = related.toSorted((a, b) => sharedWordCount(b) - sharedWordCount(a))
    const name = commandName(step).split(' ')
    const isSameCommand = closest && name[1] !== undefined && closest.text.split(' ')[1] === name[1]
    if (!closest || onlyReads(step)) return undefined
    // A step with another subcommand only counts as the document's if it shares at least half of its words with it.
    if (!isSameCommand && 2 * sharedWordCount(closest) < stepWords.size) return undefined
    const isRelated = (word: string): boolean => related.some(({ words }) => words.has(word))
    // A letter means something else to each program.
    const isDocumented = (flag: string): boolean =>
      isForcing(flag)
        ? related.some(({ text }) => commandName(text) === commandName(step) && hasWhole(text, flag))
        : related.some(({ text }) => hasWhole(text, flag)) ||
          hasWhole(documents, flag.startsWith('--') ? flag : `\`${flag}\``)
    // The first word is a subcommand, even if somebody typed it. A later one may be a name.
    const unknownAt = name.findIndex(
      (word, at) => at > 0 && !isRelated(word.toLowerCase()) && !(at > 1 && isTyped(word.toLowerCase())),
    )
    const isNewPath = (token: string): boolean =>
      token.includes('/') &&
      !token.includes('://') &&
      !wordsIn(token).every((word) => isRelated(word) || isTyped(word))
    const isNew = (token: string): boolean => (/^--?\p{L}/u.test(token) ? !isDocumented(token) : isNewPath(token))
    const tokens = step.replace(BLANK, '<>').split(/[ =]+/)
    // An unknown subcommand is the whole difference. Flags and paths are only listed under a known one.
    const parts = unknownAt > 0 ? [name.slice(0, unknownAt + 1).join(' ')] : tokens.filter(isNew)
    return { title: closest.title, parts }
  }

  return {
    differencesFromDocument,

    /** With "https://<cluster>.example.com" in a document and "eu1" in the thread, "https://eu1.example.com" is adapted. */
    ofAddress(address: string): Origin {
      if (hasWhole(linkable, address)) return 'given'
      if ([flatFacts, ...(measured?.texts ?? [])].some((text) => hasWhole(text, address)) || isSelector(address))
        return 'adapted'
      const bare = address.replace(/^https?:\/\//i, '').toLowerCase()
      const used = wordsIn(bare)
      const untyped = used.filter((word) => !isTyped(word))
      // On a host that somebody typed, the path may come from one address and its options from another.
      const isInAny = (word: string): boolean => addresses().some(({ words }) => words.has(word))
      if (isTyped(bare.split(/[/?#]/)[0] || bare) && untyped.every(isInAny)) return 'adapted'
      const fits = ({ words }: Template): boolean =>
        used.some((word) => words.has(word)) && untyped.every((word) => words.has(word))
      return addresses().some(fits) ? 'adapted' : 'new'
    },

    /** An adapted command keeps its template's program, and has no flag and no word for deleting of its own. */
    ofCommand(command: string): Origin {
      if (hasWhole(flatFacts, command)) return 'given'
      if (FRAGMENT.test(command) && wordsIn(command).every((word) => knownWords.has(word))) return 'adapted'
      const pieces = command.split(/[\s/?&=,"']+/)
      const [program, ...rest] = wordsIn(command)
      const flags = pieces.filter((piece) => piece.startsWith('-'))
      const fits = ({ text, words }: Template): boolean =>
        wordsIn(text)[0] === program &&
        (rest.length < 2 || words.has(rest[0] as string)) &&
        rest.every((word) => !DELETING.has(word) || words.has(word)) &&
        flags.every((flag) => hasWhole(text, flag)) &&
        pieces.every((piece) => isFilledIn(piece, words))
      return commands().some(fits) ? 'adapted' : 'new'
    },
  }
}
