// Parses what incidents are picked by: their severities, and words of their cause.

import type { ValueKind } from '../../declarations/option.ts'
import { quoted, Refusal } from '../../declarations/refusal.ts'
import { leadingSeverity } from '../leading.ts'
import { keywords } from './keywords.ts'
import { readSeverity } from './severity.ts'

const EITHER = /\s*(?:,|;|\bor\b)\s*/i
export const NO_SEVERITY = 'none'

/** "SEV2 or worse" is SEV0, SEV1 and SEV2. */
export const severities: ValueKind<readonly string[]> = {
  name: 'severity',
  expects: 'a severity such as SEV1 or major',
  example: '/slo incidents severity=SEV1',
  anyWords: true,
  leading(text) {
    const found = leadingSeverity(text)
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
