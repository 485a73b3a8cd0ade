// Keeps what people typed into a form that was refused. Discord closes a form when it's sent, so a button opens it again.
//
// Memory is enough, because one replica gets all interactions. After a restart the button has expired, so a long text also
// comes back as a file.

import { LRUCache } from 'lru-cache'
import type { Asker } from '../../src/core/asker.ts'
import type { Input } from '../../src/core/input.ts'
import type { Outcome } from '../../src/core/outcome.ts'
import { formError, notice, typedAsFile } from '../../src/core/platform/respond.ts'
import { type BlockOf, buttons, type Reply, text } from '../../src/core/reply.ts'
import { DAY_MS } from '../../src/values/time.ts'

const BACK = 'back-to-form:'
/** The forms that were shown, without their values. Writing a postmortem may take hours. */
const shown = new LRUCache<string, BlockOf<'form'>>({ max: 500, ttl: DAY_MS, ttlAutopurge: true })
const refused = new LRUCache<string, BlockOf<'form'>>({ max: 500, ttl: 15 * 60 * 1000, ttlAutopurge: true })
/** Discord doesn't say which message's menu a form was opened from. */
const conversations = new LRUCache<string, NonNullable<Asker['conversation']>>({ max: 500 })
/** Nor does it say which button. */
const openers = new LRUCache<string, string>({ max: 500 })
const keyOf = ({ workspace, place, person }: Asker, token: string): string => `${workspace}/${place}/${person}/${token}`

function filledIn(form: BlockOf<'form'>, values: Readonly<Record<string, string>>): BlockOf<'form'> {
  return { ...form, fields: form.fields.map((field) => ({ ...field, value: values[field.name] ?? '' })) }
}

/** Call it for each form that is shown: Discord sends back the values without their labels. */
export function rememberForm(asker: Asker, form: BlockOf<'form'>): void {
  shown.set(keyOf(asker, form.submit), filledIn(form, {}))
  conversations.set(keyOf(asker, form.submit), asker.conversation)
}

export function rememberOpener(asker: Asker, form: BlockOf<'form'>, token: string): void {
  openers.set(keyOf(asker, form.submit), token)
}

/** The token of the button that opened a form, if that's known. */
export const openerOf = (asker: Asker, submit: string): string | undefined => openers.get(keyOf(asker, submit))

/** The asker in the conversation that the form was opened in, if that's known. */
export function askerOfForm(asker: Asker, token: string): Asker | undefined {
  const conversation = conversations.get(keyOf(asker, token))
  return conversation && { ...asker, conversation }
}

/** The outcome of a form, with a button back to it if it was refused. `id` is that of the interaction. */
export function withWayBack(
  asker: Asker,
  id: string,
  input: Extract<Input, { fill: string }>,
  outcome: Outcome,
): Outcome {
  const wrong = formError(input, outcome)
  if (!wrong) return outcome
  const form = shown.get(keyOf(asker, input.fill))
  const token = BACK + id
  if (form) {
    refused.set(keyOf(asker, token), filledIn(form, input.values))
    conversations.set(keyOf(asker, token), asker.conversation)
  }
  const said = form ? [text(wrong.message), ...buttons([{ label: 'Back to the form', token }])] : outcome.reply.blocks
  const blocks = [...said, ...(outcome.to === 'asker' ? typedAsFile(input) : [])]
  return { ...outcome, reply: { ...outcome.reply, blocks } }
}

/** The outcome of pressing that button; undefined for any other button. */
export function reopenForm(asker: Asker, token: string): Outcome | undefined {
  if (!token.startsWith(BACK)) return undefined
  const form = refused.get(keyOf(asker, token))
  const reply: Reply = form
    ? { blocks: [form], answer: { type: 'form' } }
    : notice('This form has expired. Open it again.')
  return { to: 'asker', act: 'post', reply }
}
