// The buttons of a reading's message: stop it, close the old actions that it has found, and remove what nobody has touched.

import { OLD_DAYS } from '../../../../assistant/watching/past/progress.ts'
import { sloCall } from '../../../../core/call.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { text } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { plural } from '../../../../format/numbers.ts'
import { checkMember, placeKey } from '../../../../slos/choose.ts'
import { erased, isReadLine, lineDigest, readingOf, sourcesOf } from '../../../../store/line-sources.ts'
import type { Ms, PastReadingRow, ReviewLine } from '../../../../store/schema.ts'
import { DAY_MS } from '../../../../values/time.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { openHere } from '../../review/actions/find-action.ts'
import { untilWritten } from '../../slo/history.ts'
import { loadChannelList } from '../../slo/pending/channel-list.ts'
import { AGREED, deleteUntouched } from '../forget.ts'
import { isPastLine } from './save-past.ts'

const isUntouched = (line: ReviewLine): boolean => isPastLine(line) && isReadLine(line)

export const isOld = (action: ReviewLine, now: Ms): boolean =>
  sourcesOf(action).every(({ at }) => now - at > OLD_DAYS * DAY_MS)

/** The open actions that come from past talk, unless somebody has changed them. */
export async function loadFoundActions(context: Context): Promise<ReviewLine[]> {
  const { place } = placeKey(context.asker)
  return (await openHere(undefined, context)).filter((action) => action.place === place && isUntouched(action))
}

const pastReply = (words: string): Reply => ({
  blocks: [text(words)],
  answer: { type: 'watch', watching: [] } as Reply['answer'],
})

const loadReading = (context: Context): Promise<PastReadingRow | undefined> =>
  withStore(context, ({ pastReadings }) => pastReadings.find(placeKey(context.asker)))

/** Has the job draw the summary again. */
async function redraw(context: Context, change: Partial<PastReadingRow> = {}): Promise<void> {
  const reading = await loadReading(context)
  if (reading) await withStore(context, ({ pastReadings }) => pastReadings.change(reading, { ...change, isDue: 1 }))
}

/** Saves the lines' next revisions, and resolves to how many they are. */
function reviseLines(context: Context, revise: () => Promise<ReviewLine[]>): Promise<number> {
  return untilWritten(async () => {
    const lines = await revise()
    return (await withStore(context, ({ reviews }) => reviews.commit({ lines }))) ? lines.length : undefined
  })
}

/** Nobody has looked at this one action, so it stays the reading's. */
function closed(action: ReviewLine): ReviewLine {
  const next = { ...action, done: 1, revision: action.revision + 1 } as const
  return { ...next, reading: JSON.stringify({ ...readingOf(action), digest: lineDigest(next), hasClosed: true }) }
}

export const pastStop = subcommand({
  about: 'Stop reading past talk',
  hidden: 'plumbing',
  changes: true,
  options: {},
  async run(_, context): Promise<Reply> {
    await checkMember(context)
    const wasRunning = await withStore(context, ({ pastReadings }) => pastReadings.stop(placeKey(context.asker)))
    if (!wasRunning) return pastReply("I'm not reading past talk right now.")
    return { ...pastReply("I've stopped. No more past talk goes to the language model."), public: true }
  },
})

export const pastClose = subcommand({
  about: 'Close the old actions that were found in past talk',
  hidden: 'plumbing',
  changes: true,
  options: {},
  async run(_, context): Promise<Reply> {
    await checkMember(context)
    // A late press closes no more than the button has counted.
    const orderedAt = (await loadReading(context))?.orderedAt ?? 0
    const count = await reviseLines(context, async () =>
      (await loadFoundActions(context)).filter((action) => isOld(action, orderedAt)).map(closed),
    )
    await redraw(context)
    return { ...pastReply(`I've closed ${plural(count, 'action')} older than ${OLD_DAYS} days.`), public: true }
  },
})

async function untouchedKeys(context: Context): Promise<string[]> {
  const list = (await loadChannelList(context)).filter(({ isElsewhere }) => !isElsewhere)
  const decided = new Set(list.flatMap(({ review, isDismissed, isWaived }) => (isDismissed || isWaived ? review : [])))
  return list.filter(({ isPast, review }) => isPast && !decided.has(review)).map(({ key }) => key)
}

export const pastRemove = subcommand({
  about: 'Remove what was found in past talk, as far as nobody has touched it',
  hidden: 'plumbing',
  changes: true,
  options: AGREED,
  async run(_, context, raw): Promise<Reply> {
    await checkMember(context)
    if ((await loadReading(context))?.state === 'running')
      throw new Refusal('not-now', "I'm reading past talk right now. Press Stop on that message first.")
    const outages = await deleteUntouched(() => untouchedKeys(context), sloCall('past-remove', raw), context)
    await reviseLines(context, async () => {
      const lines = await withStore(context, ({ watches }) => watches.linesFrom(placeKey(context.asker)))
      return lines.filter((line) => isUntouched(line) && readingOf(line).past === 'added').map(erased)
    })
    await redraw(context, { state: 'removed', recordFrom: null })
    const words = `I've removed ${plural(outages, 'unconfirmed outage')}. Whatever people have logged or changed stays.`
    return { ...pastReply(words), public: true }
  },
})
