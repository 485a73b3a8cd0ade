// Has the model read one part of the past, and narrows a failure down to the message that causes it.

import type { Findings } from '../../../../assistant/talk/reading/items.ts'
import { startCheck } from '../../../../assistant/watching/check-watch.ts'
import { noteUnreadable } from '../../../../assistant/watching/left-out.ts'
import type { Delay } from '../../../../assistant/watching/reasons.ts'
import type { Ms } from '../../../../store/schema.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Model } from '../../../declarations/model.ts'
import { loadRecord } from '../../talk-reader/load-record.ts'
import { startsOf } from '../../talk-reader/save-findings.ts'
import type { Team } from '../channels.ts'
import type { Heard } from '../fetch-unread.ts'
import { asGreeting, Overtaken, readForTeam, withCheck } from '../read-part.ts'
import { delayOf, MOST_STRIKES, NOT_ASKED } from '../read-team.ts'
import { type PastPart, readableIn } from './part.ts'
import { advance, checkRunning, type Run, saveChannel } from './run.ts'
import { savePast } from './save-past.ts'
import { obstacleTo } from './sources.ts'

/** A retro may come this long after its outage. */
const LOOK_BACK_MS = 21 * DAY_MS

/** Throws an Overtaken unless all that the model is given may still be read. */
async function checkPart(part: PastPart, said: readonly Heard[], run: Run, team: Team): Promise<void> {
  const check = startCheck(team)
  for (const channel of new Set(part.stubs.map(({ room }) => room.channel))) {
    const obstacle = await obstacleTo(channel, run.reading, team, check)
    if (!obstacle) continue
    await saveChannel({ ...channel, obstacle }, run, team)
    throw new Overtaken()
  }
  if ((await readableIn(part, team)).length < said.length) throw new Overtaken()
  await checkRunning(run, team)
}

const daysBetween = (from: Ms, to: Ms): Ms[] =>
  Array.from({ length: Math.ceil((to - from) / DAY_MS) + 1 }, (_, nth) => from + nth * DAY_MS)

/** The model works, but not on this part. So the next one is half as large, and a single message is skipped in the end. */
async function narrowDown({ stubs, until }: PastPart, fresh: readonly Heard[], run: Run, team: Team): Promise<void> {
  run.space = stubs.reduce((sum, { size }) => sum + size, 0) / 2
  run.modelStrikes = stubs.every(({ at }) => at === until) ? run.modelStrikes + 1 : 0
  if (run.modelStrikes < MOST_STRIKES) return
  for (const message of fresh) await noteUnreadable(message.in.source, message, team)
  await advance(run, { readUntil: until, skipped: run.reading.skipped + 1 }, team)
  run.modelStrikes = 0
  run.space = Infinity
}

/** Resolves to why the reading has to wait, if it does. */
export async function readPastPart(part: PastPart, model: Model, run: Run, team: Team): Promise<Delay | undefined> {
  const { reading } = run
  const said = part.unsaved?.said ?? (await readableIn(part, team))
  const { earlier = [], fresh = [] } = Object.groupBy(said, ({ at }) => (at > reading.readUntil ? 'fresh' : 'earlier'))
  const check = (): Promise<void> => checkPart(part, said, run, team)
  const checked = withCheck(model, check)
  const near = daysBetween(reading.readUntil - LOOK_BACK_MS, part.until)
  const record = await loadRecord(team.context, near)
  // Later outages would crowd those out of the request that this talk is about.
  const outages = record.outages.filter((each) =>
    startsOf({ outages: [each], lines: [] }).every((at) => at <= part.until + DAY_MS),
  )
  const findIn = (messages: readonly Heard[], before: readonly Heard[]): Promise<Findings | undefined> =>
    readForTeam({ ...record, outages }, before, messages, checked, team)

  // A failure is only the part's fault if the model has just taken the same request without its messages.
  const isSuspect = reading.readUntil < run.failedUntil
  if (isSuspect && !part.unsaved && !(await findIn(asGreeting(fresh), []))) return delayOf(model)
  const findings = part.unsaved?.findings ?? (await findIn(fresh, earlier))
  if (!findings) {
    if (NOT_ASKED.includes(model.failure() ?? '')) return delayOf(model)
    run.failedUntil = part.until
    if (!isSuspect) return delayOf(model)
    await narrowDown(part, fresh, run, team)
    return undefined
  }
  const count = new Set(fresh.map(({ at, author }) => `${at} ${author}`)).size
  const to = { readUntil: part.until, messages: reading.messages + count }
  await check().catch((error: unknown) => {
    // The reading is paid for, so a failure of the platform only puts off saving it.
    if (!(error instanceof Overtaken)) run.part = { ...part, unsaved: { findings, said } }
    throw error
  })
  await savePast({ findings, said, near, step: { seen: reading, to }, check: () => checkRunning(run, team) }, team)
  run.reading = { ...reading, ...to }
  run.modelStrikes = 0
  if (part.until >= run.failedUntil) run.space = Infinity
  return undefined
}
