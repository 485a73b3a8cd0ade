// Runs the checks on a text, as if a model had written it from the given material.

import { checkRound } from '../../src/llm/write/check.ts'

export const BERLIN = { zone: 'Europe/Berlin', day: '2026-11-17' }

interface Material {
  readonly facts?: string
  readonly documents?: string
  readonly typed?: string
  /** Nines' earlier replies. */
  readonly replies?: string
  /** Otherwise it's checked as a draft. */
  readonly isAnswer?: boolean
}

export function checked(
  text: string,
  { facts = '', documents, typed = '', replies = '', isAnswer }: Material,
  longest = 20_000,
) {
  const firstHand = [facts, documents, typed].join('\n')
  const quoted = documents === undefined ? undefined : [{ title: 'Drain a queue', text: documents }]
  const evidence = { facts: `${firstHand}\n${replies}`, firstHand, documents: quoted, typed, today: BERLIN.day }
  return checkRound({ calls: [], text, note: '', entries: [] }, evidence, BERLIN, longest, isAnswer)
}
