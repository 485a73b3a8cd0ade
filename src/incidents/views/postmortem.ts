// /slo postmortem: a review as a Markdown file, in the team's own words.

import { z } from 'zod'
import { sloCall } from '../../core/call.ts'
import { ranked, withParts } from '../../core/parts.ts'
import { loadMentionReplacer } from '../../core/people.ts'
import { Refusal } from '../../core/refusal.ts'
import { bold, buttons, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { listText } from '../../format/text.ts'
import { incidentFields, incidentJson, incidentName, serviceOf } from '../../record/describe.ts'
import type { Turn } from '../../record/receipt.ts'
import { isExact, startOf } from '../../record/size.ts'
import type { Incident, Line } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { localOf } from '../../values/time.ts'
import { costFields, costJson } from '../cost.ts'
import { WHICH } from '../find.ts'
import { failingSpells, firstPage } from '../paging.ts'
import { postmortemText } from './document.ts'
import { incidentsJson, reviewedFields } from './json.ts'
import { breakdownOf, graphOf, outageOf, WAIT_MS } from './measured.ts'
import { findRepeated, type Similar } from './search.ts'
import { minutesText } from './story.ts'
import { findView, gapsOf, gapsText, pointerTo, publishButton, type View } from './view.ts'

export const postmortemAnswer = z.strictObject({
  type: z.literal('postmortem'),
  name: z.string(),
  /** The review's first incident. Its `budget` is the balance before and after it, in the last window that it touches. */
  incident: incidentFields.extend({
    budget: z.strictObject({ before: z.number(), after: z.number() }).optional(),
    pages: z.boolean().optional(),
  }),
  incidents: z.array(reviewedFields),
  costs: z.array(costFields),
  missing: z.array(z.string()),
  markdown: z.string(),
})

const MOST_EARLIER = 3

/** @param after undefined if the incident's figures aren't exact */
function pagingText(after: Ms | null | undefined, name: string): string {
  if (after === undefined) return ''
  const verdict = after === null ? "wouldn't have paged" : `would have paged after ${minutesText(after)}`
  return `The SRE Workbook's burn rate alerts${name && ` for ${name}`} ${verdict}.`
}

/** Puts names in place of mentions. That has to happen before they're escaped for the file. */
async function withNames(view: View, earlier: readonly Similar[]): Promise<[View, Similar[]]> {
  const { lines, title, incidents, reader } = view
  const named = await loadMentionReplacer(reader.context.asker, [JSON.stringify([lines, title, incidents, earlier])])
  const ofLine = (line: Line): Line => ({
    ...line,
    text: named(line.text),
    owner: line.owner && named(line.owner),
    author: line.author && named(line.author),
  })
  const ofIncident = (each: Incident): Incident => ({
    ...each,
    note: named(each.note),
    lead: each.lead && named(each.lead),
  })
  return [
    { ...view, title: title && named(title), lines: lines.map(ofLine), incidents: incidents.map(ofIncident) },
    earlier.map((each) => ({ ...each, text: named(each.text), openActions: each.openActions.map(ofLine) })),
  ]
}

export async function postmortemReply(view: View<Turn>): Promise<Reply<z.infer<typeof postmortemAnswer>>> {
  const { incidents, costs, reader } = view
  const [first] = incidents
  if (!first)
    throw new Refusal('no-incident', 'When was the outage? I need that for a postmortem.', '/slo log 14:02-14:49')
  const name = serviceOf(first, reader)
  const cost = costs.findLast((each) => each.incidents.includes(first))
  const balance = cost && costJson(cost)
  const page =
    cost && first.phases.every(isExact) ? firstPage(failingSpells(first, cost.budget), cost.budget) : undefined
  const isOfSameTeam = ({ place }: Incident): boolean => incidents.some((each) => each.place === place)
  const repeated = await findRepeated(view, { library: reader.context.library, keeps: isOfSameTeam })
  const [named, earlier] = await withNames(view, repeated.slice(0, MOST_EARLIER))
  const outage = outageOf(view)
  const breakdown = await breakdownOf(outage, reader)
  const graph = await graphOf(outage, breakdown, view, WAIT_MS)
  const markdown = postmortemText(named, { paging: pagingText(page, name), earlier, breakdown })
  const day = localOf(startOf(first), reader.clock.zone).toPlainDate()
  const gaps = gapsText(view)
  return {
    blocks: [
      text(
        bold(`Postmortem for ${listText(incidents.map((each) => incidentName(each, reader)))}.`),
        gaps && ` ${gaps}`,
      ),
      ...(typeof graph === 'string' ? [] : [graph.picture]),
      { kind: 'file', name: `postmortem-${day}.md`, text: markdown },
      ...buttons([publishButton(view, reader)]),
    ],
    answer: {
      type: 'postmortem',
      name,
      incident: {
        ...incidentJson(first, name, reader.now),
        ...(balance && { budget: { before: balance.remainingAtStartSeconds, after: balance.remainingAtEndSeconds } }),
        ...(page !== undefined && { pages: page !== null }),
      },
      incidents: incidentsJson(view),
      costs: costs.map(costJson),
      missing: gapsOf(view).map(({ what }) => what),
      markdown,
    },
    thread: { review: view.review.id },
  }
}

export const postmortem = subcommand({
  about: 'The postmortem: impact, cause, timeline, lessons, actions and a text for customers',
  options: WHICH,
  example: '/slo postmortem checkout',
  async run(which, context, raw): Promise<Reply> {
    const view = await findView(which, sloCall('postmortem', raw), context)
    const draft = sloCall('write', { ...pointerTo(view), for: 'postmortem' })
    const offer = context.model?.mayWrite && context.button('Draft it', draft)
    return withParts(await postmortemReply(view), ranked('usual', offer))
  },
})
