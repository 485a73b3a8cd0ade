// Has the model read one part of the past, and narrows a failure down to the message that causes it.

import type { Model } from '../../../core/services/model.ts'
import type { PastStep } from '../../../store/past-readings.ts'
import type { PastReadingRow } from '../../../store/schema.ts'
import type { Findings } from '../../talk/reading/items.ts'
import { startCheck } from '../check-watch.ts'
import { asGreeting, delayOf, MOST_STRIKES, NOT_ASKED, Overtaken } from '../checked-model.ts'
import { noteUnreadable } from '../left-out.ts'
import type { Delay } from '../reasons.ts'
import type { Heard, Team } from '../team.ts'
import { type PastPart, readableIn } from './part.ts'
import { advance, checkRunning, type Run, saveChannel } from './run.ts'
import { obstacleTo } from './sources.ts'

export interface ReadPart {
  readonly findings: Findings
  readonly said: readonly Heard[]
  readonly step: PastStep
  /** Rejects if the part may no longer be saved. */
  check(): Promise<void>
}

/** What reading a part needs of the record. */
export interface PastReader {
  readonly model: Pick<Model, 'failure'>
  /** Resolves to a function that asks the model about some of the part's messages. That runs `check` before each request. */
  prepare(
    part: PastPart,
    reading: PastReadingRow,
    check: () => Promise<void>,
  ): Promise<(fresh: readonly Heard[], earlier: readonly Heard[]) => Promise<Findings | undefined>>
  /** Saves the findings, and moves the reading on. */
  save(part: ReadPart): Promise<void>
}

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
export async function readPastPart(
  part: PastPart,
  reader: PastReader,
  run: Run,
  team: Team,
): Promise<Delay | undefined> {
  const { model } = reader
  const { reading } = run
  const said = part.unsaved?.said ?? (await readableIn(part, team))
  const { earlier = [], fresh = [] } = Object.groupBy(said, ({ at }) => (at > reading.readUntil ? 'fresh' : 'earlier'))
  const check = (): Promise<void> => checkPart(part, said, run, team)
  const findIn = await reader.prepare(part, reading, check)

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
  await reader.save({ findings, said, step: { seen: reading, to }, check: () => checkRunning(run, team) })
  run.reading = { ...reading, ...to }
  run.modelStrikes = 0
  if (part.until >= run.failedUntil) run.space = Infinity
  return undefined
}
