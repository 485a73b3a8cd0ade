// Turns the assistant's writes that have to wait into one question, whose Yes makes exactly what it lists.

import { askToConfirm, guestRequest, previewChange } from '../../core/ask-first.ts'
import { type Call, homeCall, printJson, withArguments } from '../../core/call.ts'
import { findSubcommand, type Subcommand } from '../../core/command.ts'
import type { Context, ScreenedChange } from '../../core/context.ts'
import { plainBlock } from '../../core/replies/plain-text.ts'
import { planText } from '../../core/replies/plan-text.ts'
import { type Block, code, compact, list, spans, type Text, text } from '../../core/reply.ts'
import { dispatch } from '../../core/run/dispatch.ts'
import { entryText } from '../../features/incidents/entries/describe.ts'
import { loggedByYes } from '../../features/incidents/figure-edits.ts'
import { keepForYes } from '../../features/record/change.ts'
import { editsOf } from '../../features/record/confirmation.ts'
import { incidentName } from '../../features/record/describe.ts'
import { keyOf } from '../../features/record/queries.ts'
import { openReader, type Reader } from '../../features/record/reader.ts'
import { NO } from '../../features/record/refs.ts'
import { changedFields, changesOnly } from '../../features/record/rows.ts'
import { exposureText } from '../../features/record/saving/exposure.ts'
import { isReplanning } from '../../features/slos/standing.ts'
import { capitalized } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { differingFields, FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Edit } from '../../store/record.ts'

/** A command of the model's, and what it was read as. */
export interface Write {
  readonly line: string
  readonly call: Call
  /** It's about something that only the asker may see here. */
  readonly isForMember?: true
}

interface Planned extends Write {
  readonly change?: ScreenedChange
  /** What it would do, to follow "Should I". */
  readonly words: string
  /** `words` cover all of the command's values. */
  readonly isWhole?: boolean
  /** Its command's own question, if that says more. */
  readonly question?: string | undefined
}

export type Waiting = readonly Planned[]

const rowKey = ({ kind, before }: Edit): string => (before ? JSON.stringify([kind, keyOf(kind, before)]) : '')

/** Rebases an edit on an earlier one of the same row. Throws a Refusal if both change one field. */
function rebase(edit: Edit, earlier: readonly Edit[]): Edit {
  const previous = edit.before && earlier.findLast((other) => rowKey(other) === rowKey(edit))
  if (!previous) return edit
  const fields = edit.after ? changedFields<object>(edit.before, edit.after) : []
  if (!previous.after || changedFields<object>(edit.before, previous.after).some((name) => fields.includes(name)))
    throw new Refusal('changed-since', 'An earlier command changes the same values. Give them all in one.')
  const newValues = Object.fromEntries(fields.map((name) => [name, edit.after?.[name]]))
  return { kind: edit.kind, before: previous.after, after: edit.after && { ...previous.after, ...newValues } } as Edit
}

/** Words an edit of an entry or a field in full, as in "set the severity of #3 to SEV2", since a change's summary leaves those out. */
function detailText(edit: Edit, reader: Reader): string {
  if (edit.kind === 'incident' && edit.before && edit.after) {
    const { before, after } = edit
    return differingFields(before, after)
      .map((name) => `set the ${name} of ${incidentName(before, reader)} to ${after[name] ?? 'none'}`)
      .join(', and ')
  }
  if (edit.kind !== 'line' || !edit.after) return ''
  const { before, after } = edit
  if (!before) return `add the ${after.kind} ${quoted(entryText(after, reader), Number.POSITIVE_INFINITY)}`
  if (after.isRemoved) return `drop ${before.kind} ${before.number}, ${quoted(before.text, 200)}`
  return `change ${before.kind} ${before.number} to ${quoted(entryText(after, reader), Number.POSITIVE_INFINITY)}`
}

/** Words a change to follow "Should I". Its summary is left out if the details of its edits say it all. */
function changeText({ edits, summary }: ScreenedChange, reader: Reader): string {
  const isDetail = ({ kind, before, after }: Edit): boolean =>
    kind === 'line' ||
    kind === 'review' ||
    (kind === 'incident' && !!before && !!after && changesOnly(before, after, [...FIELD_NAMES, 'toldBy']))
  const details = compact(edits.map((edit) => detailText(edit, reader)))
  return (edits.every(isDetail) && details.length > 0 ? details : [summary, ...details]).join(', and ')
}

/** Previews a change after the earlier ones, without saving it. Undefined if it would do nothing. Throws the Refusal that it would. */
async function planChange(write: Write, earlier: readonly Planned[], context: Context): Promise<Planned | undefined> {
  const { call } = write
  const subcommand = findSubcommand(context.commands, call) as Subcommand
  if (subcommand.assistant?.kind !== 'edit') {
    const effect = await subcommand.effect?.(call.raw, context)
    if (subcommand.effect && !effect && Object.keys(call.raw).length === 0) return undefined
    const question = effect?.isSummary ? undefined : effect?.question
    const isWhole = subcommand.wording?.plan?.(call.raw) !== undefined
    return { ...write, call: effect?.call ?? call, words: planText(call, subcommand), isWhole, question }
  }
  const previewed = await previewChange((screened) => dispatch(call, screened), context)
  if (!previewed) return undefined
  const earlierEdits = earlier.flatMap(({ change }) => change?.edits ?? [])
  const reader = await openReader(context)
  const rebased = previewed.edits.map((edit) => rebase(edit, earlierEdits))
  const change = { ...previewed, edits: rebased.map((edit) => loggedByYes(edit, reader)) }
  const logsToo = change.edits.some((edit, at) => edit !== rebased[at])
  return { ...write, change, words: `${changeText(previewed, reader)}${logsToo ? ', and log it' : ''}` }
}

/** A planned change's edits of incidents, unless a later call names another incident. */
function editsOfSameIncident({ call, change }: Planned, later: Call): Edit<'incident'>[] {
  const isSame = [undefined, call.raw.incident].includes(later.raw.incident)
  return change && isSame ? editsOf('incident', change) : []
}

/** Whether a waiting change does this already: it's the same line, or it logs the outage that this /slo confirm would. */
export function isCovered({ line, call }: Write, earlier: Waiting): boolean {
  const logs = (write: Planned): boolean => editsOfSameIncident(write, call).some(({ after }) => after?.isLogged)
  const onlyLogs = call.form === 'confirm' && !call.raw.share
  return earlier.some((write) => write.line === line || (onlyLogs && logs(write)))
}

const addsSlo = ({ change }: Planned): boolean =>
  change?.edits.some(({ kind, before }) => kind === 'slo' && !before) ?? false

/** For each refusal that says something is missing, the writes that would add it. */
const ADDS_MISSING: Readonly<Record<string, (write: Planned, refused: Call) => boolean>> = {
  'no-schedule': ({ call }) => call.command === 'quiz',
  'no-slo': addsSlo,
  'which-slo': addsSlo,
  'no-incident': ({ call }, refused) => call.form === 'log' && refused.form === 'note',
}

/** Like `plan`, but a write that needs an earlier one is listed as its command, and only checked after the Yes. */
export async function planAfter(write: Write, earlier: Waiting, context: Context): Promise<Planned | undefined> {
  try {
    return await planChange(write, earlier, context)
  } catch (error) {
    if (!mayNeedEarlier(write, error, earlier)) throw error
    // Somebody else's incident may have the guessed number by then. Without one, an entry goes to the incident just logged.
    const call = write.call.form === 'note' ? withArguments(write.call, { incident: undefined }) : write.call
    return { ...write, call, words: planText(call, findSubcommand(context.commands, call) as Subcommand) }
  }
}

/** Whether a change may only have been refused because an earlier one still waits, as a note does on an outage that isn't logged yet. */
export function mayNeedEarlier(write: Write, error: unknown, earlier: Waiting): boolean {
  const { call } = write
  if (!(error instanceof Refusal)) return false
  // Logging needs the times that an edit gives, and then only lacks a share.
  const logsWithImpact = call.form === 'confirm' && 'share' in call.raw
  const givesTimes = (planned: Planned): boolean =>
    logsWithImpact && editsOfSameIncident(planned, call).some(({ after }) => !after?.isLogged)
  if (isCovered(write, earlier)) return true
  return earlier.some((planned) => givesTimes(planned) || ADDS_MISSING[error.code]?.(planned, call))
}

export interface Question {
  readonly blocks: readonly Block[]
  /** The same in plain words, with its answers. If it's a guest's request, it's for everybody. */
  readonly asking: Refusal
}

/** The words of a change give an outage's figures in their own spelling. */
const RESPELLED = ['incident', 'when', 'start', 'end', 'length', 'share']

/** Words a planned change for the question, with its command in brackets if the words leave out one of its values. */
function plannedText({ line, call, words, change, isWhole }: Planned): Text {
  const isOfEntries = change?.edits.every(({ kind }) => kind === 'line' || kind === 'review')
  const isOfOutage = change?.edits.some(({ kind }) => kind === 'incident')
  const isShown = ([name, value]: [string, string]): boolean =>
    words.includes(value) || (isOfOutage === true && RESPELLED.includes(name))
  return isWhole || isOfEntries || Object.entries(call.raw).every(isShown)
    ? spans(words)
    : spans(words, ' (', code(line), ')')
}

/** Words the question, and lists the changes below it if there are several. */
async function wordQuestion(waiting: Waiting, keepsDraft: boolean, exposure: string, { asker }: Context) {
  const [first, second] = waiting as [Planned, ...Planned[]]
  const isSingle = !second && !keepsDraft
  const ofSeveral = keepsDraft ? 'keep it, and make these changes' : 'make these changes'
  const what = isSingle ? plannedText(first) : spans(ofSeveral)
  const items = isSingle
    ? []
    : [list(waiting.map((each) => plannedText({ ...each, words: capitalized(each.words) })))]
  const question = isSingle && first.question ? spans(first.question) : spans('Should I ', ...what, '?')
  const request = await guestRequest(asker, 'list', () => what)
  const blocks = [text(...(request ?? question), exposure && ` ${exposure}`), ...items]
  return { blocks, isForMembers: request !== undefined }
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
  if (waiting.length === 0) return undefined
  const reader = await openReader(context)
  const calls: Call[] = compact([ofDraft])
  for (const { call, change } of waiting) calls.push(change ? await keepForYes(change, reader) : call)
  const edits = waiting.flatMap(({ change }) => change?.edits ?? [])
  const exposure = exposureText(edits, reader)
  const { blocks, isForMembers } = await wordQuestion(waiting, ofDraft !== undefined, exposure, context)
  // An exclusion gives budget back, so its question has a button against it too.
  const givesBudgetBack = waiting.some(
    ({ call, change }) => call.form === 'exclude' || change?.edits.some(isReplanning),
  )
  const yes = homeCall('several', { calls: printJson(calls), cites: versions.join(' ') })
  const asking = askToConfirm(blocks.map(plainBlock).join('\n'), yes, givesBudgetBack ? [NO] : [])
  return { blocks, asking: isForMembers ? asking.forEverybody() : asking }
}
