// Builds the form behind **Fill it in** and **Change the numbers** from a call's options, and carries the mentions in any form's fields
// there and back.

import { mention, mentionsIn, mentionText, personOf } from '../../lib/format/mentions.ts'
import { capitalized } from '../../lib/format/text.ts'
import type { Refusal } from '../../lib/refusal.ts'
import { clockOf } from '../../values/asker-zone.ts'
import { toLocalTimesText } from '../../values/time-text.ts'
import type { Asker } from '../asker.ts'
import { badButton } from '../buttons.ts'
import type { Call, Raw } from '../call.ts'
import { type Commands, findSubcommand, isCalculation } from '../command.ts'
import type { Context } from '../context.ts'
import type { Option } from '../option.ts'
import { namesOf } from '../people.ts'
import { hasExample } from '../refusals.ts'
import type { Button, Field, Reply } from '../reply.ts'
import type { ButtonMaker, MakeButton } from './stored-calls.ts'

/** The most fields that a form can have on every platform. */
const MOST_FIELDS = 5
const LONGEST_VALUE = 3000

/** Matches the codes of refusals that filling in a form can fix. */
const ABOUT_VALUES =
  /^(?:which|missing|confirm|mixed|not-understood|unplaced-number|left-over|no-unit|no-total|bad-when|bad-share)$/

/** Picks the options to show, in the order of their declaration. Those that are needed or have a value are never crowded out. */
export function shownOptions(call: Call, commands: Commands): readonly string[] {
  const { options = {}, fields } = findSubcommand(commands, call) ?? {}
  if (fields || !isCalculation(commands, call)) return fields ?? []
  const names = Object.keys(options)
  const needed = names.filter((name) => options[name]?.needed)
  const filled = names.filter((name) => call.raw[name])
  const shown = [...new Set([...needed, ...filled, ...names])].slice(0, MOST_FIELDS)
  return names.filter((name) => shown.includes(name))
}

/** The button that opens a call's values as a form. Undefined if that would have no fields. */
export function formButton(label: string, call: Call, commands: Commands, toButton: MakeButton): Button | undefined {
  return shownOptions(call, commands).length > 0 ? toButton(label, { act: 'edit', call }) : undefined
}

/** **Fill it in**, if a form can fix what was refused. */
export function fillButton(
  refusal: Refusal,
  call: Call,
  commands: Commands,
  toButton: MakeButton,
): Button | undefined {
  // A form can fix any value of a calculation. But a question on what a time means needs all buttons for its choices.
  const needsAllButtons = ['ambiguous-time', 'which-outage'].includes(refusal.code)
  const isAboutSum = isCalculation(commands, call) && hasExample(refusal) && !needsAllButtons
  if (!isAboutSum && !ABOUT_VALUES.test(refusal.code)) return undefined
  return formButton('Fill it in', call, commands, toButton)
}

/** Builds the form "Your numbers", with a call's values filled in. Sending it makes the call again. */
export async function numbersForm(call: Call, context: Context, { token }: ButtonMaker): Promise<Reply> {
  const subcommand = findSubcommand(context.commands, call)
  const names = shownOptions(call, context.commands)
  if (!subcommand || names.length === 0) throw badButton()
  const clock = await clockOf(context)
  const fields = names.map((name) => {
    const value = toLocalTimesText(call.raw[name] ?? '', clock)
    return fieldFor(name, subcommand.options[name] as Option<unknown>, value)
  })
  const fixedValues = Object.fromEntries(Object.entries(call.raw).filter(([name]) => !names.includes(name)))
  const act = context.asker.conversation ? 'answer' : 'call'
  const submit = token({ act, call: { ...call, raw: fixedValues } })
  const open = token({ act: 'edit', call })
  return {
    private: true,
    blocks: [{ kind: 'form', title: 'Your numbers', about: `${subcommand.about}.`, fields, submit, open }],
    answer: { type: 'numbers-form' },
  }
}

function fieldFor(name: string, { about, needed }: Option<unknown>, value: string): Field {
  return {
    name,
    label: capitalized(name.replaceAll('-', ' ')),
    placeholder: about,
    ...(value && value.length <= LONGEST_VALUE && { value }),
    ...((value.length > 80 || value.includes('\n')) && { long: true }),
    ...(!needed && { optional: true }),
  }
}

/** The option in which a form's call remembers who its texts mention. No subcommand declares it. */
const MENTIONED = '@'

/**
 * Turns a person or date picker into a text field if its value is a typed name or day. The picker couldn't show that
 * value, and would send it back empty.
 */
export function shownField({ picks, ...field }: Field): Field {
  return picks && canPick(picks, field.value) ? { ...field, picks } : field
}

/** Whether a picker can show this value: a mention for a person, or 2026-11-27 for a date. */
function canPick(picker: Field['picks'], value: string | undefined): boolean {
  if (!value) return true
  if (picker === 'person') return Boolean(personOf(value))
  return picker !== 'date' || /^\d{4}-\d\d-\d\d$/.test(value)
}

/** Records in a form's call whom its text fields mention, because a text field shows mentions as plain names. */
export function withMentioned(call: Call, fields: readonly Field[]): Call {
  const texts = fields.map(({ picks, value = '' }) => (picks ? '' : value))
  const ids = mentionsIn(texts.join(' '))
  return ids.length > 0 ? { ...call, raw: { ...call.raw, [MENTIONED]: ids.map(mention).join('') } } : call
}

/** The call without the option that `withMentioned` has added. */
export function withoutMentioned(call: Call): Call {
  const { [MENTIONED]: _, ...raw } = call.raw
  return { ...call, raw }
}

/** Returns the arguments of a submitted form. Names that stood for mentions, such as "@Mia", become mentions again. */
export async function filledIn(
  { [MENTIONED]: mentioned = '', ...raw }: Raw,
  values: Raw,
  asker: Asker,
): Promise<Raw> {
  const ids = mentionsIn(mentioned)
  const names = await namesOf(asker, ids)
  const idsByName = new Map(ids.filter((id) => names.has(id)).map((id) => [mentionText(id, names), id]))
  if (idsByName.size === 0) return { ...raw, ...values }

  const longestFirst = [...idsByName.keys()].sort((a, b) => b.length - a.length).map(RegExp.escape)
  const anyName = new RegExp(`(?:${longestFirst.join('|')})(?![\\p{L}\\d])`, 'gu')
  const restore = (text: string): string => text.replace(anyName, (name) => mention(idsByName.get(name) ?? ''))
  const restored = Object.entries(values).map(([field, text]) => [field, restore(text)])
  return { ...raw, ...Object.fromEntries(restored) }
}
