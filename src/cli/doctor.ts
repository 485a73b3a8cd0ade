// `doctor`: checks Node, configuration, content, database, disk, Prometheus, documents, the model, tokens, clock and port, and says how to fix each problem.

import { once } from 'node:events'
import { createServer } from 'node:http'
import { isIPv6 } from 'node:net'
import { extname } from 'node:path'
import { type CheckResult, type Finding, fine, probe, wrong } from '../core/platform/doctor-checks.ts'
import type { HttpOptions } from '../core/platform/http-server.ts'
import type { FolderConfig } from '../core/services/documents.ts'
import type { Fault } from '../core/services/library.ts'
import { ContentError, describeFaults } from '../features/concepts/content/faults.ts'
import { openFolder } from '../features/documents/folder.ts'
import { commands } from '../features/index.ts'
import { createClient, LIMITS, NoData } from '../features/prometheus/client.ts'
import type { PrometheusConfig } from '../features/prometheus/config.ts'
import { openQuizFiles } from '../features/quiz/read-questions.ts'
import { plural } from '../lib/format/numbers.ts'
import { MASK } from '../lib/format/secrets.ts'
import { ConfigError } from '../lib/runtime/config.ts'
import { readEnvFile } from '../lib/runtime/env-file.ts'
import { shellLine } from '../lib/runtime/installation.ts'
import { OLDEST_NODE } from '../lib/runtime/node-version.ts'
import { CACHES, CONTENT } from '../lib/runtime/paths.ts'
import { usesProxy } from '../lib/runtime/proxy.ts'
import { checkStore, countByKey, freeBytes } from '../store/engines/inspect.ts'
import { type Config, misspeltVariables, readEnvironment } from './config.ts'
import { libraryOf } from './content.ts'

/** Prints the findings as they come. Resolves to the exit code. */
export async function doctor(): Promise<number> {
  let problems = 0
  let allFine = 'Everything looks good.'
  for await (const { about, ok, says, fix, isWarning } of allFindings()) {
    const passed = isWarning ? 'check' : 'ok   '
    const fixLine = fix === undefined ? '' : `       -> ${fix}\n`
    process.stdout.write(`${ok ? passed : 'WRONG'}  ${about}: ${says}\n${fixLine}`)
    if (!ok) problems++
    if (isWarning) allFine = 'Nothing is broken, but look at the lines marked "check".'
    if (about === 'Threads' && fix)
      allFine = "Nothing is broken, but I can't answer from what people write to each other."
  }
  process.stdout.write(`\n${problems === 0 ? allFine : `${plural(problems, 'problem')} to fix.`}\n`)
  return problems === 0 ? 0 : 1
}

/** All findings, in the order in which to fix them. */
async function* allFindings(): AsyncGenerator<Finding> {
  // main.ts has already refused an older one.
  yield fine('Node', `${process.versions.node} (needs ${OLDEST_NODE} or later)`)
  // Nines runs with such a file, and the value may be meant, so a script that checks the exit code goes on.
  for (const says of readEnvFile().warnings) yield { ...fine('Configuration', says), isWarning: true }
  for (const says of misspeltVariables()) yield wrong('Configuration', says, 'Rename it or unset it')
  let config: Config
  try {
    config = readEnvironment()
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    yield* error.problems.map(badVariableFinding)
    // Without a valid configuration, only the built-in content can still be checked.
    return yield* await contentFindings([CONTENT], CACHES)
  }
  const { core, store, slack, discord, prometheus } = config
  yield fine('Configuration', 'all values are valid')
  if (process.env.HTTPS_PROXY ?? process.env.https_proxy)
    yield fine('Proxy', usesProxy() ? 'I use HTTPS_PROXY' : 'I only use HTTPS_PROXY if you set NODE_USE_ENV_PROXY=1')
  yield* await contentFindings([CONTENT, ...core.contentDirs], core.caches)
  yield { about: 'Store', ...(await checkStore(store)) }
  if (store.engine === 'sqlite') yield diskFinding(freeBytes(store.file))
  // People other than the operator may be able to add the bot: to a Slack workspace by OAuth, or to a Discord server.
  const hasStrangers = slack ? slack.mode.kind === 'oauth' : discord !== undefined
  if (prometheus) yield* await checkPrometheus(prometheus, hasStrangers)
  if (config.documents) yield* await checkDocuments(config.documents, hasStrangers)
  if (config.model) yield* (await import('./model-doctor.ts')).checkModel(config, hasStrangers)
  if (slack) {
    const { checkSlack } = await import('../../adapters/slack/doctor.ts')
    yield* await withClock('Slack', () => checkSlack(slack, () => countByKey(store), core.readsThreads, core.watches))
  }
  if (discord) {
    const { checkDiscord } = await import('../../adapters/discord/doctor.ts')
    yield* await withClock('Discord', () => checkDiscord(discord, commands, core.prefix, core.readsThreads))
  }
  yield* serviceFindings(config)
}

async function* serviceFindings({ core, slack, discord, api, model }: Config): AsyncGenerator<Finding> {
  const alone = api ? 'only serves the API' : 'opens the console'
  if (slack || discord) yield* [threadsFinding(core, model?.mayWrite), await checkPort(core)]
  else yield fine('Platforms', `no credentials are set, so \`${shellLine()}\` ${alone}`)
  if (api) yield await apiFinding(core, api.port)
}

async function apiFinding({ host, port: pagesPort }: Config['core'], port: number): Promise<Finding> {
  if (port !== 0 && port === pagesPort)
    return wrong('API', `NINES_API_PORT and PORT are both ${port}`, 'Give the API a port of its own')
  const finding = { ...(await checkPort({ host, port, setting: 'NINES_API_PORT' })), about: 'API' }
  if (!finding.ok || ['127.0.0.1', '::1', 'localhost'].includes(host)) return finding
  return { ...finding, fix: 'If other machines reach it, put a proxy in front, because it has no TLS' }
}

/** A team may well choose not to have its threads read, so that's advice and no fault. */
function threadsFinding(
  { readsThreads, overhears, readsChannels, watches, pastDays }: Config['core'],
  mayWrite = false,
): Finding {
  if (watches && !mayWrite)
    return wrong(
      'Threads',
      'watching needs a language model, with NINES_MODEL_WRITING on',
      'Set one up as docs/language-model.md says, or set NINES_READ_THREADS=channels',
    )
  if (pastDays > 0 && !watches)
    return wrong(
      'Threads',
      'NINES_READ_PAST_DAYS does nothing without watching',
      'Remove it, or set NINES_READ_THREADS=watch',
    )
  const backfill =
    pastDays > 0
      ? `, up to ${pastDays} days back`
      : '. NINES_READ_PAST_DAYS=90 would let me backfill from its older messages too'
  if (watches)
    return fine(
      'Threads',
      `I read a channel when somebody there asks me about it, or has told me to watch it${backfill}`,
    )
  const readable = readsChannels ? 'a thread or a channel' : 'a thread'
  if (overhears) return fine('Threads', `I read ${readable} when somebody there asks me about it`)
  const reads = readsThreads
    ? 'I only read a thread when somebody says "catch up"'
    : 'I only see messages that mention me'
  return {
    ...fine('Threads', `${reads}, so I can't answer "what did that cost us?" from what people wrote to each other`),
    fix: 'To allow that, add a language model and set NINES_READ_THREADS=watch. See "Let it read threads" in docs/install.md',
  }
}

/** A platform's findings, and how our clock compares with its own. */
async function withClock(platform: string, run: () => Promise<CheckResult>): Promise<readonly Finding[]> {
  const before = Temporal.Now.instant()
  const { findings, date } = await run()
  if (date === null) return findings
  return [...findings, clockFinding(platform, date, { before, after: Temporal.Now.instant() })]
}

/** SQLite's write-ahead log alone may take 64 MB. */
const LEAST_FREE_MB = 100

export function diskFinding(bytes: number): Finding {
  const mb = Math.floor(bytes / 1e6)
  if (mb >= LEAST_FREE_MB) return fine('Disk', `${mb < 10_000 ? `${mb} MB` : `${Math.floor(mb / 1000)} GB`} free`)
  return wrong('Disk', `only ${mb} MB free`, "Free up space or move DATA_DIR. I can't save anything on a full disk")
}

function badVariableFinding(problem: string): Finding {
  const [, name = '', says = problem] = /^([A-Z][A-Z_]+): (.*)$/s.exec(problem) ?? []
  const fix = 'Fix the variable. They are all listed in docs/reference/settings.md'
  return wrong('Configuration', name === '' ? says : `${name} ${says}`, fix)
}

async function contentFindings(folders: readonly string[], caches: readonly string[]): Promise<Finding[]> {
  try {
    const library = await libraryOf(folders, caches, {
      lazyIndex: true,
      onProgress: (message) => process.stderr.write(`${message}\n`),
    })
    const bank = await openQuizFiles(folders, library, caches)
    const says = `${library.concepts.length} concepts, ${bank.questions.length} written questions`
    return [
      fine('Content', says),
      ...faultFindings([...library.faults, ...bank.faults], 'The bot runs, but leaves this out'),
    ]
  } catch (error) {
    if (error instanceof ContentError) return faultFindings(error.faults, "The bot won't start like this")
    return [
      wrong('Content', (error as Error).message, 'Check that the folders in CONTENT_DIRS exist and are readable'),
    ]
  }
}

const faultFindings = (faults: readonly Fault[], means: string): Finding[] =>
  // What to do is the same for all of them.
  describeFaults(faults).map((says, at, { length }) => ({
    about: 'Content',
    ok: false,
    says,
    ...(at === length - 1 && { fix: `${means}. See content/README.md for the format` }),
  }))

/** Beyond this, questions come late or early; signed requests are refused at five minutes. */
const MOST_SKEW_S = 30

/** Compares our clock with a platform's Date header, which has whole seconds and was written between `before` and `after`. */
export function clockFinding(
  platform: string,
  date: string,
  { before, after }: { readonly before: Temporal.Instant; readonly after: Temporal.Instant },
): Finding {
  const theirs = Date.parse(date)
  if (Number.isNaN(theirs)) return fine('Clock', `${platform} didn't say what time it is`)
  const early = theirs - after.epochMilliseconds
  const late = before.epochMilliseconds - (theirs + 1000)
  const skewSeconds = Math.round(Math.max(0, early, late) / 1000)
  if (skewSeconds <= MOST_SKEW_S) return fine('Clock', `within ${MOST_SKEW_S} s of ${platform}'s`)
  return wrong(
    'Clock',
    `this machine is ${skewSeconds} s ${early > 0 ? 'behind' : 'ahead of'} ${platform}`,
    'Set the clock or turn on NTP. Otherwise posts go out at the wrong time, and signed requests fail once it is five minutes off',
  )
}

const PORT_FIXES: Readonly<Record<string, string>> = {
  EADDRINUSE: 'Another program is using it. Stop that one, or set PORT to another number',
  EACCES: "This user can't use that port, so set PORT to 1024 or above",
  EADDRNOTAVAIL: 'HOST must be an address of this machine, such as 127.0.0.1, or 0.0.0.0 for all of them',
  ENOTFOUND: 'HOST must be an address of this machine, such as 127.0.0.1, or 0.0.0.0 for all of them',
}

/** Checks that the port is free, or that a running Nines has it, which this one is or would take over from. Never throws. */
export async function checkPort({ host, port, setting = 'PORT' }: HttpOptions): Promise<Finding> {
  const place = `${isIPv6(host) ? `[${host}]` : host}:${port}`
  const server = createServer()
  try {
    await once(server.listen(port, host), 'listening')
    return fine('Port', port === 0 ? `any free one on ${host}` : `${place} is free`)
  } catch (error) {
    const { code = 'unknown' } = error as NodeJS.ErrnoException
    if (code === 'EADDRINUSE' && (await probe(`http://${place}/healthz`)).body.alive === true)
      return fine('Port', `Nines is already running on ${place}`)
    const fix = PORT_FIXES[code] ?? 'Check HOST and PORT'
    return wrong('Port', `can't listen on ${place} (${code})`, fix.replace('PORT', setting))
  } finally {
    server.close()
  }
}

const CHECK_CREDENTIALS =
  'Check PROMETHEUS_TOKEN, or PROMETHEUS_USERNAME and PROMETHEUS_PASSWORD, and PROMETHEUS_TENANT'
const CHECK_ADDRESS = 'Check the server and PROMETHEUS_URL. docs/operating.md has the paths of hosted servers'

/** Checks whether Prometheus answers a query, and who may ask it. */
export async function checkPrometheus(config: PrometheusConfig, hasStrangers: boolean): Promise<readonly Finding[]> {
  const listed = config.workspaces.filter((id) => !id.endsWith('*'))
  const access =
    listed.length === 0 && hasStrangers
      ? wrong(
          'Prometheus',
          'no workspace or server is listed that may query it',
          'Put their ids in PROMETHEUS_WORKSPACES',
        )
      : fine('Prometheus', `${listed.join(', ') || 'this workspace'} may query it`)
  try {
    await createClient(config, { ...LIMITS, requestMs: 10_000 }).instant('vector(1)', Date.now())
    return [fine('Prometheus', `${config.url} answers queries`), access]
  } catch (error) {
    if (!(error instanceof NoData)) throw error
    const isRefused = error.status === 401 || error.status === 403
    return [wrong('Prometheus', error.message, isRefused ? CHECK_CREDENTIALS : CHECK_ADDRESS), access]
  }
}

const DOCUMENTS = 'Documents'

/** Reads the folder, and lists what it skipped. With `hasStrangers`, anybody can add the bot, so a workspace must be listed. */
export async function checkDocuments(config: FolderConfig, hasStrangers: boolean): Promise<Finding[]> {
  const folder = openFolder(config)
  const { skipped, ignored } = await folder.scan()
  folder.close()
  const unopened = skipped.get(config.dir)
  if (unopened) return [wrong(DOCUMENTS, `I can't open ${config.dir}, because ${unopened}`, 'Check NINES_DOCS_DIR')]

  const { documentCount, characters } = folder.index
  const summary = `I read ${plural(documentCount, 'document')} with ${(characters / 1e6).toFixed(1)} MB of text`
  const findings = [
    documentCount > 0
      ? fine(DOCUMENTS, summary)
      : wrong(DOCUMENTS, summary, 'Check NINES_DOCS_DIR. The formats are in docs/runbooks-and-postmortems.md'),
  ]
  if (ignored.length > 0) {
    const extensions = [...new Set(ignored.map((path) => extname(path).toLowerCase() || 'no extension'))].sort()
    findings.push(
      fine(DOCUMENTS, `I left out ${plural(ignored.length, 'file')} of other formats (${extensions.join(', ')})`),
    )
  }
  for (const [path, why] of skipped)
    findings.push({ about: DOCUMENTS, ok: false, says: `I skipped ${JSON.stringify(path)}, because ${why}` })
  for (const { path, text } of folder.index.items.values())
    if (text.includes(MASK))
      findings.push(fine(DOCUMENTS, `I masked what looks like a secret in ${JSON.stringify(path)}`))
  if (hasStrangers && config.workspaces.includes('console:*'))
    findings.push(wrong(DOCUMENTS, 'no workspace may read them', 'Put the ids of yours into NINES_DOCS_WORKSPACES'))
  return findings
}
