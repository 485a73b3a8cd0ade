// /slo similar and "has this happened before?": the team's own earlier incidents, with the actions that are still open from then.

import { z } from 'zod'
import { sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { form } from '../../../declarations/form.ts'
import { optional } from '../../../declarations/option.ts'
import { type Block, bold, buttons, present, type Reply, text } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { listText } from '../../../format/text.ts'
import type { SloRow } from '../../../store/schema.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { readPeriod } from '../../../values/period.ts'
import { loadSlos } from '../../slo/command-context.ts'
import { incidentFields, incidentToJson } from '../../slo/incident.ts'
import { period, yesOrNo } from '../../slo/options.ts'
import { loadUnplannedIncidents, threadReview } from '../record/load.ts'
import { freeText } from '../record/options.ts'
import { byService, incidentKeys, linesOfKind, loggedIncidents, type Review } from '../record/review.ts'
import { findSimilar, joinedCauses, searchWords, similarText } from './similar.ts'

export const searchAnswer = z.strictObject({
  type: z.literal('similar-incidents'),
  incidents: z.array(
    incidentFields.extend({ matched: z.string(), close: z.boolean(), openActions: z.array(z.string()) }),
  ),
})

type Match = Awaited<ReturnType<typeof findSimilar>>[number]

/** What to search for if the review has no cause yet. */
function symptomText(review: Review, { library, thread }: Context): string {
  const term = library.concept(thread.term?.ids[0] ?? '')
  const lines = linesOfKind(review, 'note', 'impact', 'timeline').filter(
    ({ kind, role }) => kind !== 'timeline' || role === 'start' || role === 'cause',
  )
  return [...(term?.kind === 'failure' ? [term.title] : []), ...lines.map((line) => line.text)].join('. ')
}

function foundBlocks(first: Match, others: readonly Match[], clock: Clock, context: Context): Block[] {
  const summaryButton = ({ slo, incident }: Match) =>
    context.button(
      `Summary of #${incident.number}`,
      sloCall('review', { part: 'summary', name: slo.name, incident: String(incident.number) }),
    )
  return [
    text(
      bold(first.isClose ? 'Yes' : 'Possibly'),
      `${first.isClose ? ',' : '. The closest was'} ${similarText(first, clock)}`,
      ...others.map((each) => `\nAlso ${similarText(each, clock)}`),
    ),
    ...buttons([first, ...others].map(summaryButton)),
  ]
}

/** With nothing to search for, the incident before this one is the best answer. */
async function previousIncidentText(
  review: Review,
  slos: readonly SloRow[],
  clock: Clock,
  context: Context,
): Promise<string> {
  const [incident] = review.incidents
  const affected = incident ? byService(review).flatMap(({ slo }) => slo ?? []) : present([review.slo])
  const until = incident?.startsAt ?? clock.now.epochMilliseconds
  const last = (await loadUnplannedIncidents(affected[0] ? affected : slos, 0, until, context)).at(-1)
  if (!last)
    return `No earlier incident is logged${affected[0] ? ` on ${listText(affected.map(({ name }) => name))}` : ''}.`
  const previous = similarText({ ...last, text: last.incident.note, open: [] }, clock)
  return `I've found nothing similar, but I don't know the cause yet. Tell me with “cause: …”. The incident before was ${previous}`
}

export const searchForm = form({
  about: 'Has this happened before? Searches notes, causes and timelines',
  options: {
    text: optional(freeText, "What to look for; this review's cause by default"),
    period: optional(period, 'Only within this period'),
    cause: optional(yesOrNo, "Whether to look for this review's cause too"),
  },
  example: '/slo similar split brain',
  async run({ text: asked = '', period: within, cause: isLikeThis }, context): Promise<Reply> {
    const review = await threadReview(context)
    const [slos, clock] = await Promise.all([loadSlos(context), clockOf(context)])
    const hasWords = searchWords(asked, slos).length > 0
    const span = within === undefined ? undefined : await readPeriod(within, context, clock.zone)
    const search = (query: string) => findSimilar(query, slos, incidentKeys(review), context, span)
    const byWords = await search(asked)
    const triesCause = !byWords[0]?.isClose && (!hasWords || isLikeThis === 'yes')
    const byCause = triesCause ? await search(joinedCauses(review) || symptomText(review, context)) : []
    const found = (byWords.length === 0 || byCause[0]?.isClose ? byCause : byWords).toSorted((a, b) =>
      a.isClose ? b.incident.startsAt - a.incident.startsAt : 0,
    )
    const answer: z.infer<typeof searchAnswer> = {
      type: 'similar-incidents',
      incidents: found.map(({ slo, incident, text: matched, isClose, open }) => ({
        ...incidentToJson(incident, slo.name, clock.now.epochMilliseconds),
        matched,
        close: isClose,
        openActions: open.map((line) => line.text),
      })),
    }
    const [first, ...others] = found
    if (first) return { blocks: foundBlocks(first, others, clock, context), answer }
    const lacksQuery = !hasWords && joinedCauses(review) === '' && slos.length > 0
    if (lacksQuery) return { blocks: [text(await previousIncidentText(review, slos, clock, context))], answer }
    const nothing = text(
      bold(`Nothing similar is logged${span ? ` ${span.text}` : ''}`),
      loggedIncidents(review).length > 0 ? ', apart from this incident,' : '',
      slos.length > 0 ? ' in the notes, causes and timelines that this channel can read.' : ' in this channel.',
    )
    return { blocks: [nothing], answer }
  },
})
