// The words by which a team's notes are compared: stems, with the usual short forms written out.

import { stem, terms } from './words.ts'

const SHORT_FORMS: Readonly<Record<string, string>> = {
  db: 'database',
  cert: 'certificate',
  config: 'configuration',
  deploy: 'deployment',
  lb: 'load balancer',
  k8s: 'kubernetes',
  oom: 'memory',
  ssl: 'tls',
  pg: 'postgres',
  postgresql: 'postgres',
  conn: 'connection',
  full: 'filled',
  expiry: 'expired',
  revert: 'rollback',
}
const WRITTEN_OUT = new Map(Object.entries(SHORT_FORMS).map(([short, long]) => [stem(short), terms(long)]))

/** Writes "rolled back", "failed over" and "timed out" as one word each. */
export const withPhrasesJoined = (text: string): string =>
  text
    .replace(/\b(roll|fail)(?:ed|ing|s)?[ -](back|over)\b/gi, '$1$2')
    .replace(/\btim(?:ed|ing|es?)[ -]out\b/gi, 'timeout')

export const keywords = (text: string): string[] =>
  terms(withPhrasesJoined(text)).flatMap((term) => WRITTEN_OUT.get(term) ?? term)

/** How the other spellings of each keyword begin. */
const SPELLINGS = [
  ...Object.entries(SHORT_FORMS).map(([short, long]) => ({ begins: short.slice(0, 3), words: terms(long) })),
  ...['roll back', 'fail over', 'timed out'].map((phrase) => ({ begins: phrase.slice(0, 3), words: keywords(phrase) })),
]

/** Any text with this keyword has one of these, in lower case. Stemming only rewrites the last two letters that it keeps. */
export function tracesOf(keyword: string): string[] {
  const others = SPELLINGS.filter(({ words }) => words.some((word) => word.endsWith(keyword)))
  const own = /\d/.test(keyword) ? keyword : keyword.slice(0, Math.max(2, keyword.length - 2))
  return [own, ...others.map(({ begins }) => begins)]
}
