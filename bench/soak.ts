// `npm run soak`: ten minutes (SOAK_MINUTES) of commands through both adapters of the running program, with every answer checked.
// They're sent by the clock, whether or not those before are answered, at half the rate that a short first run sustains (SOAK_RATE).
//
// Fails, with exit code 1, where anything goes wrong or the memory grows. Wrong is: no answer within the 3 s that the platforms wait,
// another status than 200, an empty card, an apology, a card that does not show what was asked for, a warning in the log, a call that
// met a limit. By what the memory is judged stands in soak-report.ts. Under 3 minutes it is not judged.
// An error names its button. An answer that still comes after the 3 s is checked too, and counted in the line "late".
//
// On Discord a message goes on from its sender's last one, and the bot may stay silent to a remark there. As many of those messages may
// go unanswered as its log says that it chose to.
//
// With SOAK_REFUSED=50 both platforms turn one message in 50 away, second tries too. None may be lost, or take over 10 s.
//
// With SOAK_REPLICAS=2, two replicas share a PostgreSQL, and Slack's requests go to either. Memory and CPU time are then their sums.
//
// People also search a folder of 2 MB of documents (SOAK_DOCS_MB). With 0, there's no folder and no search.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { writeArchive } from './archive.ts'
import { quantile } from './rows.ts'
import { type Kind, openAsks } from './soak-asks.ts'
import type { Sizes } from './soak-bot.ts'
import { openDiscord } from './soak-discord.ts'
import { startReplicas } from './soak-replicas.ts'
import { byMinute, growthOf, type Sample, slopeOf } from './soak-report.ts'
import { openReviews } from './soak-reviews.ts'
import { type Button, type Shown, wrongWith } from './soak-shown.ts'
import { openSlack } from './soak-slack.ts'

const MINUTES = Number(process.env.SOAK_MINUTES ?? 10)
const GIVEN_RATE = process.env.SOAK_RATE ? Number(process.env.SOAK_RATE) : undefined
const REFUSED = Number(process.env.SOAK_REFUSED ?? 0)
const REPLICAS = Number(process.env.SOAK_REPLICAS ?? 1)
const DOCS_MB = Number(process.env.SOAK_DOCS_MB ?? 2)
/** A sample stops the bot for up to a second, and costs it compiled code. So a run takes about 20. */
const EVERY_MS = Math.max(10_000, MINUTES * 3000)
const LATE_MS = REFUSED > 0 ? 10_000 : 3000
const TOO_LATE = `no answer within ${LATE_MS / 1000} s`
/** The first run keeps enough commands open that the bot never waits. Its start isn't counted, because the code is still cold. */
const FIRST_RUN = { atOnce: 16, warmUpSeconds: 15, seconds: 20 }
const SETTLING_MS = 2000
const INDEXING_SECONDS = 300
/** Buttons that may be pressed still: the latest. */
const BUTTONS = 500
const MOST_ERRORS_SHOWN = 20

if (GIVEN_RATE !== undefined && !(GIVEN_RATE > 0 && Number.isFinite(GIVEN_RATE))) {
  console.error('SOAK_RATE has to be a number of commands a second, such as 100.')
  process.exit(2)
}

const archive = mkdtempSync(join(tmpdir(), 'nines-documents-'))
process.once('exit', () => rmSync(archive, { recursive: true }))
writeArchive(archive, DOCS_MB)
const asks = await openAsks(readdirSync(archive).map((name) => readFileSync(join(archive, name), 'utf8')))
const errors = new Map<string, number>()
/** The first of each kind is printed at once, so that nobody waits for the end of a run that has failed. */
const failed = (what: string, card = ''): void => {
  if (!errors.has(what) && errors.size < MOST_ERRORS_SHOWN) console.log(`error: ${what} ${card.slice(0, 500)}`)
  errors.set(what, (errors.get(what) ?? 0) + 1)
}
const slack = await openSlack(asks.random, failed, REFUSED)
const discord = await openDiscord(asks.random, REFUSED)
const wrongs = (): number => [...errors.values()].reduce((sum, each) => sum + each, 0)
const documents = DOCS_MB > 0 ? { dir: archive, workspaces: [...slack.workspaces, ...discord.workspaces] } : undefined
const outcomes = new Map<string, number>()
const bot = await startReplicas(REPLICAS, {
  apis: { slack: slack.apiUrl, discord: discord.url },
  documents,
  onProblem: (line) => failed(`log: ${line.slice(0, 400)}`),
  onOutcome: (outcome) => outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1),
})
slack.use(bot.ports)

const surfaces = [slack, discord].map((surface) => ({
  ...surface,
  reviews: openReviews(surface.reviewChannels, failed),
  buttons: [] as Button[],
  choices: [] as Button[],
}))
type Side = (typeof surfaces)[number]
let sent = 0
let answered = 0
let silent = 0
/** While the bot is saturated on purpose, a late answer isn't an error. A wrong one still is. */
let isSaturated = false
const took: number[] = []
const tookLate: number[] = []
const ms = (times: readonly number[], share: number): string => `${quantile(times, share).toFixed(1)} ms`

/** One of the latest, no longer there. */
function takeOne(buttons: Button[]): Button | undefined {
  return buttons.splice(Math.floor(asks.random() * buttons.length), 1)[0]
}

/** The chart is behind this button. */
const WORKING = 'Show the working'

async function openChart({ buttons }: Shown): Promise<Shown> {
  const working = await buttons.find(({ label }) => label === WORKING)?.press()
  if (!working) throw new Error(`no "${WORKING}" button`)
  // A chart that the platform turns away is sent again as text.
  if (REFUSED === 0 && !/data_visualization|attachment:\/\//.test(working.card)) throw new Error('no chart')
  return working
}

interface Action {
  readonly shown: Promise<Shown>
  readonly shows?: string | undefined
  readonly mayBeSilent?: boolean
  /** The label of the button that was pressed. */
  readonly label?: string
  /** A press on the answer. It's a request of its own, so the platforms give it another 3 s. */
  readonly next?: (answer: Shown) => Action
}

function act(side: Side, kind: Kind): Action {
  if (kind === 'review') return { shown: side.reviews.next() }
  const button = kind === 'press' ? takeOne(side.buttons) : kind === 'choice' ? takeOne(side.choices) : undefined
  if (button) return { shown: button.press(), label: button.label }
  // Before anything has been answered there is nothing to press.
  const what = asks.make(kind === 'press' ? 'concept' : kind === 'choice' ? 'quiz' : kind)
  const shown = side.ask(what)
  const mayBeSilent = side.name === discord.name && 'say' in what && kind !== 'search'
  if (kind !== 'chart') return { shown, shows: what.shows, mayBeSilent }
  return { shown, mayBeSilent, next: (answer) => ({ shown: openChart(answer), shows: what.shows, label: WORKING }) }
}

async function one(side: Side, kind: Kind, send = (): Action => act(side, kind)): Promise<void> {
  const started = performance.now()
  const { shown, shows, mayBeSilent, label, next } = send()
  const action = `${side.name}, ${kind}${label ? ` of "${label}"` : ''}`
  const late = Promise.withResolvers<undefined>()
  const timer = setTimeout(() => late.resolve(undefined), LATE_MS)
  try {
    const answer = await Promise.race([shown, late.promise])
    if (!answer && mayBeSilent && silent < (outcomes.get('quiet') ?? 0)) {
      silent++
      return
    }
    if (!answer && isSaturated) return
    if (!answer) {
      const checkLate = (came: Shown): void => {
        tookLate.push(performance.now() - started)
        const wrong = wrongWith(came, shows)
        if (wrong !== undefined) failed(`${action}: ${wrong}`, came.card)
      }
      shown.then(checkLate, () => {})
      // They're one kind of error, so that a stall of the machine doesn't push wrong answers out of the list.
      return failed(TOO_LATE, action)
    }
    took.push(performance.now() - started)
    if (next) return one(side, kind, () => next(answer))
    const wrong = wrongWith(answer, shows)
    if (wrong !== undefined) return failed(`${action}: ${wrong}`, answer.card)
    answered++
    // What is taken back leaves nothing to look at.
    const pressed = answer.buttons.filter(({ label }) => label !== 'Take back')
    for (const each of pressed) (/^[A-F]$/.test(each.label) ? side.choices : side.buttons).push(each)
    for (const list of [side.buttons, side.choices]) list.splice(0, list.length - BUTTONS)
  } catch (error) {
    failed(`${action}: ${(error as Error).message}`)
  } finally {
    clearTimeout(timer)
  }
}

/** The bot is ready before it has indexed its folder. */
async function untilIndexed(): Promise<void> {
  const search = () => slack.ask({ name: 'nines', form: 'search', options: { words: 'ssh' } })
  for (let second = 0; second < INDEXING_SECONDS; second++) {
    // Requests go to the replicas in turn, and each has an index of its own.
    const answers = await Promise.all(bot.ports.map(search))
    if (!answers.some(({ card }) => card.includes('still reading your documents'))) return
    await pause(1000)
  }
  failed(`the documents weren't indexed within ${INDEXING_SECONDS} s`)
}

/** Sends each command as soon as another is done. Resolves to the right answers a second. */
async function sustainedRate(): Promise<number> {
  let isOver = false
  isSaturated = true
  const senders = Array.from({ length: FIRST_RUN.atOnce }, async (_, first) => {
    for (let turn = first; !isOver && bot.alive(); turn++)
      await one(surfaces[turn % surfaces.length] as Side, asks.kind())
  })
  await pause(FIRST_RUN.warmUpSeconds * 1000)
  const before = answered
  await pause(FIRST_RUN.seconds * 1000)
  const sustained = (answered - before) / FIRST_RUN.seconds
  isOver = true
  await Promise.all(senders)
  isSaturated = false
  if (sustained === 0) failed('the first run got no answer')
  return sustained
}

async function chooseRate(): Promise<{ rate: number; reason: string }> {
  if (GIVEN_RATE !== undefined) return { rate: GIVEN_RATE, reason: 'set by SOAK_RATE' }
  console.log(`measuring what this machine sustains, for ${FIRST_RUN.warmUpSeconds + FIRST_RUN.seconds} s`)
  const sustained = Math.ceil(await sustainedRate())
  return { rate: sustained / 2, reason: `half of the ${sustained} that the first run sustained` }
}

// It indexes its folder, greets its servers, and opens the questions for the first who needs them. None is the load that is measured.
await pause(SETTLING_MS)
if (documents) await untilIndexed()
await discord.join()
for (const kind of asks.kinds) for (const side of surfaces) await one(side, kind)
const { rate, reason } = await chooseRate()

took.length = 0
answered = 0
const silentAtStart = silent
const atStart = await bot.measure()
const ownAtStart = process.cpuUsage()
const began = performance.now()
const minutes = (): number => (performance.now() - began) / 60_000
const samples: Sample[] = []
const under = new Set<Promise<void>>()
const begin = (work: Promise<void>): void => {
  under.add(work)
  work.finally(() => under.delete(work))
}
async function measure(): Promise<Sizes | undefined> {
  try {
    const sizes = await bot.measure()
    samples.push({ minute: minutes(), ...sizes })
    return sizes
  } catch (error) {
    failed((error as Error).message)
    return undefined
  }
}
let nextSample = EVERY_MS
let told = { minute: 0, sent: 0, took: 0 }
const mb = (size: number | undefined): string => `${(size ?? 0).toFixed(1)} MB`

function tellMinute(): void {
  const [times, last] = [took.slice(told.took), samples.at(-1)]
  console.log(
    `minute ${told.minute + 1}: ${sent - told.sent} sent, ${wrongs()} errors so far, ` +
      `p50 ${ms(times, 0.5)}, p99 ${ms(times, 0.99)}, ${mb(last?.rss)} resident, ${mb(last?.heap)} after garbage collection`,
  )
  told = { minute: told.minute + 1, sent, took: took.length }
}

console.log(`${MINUTES} minutes of ${rate} commands a second, ${reason}`)
while (minutes() < MINUTES && bot.alive()) {
  const due = Math.floor(((performance.now() - began) / 1000) * rate)
  while (sent < due) {
    begin(one(surfaces[sent++ % surfaces.length] as Side, asks.kind()))
  }
  if (performance.now() - began >= nextSample) {
    nextSample += EVERY_MS
    begin(measure().then(() => {}))
  }
  if (minutes() >= told.minute + 1) tellMinute()
  await pause(5)
}
const lasted = (performance.now() - began) / 1000
await Promise.all(under)
const reviews = await Promise.all(surfaces.map((side) => side.reviews.finish()))
const atEnd = await measure()
const driverCpu = process.cpuUsage(ownAtStart)
if (sent > told.sent) tellMinute()
await bot.stop().catch((error: Error) => failed(error.message))
slack.close()
discord.close()

const growths = (['heap', 'rss'] as const).map((what) => ({ what, growth: growthOf(samples, what) }))
const cpu = (atEnd?.cpu ?? 0) - atStart.cpu
const counted = [...outcomes].sort(([, a], [, b]) => b - a).map(([outcome, count]) => `${outcome} ${count}`)
console.log(`
rate      ${rate} a second, ${reason}
commands  ${sent} sent (${(sent / lasted).toFixed(0)} a second), ${answered} answered, ${silent - silentAtStart} met with silence, ${wrongs()} errors; Slack turned ${slack.refused()} messages away, Discord ${discord.refused()}
outcomes  ${counted.join(', ')}
reviews   ${reviews.join(' and ')} to their end, on Slack and Discord
latency   p50 ${ms(took, 0.5)}, p99 ${ms(took, 0.99)}, slowest ${ms(took, 1)}
late      ${tookLate.length} of ${errors.get(TOO_LATE) ?? 0} came after all, the slowest after ${ms(tookLate, 1)}
processor ${(cpu / lasted).toFixed(2)} of a core for the bot (${((1000 * cpu) / sent).toFixed(2)} ms a command), ${((driverCpu.user + driverCpu.system) / 1e6 / lasted).toFixed(2)} for this side; load of the machine ${loadavg()[0]?.toFixed(1)} on ${availableParallelism()} cores
resident  ${byMinute(samples, 'rss')
  .map((size) => size.toFixed(0))
  .join(' ')} MB at the end of each minute; slope ${slopeOf(samples, 'rss').toFixed(2)} MB a minute
heap      ${byMinute(samples, 'heap')
  .map((size) => size.toFixed(1))
  .join(' ')} MB after garbage collection; slope ${slopeOf(samples, 'heap').toFixed(2)} MB a minute`)
for (const { what, growth } of growths)
  console.log(
    growth
      ? `${what.padEnd(8)}  last third ${mb(growth.last)}, middle third ${mb(growth.middle)}: ${growth.ratio.toFixed(3)}, ${growth.grows ? 'it grows' : 'it does not grow'}`
      : `${what.padEnd(8)}  too few samples to judge`,
  )
for (const [what, count] of [...errors].slice(0, MOST_ERRORS_SHOWN)) console.log(`error, ${count} times: ${what}`)
process.exitCode = wrongs() > 0 || growths.some(({ growth }) => growth?.grows) ? 1 : 0
