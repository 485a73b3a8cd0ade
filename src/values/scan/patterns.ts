// Uses regular expressions without compiling them again and again.
//
// `new RegExp` and `matchAll`, which copies its pattern, rely on V8's cache of compiled patterns. Full garbage collections empty that
// cache, and a pattern with \p{L} takes milliseconds to compile.

import { LRUCache } from 'lru-cache'

/** What `matchAll` finds, without empty matches. The pattern needs the `g` flag. */
export function matchesOf(text: string, pattern: RegExp): RegExpExecArray[] {
  const found: RegExpExecArray[] = []
  pattern.lastIndex = 0
  for (let match = pattern.exec(text); match; match = pattern.exec(text))
    if (match[0] !== '') found.push(match)
    else pattern.lastIndex += (text.codePointAt(match.index) ?? 0) > 0xffff ? 2 : 1
  return found
}

const compiled = new LRUCache<string, RegExp>({ max: 500 })

/** The pattern for a source that is put together while a message is read. It's shared, so don't use its `lastIndex`. */
export function compile(source: string, flags = ''): RegExp {
  const key = `${flags}/${source}`
  const pattern = compiled.get(key) ?? new RegExp(source, flags)
  compiled.set(key, pattern)
  return pattern
}

// Words that several patterns have, so that they all know the same ones.
export const PERIODIC = 'hourly|daily|weekly|monthly|quarterly|yearly|annually|annual'
export const SHORTER = 'shorter|sooner|faster|quicker|less'
export const TWO_TO_NINE = 'two|three|four|five|six|seven|eight|nine'
export const PART_OF_DAY = 'morning|afternoon|evening|night'
export const DAY_AFTER = '(?:next|following) (?:day|morning)'
export const SPENT = 'spent|burned|burnt|consumed|gone|eaten'
