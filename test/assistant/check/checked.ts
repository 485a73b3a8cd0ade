// Runs the checks on a text, as if a model had written it from the given material.

import { checkText } from '../../../src/assistant/check/check.ts'

export const BERLIN = { zone: 'Europe/Berlin', day: '2026-11-17' }

interface Material {
  readonly facts?: string
  readonly documents?: string
  readonly typed?: string
  /** Nines' earlier replies. */
  readonly replies?: string
  /** What lookups in Prometheus gave. */
  readonly values?: readonly number[]
  /** Otherwise it's checked as a draft. */
  readonly isAnswer?: boolean
}

export function checked(
  text: string,
  { facts = '', documents, typed = '', replies = '', values, isAnswer }: Material,
  longest = 20_000,
) {
  const firstHand = [facts, documents, typed].join('\n')
  const quoted = documents === undefined ? undefined : [{ title: 'Drain a queue', text: documents }]
  const evidence = { facts: `${firstHand}\n${replies}`, firstHand, documents: quoted, typed, today: BERLIN.day }
  return checkText(text, { ...evidence, measured: values && { values, texts: [] } }, BERLIN, longest, isAnswer)
}
