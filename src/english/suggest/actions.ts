// What the parts of a message would do to a review's actions: add one with its owner and due day, or change one that it has.

import { type Call, type Choice, defined, sloCall } from '../../declarations/call.ts'
import { linesOfKind } from '../../features/review/record/review.ts'
import { sharedWords } from '../../features/review/timeline/events.ts'
import { hasMention, mention } from '../../format/mentions.ts'
import { shortened } from '../../format/text.ts'
import { actionText } from '../../replies/action-text.ts'
import type { ReviewLine } from '../../store/schema.ts'
import { actionsIn, asOrder } from '../../values/actions.ts'
import { dueDayIn, dueText } from '../../values/due-day.ts'
import { isCommonWord } from '../../values/outage/vocabulary.ts'
import { keywords } from '../../values/review/keywords.ts'
import { readLineName } from '../../values/review/line-name.ts'
import { words } from '../../values/scan/words.ts'
import { valuesIn, withoutDenied } from '../../values/values.ts'
import type { MessagePart } from './parts.ts'
import type { AssignedPart, Step, SuggestionContext } from './setting.ts'

const SENTENCE = 10

const isDetail = ({ kind }: MessagePart): boolean => kind === 'who' || kind === 'due'

/** How far apart two parts are, by the punctuation between them. */
function gapOf(a: MessagePart, b: MessagePart, text: string): number {
  const between = text.slice(Math.min(a.to, b.to), Math.max(a.from, b.from))
  const count = (marks: string): number => [...between].filter((each) => marks.includes(each)).length
  return SENTENCE * (10 * count('\n') + count('.!?;')) + count(',') + between.length / 100
}

/** An action goes on to the end of its clause, or to the next part. The weights may stop at what looks like its end. */
function withWholeClause(part: MessagePart, next: MessagePart | undefined, text: string): MessagePart {
  const [rest = ''] = /^(?: [\p{L}\d'’-]+)+(?=[,.;\n]|$)/u.exec(text.slice(part.to)) ?? []
  const to = part.to + rest.length
  const isCut =
    part.kind === 'action' && to < (next?.from ?? Infinity) && keywords(rest).length > 0 && words(rest).length > 2
  return isCut ? { ...part, to, text: part.text + rest } : part
}

/** Gives each owner and due day to the nearest action or task that has none. Without either, they're about an action that isn't named. */
export function assignOwnersAndDueDates(parts: readonly MessagePart[], text: string): readonly AssignedPart[] {
  const whole = parts.map((part, at) => withWholeClause(part, parts[at + 1], text))
  const { details = [], tasks = [] } = Object.groupBy(whole, (part) => (isDetail(part) ? 'details' : 'tasks'))
  // In "add a canary, I'll own that one", the task is the new action.
  const isEcho = (part: MessagePart, at: number): boolean =>
    part.kind === 'task' && tasks[at - 1]?.kind === 'action' && keywords(part.text).length < 2 && !/\d/.test(part.text)
  const unnamed = details.slice(0, 1).map((part): AssignedPart => ({ ...part, kind: 'task', text: '' }))
  const all: AssignedPart[] = tasks[0] ? tasks.filter((part, at) => !isEcho(part, at)) : unnamed
  const anchors = all.filter(({ kind }) => kind === 'action' || kind === 'task')
  const standing = withoutDenied(text)
  const pairs = details
    .filter(({ from }) => standing[from] !== ' ')
    .flatMap((detail) =>
      [anchors.findLast(({ from }) => from <= detail.from), anchors.find(({ from }) => from > detail.from)].flatMap(
        (anchor) =>
          anchor
            ? { detail, at: all.indexOf(anchor), gap: gapOf(anchor, detail, text), leads: detail.from < anchor.from }
            : [],
      ),
    )
    // What ends one sentence doesn't belong to the next.
    .filter(({ gap, leads }) => !leads || gap < SENTENCE || !anchors[1])
    .sort((a, b) => a.gap - b.gap)
  const taken = new Set<MessagePart>()
  for (const { detail, at } of pairs) {
    const [role, anchor] = [detail.kind as 'who' | 'due', all[at] as AssignedPart]
    // Of two days for an action that the review has, the first is the old one.
    const isNewer = role === 'due' && !anchors[1] && anchor.kind === 'task' && detail.from > (anchor.due?.from ?? 0)
    if (taken.has(detail) || (anchor[role] && !isNewer)) continue
    taken.add(detail)
    all[at] = { ...anchor, [role]: detail }
  }
  // "Mia will renew the domain and move the billing by Friday" has one owner and one day for both.
  return all.map((part, at) => {
    const [before, next] = [all[at - 1], all[at + 1]].map((each) =>
      part.kind === 'action' && each?.kind === 'action' && gapOf(each, part, text) < 1 ? each : undefined,
    )
    const who = part.who ?? (before?.who && before.who.from < before.from ? before.who : undefined)
    return { ...part, who, due: part.due ?? (next?.who ? undefined : next?.due) }
  })
}

const BEFORE_DUE = [' by', ' before', ' until', ' due']
const SPEAKER = new Set(['i', 'ill', 'im', 'me', 'my', 'mine', 'myself'])
const NOBODY = new Set(['we', 'us', 'you', 'someone', 'somebody', 'anyone'])

function ownerOf({ who, to }: AssignedPart, { context, message }: SuggestionContext): string | undefined {
  const [word = ''] = who?.text.toLowerCase().split(/['’]/) ?? []
  if (!who || NOBODY.has(word) || message.text.includes(`:${who.text}:`)) return undefined
  if (SPEAKER.has(word)) return mention(context.asker.person)
  // A small word is the action's own last one, unless it's set apart.
  const isWord =
    who.text.startsWith(word) && !hasMention(word) && (word.length < 2 || isCommonWord(word) || who.from === to + 1)
  return isWord ? undefined : who.text.split(/['’]s$/, 1)[0]
}

/** The new action's text, owner and due day. */
function actionOf(
  part: AssignedPart,
  setting: SuggestionContext,
): { text: string; owner: string | null; due: string | null } {
  const { message, review, context } = setting
  const { who, due: day } = part
  const due = day && dueDayIn(day.text, review.clock)
  // A verb that we don't know keeps its subject. And a day that can't be read stays in the text.
  const wording = who?.to === part.from - 1 ? (asOrder(part.text) ?? message.text.slice(who.from, part.to)) : part.text
  const last = day?.from === part.to + 1 && BEFORE_DUE.find((word) => wording.endsWith(word))
  const text = `${last ? wording.slice(0, -last.length) : wording}${day && !due ? ` (${day.text})` : ''}`
  const [read, second] = actionsIn(text, context.asker.person, review.clock)
  const one = read && !second ? read : { text, owner: null, due: null }
  return { text: one.text, owner: ownerOf(part, setting) ?? one.owner, due: due ?? one.due }
}

export function newAction(part: AssignedPart, setting: SuggestionContext): Step {
  const action = actionOf(part, setting)
  const { text, owner, due } = action
  const ownedBy = (who: string | null): Call =>
    sloCall('note', { text, kind: 'action', owner: who ?? undefined, due: due ?? undefined })
  const speaker = mention(setting.context.asker.person)
  return {
    said: `Action: ${actionText({ ...action, done: 0 }, setting.review.clock)}`,
    label: 'Action',
    call: ownedBy(owner),
    others: owner === speaker ? [] : [{ label: 'My action', call: ownedBy(speaker) }],
  }
}

/** The open actions, first the one that a part points at: by its number, its words or its owner, or else the last. */
function actionsMeant(
  { text, kind }: MessagePart,
  { message, review, context }: SuggestionContext,
): readonly ReviewLine[] {
  const { numbers } = readLineName(text)
  const isMine = words(text).some((word) => SPEAKER.has(word))
  const score = ({ number, text: lineText, owner }: ReviewLine): number =>
    (numbers.includes(number) && (kind === 'task' || sharedWords(lineText, text) < 2) ? 10 : 0) +
    2 * sharedWords(lineText, text) +
    sharedWords(lineText, message.unquotedText) +
    (owner && (isMine ? owner === mention(context.asker.person) : text.includes(owner)) ? 3 : 0)
  return linesOfKind(review, 'action')
    .filter(({ done }) => !done)
    .toReversed()
    .sort((a, b) => score(b) - score(a))
}

const MOST_ACTIONS = 6

/** Another owner or due day for an action, or that it's done. */
export function changedAction(part: AssignedPart, setting: SuggestionContext): Step | undefined {
  const { clock } = setting.review
  const [action, ...others] = actionsMeant(part, setting).slice(0, MOST_ACTIONS)
  // "Push it by a week" counts from the day that it has.
  const isPushed =
    part.due && setting.message.text.includes(` by ${part.due.text}`) && valuesIn(part.due.text)[0]?.kind === 'length'
  const now =
    isPushed && action?.due ? Temporal.PlainDate.from(action.due).toZonedDateTime(clock.zone).toInstant() : clock.now
  const [owner, due] = [ownerOf(part, setting), part.due && dueDayIn(part.due.text, { ...clock, now })]
  const change = part.kind === 'done' ? { to: 'done' } : defined({ owner, due })
  if (Object.keys(change).length === 0) return undefined
  const what = (whose: string | undefined): string =>
    change.to
      ? 'is done'
      : [whose && `goes to ${whose}`, due && `is due ${dueText(due, clock)}`].filter(Boolean).join(' and ')
  const choiceOf = ({ id, number }: ReviewLine): Choice => ({
    label: `Action ${number} ${what(owner === mention(setting.context.asker.person) ? 'me' : owner && hasMention(owner) ? 'that person' : owner)}`,
    call: sloCall('line', { line: `id${id}`, ...change }),
  })
  const isWork = part.kind === 'task' && keywords(part.text).length > (action ? 1 : 0) && !/\d/.test(part.text)
  const fresh = isWork ? newAction(part, setting) : undefined
  // "Raj owns the migration to Envoy" is a new action, unless the review has one like it.
  if (fresh && sharedWords(action?.text ?? '', part.text) === 0)
    return { ...fresh, others: [action ?? [], others].flat().map(choiceOf) }
  return (
    action && {
      ...choiceOf(action),
      said: `Action ${action.number} ${what(owner)} (${shortened(action.text, 80)})`,
      others: [...(fresh ? [{ ...fresh, label: 'A new action' }] : []), ...others.map(choiceOf)],
    }
  )
}
