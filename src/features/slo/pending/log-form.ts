// The form behind a verdict's **Log…**, which logs an unconfirmed outage from anywhere in its channel, even if its times are unknown.

import { type Call, sloCall } from '../../../declarations/call.ts'
import type { Context } from '../../../declarations/context.ts'
import { needed, optional, type ValueKind } from '../../../declarations/option.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { compact, type Field, type Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { delegateTo } from '../../../replies/delegate.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { printOutages } from '../../../values/outage/print.ts'
import { isShareOpen } from '../assumptions.ts'
import { mayLog } from '../command-context.ts'
import { dayText, incidentToOutages } from '../incident-time.ts'
import { WHOLE_LEDGER } from '../options.ts'
import { loadChannelList } from './channel-list.ts'
import { hasReview, outageText, referenceTo, type UnloggedOutage } from './impact.ts'

/** A correction is of an outage that is known already. */
export const mayLogByForm = ({ open, slo }: UnloggedOutage, { asker }: Context): boolean =>
  open !== 'correction' && !asker.readOnly && (!slo || mayLog(slo, asker))

export const logFormCall = ({ key }: UnloggedOutage): Call => sloCall('log-form', { review: key })

const TEXT: ValueKind<string> = { name: 'text', expects: 'a few words', example: '/slo deploy', read: String }
const REVIEW = needed(TEXT, "Its row of the channel's list")

async function findRow(key: string, context: Context): Promise<UnloggedOutage> {
  const found = (await loadChannelList(context)).find((each) => each.key === key)
  if (found) return found
  throw new Refusal('changed-since', 'That was logged, changed or removed since.', '/slo incidents')
}

export const logForm = subcommand({
  about: 'A form to log an unconfirmed outage',
  hidden: 'plumbing',
  options: { review: REVIEW },
  async run({ review }, context): Promise<Reply> {
    const [outage, clock] = [await findRow(review, context), await clockOf(context)]
    const { incident, slo } = outage
    // A guessed time or an old "still down" would be logged by anybody who just sends the form.
    const value = incident?.endsAt && !outage.isLapsed ? printOutages(incidentToOutages(incident, clock)) : ''
    const placeholder = `${dayText(outage.startsAt, clock)} 14:02-14:49`
    const lacksShare = !value || (incident && isShareOpen(incident))
    const fields = compact<Field>([
      { name: 'when', label: 'When was it down?', value, placeholder },
      lacksShare && {
        name: 'share',
        label: 'How many requests failed?',
        placeholder: 'All by default',
        optional: true,
      },
      !slo && { name: 'name', label: 'Which service was it?' },
    ])
    const submit =
      hasReview(outage) && !outage.isElsewhere
        ? sloCall('log-corrected', { review, was: value, name: slo?.name })
        : sloCall('once', { name: slo?.name, after: WHOLE_LEDGER })
    const about = `It's unconfirmed so far (${outageText(outage, clock)}).`
    const form = context.form('Log the outage', about, fields, submit, logFormCall(outage))
    return { private: true, blocks: [form], answer: { type: 'review-form' } }
  },
})

const VALUE = optional(TEXT, 'From the form')

export const logCorrected = subcommand({
  about: "Give a review the form's values, and log it",
  hidden: 'plumbing',
  changes: true,
  options: { review: REVIEW, when: needed(TEXT, 'From the form'), share: VALUE, name: VALUE, was: VALUE },
  async run({ review, when, share, name, was }, context): Promise<Reply> {
    const outage = await findRow(review, context)
    const edit = sloCall(outage.incident && !outage.isLapsed ? 'edit' : 'tell', {
      incident: referenceTo(outage),
      when,
      share,
    })
    const { thread } = when === was && !share ? {} : await delegateTo(edit, context)
    const edited = { ...context, thread: { ...context.thread, ...thread } }
    return delegateTo(sloCall('log-listed', { review: outage.review, name }), edited)
  },
})
