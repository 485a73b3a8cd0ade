// Parses the options of a list of incidents: the figure that leads it, and the gaps, severities, lengths and words that it's filtered by.

import { quoted, Refusal } from '../../lib/refusal.ts'
import { keywords } from '../../lib/search/terms.ts'
import type { EntryKind } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
import { leadingOwnWord } from '../../values/leading.ts'
import { readSeverity } from '../../values/severity.ts'
import { valuesIn } from '../../values/values.ts'
import { CAUSES, kindOfLabel, LESSONS } from '../record/entry-kinds.ts'
import { oneOf } from '../slos/options.ts'
import { type ResponseMetric, TIMES } from './figures.ts'

const ACRONYMS = new Map<string, ResponseMetric>([
  ['mttd', 'detect'],
  ['mttr', 'repair'],
])
const STANDOUTS = ['worst', 'longest', 'shortest', 'latest', 'earliest'] as const
export type Standout = (typeof STANDOUTS)[number]
export const isStandout = (word: string | undefined): word is Standout => STANDOUTS.some((each) => each === word)
export const figure = oneOf('figure', [...TIMES, ...STANDOUTS, 'by-service'], (typed) =>
  ACRONYMS.get(typed.toLowerCase()),
)

export const GAPS = {
  cause: { kinds: ['cause'], phrase: 'without a cause' },
  actions: { kinds: ['action'], phrase: 'without actions' },
  lessons: { kinds: LESSONS, phrase: 'without lessons' },
  review: { kinds: [...CAUSES, ...LESSONS, 'action'], phrase: 'without a review' },
} as const satisfies Record<string, { readonly kinds: readonly EntryKind[]; readonly phrase: string }>
export type Gap = keyof typeof GAPS

/** No entry fills this one. It only counts where a postmortem is owed, or may be. */
export const POSTMORTEM = 'postmortem'
type Missing = Gap | typeof POSTMORTEM

export const gap = oneOf('gap', [...Object.keys(GAPS), POSTMORTEM] as Missing[], (typed): Missing | undefined => {
  const kind = kindOfLabel(typed)
  if (typed.toLowerCase() === 'reviews') return 'review'
  if (typed.toLowerCase() === 'postmortems') return POSTMORTEM
  return (['cause', 'actions', 'lessons'] as const).find((each) =>
    GAPS[each].kinds.some((gapKind) => gapKind === kind),
  )
})

const EITHER = /\s*(?:,|;|\bor\b)\s*/i

/** Values of which any one will do: "eu or us". */
export const alternatives: ValueKind<readonly string[]> = {
  name: 'words',
  expects: 'a word or two, or several with commas between them',
  example: '/slo incidents severity=critical,major',
  anyWords: true,
  leading: leadingOwnWord,
  read(text) {
    const all = text.split(EITHER).filter(Boolean)
    return all.length > 0 ? all : [text]
  },
}

/** "SEV2 or worse" is SEV0, SEV1 and SEV2. */
export const severities: ValueKind<readonly string[]> = {
  name: 'severity',
  expects: 'a severity such as SEV1 or major',
  example: '/slo incidents severity=SEV1',
  anyWords: true,
  leading(text) {
    const found = leadingOwnWord(text)
    // Nothing can follow a numbered one but another value, since this subcommand has no note.
    return { ...found, isSure: found.isSure || /\d/.test(found.text) }
  },
  read(text) {
    const [, worst] = /^(.+?)(?:\+| (?:or|and) (?:worse|above|higher|up))$/i.exec(text) ?? []
    const named = (worst ?? text).split(/\s*(?:[,;/]|\bor\b|\band\b)\s*/i).filter(Boolean)
    const all = named.map((each) => readSeverity(each.replace(/(?<=\d)'?s$/i, '')))
    if (worst === undefined && all.length > 0) return all
    const [, scale, level] = /^(SEV|P|S)(\d)$/.exec(all.join()) ?? []
    if (scale) return Array.from({ length: Number(level) + 1 }, (_, each) => `${scale}${each}`)
    throw new Refusal(
      'bad-choice',
      `I can't tell which severities ${quoted(text)} means. Name each of them.`,
      '/slo incidents severity=critical,major',
    )
  },
}

export interface Topic {
  readonly text: string
  /** A text needs all keywords of one of these. */
  readonly choices: readonly (readonly string[])[]
}

const ABOUT_EXAMPLE = '/slo incidents about=deploy'

export const topic: ValueKind<Topic> = {
  name: 'words',
  expects: 'words of a cause or a note, such as deploy',
  example: ABOUT_EXAMPLE,
  anyWords: true,
  read(text) {
    // Keywords leave these out, which would turn the filter into its opposite.
    if (/\b(?:not|no|non|without|except|excluding|other than|besides|unrelated)\b|n't\b|(?:^| )[-!]\w/i.test(text))
      throw new Refusal(
        'bad-choice',
        "I can only pick incidents that mention something, and not those that don't.",
        ABOUT_EXAMPLE,
      )
    const choices = text.split(EITHER).filter(Boolean).map(keywords)
    if (choices.length === 0 || choices.some((words) => words.length === 0))
      throw new Refusal(
        'bad-choice',
        `I can't search for ${quoted(text)}. Which word would their cause have?`,
        ABOUT_EXAMPLE,
      )
    return { text, choices }
  },
}

/** Each bound's name, the other words for it, and the signs of "length minus limit" that it admits. */
const BOUNDS = [
  { name: 'at least', cues: ['no less than', 'no shorter than', '>='], signs: [0, 1] },
  { name: 'at most', cues: ['no more than', 'no longer than', 'up to', '<='], signs: [-1, 0] },
  { name: 'over', cues: ['longer than', 'more than', 'above', '>'], signs: [1] },
  { name: 'under', cues: ['shorter than', 'less than', 'below', '<'], signs: [-1] },
]

/** Finds words such as "longer than 30 minutes". */
export function lengthBoundIn(text: string) {
  const length = valuesIn(text).find(({ kind }) => kind === 'length')
  if (!length) return undefined
  const before = text.slice(0, length.from).trimEnd().toLowerCase()
  for (const { name, cues, signs } of BOUNDS) {
    const cue = [name, ...cues].find((each) => ` ${before}`.endsWith(` ${each}`))
    if (cue) return { name, signs, seconds: length.value, words: text.slice(before.length - cue.length, length.to) }
  }
  return undefined
}

export interface LengthBound {
  readonly text: string
  /** A running incident is as long as it has run by this time. */
  readonly now: Ms
  admits(length: Ms): boolean
}

const LENGTH_EXAMPLE = '/slo incidents length="over 30m"'

export const lengthBound: ValueKind<LengthBound> = {
  name: 'length',
  expects: 'a length such as over 30m or under 1h',
  example: LENGTH_EXAMPLE,
  anyWords: true,
  read(text, { asker }) {
    const bound = lengthBoundIn(text)
    if (bound?.words !== text)
      throw new Refusal(
        'bad-choice',
        `I can't pick lengths by ${quoted(text)}. Say over 30m or under 1h.`,
        LENGTH_EXAMPLE,
      )
    return {
      text: `${bound.name} ${valuesIn(text)[0]?.text}`,
      now: asker.now.epochMilliseconds,
      admits: (length) => bound.signs.includes(Math.sign(length - bound.seconds * 1000)),
    }
  },
}
