// Plain words that define, list or remove a team's own terms.

import { conceptCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import type { Message } from '../../core/message.ts'
import { nameKey } from '../../features/concepts/content/entry.ts'
import { OUR_TERMS, parseDefinition, refuseSeveralDefinitions } from '../../features/concepts/team/definitions.ts'
import { EXAMPLE } from '../../features/concepts/team/subcommands.ts'
import { oneLine } from '../../lib/format/text.ts'
import { Refusal } from '../../lib/refusal.ts'

const FORGET =
  /^(?:please )?(?:forget|remove|delete) (the (?:term|word|definition of) |what )?(.{1,60}?)(?: means)?[.!]?$/i

const ASKS_MEANING = /^(?:what|whats|who|define|explain)\b/i

export function proposeTerm(
  { text: said, hasGaps, isCommand }: Message,
  { context: { library }, slos }: ReaderContext,
): Candidate | undefined {
  const line = oneLine(said)
  refuseSeveralDefinitions(said, library)
  const definition = parseDefinition(line, library)
  if (definition?.isSure && hasGaps)
    throw new Refusal(
      'not-plain-text',
      `I haven't saved ${definition.name}, because I can't keep mentions in a term. Say it again with the names written out.`,
      EXAMPLE,
    )
  if (definition?.isSure && !isCommand)
    return { call: conceptCall('term-save', { name: definition.name, meaning: definition.meaning }) }
  if (definition) return { call: conceptCall('term-offer', { name: definition.name, meaning: definition.meaning }) }
  if (OUR_TERMS.test(line)) return { call: conceptCall('term-list', {}) }
  // A name alone is left to the other readers, so that a term called "help" or "undo" takes no command away.
  if (ASKS_MEANING.test(line) && library.teamTerm(line)) return { call: conceptCall('show', { term: line }) }
  const [, saysTerm, name] = FORGET.exec(line) ?? []
  const row = name === undefined ? undefined : library.teamTerm(name)
  if (!row) return undefined
  // "Forget checkout" means the SLO if there is one of that name too.
  const isSlo = !saysTerm && slos.some((slo) => nameKey(slo.name) === row.key)
  return isSlo ? undefined : { call: conceptCall('term-remove', { name: row.title }) }
}
