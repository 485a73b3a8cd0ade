// Renders a form as a modal, reads its fields, and keeps what people typed if it's refused.
//
// Discord closes a form when it's sent, so a button opens it again.
// Memory is enough, because one replica gets all interactions. After a restart the button has expired, so a long text also
// comes back as a file.

import type {
  APIComponentInLabel,
  APIModalInteractionResponseCallbackData,
  SelectMenuDefaultValueType,
} from 'discord.js'
import { LRUCache } from 'lru-cache'
import type { Asker } from '../../src/core/asker.ts'
import type { Outcome } from '../../src/core/bot.ts'
import type { Input } from '../../src/core/input.ts'
import { formError, notice, typedAsFile } from '../../src/core/platform/respond.ts'
import { splitText } from '../../src/core/replies/plain-text.ts'
import { type BlockOf, buttons, type Field, type Reply, text } from '../../src/core/reply.ts'
import { mention, personOf } from '../../src/lib/format/mentions.ts'
import { cut } from '../../src/lib/format/text.ts'
import { DAY_MS } from '../../src/values/time.ts'
import { LIMITS } from './limits.ts'
import { escapeMarkdown } from './markup.ts'
import { optionOf, SELECT, TEXT } from './render.ts'

// The component types that only forms have.
const TEXT_INPUT = 4
const USER_SELECT = 5
const LABEL = 18
const FILE_UPLOAD = 19
const CHECKBOXES = 22

const UPLOAD = {
  type: LABEL,
  label: 'Or upload a file',
  component: { type: FILE_UPLOAD, custom_id: 'upload', required: false, max_values: 10 },
} as const

/**
 * Renders a form's field as a picker of people, checkboxes, a menu or a text input. Discord has no picker for dates, so those are typed.
 */
function inputOf(field: Field): APIComponentInLabel {
  const { name, picks, value = '', placeholder, long, optional } = field
  const input = { custom_id: name, required: !optional }
  const hint = placeholder ?? (picks === 'date' ? 'Friday, 27 Nov or in 2 weeks' : undefined)
  const hinted = { ...input, ...(hint !== undefined && { placeholder: cut(hint, LIMITS.placeholder) }) }
  const chosen = value.split(';')
  const options = (field.options ?? []).map((option) => ({
    ...optionOf(option),
    default: chosen.includes(option.value),
  }))
  const count = { min_values: optional ? 0 : 1, max_values: picks === 'ticks' ? options.length : 1 }
  if (picks === 'person') {
    const id = personOf(value)
    const preset = id && { default_values: [{ id, type: 'user' as SelectMenuDefaultValueType.User }] }
    return { type: USER_SELECT, ...input, ...count, ...preset }
  }
  if (picks === 'ticks' && options.length <= LIMITS.checkboxes)
    return { type: CHECKBOXES, ...input, ...count, options }
  // Ticks that are too many for checkboxes become a menu that allows several picks.
  if (picks === 'ticks' || picks === 'choice') return { type: SELECT, ...hinted, ...count, options }
  return { type: TEXT_INPUT, ...hinted, style: long ? 2 : 1, ...(value && { value }) }
}

/** A form as a modal. Its id is the token of the call that it fills in. */
export function renderForm(form: BlockOf<'form'>): APIModalInteractionResponseCallbackData {
  // What it's about may say which zone its times are in. A full modal has no room for a text, so that stands under the first labels.
  const isFull = form.fields.length + Number(form.takesFile ?? 0) >= LIMITS.modalFields
  const sentences = isFull ? form.about.split(/(?<=\.) /).filter(Boolean) : []
  const notes = sentences.flatMap((sentence) => splitText(sentence, LIMITS.fieldDescription))
  const fields = form.fields.slice(0, LIMITS.modalFields).map((field, at) => ({
    type: LABEL as typeof LABEL,
    label: cut(field.label, LIMITS.fieldLabel),
    ...(notes[at] && { description: notes[at] }),
    component: inputOf(field),
  }))
  return {
    custom_id: form.submit,
    title: cut(form.title, LIMITS.modalTitle),
    components: [
      ...(form.about && !isFull ? [{ type: TEXT, content: escapeMarkdown(form.about) } as const] : []),
      ...fields,
      ...(form.takesFile ? [UPLOAD] : []),
    ],
  }
}

/** What discord.js gives for an input of a form. */
interface FilledField {
  readonly value?: unknown
  readonly values?: readonly string[]
  readonly type: number
}

/** A field's value as one text. Several choices are joined, as in "a;b". */
export const fieldText = ({ type, value, values }: FilledField): string =>
  values?.map((each) => (type === USER_SELECT ? mention(each) : each)).join(';') ?? String(value ?? '')

const BACK = 'back-to-form:'
/** The forms that were shown, without their values. Writing a postmortem may take hours. */
const shownForms = new LRUCache<string, BlockOf<'form'>>({ max: 500, ttl: DAY_MS, ttlAutopurge: true })
const refusedForms = new LRUCache<string, BlockOf<'form'>>({ max: 500, ttl: 15 * 60 * 1000, ttlAutopurge: true })
/** Discord doesn't say which message's menu a form was opened from. */
const conversations = new LRUCache<string, NonNullable<Asker['conversation']>>({ max: 500 })
/** Nor does it say which button. */
const openers = new LRUCache<string, string>({ max: 500 })
const keyOf = ({ workspace, place, person }: Asker, token: string): string =>
  `${workspace}/${place}/${person}/${token}`

function filledIn(form: BlockOf<'form'>, values: Readonly<Record<string, string>>): BlockOf<'form'> {
  return { ...form, fields: form.fields.map((field) => ({ ...field, value: values[field.name] ?? '' })) }
}

/** Remembers a form that is shown, and its conversation, because Discord sends back only the values. */
export function rememberForm(asker: Asker, form: BlockOf<'form'>): void {
  shownForms.set(keyOf(asker, form.submit), filledIn(form, {}))
  conversations.set(keyOf(asker, form.submit), asker.conversation)
}

/** Remembers which button has opened a form, so that it can be removed once the form is sent. */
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
export function withButtonBack(
  asker: Asker,
  id: string,
  input: Extract<Input, { fill: string }>,
  outcome: Outcome,
): Outcome {
  const error = formError(input, outcome)
  if (!error) return outcome
  const form = shownForms.get(keyOf(asker, input.fill))
  const token = BACK + id
  if (form) {
    refusedForms.set(keyOf(asker, token), filledIn(form, input.values))
    conversations.set(keyOf(asker, token), asker.conversation)
  }
  const explanation = form
    ? [text(error.message), ...buttons([{ label: 'Back to the form', token }])]
    : outcome.reply.blocks
  const blocks = [...explanation, ...(outcome.to === 'asker' ? typedAsFile(input) : [])]
  return { ...outcome, reply: { ...outcome.reply, blocks } }
}

/** Answers "Back to the form" with the refused form as it was filled in. Undefined for any other button. */
export function reopenForm(asker: Asker, token: string): Outcome | undefined {
  if (!token.startsWith(BACK)) return undefined
  const form = refusedForms.get(keyOf(asker, token))
  const reply: Reply = form
    ? { blocks: [form], answer: { type: 'form' } }
    : notice('This form has expired. Open it again.')
  return { to: 'asker', act: 'post', reply }
}
