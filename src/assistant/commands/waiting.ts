// Turns the assistant's writes that have to wait into one question, whose Yes makes exactly what it lists.

import { type Call, homeCall, printJson, withArguments } from '../../core/call.ts'
import { findSubcommand, type Subcommand } from '../../core/command.ts'
import type { Context, ScreenedChange } from '../../core/context.ts'
import { planText } from '../../core/replies/values-text.ts'
import { type Block, code, compact, list, type Span, spans, type Text, text } from '../../core/reply.ts'
import { dispatch } from '../../core/run/dispatch.ts'
import { lineText } from '../../features/incidents/lines/json.ts'
import { keepForYes, NO } from '../../features/record/change.ts'
import { incidentName } from '../../features/record/describe.ts'
import { exposureText } from '../../features/record/exposure.ts'
import { changedFields, changesOnly } from '../../features/record/permissions.ts'
import { openReader, type Reader } from '../../features/record/reader.ts'
import { keyOf } from '../../features/record/tables.ts'
import { isReplanning } from '../../features/slos/replanned.ts'
import { capitalized } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { differingFields, FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Edit } from '../../store/record.ts'

/** Stops a command at the change that it was about to save. */
export class Stopped extends Error {
  readonly change: ScreenedChange
  constructor(change: ScreenedChange) {
    super('a change waits for a yes')
    this.change = change
  }
}

/** A command of the model's, and what it was read as. */
export interface Write {
  readonly line: string
  readonly call: Call
  /** It's about something that only the asker may see here. */
  readonly isForMember?: true
}

interface Planned extends Write {
  /** Of a command that changes the record. */
  readonly change?: ScreenedChange
  /** What it would do, to follow "Should I". */
  readonly words: string
  /** Its command's own question, if that says more. */
  readonly question?: string | undefined
}

const rowKey = ({ kind, before }: Edit): string => (before ? JSON.stringify([kind, keyOf(kind, before)]) : '')

/** An edit as it has to be made after an earlier one of the same row. Throws a Refusal if both change one field. */
function following(edit: Edit, earlier: readonly Edit[]): Edit {
  const last = edit.before && earlier.findLast((each) => rowKey(each) === rowKey(edit))
  if (!last) return edit
  const fields = edit.after ? changedFields<object>(edit.before, edit.after) : []
  if (!last.after || changedFields<object>(edit.before, last.after).some((name) => fields.includes(name)))
    throw new Refusal('changed-since', 'An earlier command changes the same values. Give them all in one.')
  const after = edit.after && { ...last.after, ...Object.fromEntries(fields.map((name) => [name, edit.after?.[name]])) }
  return { kind: edit.kind, before: last.after, after } as Edit
}

/** Lines and fields in full, since a change's own summary leaves them out. */
function detailText(edit: Edit, reader: Reader): string {
  if (edit.kind === 'incident' && edit.before && edit.after) {
    const { before, after } = edit
    return differingFields(before, after)
      .map((name) => `set the ${name} of ${incidentName(before, reader)} to ${after[name] ?? 'none'}`)
      .join(', and ')
  }
  if (edit.kind !== 'line' || !edit.after) return ''
  const { before, after } = edit
  if (!before) return `add the ${after.kind} ${quoted(lineText(after, reader), Number.POSITIVE_INFINITY)}`
  if (after.isRemoved) return `drop ${before.kind} ${before.number}, ${quoted(before.text, 200)}`
  return `change ${before.kind} ${before.number} to ${quoted(lineText(after, reader), Number.POSITIVE_INFINITY)}`
}

function changeText({ edits, summary }: ScreenedChange, reader: Reader): string {
  const isDetail = ({ kind, before, after }: Edit): boolean =>
    kind === 'line' ||
    kind === 'review' ||
    (kind === 'incident' && !!before && !!after && changesOnly(before, after, [...FIELD_NAMES, 'toldBy']))
  const details = compact(edits.map((edit) => detailText(edit, reader)))
  return (edits.every(isDetail) && details.length > 0 ? details : [summary, ...details]).join(', and ')
}

/** What a write would do after the earlier ones. It changes nothing, and throws the Refusal that the write would. Undefined if it would do nothing. */
async function plan(write: Write, earlier: readonly Planned[], context: Context): Promise<Planned | undefined> {
  const { call } = write
  const subcommand = findSubcommand(context.commands, call) as Subcommand
  if (subcommand.assistant?.kind !== 'edit') {
    const effect = await subcommand.effect?.(call.raw, context)
    if (subcommand.effect && !effect && Object.keys(call.raw).length === 0) return undefined
    const question = effect?.isSummary ? undefined : effect?.question
    return { ...write, call: effect?.call ?? call, words: planText(call, subcommand), question }
  }
  const screen = (change: ScreenedChange): Promise<never> => Promise.reject(new Stopped(change))
  const stopped: unknown = await dispatch(call, { ...context, screen }).catch((error: unknown) => error)
  if (stopped instanceof Error && !(stopped instanceof Stopped)) throw stopped
  if (!(stopped instanceof Stopped)) return undefined
  const before = earlier.flatMap(({ change }) => change?.edits ?? [])
  const change = { ...stopped.change, edits: stopped.change.edits.map((edit) => following(edit, before)) }
  return { ...write, change, words: changeText(stopped.change, await openReader(context)) }
}

const addsSlo = ({ change }: Planned): boolean =>
  change?.edits.some(({ kind, before }) => kind === 'slo' && !before) ?? false

/** For each refusal that says something is missing, the writes that would add it. */
const CURES: Readonly<Record<string, (write: Planned, refused: Call) => boolean>> = {
  'no-schedule': ({ call }) => call.command === 'quiz',
  'no-slo': addsSlo,
  'which-slo': addsSlo,
  'no-incident': ({ call }, refused) => call.form === 'log' && refused.form === 'note',
}

/** Like `plan`, but a write that needs an earlier one is listed as its command, and only checked after the Yes. */
export async function planAfter(write: Write, earlier: Waiting, context: Context): Promise<Planned | undefined> {
  try {
    return await plan(write, earlier, context)
  } catch (error) {
    if (!mayFollow(write, error, earlier)) throw error
    // Somebody else's incident may have the guessed number by then. Without one, a line goes to the incident just logged.
    const call = write.call.form === 'note' ? withArguments(write.call, { incident: undefined }) : write.call
    return { ...write, call, words: planText(call, findSubcommand(context.commands, call) as Subcommand) }
  }
}

export const mayFollow = ({ call }: Write, error: unknown, earlier: Waiting): boolean =>
  error instanceof Refusal && earlier.some((write) => CURES[error.code]?.(write, call))

export type Waiting = readonly Planned[]

export interface Question {
  readonly blocks: readonly Block[]
  readonly yes: Call
  /** An exclusion gives budget back, so its question has a button against it too. */
  readonly no: Call | undefined
}

/** The command goes along if its words leave out one of its values. */
function itemOf({ line, call, words, change }: Planned): Text {
  const isOfLines = change?.edits.every(({ kind }) => kind === 'line' || kind === 'review')
  const isWhole = isOfLines || Object.values(call.raw).every((value) => words.includes(value))
  return isWhole ? spans(words) : spans(words, ' (', code(line), ')')
}

/**
 * Keeps the changes for a Yes. Undefined if there are none.
 * @param ofDraft the call that keeps a draft above the question, if that waits too
 * @param versions of the documents that they may quote. The store deletes the changes once one of those goes.
 */
export async function askAbout(
  waiting: Waiting,
  versions: readonly string[],
  ofDraft: Call | undefined,
  context: Context,
): Promise<Question | undefined> {
  const [first] = waiting
  if (!first) return undefined
  const reader = await openReader(context)
  const calls: Call[] = compact([ofDraft])
  for (const { call, change } of waiting) calls.push(change ? await keepForYes(change, reader) : call)
  const edits = waiting.flatMap(({ change }) => change?.edits ?? [])
  const exposure = exposureText(edits, reader)
  const asking = (...question: readonly (string | Span)[]): Block => text(...question, exposure && ` ${exposure}`)
  const blocks =
    calls.length === 1
      ? [first.question ? asking(first.question) : asking('Should I ', ...itemOf(first), '?')]
      : [
          asking(ofDraft ? 'Should I keep it, and make these changes?' : 'Should I make these changes?'),
          list(waiting.map((each) => itemOf({ ...each, words: capitalized(each.words) }))),
        ]
  const no = waiting.some(({ call, change }) => call.form === 'exclude' || change?.edits.some(isReplanning))
    ? NO.call
    : undefined
  return { blocks, no, yes: homeCall('several', { calls: printJson(calls), cites: versions.join(' ') }) }
}
