// The keys and sections that a content file may have: the rules of content/README.md, as data.

import { z } from 'zod'

const slug = z.string().regex(/^[a-z0-9]+(?:-[a-z0-9]+)*$/, 'is a slug: lower-case words joined by hyphens')
export const day = z.union([z.string(), z.date()], 'must be a date like 2026-11-22').transform((value, context) => {
  const text = typeof value === 'string' ? value : value.toISOString().slice(0, 10)
  try {
    return Temporal.PlainDate.from(text).toString()
  } catch {
    context.addIssue({ code: 'custom', message: 'must be a date like 2026-11-22' })
    return z.NEVER
  }
})
/** The schema of a list of `least` to `most` short phrases. */
function phrases(least: number, most: number) {
  const phrase = z.coerce.string().trim().min(1).max(140)
  return z.array(phrase).min(least, `has at least ${least}`).max(most, `has at most ${most}`)
}

export const source = z
  .strictObject({
    who: z.string().min(1),
    year: z.int().min(1900).max(2100),
    title: z.string().min(1),
    doi: z
      .string()
      .regex(/^10\.\d{4,9}\/\S+$/, 'is a DOI like 10.1145/564585.564601')
      .optional(),
    url: z.url({ protocol: /^https?$/, error: ({ input }) => `must be a web address, but is ${input}` }).optional(),
    supports: z.string().min(1),
    primary: z.boolean().default(false),
  })
  .refine(({ doi, url }) => doi !== undefined || url !== undefined, 'has a doi or a url')
  .transform(({ doi, url, ...rest }) => ({ ...rest, url: url ?? `https://doi.org/${doi}` }))

const KINDS = [
  'metric',
  'objective',
  'property',
  'pattern',
  'mechanism',
  'protocol',
  'model',
  'theorem',
  'failure',
  'practice',
] as const

const termFront = z
  .strictObject({
    title: z.string().min(1).max(60),
    stands_for: z.string().min(1).max(120).optional(),
    topic: slug,
    kind: z.enum(KINDS),
    words: phrases(0, 64).default([]),
    neighbours: phrases(0, 12).default([]),
    everyday: phrases(0, 12).default([]),
    former_ids: z.array(slug).optional(),
    reviewed_on: day,
    check_after: day.optional(),
    volatile: z.boolean().default(false),
    sources: z.array(source).min(1).max(16),
  })
  .refine((front) => !front.volatile || front.check_after !== undefined, {
    path: ['volatile'],
    message: 'needs check_after beside it',
  })

export const conceptFront = termFront.safeExtend({
  aliases: phrases(1, 12),
  related: z.array(slug).min(3).max(6),
  broader: slug.optional(),
})

export const shortFront = termFront.safeExtend({ aliases: phrases(0, 12).default([]), nearest: slug })

export const systemFront = z.strictObject({
  title: z.string().min(1).max(60),
  topic: slug,
  version: z.string().min(1).max(60),
  aliases: phrases(0, 12).default([]),
  words: phrases(0, 12).default([]),
  neighbours: phrases(0, 12).default([]),
  related: z.array(slug).min(3).max(6),
  reviewed_on: day,
  check_after: day,
  sources: termFront.shape.sources,
})

export const topicFront = z.strictObject({
  number: z.int().min(1).max(999).optional(),
  title: z.string().min(1).max(60),
  line: z.string().min(1).max(110),
  terms: z.array(slug).min(1).max(5),
  aliases: phrases(0, 12).default([]),
  words: phrases(0, 64).default([]),
  reviewed_on: day,
  sources: z.array(source).min(1).max(16),
})

export const comparisonFront = z.strictObject({
  pair: z.tuple([slug, slug]),
  reviewed_on: day,
})

export const elsewhereFront = z.strictObject({
  title: z.string().min(1).max(60),
  names: phrases(0, 120).default([]),
  words: phrases(0, 160).default([]),
})

type ItemLayout = 'pair' | 'linked' | 'question'

/** From `least` to `items` items or rows. */
type Counts = Readonly<Record<'least' | 'items' | 'most', number>>

export type FigureSize = Readonly<Record<'lines' | 'columns' | 'most', number>>

/** What a section may hold. `most` counts characters as shown, of the paragraph or of each item. */
export type Shape =
  | { readonly shape: 'paragraph'; readonly most: number }
  | ({ readonly shape: 'list'; readonly form?: ItemLayout } & Counts)
  | { readonly shape: 'how'; readonly words: number }
  | ({ readonly shape: 'table'; readonly columns: number } & Counts)
  /** A table or a fenced drawing, and perhaps a paragraph. */
  | ({ readonly shape: 'overview' } & FigureSize)
  /** A fenced drawing, and a paragraph that says the same. */
  | ({ readonly shape: 'figure' } & FigureSize)
  /** A fence with a phrase on each line, taken as it stands. */
  | { readonly shape: 'phrases' }

export interface SectionRule {
  readonly name: string
  readonly rule: Shape
  readonly optional?: true
}

const paragraph = (name: string, most: number): SectionRule => ({ name, rule: { shape: 'paragraph', most } })
/** The rule for a section with `least` to `items` list items, each of at most `most` characters. */
const list = (name: string, least: number, items: number, most: number, form?: ItemLayout): SectionRule => ({
  name,
  rule: { shape: 'list', least, items, most, ...(form && { form }) },
})

const optional = (section: SectionRule): SectionRule => ({ ...section, optional: true })

/** What people say when they mean the entry: for the search alone, shown to nobody. It stands here or in a file of its own. */
const ASKED_AS: SectionRule = { name: 'Asked as', rule: { shape: 'phrases' }, optional: true }
export const LONGEST_PHRASE = 200
/** How many of these phrases an entry has, at least and at most. */
export const PHRASES = {
  concepts: [3, 240],
  topics: [1, 120],
  comparisons: [1, 40],
  elsewhere: [10, 240],
  systems: [0, 0],
} as const

export const CARD_MOST = 900
export const MORE_WORDS = 360

export const LONGEST_QUESTION = 120
export const ANSWER_WORDS = 45

export const CARD_SECTIONS: readonly SectionRule[] = [
  paragraph('Definition', 200),
  paragraph('Why', 160),
  optional(paragraph('Number', 240)),
  paragraph('Trap', 240),
]

export const MORE_SECTIONS: readonly SectionRule[] = [
  { name: 'How', rule: { shape: 'how', words: 120 } },
  list('Trade-offs', 2, 4, 160, 'pair'),
  list('Use when', 2, 3, 100),
  list('Avoid when', 2, 3, 100),
  list('Looks like', 2, 4, 160),
  list('Examples', 2, 3, 200),
  list('Confused with', 1, 3, 200, 'linked'),
  optional(paragraph('Assumes', 160)),
]

/** The widest drawing that a phone shows without wrapping it. */
const PHONE_COLUMNS = 36

const FIGURE: SectionRule = optional({
  name: 'Figure',
  rule: { shape: 'figure', lines: 10, columns: PHONE_COLUMNS, most: 200 },
})

const STEPS: readonly SectionRule[] = ['Check', 'Do now', 'Prevent'].map((name) => optional(list(name, 2, 3, 150)))

export const CONCEPT_SECTIONS: readonly SectionRule[] = [
  ...CARD_SECTIONS,
  FIGURE,
  ...MORE_SECTIONS,
  optional(paragraph('In plain words', 220)),
  ...STEPS,
  optional(list('Questions', 3, 12, 300, 'question')),
  ASKED_AS,
]

export const SHORT_SECTIONS: readonly SectionRule[] = [
  paragraph('Definition', 200),
  paragraph('Why', 160),
  FIGURE,
  optional(list('Looks like', 2, 4, 160)),
  ...STEPS,
  optional(list('Questions', 1, 6, 300, 'question')),
]

/** Each point has two items: what happens by default, and the setting that changes it. */
export const SYSTEM_SECTIONS: readonly SectionRule[] = [
  paragraph('Definition', 200),
  ...['In a partition', 'Acknowledged writes', 'Reads'].map((name) => list(name, 2, 2, 200)),
  optional(list('Questions', 1, 6, 300, 'question')),
]

export const TOPIC_SECTIONS: readonly SectionRule[] = [
  paragraph('Covers', 400),
  paragraph('Why', 160),
  { name: 'How they hang together', rule: { shape: 'overview', lines: 14, columns: PHONE_COLUMNS, most: 300 } },
  paragraph('Where to start', 300),
  list('Mistakes', 3, 5, 180),
  list('Examples', 2, 3, 240),
  optional(list('Questions', 3, 12, 300, 'question')),
  ASKED_AS,
]

export const COMPARISON_SECTIONS: readonly SectionRule[] = [
  paragraph('Difference', 300),
  { name: 'Side by side', rule: { shape: 'table', columns: 3, least: 3, items: 6, most: 90 } },
  list('Which one', 2, 4, 180),
  ASKED_AS,
]

export const ELSEWHERE_SECTIONS: readonly SectionRule[] = [ASKED_AS]

/** Wrong often enough to be forbidden, but where a trap names them in order to deny them. */
export const BANNED = [
  'pick two',
  'ca system',
  'ca database',
  'exactly-once delivery',
  'jwt encrypts',
  'zero downtime',
  'always consistent',
] as const
