// Words a review's next question and its last reply, and has the calls that begin the questions or skip one.

import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { optional } from '../../../core/option.ts'
import { type Button, compact, question, type Reply, ranked, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import type { Interview } from '../../../core/thread.ts'
import { oneLine, shortened } from '../../../lib/format/text.ts'
import type { EntryKind } from '../../../store/record.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import { shortTimeText } from '../../../values/time-text.ts'
import type { Turn } from '../../record/confirmation.ts'
import { figuresText, incidentName } from '../../record/describe.ts'
import { loadReview, type SeenReview } from '../../record/reader.ts'
import { lacksImpact } from '../../record/size.ts'
import { reviewFormCall } from '../buttons.ts'
import { detectionOf } from '../detection.ts'
import { actionCall, entryText } from '../entries/describe.ts'
import { freeText } from '../options.ts'
import { countedIncidents, isOnFigures, missingOf, type Question, type Topic } from './questions.ts'

/**
 * Whether Nines asks a review's questions itself. With a model the assistant does, and outside a conversation nothing remembers
 * what was asked.
 */
export const leadsReviews = ({ model, asker }: Context): boolean =>
  !model && asker.conversation !== undefined && !asker.readOnly

/** After this many messages in a row that ignore a question, Nines stops asking. */
export const MOST_IGNORED = 2

export const NOTHING_SAVED = { type: 'review-lines', change: 'none', lines: [] } as const

/** The reply to a form that came back as it was. */
export const UNCHANGED: Reply = { private: true, blocks: [text("You've changed nothing.")], answer: NOTHING_SAVED }

/** The button **Fill in the rest**, which opens the form of the question's action or review. Undefined while there's no outage yet. */
export function restButton({ action, incident }: Question, { button }: Context): Button | undefined {
  const call = action ? actionCall(action) : incident && reviewFormCall(incident)
  return call && button('Fill in the rest', call)
}

export function questionButtons(asked: Question, context: Context): Button[] {
  return compact([
    ...asked.choices().map(({ label, call }) => context.button(label, call)),
    context.answerButton('Skip', sloCall('interview', { skip: asked.key })),
  ])
}

/**
 * Adds a question for a figure that an unconfirmed outage still lacks, since deploys wait for that. Where Nines leads the
 * review, it asks anyway.
 */
export async function withOpenFigure(reply: Reply, turn: Turn): Promise<Reply> {
  const review = leadsReviews(turn.context) ? undefined : reply.thread?.review
  const seen = review ? await loadReview(turn, review) : undefined
  const incidents = countedIncidents(seen).filter(({ isLogged }) => !isLogged)
  if (!seen || incidents.length === 0) return reply
  const questions = missingOf({ ...seen, incidents }, {}, turn).filter(isOnFigures)
  // An outage without times of day needs no start, since its length is enough to count it.
  const next = questions.find(({ topic, incident }) => topic !== 'start' || incident?.phases[0]?.kind === 'timed')
  if (!next) return reply
  const row = next.choices().map(({ label, call }) => turn.context.button(label, call))
  return withParts(reply, question(next.words), ranked('answer', ...row))
}

export const ASSUMED: Partial<Record<Topic, string>> = {
  day: 'its day',
  half: 'whether it was am or pm',
  share: 'that it hit everybody',
}
const LONGEST_LINE = 150
const MOST_LINES = 8

/** The whole record in a few lines, for people to check. */
export function recordText(seen: SeenReview, interview: Interview, turn: Turn): string {
  const { incidents, entries } = seen
  function labelled(label: string, kind: EntryKind): string {
    const all = entries
      .filter((entry) => entry.kind === kind)
      .map((entry) => ({ ...entry, text: shortened(oneLine(entry.text), LONGEST_LINE) }))
      .map((entry) => (kind === 'action' ? entryText(entry, turn) : entry.text))
    const more = all.length > MOST_LINES && `${all.length - MOST_LINES} more`
    return `${label}: ${compact([...all.slice(0, MOST_LINES), more]).join('; ') || 'not given'}`
  }
  const assumed = missingOf(seen, interview, turn).flatMap(({ topic, incident }) =>
    topic === 'share' && incident && lacksImpact(incident) ? [] : (ASSUMED[topic] ?? []),
  )
  const detected = detectionOf({ incidents, all: incidents, entries })
  return [
    "That's all my questions. Tell me if anything here is wrong or missing.",
    ...incidents.map((each) => `Outage ${incidentName(each, turn)}: ${figuresText(each, turn.clock)}`),
    ...assumed.map((what) => `Nobody has confirmed ${what}.`),
    `Noticed: ${detected ? shortTimeText(detected.happenedAt, turn.clock) : 'not given'}`,
    labelled('Cause', 'cause'),
    labelled('Fix', 'fix'),
    labelled('Actions', 'action'),
  ].join('\n')
}

const WITHOUT_DAY = "OK. I can't count an outage without its day, so tell me once you know it."
const NEEDS_TIME = 'I need one time of day for that, such as 14:10. A rough one will do.'
const NEEDED: Readonly<Record<string, string>> = {
  day: 'I need the day itself, such as Tuesday or 4 May.',
  due: 'I need one day for that, such as Friday or 27 Nov.',
  later: 'Take your time.',
  words: "Tell me in a few words, and I'll keep them.",
  share: 'I need one number for that, such as 30%. A rough one will do.',
}

/** The next question is added to its reply, as to any other. */
export const interview = subcommand({
  about: "Ask for what the thread's review lacks, or skip a question",
  hidden: 'plumbing',
  options: {
    skip: optional(freeText, 'The question to leave open'),
    unclear: optional(freeText, 'The topic of a question whose answer had no value, or "later"'),
    stop: optional(yesOrNo, 'Whether to ask no more'),
    name: optional(freeText, 'The SLO that people have named'),
  },
  run({ skip, unclear, name, stop }, context): Reply {
    const before = context.thread.interview ?? {}
    const saying = (words: string, next: Interview): Reply => ({
      blocks: [text(words)],
      answer: NOTHING_SAVED,
      thread: { interview: next },
    })
    if (stop) return saying("OK, I'll stop asking.", { ...before, asked: undefined, ignored: MOST_IGNORED })
    if (unclear) return saying(NEEDED[unclear] ?? NEEDS_TIME, before)
    if (skip === 'day' && !context.thread.review) return saying(WITHOUT_DAY, { ...before, skipped: [skip] })
    if (skip)
      return saying("OK, I'll leave that open.", {
        ...before,
        ignored: 0,
        skipped: [...(before.skipped ?? []), skip],
      })
    return saying("OK, let's go through it.", { assumed: before.assumed, slo: name ?? before.slo })
  },
})
