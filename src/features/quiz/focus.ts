// Reads what somebody wants to be asked: topics or terms, and maybe how hard and how many, as in "5 hard ones on CAP".

import type { Services } from '../../core/context.ts'
import type { OptionKind } from '../../core/option.ts'
import type { Concept } from '../../core/services/library.ts'
import type { Level, QuizQuestion, Wish } from '../../core/services/quiz.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { ValueKind } from '../../values/kind.ts'
import { namedChoice } from '../../values/simple-kinds.ts'

const EXAMPLE = '/quiz daily 09:00 Europe/Berlin weekdays availability, security'

/** The most words in one name, and in a list of all topics. */
const NAME_WORDS = 5
const LIST_WORDS = 60

/** A whole topic, or one term of it. */
interface QuizSubject {
  readonly topic: string
  readonly term?: Concept
}

/** The topic or term that a text names, such as "quorum". A topic wins over a term of the same name. */
export function subjectNamed(text: string, library: Services['library']): QuizSubject | undefined {
  const name = text.trim().toLowerCase()
  const namedTopic = library.topics.find(({ id, title, aliases }) => {
    const titles = [title.toLowerCase(), ...title.toLowerCase().split(' and ')]
    return [id, id.replaceAll('-', ' '), ...titles, ...aliases.map((alias) => alias.toLowerCase())].includes(name)
  })
  if (namedTopic) return { topic: namedTopic.id }
  if (!library.isName(text) && !library.isNearName(text)) return undefined
  const lookup = library.look(text)
  if (lookup.type !== 'entry' || lookup.matched === 'search') return undefined
  return lookup.entry.type === 'topic'
    ? { topic: lookup.entry.id }
    : { topic: lookup.entry.topic, term: lookup.entry }
}

/** The id of the topic with this name; for the name of a concept, the topic it belongs to. */
export const topicNamed = (text: string, library: Services['library']): string | undefined =>
  subjectNamed(text, library)?.topic

/** Reads names with only spaces between them, as in "cap theorem quorum". The longest name wins. */
function subjectsIn(part: string, library: Services['library']): QuizSubject[] {
  const words = part.split(/\s+/)
  const subjects: QuizSubject[] = []
  for (let at = 0; at < words.length;) {
    const match = longestName(words.slice(at, at + NAME_WORDS), library)
    if (!match) throw unknownTopicRefusal(at === 0 ? part : words.slice(at).join(' '), library)
    subjects.push(match.subject)
    at += match.length
  }
  return subjects
}

/** The subject that most of the first words name, and how many words that takes. */
function longestName(words: readonly string[], library: Services['library']) {
  for (let length = words.length; length > 0; length--) {
    const subject = subjectNamed(words.slice(0, length).join(' '), library)
    if (subject) return { subject, length }
  }
  return undefined
}

/** Reads a list such as "security, quorum and CAP", in order. "all" gives an empty list. Throws a Refusal for an unknown name. */
function readSubjects(text: string, library: Services['library']): QuizSubject[] {
  const bare = text.trim().replace(/^(?:about|on|topics?:?|from)\s+/i, '')
  if (/^(?:all|any|every)(?: topics?)?$/i.test(bare)) return []
  if (bare.split(/[\s,;&]+/).length > LIST_WORDS)
    throw new Refusal('too-many', 'That\'s too many topics. Name a few, or say "all".', EXAMPLE)
  const whole = subjectNamed(bare, library)
  if (whole) return [whole]
  const parts = bare.split(/ *(?:[,;&]|\band\s) */i).filter((part) => part !== '')
  return parts.flatMap((part) => subjectsIn(part, library))
}

/** Topic ids without duplicates. */
export const topics: OptionKind<readonly string[]> = {
  name: 'topics',
  expects: 'topics such as availability, security',
  example: EXAMPLE,
  rest: true,
  read: (text, { library }) => [...new Set(readSubjects(text, library).map(({ topic }) => topic))],
  suggest: (typed, { library }) =>
    library.topics
      .filter(({ title, id }) => `${title} ${id}`.toLowerCase().includes(typed.trim().toLowerCase()))
      .slice(0, 25)
      .map(({ title, id }) => ({ label: title, value: id })),
}

function unknownTopicRefusal(text: string, library: Services['library']): Refusal {
  const near = library.complete(text, 8).map((entry) => (entry.type === 'topic' ? entry.id : entry.topic))
  const likely = [...new Set(near)].slice(0, 3)
  return new Refusal(
    'unknown-topic',
    `I don't have a topic called ${quoted(text)}. Name another one, or say "all".`,
    EXAMPLE,
    likely,
  )
}

export const LEVELS = [
  { name: 'easier', written: '(?:too|so|less) (?:hard|difficult|tough)|easier|simpler|(?<!(?:too|so|less) )easy' },
  { name: 'harder', written: '(?:too|so|less) (?:easy|simple)|harder|hard|tougher|(?:more )?difficult' },
  { name: 'mixed', written: 'mixed|normal|medium|default' },
] as const

/** The difficulty that a level gets most, and the one that it leaves out. */
export const DIFFICULTIES = {
  easier: { most: 1, never: 3 },
  harder: { most: 3, never: 1 },
  mixed: undefined,
} as const

/** Words that describe a question, as in "a tricky one". */
const KINDS_OF_QUESTION: Readonly<Record<Level, readonly string[]>> = {
  easier: ['easy', 'easier', 'easiest', 'simple', 'simpler', 'basic', 'basics', 'beginner', 'beginners', 'junior'],
  harder: ['hard', 'harder', 'hardest', 'difficult', 'tough', 'tougher', 'tricky', 'advanced', 'expert', 'senior'],
  mixed: ['mixed', 'medium', 'intermediate'],
}

export const levelNamed = (word: string): Level | undefined =>
  LEVELS.find(({ name }) => KINDS_OF_QUESTION[name].includes(word.toLowerCase()))?.name

const { spot: _, ...named } = namedChoice('level', LEVELS, '/quiz practice level=harder')

/** It isn't looked for in a line, because "hard limit" is a term. The option that takes the terms finds it there. */
export const questionLevel: ValueKind<Level> = {
  ...named,
  likely: ['easy', 'hard'],
  read: (text, context) => levelNamed(text.trim()) ?? named.read(text, context).name,
}

export interface Focus {
  /** Empty means all. Undefined if none was named. */
  readonly subjects?: readonly QuizSubject[] | undefined
  readonly level?: Level | undefined
  readonly count?: string | undefined
}

/** They only go with a level or a number. */
const FILLERS = ['one', 'ones', 'question', 'questions', 'level', 'please']

/** Reads "5 hard CAP, quorum" as a count, a level and two subjects. Throws a Refusal for a name that the library doesn't have. */
function readFocus(text: string, library: Services['library']): Focus {
  const names: string[] = []
  let level: Level | undefined
  let count: string | undefined
  for (const part of text.split(',')) {
    const words = part.trim().split(/\s+/)
    // "Hard limit" and "503" are names.
    const isName = subjectNamed(part, library) !== undefined && !levelNamed(part.trim())
    if (!isName && /^[1-9]\d?$/.test(words[0] ?? '')) count = words.shift()
    if (!isName) level ??= words.map(levelNamed).find(Boolean)
    const name = isName ? words : words.filter((word) => !levelNamed(word) && !FILLERS.includes(word.toLowerCase()))
    if (name.join('') !== '') names.push(name.join(' '))
  }
  return { subjects: names.length > 0 ? readSubjects(names.join(', '), library) : undefined, level, count }
}

export const focus: OptionKind<Focus> = {
  ...topics,
  expects: 'a topic or a term, such as security or quorum',
  example: '/quiz practice availability',
  question: 'Which topic or term?',
  read: (text, { library }) => readFocus(text, library),
}

const termsOf = ({ subjects = [] }: Focus): Concept[] => subjects.flatMap(({ term }) => term ?? [])

const isOnSubject = ({ subjects = [] }: Focus, { topic, concept }: QuizQuestion): boolean =>
  subjects.length === 0 || subjects.some((each) => (each.term ? each.term.id === concept : each.topic === topic))

/** What a question should be, the most important first. */
function wishesOf(focus: Focus): Wish[] {
  const level = DIFFICULTIES[focus.level ?? 'mixed']
  const related = termsOf(focus).flatMap((term) => term.related)
  return [
    ({ difficulty }) => difficulty !== level?.never,
    (question) => isOnSubject(focus, question),
    ({ difficulty }) => !level || difficulty === level.most,
    (question) => isOnSubject(focus, question) || related.includes(question.concept),
  ]
}

/** What a question is chosen by. It only has the topics and the level if they were named. */
export const requestOf = (focus: Focus) => ({
  ...(focus.subjects && { topics: focus.subjects.map(({ topic }) => topic) }),
  ...(focus.level && { level: focus.level }),
  terms: termsOf(focus).map(({ id }) => id),
  wishes: wishesOf(focus),
})

/** Says so if a question isn't what was asked for: "I have no hard question left on that." */
export function shortfallOf(focus: Focus, question: QuizQuestion): string | undefined {
  const kind = { easier: 'easy ', harder: 'hard ', mixed: '' }[focus.level ?? 'mixed']
  if (question.difficulty === DIFFICULTIES[focus.level ?? 'mixed']?.never)
    return `I have no ${kind}question left on that.`
  if (isOnSubject(focus, question)) return undefined
  const term = termsOf(focus).find(({ topic }) => topic === question.topic)
  return `I have no ${kind}question left on ${term?.title ?? 'that'}, so this one is from its topic.`
}
