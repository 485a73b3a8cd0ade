// Decides which of a reading's lines another watched channel may see: those whose words all come from there.

import type { Heard } from '../../../assistant/watching/team.ts'
import { readingOf } from '../../../store/line-sources.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { isStop } from '../../../values/scan/words.ts'
import type { Plan } from '../talk-reader/plan.ts'
import type { Team } from './channels.ts'

/** What follows an apostrophe is only grammar. */
const tokensIn = (text: string): string[] => text.replace(/(?<=\p{L})['’]\p{L}+/gu, '').match(/\p{L}+|\d+/gu) ?? []
const wordingOf = ({ text, owner, ticket }: ReviewLine): string => `${text} ${owner ?? ''} ${ticket ?? ''}`

/** Whether a line only has words of that channel's messages, or of what it could already read. */
function isWordedFrom(source: string, line: ReviewLine, said: readonly Heard[], known = ''): boolean {
  const messages = said.flatMap((each) => (each.in.source === source ? `${each.author} ${each.body ?? each.text}` : []))
  const there = tokensIn([known, ...messages].join(' ').toLowerCase())
  return tokensIn(wordingOf(line)).every((word) => {
    const lower = word.toLowerCase()
    if (/^\p{L}{4}/u.test(word)) return there.some((each) => each.startsWith(lower))
    // In capitals, "us" and "it" are names.
    return there.includes(lower) || (isStop(lower) && word.slice(1) === lower.slice(1))
  })
}

/** Another channel gets to see a line if all of it comes from there. The model has seen more, so its wording has to show that. */
export function withAudience(line: ReviewLine, said: readonly Heard[], { place }: Team): ReviewLine {
  const { from = [] } = readingOf(line)
  const [source, other] = new Set(
    from.map(({ at, by }) => said.find((each) => each.at === at && each.author === by)?.in.source),
  )
  if (!source || other || source === place || line.sharedWith) return line
  return isWordedFrom(source, line, said) ? { ...line, sharedWith: source } : line
}

/** The changed lines that another channel may no longer see, since they now have words from elsewhere. Each is one more revision. */
export function unshared(changed: readonly ReviewLine[], said: readonly Heard[], { record }: Plan): ReviewLine[] {
  const stored = record.entries.flatMap(({ rows }) => rows.lines)
  return changed.flatMap((line) => {
    const old = stored.find(({ id }) => id === line.id)
    const isKept = !line.sharedWith || isWordedFrom(line.sharedWith, line, said, old && wordingOf(old))
    return isKept ? [] : { ...line, sharedWith: null, revision: line.revision + 1 }
  })
}
