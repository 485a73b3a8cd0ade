// The program's command line, and the folder that wires all features together. This file runs a subcommand, or explains why it failed.
//
// For example, `nines ask "/concept cap"` reads the settings (config.ts), opens the bot (open.ts), and prints its reply (console.ts).

import { Unreachable } from '../core/platform/adapter.ts'
import { ConfigError, UsageError } from '../lib/runtime/config.ts'
import { shellLine, USAGE, versionText } from '../lib/runtime/installation.ts'
import { createSpeller } from '../lib/search/words.ts'
import { StoreError } from '../store/errors.ts'
import { openStoreLazily } from '../store/lazy-store.ts'
import { misspeltVariables, readEnvironment } from './config.ts'

interface SubcommandHelp {
  /** What is typed: the name, then what it takes. */
  readonly usage: string
  readonly about: string
}

const FLAGS: readonly SubcommandHelp[] = [
  { usage: '--help', about: 'show this list, or what one subcommand takes' },
  { usage: '--version', about: 'print the version and its commit' },
]

const COLUMN = 26

/** A usage that is too long for the first column has its description on the next line. */
function helpLine({ usage, about }: SubcommandHelp): string {
  const isLong = usage.length + 4 > COLUMN
  return isLong ? `  ${usage}\n${' '.repeat(COLUMN)}${about}\n` : `  ${usage.padEnd(COLUMN - 2)}${about}\n`
}

const usageOf = (listed: readonly SubcommandHelp[]): string => `${USAGE}\n\n${listed.map(helpLine).join('')}`

interface CliSubcommand extends SubcommandHelp {
  /** Stands before the reasons. */
  readonly failed: string
  /** Resolves to the exit code. Throws a UsageError for arguments that it doesn't take. */
  run(args: readonly string[]): Promise<number>
}

const subcommands: Readonly<Record<string, CliSubcommand>> = {
  '': {
    usage: '(none)',
    about: 'start the bot, or the console if there are no Slack or Discord credentials',
    failed: "Nines can't start",
    async run() {
      const config = readEnvironment()
      if (config.slack || config.discord || config.api) return (await import('./serve.ts')).serve(config)
      return (await import('./console.ts')).promptAlone(config)
    },
  },
  demo: {
    usage: 'demo',
    about: "chat in the terminal about a made-up team's incidents, and store nothing",
    failed: "I can't open the demo",
    run: async () => (await import('./console.ts')).openDemo(),
  },
  console: {
    usage: 'console [--jsonl] [--store FILE|:memory:]',
    about: 'chat in the terminal, or in JSON lines',
    failed: "I can't open the console",
    run: async (flags) => (await import('./console.ts')).openConsole(readEnvironment(), flags),
  },
  ask: {
    usage: 'ask "<line>" [--explain] [--file FILE] [--press BUTTON] [--out FOLDER] [--store FILE]',
    about: 'answer one question (exit code 2 if it is refused); --explain shows how it was read',
    failed: "I couldn't answer that",
    async run(words) {
      const messages = words.filter((each) => each !== '--explain')
      const question = (await import('../../adapters/console/ask.ts')).readQuestion(messages)
      if (question.line === '' && question.files.length === 0)
        throw new UsageError(`ask needs a line: ${shellLine('ask "/concept cap"')}`)
      const { answerLine, explainLast } = await import('./console.ts')
      const { store: file } = question
      const storeOverride = file !== undefined && { store: { engine: 'sqlite', file } as const }
      if (messages.length === words.length) return answerLine({ ...readEnvironment(), ...storeOverride }, question)
      if (storeOverride) throw new UsageError('--explain starts from an empty store in memory, so leave out --store.')
      // Without quotes, the shell has split one message into its words.
      return explainLast(readEnvironment(), messages.some((each) => each.includes(' ')) ? messages : [question.line])
    },
  },
  mcp: {
    usage: 'mcp',
    about: 'serve the terms, calculators and documents to an assistant, over standard input and output',
    failed: "I can't serve MCP",
    run: async () => (await import('./mcp.ts')).serveMcp(readEnvironment()),
  },
  manifest: {
    usage: 'manifest [--link] [--http URL [--many]]',
    about: 'print the Slack app manifest, or a link to create the app (--many: for any workspace)',
    failed: "I couldn't write the manifest",
    async run(args) {
      const { manifestLink, manifestText } = await import('../../adapters/slack/manifest.ts')
      const print = args.includes('--link') ? manifestLink : manifestText
      const flags = args.filter((each) => each !== '--link')
      const many = flags.includes('--many')
      const [flag, url, ...extra] = flags.filter((each) => each !== '--many')
      if (flags.length > 0 && (flag !== '--http' || extra.length > 0 || !isBaseUrl(url)))
        throw new UsageError(
          'manifest takes --http and the public URL of this bot, such as https://nines.example.org (no "?" or "#"). --many only works with --http.',
        )
      const { prefix, readsThreads, watches } = readEnvironment().core
      const { commands } = await import('../features/index.ts')
      process.stdout.write(print(commands, prefix, url, many, readsThreads, watches))
      return 0
    },
  },
  register: {
    usage: 'register',
    about: 'upload the slash commands to Discord, and print the install link',
    failed: "I couldn't upload the commands",
    async run() {
      const { core, discord } = readEnvironment()
      if (!discord)
        throw new ConfigError(['DISCORD_TOKEN and DISCORD_APPLICATION_ID: set both first. See docs/install.md'])
      const { installLink, setDefaultInstall, uploadCommands } = await import('../../adapters/discord/manifest.ts')
      const { commands } = await import('../features/index.ts')
      process.stdout.write(`${await uploadCommands(discord, commands, core.prefix)}\n`)
      const aboutInstall = await setDefaultInstall(discord)
      if (aboutInstall) process.stdout.write(`${aboutInstall}\n`)
      process.stdout.write(`To add the bot to a server, open ${installLink(discord)}\n`)
      return 0
    },
  },
  doctor: {
    usage: 'doctor',
    about: 'check the setup and say how to fix it',
    failed: "I couldn't run the checks",
    run: async () => (await import('./doctor.ts')).doctor(),
  },
  eval: {
    usage: 'eval [CASES|watch] [--misses]',
    about: 'test how well the language model reads and watches',
    failed: "I couldn't run the cases",
    async run(flags) {
      const code = await (await import('./eval-run.ts')).evaluate(readEnvironment(), flags)
      // After Ctrl-C, the request that was under way would keep the process alive.
      return code === 0 ? code : process.exit(code)
    },
  },
  reports: {
    usage: 'reports',
    about: 'list the mistakes people have reported, newest first',
    failed: "I can't read the reports",
    async run() {
      const { printReports } = await import('../features/help/report.ts')
      const store = openStoreLazily(readEnvironment().store)
      await printReports(await store(), process.stdout)
      await store.close()
      return 0
    },
  },
  backup: {
    usage: 'backup FILE',
    about: 'copy the SQLite database, even while the bot runs',
    failed: 'The backup failed',
    async run([file, ...extra]) {
      if (file === undefined || file.startsWith('-') || extra.length > 0)
        throw new UsageError(`backup needs the file to write: ${shellLine('backup nines-backup.db')}`)
      const { backupStore } = await import('../store/engines/backup.ts')
      await backupStore(readEnvironment().store, file)
      process.stdout.write(`Copied to ${file}.\n`)
      return 0
    },
  },
}

const ALL = Object.values(subcommands)

/** Whether paths can be put behind it: a query or a fragment would swallow them. */
const isBaseUrl = (url = ''): boolean => url.startsWith('https://') && !/[?#]/.test(url) && URL.canParse(url)

/** Runs the subcommand that the arguments name. Resolves to the exit code. */
export async function main([name = '', ...rest]: readonly string[]): Promise<number> {
  const named = (word = '') => (Object.hasOwn(subcommands, word) ? subcommands[word] : undefined)
  const subcommand = named(name)
  // A question may hold "df -h", so the short flags only count at the start.
  const hasFlag = (word: string): boolean =>
    name === word || [name, ...rest].includes(`--${word}`) || [name, rest[0]].includes(`-${word[0]}`)
  // These have to work even if the configuration is wrong.
  if (hasFlag('help') || hasFlag('version')) {
    // Both "nines doctor --help" and "nines help doctor" ask about one subcommand.
    const topic = subcommand ?? (rest[0] && named(rest[0]))
    const listed = topic ? [topic] : [...ALL, ...FLAGS]
    process.stdout.write(hasFlag('help') ? usageOf(listed) : `nines ${versionText()}\n`)
    return 0
  }
  if (!subcommand) {
    const [near] = createSpeller(Object.keys(subcommands)).near(name, 1)
    const meant = near ? ` Did you mean ${near.word}?` : ''
    process.stderr.write(`There is no subcommand "${name}".${meant}\n\n${usageOf(ALL)}`)
    return 1
  }
  // `doctor` lists these itself.
  if (name !== 'doctor') for (const line of misspeltVariables()) process.stderr.write(`${line}\n`)
  try {
    // A usage line that is only the name lists no arguments.
    const takesNothing = subcommand.usage === name
    if (takesNothing && rest[0] !== undefined)
      throw new UsageError(`${name} takes no arguments, but you gave it "${rest[0]}".`)
    return await subcommand.run(rest)
  } catch (error) {
    process.stderr.write(await failureText(error, subcommand))
    return 1
  }
}

/** Explains what the operator can fix. Only a bug shows a stack trace. */
async function failureText(error: unknown, { failed, usage, about }: CliSubcommand): Promise<string> {
  const because = (...reasons: readonly string[]): string =>
    `${failed}:\n${reasons.map((reason) => `  - ${reason}`).join('\n')}\n`
  if (error instanceof UsageError) return `${error.message}\n\n${usageOf([{ usage, about }])}`
  if (error instanceof ConfigError) return because(...error.problems)
  if (error instanceof Unreachable || error instanceof StoreError) return because(error.message)
  const { ContentError } = await import('../features/concepts/content/faults.ts')
  if (error instanceof ContentError) return `${error.message}\n`
  const { syscall, message, stack } = error as NodeJS.ErrnoException
  return syscall !== undefined ? because(message) : `${stack ?? message}\n`
}
