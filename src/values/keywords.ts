// The words by which a team's notes are compared: stems, with the usual short forms written out.

import { stem, terms } from './scan/words.ts'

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
