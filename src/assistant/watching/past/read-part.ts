// Has the model read one part of the past, and narrows a failure down to the message that causes it.

import type { Model } from '../../../core/services/model.ts'
import { DAY_MS } from '../../../values/time.ts'
import type { Findings, Said } from '../../messages/reading/items.ts'
import { asGreeting, delayOf, MOST_STRIKES, NOT_ASKED, Overtaken, withCheck } from '../checked-model.ts'
import { noteUnreadable } from '../left-out.ts'
import { askAbout } from '../read-part.ts'
import type { Delay } from '../reasons.ts'
import type { Watched } from '../scope.ts'
import { type PastPart, readableOf } from './part.ts'
import { advance, checkRunning, giveUp, type Run } from './run.ts'
import { savePast } from './save.ts'
import { obstacleTo } from './sources.ts'

/** Throws an Overtaken unless all that the model is given may still be read. */
async function checkPart(part: PastPart, said: readonly Said[], run: Run, scope: Watched): Promise<void> {
  const obstacle = await obstacleTo(run.reading, scope)
  if (obstacle) await giveUp(run, obstacle, scope)
  if (obstacle || (await readableOf(part, scope)).length < said.length) throw new Overtaken()
  await checkRunning(run, scope)
}

/** The model works, but not on this part. So the next one is half as large, and a single message is skipped in the end. */
async function narrowDown({ stubs, until }: PastPart, fresh: readonly Said[], run: Run, scope: Watched): Promise<void> {
  run.space = stubs.reduce((sum, { size }) => sum + size, 0) / 2
  run.modelStrikes = stubs.every(({ at }) => at === until) ? run.modelStrikes + 1 : 0
  if (run.modelStrikes < MOST_STRIKES) return
  for (const message of fresh) await noteUnreadable(message, scope)
  await advance(run, { readUntil: until, skipped: run.reading.skipped + 1 }, scope)
  run.modelStrikes = 0
  run.space = Infinity
}

/** Resolves to why the reading has to wait, if it does. */
export async function readPastPart(part: PastPart, model: Model, run: Run, scope: Watched): Promise<Delay | undefined> {
  const { reading } = run
  const said = part.unsaved?.said ?? (await readableOf(part, scope))
  const { earlier = [], fresh = [] } = Object.groupBy(said, ({ at }) => (at > reading.readUntil ? 'fresh' : 'earlier'))
  const check = (): Promise<void> => checkPart(part, said, run, scope)
  async function findIn(fresh: readonly Said[], earlier: readonly Said[]): Promise<Findings | undefined> {
    if (fresh.length === 0) return { outages: [], entries: [] }
    // Later outages would crowd those out of the request that these messages are about.
    const about = { reviews: [], until: part.until + DAY_MS }
    return askAbout({ earlier, fresh }, about, withCheck(model, check), scope)
  }

  // A failure is only the part's fault if the model has just taken the same request without its messages.
  const isSuspect = reading.readUntil < run.failedUntil
  if (isSuspect && !part.unsaved && !(await findIn(asGreeting(fresh), []))) return delayOf(model)
  const findings = part.unsaved?.findings ?? (await findIn(fresh, earlier))
  if (!findings) {
    if (NOT_ASKED.includes(model.failure() ?? '')) return delayOf(model)
    run.failedUntil = part.until
    if (!isSuspect) return delayOf(model)
    await narrowDown(part, fresh, run, scope)
    return undefined
  }
  const count = new Set(fresh.map(({ at, author }) => `${at} ${author}`)).size
  const to = { readUntil: part.until, messages: reading.messages + count }
  await check().catch((error: unknown) => {
    // The reading is paid for, so a failure of the platform only puts off saving it.
    if (!(error instanceof Overtaken)) run.part = { ...part, unsaved: { findings, said } }
    throw error
  })
  await savePast(findings, { earlier, fresh }, run, scope)
  await advance(run, to, scope)
  run.modelStrikes = 0
  if (part.until >= run.failedUntil) run.space = Infinity
  return undefined
}
