// Opens the forms for a new outage: the one that logs it, and the one that starts a review.

import { z } from 'zod'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { compact, type Field, type Reply, START_FORM } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { zoneLabel } from '../../../lib/format/zone.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Clock } from '../../../values/types.ts'
import { toLocalTimesText } from '../../../values/unpinned.ts'
import type { Turn } from '../../record/confirmation.ts'
import { serviceOf } from '../../record/describe.ts'
import { openReader, threadReview } from '../../record/reader.ts'
import { originOf } from '../../record/rows.ts'
import { mayLog, sloMeant, usualSlos, writableSlo } from '../../slos/choose.ts'
import type { Values } from './shown.ts'

export const formAnswer = z.strictObject({ type: z.literal('review-form') })

export const formCall = (raw: Raw): Call => sloCall('log-form', raw)
export const sendCall = (raw: Raw): Call => sloCall('send-form', raw)

export const zoneText = ({ zone, isAssumed }: Clock): string =>
  isAssumed ? 'Give the times a zone, such as UTC.' : `Times are in ${zoneLabel(zone)}.`

const MOST_CHOICES = 25

function sloField(value: string | undefined, { slos, context }: Turn): Field {
  const names = slos.filter((slo) => mayLog(slo, context.asker)).map(({ name }) => name)
  const field = { name: 'name', label: 'SLO', ...(value && { value }) }
  if (names.length < 2 || names.length > MOST_CHOICES || (value && !names.includes(value))) return field
  return { ...field, picks: 'choice', options: names.map((name) => ({ label: name, value: name })) }
}

interface Filled extends Values {
  readonly cause?: string | undefined
  /** An alert's name, which is no cause, and takes that box's place. */
  readonly note?: string
}

/** The SLO, the times and the impact. */
export function figureFields({ name, when, share }: Values, turn: Turn): [Field, Field, Field] {
  return [
    sloField(name, turn),
    {
      name: 'when',
      label: 'When it was down',
      placeholder: 'yesterday 14:02-14:49, or since 14:02',
      ...(when && { value: when }),
    },
    {
      name: 'share',
      label: 'Percentage, if not everybody was hit',
      placeholder: '30% of requests',
      optional: true,
      ...(share && { value: share }),
    },
  ]
}

/** Five, since some platforms allow no more. */
export const fieldsFor = ({ cause, note, ...figures }: Filled, turn: Turn): Field[] => [
  ...figureFields(figures, turn),
  note
    ? { name: 'note', label: 'Note', optional: true, value: note }
    : {
        name: 'cause',
        label: 'Cause',
        placeholder: 'Database failover',
        optional: true,
        ...(cause && { value: cause }),
      },
  {
    name: 'actions',
    label: 'Actions, one on each line',
    placeholder: 'Add a failover test (Tom) by Friday',
    long: true,
    optional: true,
  },
]

/** The SLO of the thread's review, or else the channel's, if there's only one. */
async function likelySlo(turn: Turn): Promise<string | undefined> {
  const incidents = (await threadReview(turn))?.incidents.filter(({ slo }) => slo !== null) ?? []
  const ofThread = [...new Set(incidents.map((each) => serviceOf(each, turn)))]
  const names = ofThread.length > 0 ? ofThread : usualSlos(turn.slos, turn.viewer.place).map(({ name }) => name)
  return names.length === 1 ? names[0] : undefined
}

export async function newOutageForm(raw: Raw, turn: Turn): Promise<Reply['blocks'][number]> {
  const { context, clock } = turn
  const { name: given, when, phases, share, note: cause, ...others } = raw
  const meant = given ?? (await likelySlo(turn))
  // Whoever can't log here should hear that before they fill anything in.
  const isOpen = meant === undefined && turn.slos.length > 0
  const name = isOpen ? undefined : writableSlo(sloMeant(meant, turn), context.asker).name
  const fields = fieldsFor({ name, when: toLocalTimesText(when ?? phases ?? '', clock), share, cause }, turn)
  const about = `I'll log it when you send this. ${zoneText(clock)}`
  return context.form('Log an incident', about, fields, sendCall(others), formCall(raw))
}

export const startReview = subcommand({
  about: 'A form to start an incident review',
  hidden: 'askable',
  options: {},
  answers: [formAnswer],
  async run(_, context): Promise<Reply> {
    const turn = await openReader(context)
    // A direct chat goes on for years, so it takes one review after another.
    if (!context.asker.direct && (await threadReview(turn))?.incidents.length) {
      const message = "There's a review here already. Begin the next one in a new thread, or start over."
      throw new Refusal('which', message, '/slo review').offering([
        { label: 'Start over', call: sloCall('start-over') },
      ])
    }
    // A guest's unconfirmed outage would only count in its thread, so without one it has to be logged.
    const { audience, thread } = originOf(undefined, turn)
    if (audience === 'thread' && thread === null) return delegateTo(formCall({}), context)
    const service = await likelySlo(turn)
    const [, when, impact] = figureFields({}, turn)
    const fields = compact<Field>([
      { name: 'service', label: 'Service', placeholder: 'checkout', ...(service && { value: service }) },
      when,
      impact,
      turn.slos.length === 0 && {
        name: 'target',
        label: 'Its SLO, if it has one',
        placeholder: '99.9',
        optional: true,
      },
    ])
    const about = `It stays unconfirmed until somebody logs it, and you can add the rest later. ${zoneText(turn.clock)}`
    const form = context.form(START_FORM, about, fields, sloCall('tell'), sloCall('start-review'))
    return { private: true, blocks: [form], answer: { type: 'review-form' } }
  },
})
