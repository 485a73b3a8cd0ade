// Takes a whole import back, except for what somebody has changed since.

import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { form } from '../../../declarations/form.ts'
import { optional } from '../../../declarations/option.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { type Reply, text } from '../../../declarations/reply.ts'
import { plural } from '../../../format/numbers.ts'
import { loadChannelSlos, placeKey, withStore } from '../command-context.ts'
import { changedBy, earlier } from '../history.ts'
import { confirmUndo, lateText, SURE } from '../late-undo.ts'
import { note } from '../options.ts'
import { doubtAboutSlo } from '../undo.ts'

export const undoImport = form({
  about: 'Take back an import',
  hidden: 'plumbing',
  changes: true,
  options: {
    incidents: optional(note, 'The first and the last number of its incidents'),
    slos: optional(note, 'The revision and the key of each SLO, one a line'),
    ...SURE,
  },
  async run({ incidents = '', slos, sure }, context, raw): Promise<Reply> {
    const doubt =
      sure !== 'yes' &&
      (await (slos === undefined ? doubtAboutIncidents(incidents, context) : doubtAboutSlos(slos.split('\n'), context)))
    if (doubt) throw confirmUndo(doubt, sloCall('unimport', raw))
    const [undone, all] = await (slos === undefined
      ? removeIncidents(incidents, context)
      : restoreSlos(slos.split('\n'), context))
    if (undone === 0) throw new Refusal('changed-since', "There's nothing left of that import to undo.", '/slo')
    const rest = undone < all ? ` I left ${all - undone} that somebody has changed since.` : ''
    const answer = { type: 'slo-import', added: 0, known: 0, undone }
    return {
      public: true,
      blocks: [text(`I've undone the import of ${plural(undone, slos === undefined ? 'incident' : 'SLO')}.${rest}`)],
      answer,
    }
  },
})

type Counts = readonly [undone: number, all: number]

const parseRange = (range: string): number[] => range.split('-').map((each) => Number(each) | 0)

async function doubtAboutIncidents(range: string, context: Context): Promise<string | undefined> {
  const [first = 0, last = 0] = parseRange(range)
  const found = await withStore(context, ({ imports }) => imports.unchanged(placeKey(context.asker), first, last))
  if (!found) return undefined
  if (found.isReviewed) return `That would remove #${found.number}, which has a review by now.`
  return lateText(found.changedAt, context)
}

async function doubtAboutSlos(lines: readonly string[], context: Context): Promise<string | undefined> {
  const rows = await withStore(context, (store) => loadChannelSlos(store, context.asker))
  for (const row of rows.filter(({ revision, key }) => lines.includes(`${revision} ${key}`))) {
    const doubt = await doubtAboutSlo(row, context)
    if (doubt) return doubt
  }
  return undefined
}

async function removeIncidents(range: string, context: Context): Promise<Counts> {
  const [first = 0, last = 0] = parseRange(range)
  const { asker } = context
  const removed = await withStore(context, ({ imports }) =>
    imports.removeIncidents(placeKey(asker), first, last, changedBy(asker)),
  )
  return [removed, last - first + 1]
}

const restoreSlos = (lines: readonly string[], context: Context): Promise<Counts> =>
  withStore(context, async (store) => {
    const { asker } = context
    const rows = (await loadChannelSlos(store, asker))
      .filter(({ revision, key }) => lines.includes(`${revision} ${key}`))
      .map((row) => ({ ...earlier(row), setBy: asker.person }))
    return [(await store.imports.putSlos(rows)) ? rows.length : 0, lines.length]
  })
