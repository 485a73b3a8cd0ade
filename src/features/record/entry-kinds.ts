// The kinds of entries that a review keeps: the labels that teams use for them, and what replies and the postmortem call them.

import { ENTRY_GROUPS, type EntryKind } from '../../store/record.ts'

interface Naming {
  /** A pattern for what people type before the colon. If two kinds match, the first in `KINDS` wins. */
  readonly labels: string
  /** Completes "Kept as ...". */
  readonly phrase: string
  /** Names one particular entry, if `phrase` doesn't. */
  readonly definite?: string
  readonly title: string
  /** What one entry is called, if `title` is a plural. */
  readonly singular?: string
  /** For counting entries, as in "2 guesses". Without it, a confirmation says "the fix (2 lines)". */
  readonly noun?: readonly [one: string, many?: string]
  /** Tells a language model what the kind is for, if its name doesn't. */
  readonly meaning?: string
}

export const KINDS: Readonly<Record<EntryKind, Naming>> = {
  timeline: {
    labels: 'time ?line(?: entry| item| event)?|tl|chronology',
    phrase: 'a timeline entry',
    title: 'Timeline',
    noun: ['timeline entry', 'timeline entries'],
    meaning: 'a change, symptom, alert, finding or recovery',
  },
  factor: {
    labels: 'contributing(?: factors?| causes?)?|contributors?|(?:aggravating )?factors?',
    phrase: 'a contributing factor',
    definite: 'the contributing factor',
    title: 'Contributing factor',
    noun: ['contributing factor'],
    meaning: 'made it worse or longer',
  },
  cause: {
    labels:
      '(?:root[ -]?|underlying |main )?causes?|rca?|rfo|culprit|reason|why it (?:happened|broke|failed|went down)|what broke',
    phrase: 'the cause',
    title: 'Cause',
    meaning: 'only a confirmed one',
  },
  trigger: { labels: 'triggers?|triggered by', phrase: 'the trigger', title: 'Trigger' },
  guess: {
    labels: 'guess(?:es)?|hypothes[ie]s|theory|hunch|suspicion',
    phrase: 'a guess',
    definite: 'the guess',
    title: 'Guess',
    noun: ['guess', 'guesses'],
    meaning: 'never confirmed',
  },
  'ruled-out': {
    labels: 'ruled[ -]out|red herring|not the cause',
    phrase: 'something ruled out',
    title: 'Ruled out',
    noun: ['ruled-out cause'],
  },
  impact: { labels: '(?:customer |user |business )?impact|symptoms?', phrase: 'the impact', title: 'Impact' },
  fix: { labels: 'fix|resolution|mitigation|workaround|what fixed it', phrase: 'the fix', title: 'Fix' },
  tried: {
    labels: '(?:what was )?tried|attempts?',
    phrase: 'something that was tried',
    title: 'What was tried',
    singular: 'Tried',
    noun: ['step that was tried', 'steps that were tried'],
    meaning: "a remedy that didn't help",
  },
  badly: {
    labels:
      "(?:what )?(?:(?:went|(?<!\\b(?:i|that|it|this) )was)[ -](?:badly|bad|wrong|poorly)|did(?: not|n'?t) (?:go well|work)|could (?:have gone|be|go) better|went less well)|badly|to improve|negatives?(?: points?)?|pain points?|lowlights?",
    phrase: 'what went badly',
    title: 'What went badly',
  },
  well: {
    labels: '(?:what )?(?:went[ -](?:well|right)|worked well|was good)|what worked|www|positives?(?: points?)?',
    phrase: 'what went well',
    title: 'What went well',
  },
  lucky: {
    labels: '(?:where )?(?:we )?(?:got |were )?lucky?|near miss',
    phrase: 'where we got lucky',
    title: 'Where we got lucky',
  },
  lesson: {
    labels: 'lessons?(?: learn(?:ed|t))?|learnings?|(?:key )?take-?aways?|(?:what we )?learn(?:ed|t)',
    phrase: 'a lesson',
    definite: 'the lesson',
    title: 'Lessons',
    singular: 'Lesson',
    noun: ['lesson'],
  },
  action: {
    labels:
      '(?:corrective |preventive |follow[ -]?up )?actions?(?:[ -](?:items?|points?|list))?|a/?is?|ap|to[ -]?dos?|follow[ -]?ups?(?: items?| tasks?)?|next steps?|tasks?|remediation(?: items?)?|countermeasures?',
    phrase: 'an action',
    title: 'Actions',
    singular: 'Action',
    noun: ['action'],
  },
  decision: {
    labels: 'decision',
    phrase: 'a decision',
    definite: 'the decision',
    title: 'Decisions',
    singular: 'Decision',
    noun: ['decision'],
    meaning: 'with who agreed; also its reversal, or "Against X: why"',
  },
  note: {
    labels:
      'notes?|nb|for the (?:record|notes|minutes|post-?mortem|write-?up|review|report|doc)|obs(?:ervation)?|finding|open question|detection',
    phrase: 'a note',
    definite: 'the note',
    title: 'Notes',
    singular: 'Note',
    noun: ['note'],
  },
  unsorted: { labels: '(?!)', phrase: 'an unsorted note', title: 'Unsorted note' },
  facts: { labels: '(?!)', phrase: 'what I had read of the outage', title: 'Facts' },
  title: { labels: 'title', phrase: 'the title', title: 'Title' },
  zone: { labels: '(?!)', phrase: 'the time zone', title: 'Time zone' },
  detected: { labels: '(?!)', phrase: 'the detection', title: 'Detected' },
  repeats: { labels: '(?!)', phrase: 'the outage that it repeats', title: 'Repeats' },
}

const GROUPS: Readonly<Record<keyof typeof ENTRY_GROUPS, readonly EntryKind[]>> = ENTRY_GROUPS
export const {
  causes: CAUSES,
  suspects: SUSPECTS,
  remedies: REMEDIES,
  lessons: LESSONS,
  notes: NOTES,
  fields: FIELDS,
} = GROUPS

/** The kinds that people can pick. */
export const ENTRY_KINDS = (Object.keys(KINDS) as EntryKind[]).filter(
  (kind) => !FIELDS.includes(kind) && kind !== 'unsorted',
)

/** What one entry of a kind is called: "Lesson", though its section is "Lessons". */
export const entryTitle = (kind: EntryKind): string => KINDS[kind].singular ?? KINDS[kind].title

/** A pattern for the label of any kind. */
export const LABEL = Object.values(KINDS)
  .map(({ labels }) => labels)
  .join('|')

const PATTERNS = Object.entries(KINDS).map(
  ([kind, { labels }]) => [kind as EntryKind, new RegExp(`^(?:${kind}|${labels})$`, 'i')] as const,
)

/** The kind of entry that a label stands for: "root cause" gives `cause`. */
export const kindOfLabel = (label: string): EntryKind | undefined =>
  PATTERNS.find(([kind, pattern]) => (kind === 'title' || ENTRY_KINDS.includes(kind)) && pattern.test(label))?.[0]

/** Everyday words, which are labels only if they stand alone before a colon. Keep, Problem and Try are the columns of a retrospective. */
export const BARE_LABELS: ReadonlyMap<string, EntryKind> = new Map(
  Object.entries({
    cause: ['why'],
    well: ['good', 'keep', 'win', 'kudos', 'highlight'],
    badly: ['bad', 'problem', 'gap'],
    lesson: ['insight', 'moral', 'til'],
    action: ['try', 'prevention', 'improvement'],
    note: ['context', 'fyi', 'background'],
  }).flatMap(([kind, words]) => words.map((word) => [word, kind as EntryKind])),
)

/** A line or a heading that only suggests something. Nobody has agreed to that, so it's no action. */
export const SUGGESTS = /^[\W_]*suggest(?:ions?|ed)\b/i
