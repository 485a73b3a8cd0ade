// /slo since-last: how many days it has been since the last incident.

import { z } from 'zod'
import { optional } from '../../core/option.ts'
import { bold, buttons, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { withStop } from '../../lib/format/text.ts'
import type { Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { todayOf } from '../../values/day.ts'
import { DAY_MS, isoDayOf } from '../../values/time.ts'
import { NOT_REMEMBERED, sourceText } from '../documents/document.ts'
import { answerButton } from '../documents/show.ts'
import type { Turn } from '../record/confirmation.ts'
import { incidentLine } from '../record/describe.ts'
import { openReader } from '../record/reader.ts'
import { isRunning } from '../record/size.ts'
import { sloName } from '../slos/options.ts'
import { isLoggable, logButton } from '../slos/unconfirmed.ts'
import { endSeen } from './figures.ts'
import { loadInScope } from './listing.ts'
import { loadPostmortems, type Postmortem } from './postmortems.ts'
import { incidentsOf, isCounted } from './rows.ts'

const sinceLastAnswer = z.strictObject({ type: z.literal('since-last-incident'), days: z.number().nullable() })

type SinceLast = Reply<z.infer<typeof sinceLastAnswer>>

const daysText = (days: number): string => (days > 0 ? plural(days, 'day') : 'Less than a day')

function leadText(last: Incident, days: number, now: Ms): string {
  if (isRunning(last, now)) return `An incident ${last.isLogged ? 'is still' : 'may still be'} going on.`
  return `${daysText(days)} since the last ${last.isLogged ? 'logged' : 'reported'} incident.`
}

async function latestPostmortem({ context, now, clock }: Turn): Promise<Postmortem | undefined> {
  const today = isoDayOf(now, clock.zone)
  return (await loadPostmortems(context)).dated.find(({ date }) => date <= today)
}

function sincePostmortem(postmortem: Postmortem, last: Incident | undefined, turn: Turn): SinceLast {
  const { days } = todayOf(turn.clock).since(postmortem.date)
  const lead = `${daysText(days)} since the last incident that has a postmortem.`
  const onRecord = last && withStop(`\nThe last one on record is ${incidentLine(last, turn)}`)
  return {
    blocks: [
      text(bold(lead), " That's ", ...sourceText(postmortem), '.', onRecord),
      ...buttons([answerButton({ item: postmortem, at: 0 }, turn.context)]),
    ],
    answer: { type: 'since-last-incident', days },
    thread: { document: postmortem.id },
    remembered: NOT_REMEMBERED,
  }
}

export const sinceLast = subcommand({
  about: 'Days since the last incident',
  assistant: { kind: 'read' },
  hidden: 'askable',
  options: { name: optional(sloName, 'Which SLO') },
  answers: [sinceLastAnswer],
  async run(args, context): Promise<SinceLast> {
    const reader = await openReader(context)
    const { now } = reader
    const postmortem = args.name === undefined ? await latestPostmortem(reader) : undefined
    const rows = await loadInScope(args, { from: 0, to: now }, reader, { mayBeEmpty: postmortem !== undefined })
    const all = incidentsOf(rows.filter(isCounted))
    const last =
      all.findLast((each) => isRunning(each, now)) ?? all.sort((a, b) => endSeen(a, now) - endSeen(b, now)).at(-1)
    if (postmortem && (!last || postmortem.date > isoDayOf(endSeen(last, now), reader.clock.zone)))
      return sincePostmortem(postmortem, last, reader)
    if (!last) {
      const none = rows.length > 0 ? 'All incidents so far were planned or excluded.' : 'No incident is logged yet.'
      return { blocks: [text(none)], answer: { type: 'since-last-incident', days: null } }
    }
    const days = Math.max(0, Math.floor((now - endSeen(last, now)) / DAY_MS))
    return {
      blocks: [
        text(bold(leadText(last, days, now)), withStop(` That's ${incidentLine(last, reader)}`)),
        ...buttons([isLoggable(last, reader) && logButton(last, reader)]),
      ],
      answer: { type: 'since-last-incident', days },
    }
  },
})
