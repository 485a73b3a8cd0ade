// Reads the environment once, and reports every problem at once. Each adapter brings its own variables.

import { delimiter } from 'node:path'
import { unescape as percentDecode } from 'node:querystring'
import { z } from 'zod'
import { distance } from '../format/distance.ts'
import { CACHES } from './paths.ts'

/** A variable of the environment: how it is read, and what docs/reference/settings.md says of it. */
interface Variable<T = unknown> {
  readonly about: string
  readonly read: z.ZodType<T>
  /** Shown there where a value is taken when nothing is set. */
  readonly fallback?: string
}
export type Variables = Readonly<Record<string, Variable>>
export type Values<V extends Variables> = { readonly [K in keyof V]: z.output<V[K]['read']> }

interface ConfigPart<C> {
  readonly variables: Variables
  /**
   * Names what is wrong between the values. One that can't be read is the text that was given, and then nothing is done with what is
   * made: this only looks at which are there, and puts them together.
   */
  make(values: Readonly<Record<string, unknown>>, report: (problem: string) => void): C
}

export function part<const V extends Variables, C>(
  variables: V,
  make: (values: Values<V>, report: (problem: string) => void) => C,
): ConfigPart<C> {
  return { variables, make: (values, report) => make(values as Values<V>, report) }
}

/** A subcommand can't be run as it was typed; the message says why. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** The configuration can't be used. Every problem, in one readable list. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError'
  readonly problems: readonly string[]

  constructor(problems: readonly string[]) {
    super(problems.join('\n'))
    this.problems = problems
  }
}

/** Reads all parts. Empty variables count as not set. Throws a ConfigError with every problem. */
export function readConfig<P extends Readonly<Record<string, ConfigPart<unknown>>>>(
  env: Readonly<Record<string, string | undefined>>,
  parts: P,
): { readonly [K in keyof P]: ReturnType<P[K]['make']> } {
  const problems: string[] = []
  const configs = Object.entries(parts).map(([name, { variables, make }]) => {
    const values = Object.entries(variables).map(([variable, { read }]) => {
      const given = env[variable]?.trim()
      const result = read.safeParse(given === '' ? undefined : given)
      if (!result.success)
        problems.push(`${variable}: ${result.error.issues.map(({ message }) => message).join('; ')}`)
      // An invalid value stays as its text, so that the checks between variables don't report it as missing.
      return [variable, result.success ? result.data : given]
    })
    return [name, make(Object.fromEntries(values), (problem) => problems.push(problem))]
  })
  if (problems.length > 0) throw new ConfigError(problems)
  return Object.fromEntries(configs) as { readonly [K in keyof P]: ReturnType<P[K]['make']> }
}

/** The values that a log must hide: those of variables named like secrets, and the password in DATABASE_URL. */
export function secretsOf(env: Readonly<Record<string, string | undefined>>): string[] {
  return Object.entries(env).flatMap(([name, value = '']) => {
    if (/TOKEN|SECRET|PASSWORD|KEY/.test(name)) return value.split(',').flatMap((each) => each.trim() || [])
    const password = name === 'DATABASE_URL' && URL.canParse(value) ? new URL(value).password : ''
    return password === '' ? [] : [password, percentDecode(password)]
  })
}

export const workspaceList = z
  .string()
  .regex(/^[\w:,\s-]*$/, 'must be ids with commas between them')
  .optional()
  .transform((text) => text?.match(/[^,\s]+/g) ?? [])

/** The list has ids, with or without their platform in front. "platform:*" is for a platform on which the bot has only one workspace. */
export function isListed(workspaces: readonly string[], workspace: string): boolean {
  const [, platform = 'console', id = workspace] = /^(\w+):(.*)$/.exec(workspace) ?? []
  return [workspace, id, `${platform}:*`].some((each) => workspaces.includes(each))
}

export const coreConfig = part(
  {
    PORT: {
      about: 'The port for `/healthz`, `/readyz`, `/metrics` and events that come in over HTTP. 0 picks a free one',
      read: z.coerce
        .number('must be a port number')
        .int('must be a port number')
        .min(0, 'must be a port number')
        .max(65535, 'must be a port number')
        .default(3000),
      fallback: '3000',
    },
    HOST: {
      about: 'The address to listen on. Use `0.0.0.0` to accept connections from other machines',
      read: z.string().default('127.0.0.1'),
      fallback: '127.0.0.1',
    },
    LOG_LEVEL: {
      about: 'fatal, error, warn, info, debug, trace or silent',
      read: z
        .enum(
          ['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent'],
          'must be fatal, error, warn, info, debug, trace or silent',
        )
        .default('info'),
      fallback: 'info',
    },
    CONTENT_DIRS: {
      about: 'Folders with your own terms and questions, separated by ":" (";" on Windows). SIGHUP reloads them',
      read: z
        .string()
        .default('')
        .transform((text) => text.split(delimiter).filter(Boolean)),
    },
    NINES_CACHE_DIR: {
      about: 'A writable folder for the search index. Set it if you use CONTENT_DIRS with a read-only installation',
      read: z.string().optional(),
    },
    COMMAND_PREFIX: {
      about: 'A prefix for every command, in case another app uses the same names. `ops-` gives `/ops-concept`',
      read: z
        .string()
        .regex(
          /^[a-z][a-z0-9-]{0,15}$/,
          'must be up to 16 lower-case letters, digits and hyphens, starting with a letter',
        )
        .optional()
        .transform((text) => text ?? ''),
    },
    NINES_READ_THREADS: {
      about:
        'What Nines [may read](../install.md#let-it-read-threads) besides messages to it: `1`, `questions`, `channels` or `watch`. A language model sees all of that',
      read: z
        .enum(['0', '1', 'questions', 'channels', 'watch'], 'must be 0, 1, questions, channels or watch')
        .default('0'),
      fallback: '0',
    },
    NINES_OVERRIDES: {
      about: 'With `0`, no member can [override the gate](../deploy-gate.md#ship-anyway)',
      read: z.enum(['0', '1'], 'must be 0 or 1').default('1'),
      fallback: '1',
    },
    NINES_READ_PAST_DAYS: {
      about:
        'How many days back a team may have its watched channels [read](../watching.md#backfill), up to 180. People wrote that before any notice. It needs `NINES_READ_THREADS=watch`',
      read: z
        .string()
        .refine((text) => /^\d+$/.test(text) && Number(text) <= 180, 'must be a whole number from 0 to 180')
        .transform(Number)
        .default(0),
      fallback: '0',
    },
  },
  (env) => ({
    port: env.PORT,
    host: env.HOST,
    logLevel: env.LOG_LEVEL,
    contentDirs: env.CONTENT_DIRS,
    caches: env.NINES_CACHE_DIR === undefined ? CACHES : [...CACHES, env.NINES_CACHE_DIR],
    prefix: env.COMMAND_PREFIX,
    readsThreads: env.NINES_READ_THREADS !== '0',
    overhears: env.NINES_READ_THREADS !== '0' && env.NINES_READ_THREADS !== '1',
    readsChannels: env.NINES_READ_THREADS === 'channels' || env.NINES_READ_THREADS === 'watch',
    watches: env.NINES_READ_THREADS === 'watch',
    allowsOverrides: env.NINES_OVERRIDES === '1',
    pastDays: env.NINES_READ_PAST_DAYS,
  }),
)

/** Kubernetes sets these for a service that is called "nines". */
const SERVICE_LINK = /_SERVICE_(?:HOST|PORT)|_PORT_\d+_/
/** Names no farther apart than this are the same name with a typo. A short name has to be nearer. */
const SLIPS = 3

/** A warning for each variable that isn't `known`, but is a typo away from one or has one of our `prefixes`. */
export function misspelt(
  names: readonly string[],
  prefixes: readonly string[],
  known: readonly string[],
): readonly string[] {
  const isNear = (name: string) => (other: string) => {
    const most = other.length < 10 ? 1 : 2
    // If DATABASE_URL is set, DATABASE_SSL is meant for another program.
    return !names.includes(other) && distance(name.toUpperCase(), other, most) <= most
  }
  const isOfKubernetes = (name: string): boolean =>
    SERVICE_LINK.test(name) || names.includes(`${name.replace(/_PORT$/, '')}_SERVICE_HOST`)
  return names
    .filter((name) => !known.includes(name) && !isOfKubernetes(name))
    .filter((name) => prefixes.some((prefix) => name.startsWith(prefix)) || known.some(isNear(name)))
    .map((name) => `I don't know the variable ${name}. Did you mean ${nearestName(name.toUpperCase(), known)}?`)
}

/** First a name that differs by a typo, then one that ends in the same word, as TOKEN_KEY does for NINES_SECRET_KEY. */
function nearestName(name: string, known: readonly string[]): string | undefined {
  const last = name.split('_').at(-1)
  const rankOf = (other: string): number => {
    const edits = distance(name, other, Math.max(name.length, other.length))
    if (edits <= Math.min(SLIPS, Math.ceil(name.length / 5))) return edits
    return edits + (other.split('_').at(-1) === last ? 100 : 200)
  }
  return known.toSorted((a, b) => rankOf(a) - rankOf(b))[0]
}
