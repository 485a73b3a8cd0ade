// The questions of a review, in the order in which Nines asks them. What's missing follows from the record, and it's all pure.

import type { Choice } from '../../../core/call.ts'
import type { Maybe } from '../../../core/reply.ts'
import type { Assumed, Interview } from '../../../core/thread.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { EntryKind } from '../../../store/entry-groups.ts'
import type { Entry, Incident } from '../../../store/record.ts'
import { rivalsFor } from '../../../values/slo-names.ts'
import { dayText } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import type { SeenReview } from '../../record/reader.ts'
import { lacksImpact, startOf } from '../../record/size.ts'
import { usualSlos } from '../../slos/choose.ts'
import { whichRivalText } from '../buttons.ts'
import { detectionOf } from '../detection.ts'
import {
  actionChoices,
  dayChoices,
  detectionChoices,
  endChoices,
  halfChoices,
  impactChoices,
  type Subject,
  sloChoices,
  startChoices,
} from './choices.ts'
import { assumable, hasEnd, hasStart } from './phases.ts'

const FIGURES = ['day', 'times', 'start', 'end', 'half', 'slo', 'share'] as const
export type Topic = (typeof FIGURES)[number] | 'cause' | 'fix' | 'detected' | 'actions' | 'owner' | 'due'

export interface Question {
  readonly topic: Topic
  /** What the thread remembers it by. */
  readonly key: string
  readonly words: string
  /** Finding them may read every entry, so that's only done for the question that's asked. */
  choices(): readonly Choice[]
  /** What it's about. */
  readonly incident?: Incident | undefined
  readonly action?: Entry
}

interface Asking extends Subject {
  /** All of the review's. */
  readonly incidents: readonly Incident[]
  isAssumed(what: keyof Assumed): boolean
}

interface Row {
  readonly topic: Topic
  /** The question, if the record lacks its answer. */
  ask(asking: Asking): Maybe<string>
  choices?(subject: Subject): Choice[]
}

const lacks = ({ entries }: Subject, kind: EntryKind): boolean => !entries.some((entry) => entry.kind === kind)

const lacksTimes = ({ incident, turn }: Subject): boolean => !hasStart(incident) && !hasEnd(incident, turn.now)

const lacksStart = (incident: Incident): boolean =>
  incident.phases.some((phase) => phase.kind === 'untimed' || phase.lacksStart)

function lacksSlo({ incident: { slo, service, objective }, turn }: Subject): boolean {
  if (slo === null && rivalsFor(service, turn.slos).length > 0) return true
  return (slo ?? service ?? objective) === null && usualSlos(turn.slos, turn.viewer.place).length > 0
}

function sloQuestion({ incident: { service }, turn: { slos, viewer } }: Subject): string {
  if (service !== null) return whichRivalText(service, slos)
  return usualSlos(slos, viewer.place).length > 1 ? 'Which service was it?' : 'Does it count against an SLO here?'
}

function lacksDetection({ incident, incidents, entries }: Asking): boolean {
  return hasStart(incident) && !detectionOf({ incidents, all: incidents, entries })
}

const ROWS: readonly Row[] = [
  {
    topic: 'day',
    ask: ({ incident, turn, isAssumed }) =>
      isAssumed('day') &&
      `Which day was that? I'm counting it for ${dayText(startOf(incident), turn.clock)} until I know.`,
    choices: dayChoices,
  },
  { topic: 'slo', ask: (asking) => lacksSlo(asking) && sloQuestion(asking), choices: sloChoices },
  { topic: 'times', ask: (asking) => lacksTimes(asking) && 'From when to when was it?', choices: startChoices },
  {
    topic: 'start',
    ask: (asking) => lacksStart(asking.incident) && !lacksTimes(asking) && 'When did it start?',
    choices: startChoices,
  },
  {
    topic: 'end',
    ask: (asking) => !hasEnd(asking.incident, asking.turn.now) && !lacksTimes(asking) && 'When was it over?',
    choices: endChoices,
  },
  { topic: 'half', ask: ({ isAssumed }) => isAssumed('half') && 'Did it start am or pm?', choices: halfChoices },
  {
    topic: 'share',
    ask: ({ incident, isAssumed }) =>
      lacksImpact(incident)
        ? 'What share of requests failed?'
        : isAssumed('share') && 'Did all requests fail, or what share of them?',
    choices: impactChoices,
  },
  { topic: 'cause', ask: (asking) => lacks(asking, 'cause') && 'What caused it?' },
  { topic: 'fix', ask: (asking) => lacks(asking, 'fix') && 'What fixed it?' },
  {
    topic: 'detected',
    ask: (asking) => lacksDetection(asking) && 'When did somebody first notice it?',
    choices: detectionChoices,
  },
  {
    topic: 'actions',
    ask: (asking) => lacks(asking, 'action') && 'What are the follow-up actions? Tell me who takes each, and by when.',
  },
]

export const isOnFigures = ({ topic }: Pick<Question, 'topic'>): boolean => FIGURES.some((each) => each === topic)

/** An action that lacks both gets one question for both. */
function questionsOn(action: Entry, turn: Turn): Question[] {
  const task = quoted(action.text)
  const question = (topic: Topic, words: string): Question => ({
    topic,
    key: `${topic} ${action.id}`,
    words,
    choices: () => actionChoices(action, turn),
    action,
  })
  if (action.owner === null) return [question('owner', `Who takes ${task}${action.due ? '' : ', and by when'}?`)]
  return action.due === null ? [question('due', `By when should ${task} be done?`)] : []
}

/** Planned work and excluded outages have no review to lead. */
export const countedIncidents = (seen: Pick<SeenReview, 'incidents'> | undefined): Incident[] =>
  seen?.incidents.filter(({ counts }) => counts === 'yes') ?? []

/** All that the review lacks, in order, whether or not it was skipped. Without an outage, that's only its day. */
export function missingOf(seen: SeenReview | undefined, { assumed }: Interview, turn: Turn): Question[] {
  const incidents = countedIncidents(seen)
  if (!seen || incidents.length === 0) {
    const choices = () => dayChoices({ incident: undefined, entries: [], zone: turn.clock.zone, turn })
    return [{ topic: 'day', key: 'day', words: 'Which day was the outage?', choices }]
  }
  const { entries, review } = seen
  function questionFor({ topic, ask, choices }: Row, incident: Incident): Question[] {
    const values = assumable(incident, turn.clock)
    const isAssumed = (what: keyof Assumed): boolean => assumed?.[what] === values[what]
    const asking = { incident, incidents, entries, zone: review.zone, turn, isAssumed }
    const words = ask(asking)
    return words ? [{ topic, key: topic, words, choices: () => choices?.(asking) ?? [], incident }] : []
  }
  const ofOutage = ROWS.flatMap((row) => incidents.flatMap((incident) => questionFor(row, incident)).slice(-1))
  return [
    ...ofOutage,
    ...entries
      .filter(({ kind, isDone }) => kind === 'action' && !isDone)
      .flatMap((action) => questionsOn(action, turn)),
  ]
}

export const unskipped = (missing: readonly Question[], { skipped = [] }: Interview): Question[] =>
  missing.filter(({ key }) => !skipped.includes(key))
