// Keeps track of the writes that a review's thread was offered and nobody has pressed, so that its card and postmortem can say so.

import { crc32 } from 'node:zlib'
import { type Call, callsIn, HOME, isSeveral } from '../../declarations/call.ts'
import { findForm } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { drop } from '../../declarations/question.ts'
import type { Thread, Waiting } from '../../declarations/thread.ts'
import type { Answered } from '../pipeline/run/turn.ts'

const MOST_WAITING = 10

const partsOf = (call: Call): readonly Call[] => (isSeveral(call) ? callsIn(call.raw.calls ?? '') : [call])

/** Calls share a key if one makes the other needless: they keep the same words, or set the same field. */
function keysOf({ form, raw: { text, line, incident, name, nth, after, ...values } }: Call): number[] {
  const subjects = text && !line ? [text] : Object.keys(values).map((option) => `${line} ${option}`)
  return (subjects.length > 0 ? subjects : [form]).map((each) => crc32(each))
}

/** The thread's list after a turn. A write settles the offers that it answers, and a no settles the last one. */
export function waitingAfter({ request, awaits, writes, changes }: Answered, { thread, commands }: Context): Thread {
  const { waiting: before = [], subject } = thread
  if (!subject?.review || (changes && 'waiting' in changes)) return {}
  const made = [request?.call ?? [], request?.translation?.candidates.map(({ call }) => call) ?? []].flat()
  const settled = writes ? made.flatMap(partsOf).flatMap(keysOf) : []
  const isDeclined = request?.call.command === HOME && request.call.form === 'dropped'
  const offered =
    awaits?.kind === 'choose' ? awaits.choices.map(({ call }) => call) : awaits?.kind === 'confirm' ? [awaits.call] : []
  const likeliest = offered
    .slice(0, 1)
    .flatMap(partsOf)
    .filter((call) => findForm(commands, call)?.changes)
  const keys = likeliest.length > 0 ? offered.flatMap(partsOf).flatMap(keysOf) : []
  const calls = likeliest.map(({ form, raw }) => drop({ form, kind: raw.kind, options: Object.keys(raw) }))
  const added: Waiting[] = calls.length > 0 ? [drop({ calls, keys, value: changes?.offered })] : []
  const kept = (isDeclined ? before.slice(0, -1) : before).filter(
    (each) => !each.keys.some((key) => settled.includes(key) || keys.includes(key)),
  )
  const waiting = [...kept, ...added].slice(-MOST_WAITING)
  return { waiting: waiting.length > 0 ? waiting : undefined }
}
