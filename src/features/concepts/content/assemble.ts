// Puts an entry together from the keys and sections that its file gives.

import type { z } from 'zod'
import type { Text } from '../../../core/reply.ts'
import type { Comparison, Concept, System, Topic, WrittenAnswer } from '../../../core/services/library.ts'
import { type Elsewhere, splitQuestion, unmarkedText } from './entry.ts'
import type { comparisonFront, conceptFront, elsewhereFront, systemFront, topicFront } from './front-matter.ts'
import type { Sections } from './sections.ts'

type SectionReader = Sections['section']

const questionsIn = (section: SectionReader): WrittenAnswer[] =>
  section('Questions').items.flatMap((item) => splitQuestion(item) ?? [])

export const toConcept = (
  id: string,
  front: Omit<z.output<typeof conceptFront>, 'kind'> & { readonly kind: string },
  section: SectionReader,
): Omit<Concept, 'asked'> => {
  const one = (name: string): Text => section(name).items[0] ?? []
  const assumes = section('Assumes').items[0]
  const drawing = section('Figure').figure
  const alt = unmarkedText(one('Figure'))
  return {
    type: 'concept',
    id,
    title: front.title,
    topic: front.topic,
    kind: front.kind,
    ...(front.stands_for && { expansion: front.stands_for }),
    ...(front.former_ids && { standsFor: front.former_ids }),
    aliases: front.aliases,
    words: front.words,
    definition: one('Definition'),
    why: one('Why'),
    number: one('Number'),
    trap: one('Trap'),
    ...(drawing && alt && { figure: { text: drawing, alt } }),
    how: section('How').items,
    tradeoffs: section('Trade-offs').items,
    useWhen: section('Use when').items,
    avoidWhen: section('Avoid when').items,
    looksLike: section('Looks like').items,
    examples: section('Examples').items,
    confusedWith: section('Confused with').items,
    confusedIds: section('Confused with')
      .links.filter(({ lead }) => lead)
      .map((link) => link.id),
    ...(assumes && { assumes }),
    plainWords: one('In plain words'),
    check: section('Check').items,
    doNow: section('Do now').items,
    prevent: section('Prevent').items,
    questions: questionsIn(section),
    neighbours: front.neighbours,
    everyday: front.everyday,
    related: front.related,
    ...(front.broader !== undefined && { broader: front.broader }),
    reviewedOn: front.reviewed_on,
    ...(front.check_after !== undefined && { checkAfter: front.check_after }),
    sources: front.sources,
  }
}

export const toSystem = (
  id: string,
  front: z.output<typeof systemFront>,
  section: SectionReader,
): Omit<System, 'asked'> => {
  const point = (name: string) => {
    const [byDefault = [], setting = []] = section(name).items
    return { byDefault, setting }
  }
  return {
    ...toConcept(id, { ...front, kind: 'system', everyday: [], volatile: true }, section),
    isShort: true,
    behaviour: {
      version: front.version,
      partition: point('In a partition'),
      writes: point('Acknowledged writes'),
      reads: point('Reads'),
    },
  }
}

export const toTopic = (
  id: string,
  front: z.output<typeof topicFront>,
  section: SectionReader,
): Omit<Topic, 'asked'> => {
  const { table, figure, items } = section('How they hang together')
  return {
    type: 'topic',
    id,
    number: front.number ?? 0,
    title: front.title,
    line: front.line,
    terms: front.terms,
    headline: front.terms.length,
    aliases: front.aliases,
    words: front.words,
    covers: section('Covers').items[0] ?? [],
    why: section('Why').items[0] ?? [],
    ...(table && { table }),
    ...(figure !== undefined && { figure }),
    ...(items[0] && { reading: items[0] }),
    start: section('Where to start').items[0] ?? [],
    mistakes: section('Mistakes').items,
    examples: section('Examples').items,
    questions: questionsIn(section),
    reviewedOn: front.reviewed_on,
    sources: front.sources,
  }
}

export const toComparison = (
  front: z.output<typeof comparisonFront>,
  section: SectionReader,
): Omit<Comparison, 'asked'> => ({
  type: 'comparison',
  pair: front.pair,
  difference: section('Difference').items[0] ?? [],
  table: section('Side by side').table ?? { head: [], rows: [] },
  choose: section('Which one').items,
  reviewedOn: front.reviewed_on,
})

export const toElsewhere = (
  id: string,
  { title, names, words }: z.output<typeof elsewhereFront>,
): Omit<Elsewhere, 'asked'> => ({ type: 'elsewhere', id, title, aliases: names, words })
