// Keeps other channels' SLOs and the team's terms out of a channel that another company reads.
//
// A member gets the same answer there as anywhere else, but alone. What an answer rests on is taken from what its turn has read, so that
// no feature can forget to say it.

import { seesWorkspace } from '../../access/checks.ts'
import { hasOtherCompany } from '../../access/viewer.ts'
import { partsOf } from '../../declarations/call.ts'
import type { Context } from '../../declarations/context.ts'
import { note, withParts } from '../../declarations/parts.ts'
import { type Reply, text } from '../../declarations/reply.ts'
import type { Thread } from '../../declarations/thread.ts'
import { layOut } from '../../replies/layout.ts'
import { readable } from '../../store/slo-names.ts'
import { hasUsedOtherThan, turnSources } from '../../store/turn-reads.ts'
import { placeOf } from '../../values/slo-names.ts'
import type { Input } from '../turn/input.ts'
import { type Outcome, privateOutcome } from '../turn/outcome.ts'
import type { TurnResult } from '../turn/turn.ts'

const WHY = "it's from outside this channel, and another company may be reading along"
/** With room for a term's id. Looking up longer texts would only cost time. */
const LONGEST_NAME = 80

/** Anybody's next message in the thread could build on these figures without reading anything. */
const NO_FIGURES: Thread = {
  question: undefined,
  calculation: undefined,
  result: undefined,
  scenario: undefined,
  calls: undefined,
  term: undefined,
}

const textsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : typeof value === 'object' && value ? Object.values(value).flatMap(textsIn) : []

/**
 * Whether the running turn has used another channel's SLO, or one of the team's terms.
 * @param shown its reply and its calls. A name only counts as a whole value or label, since people's sentences may have any word
 */
export function restsOnOtherChannels(shown: unknown, { asker, library }: Context): boolean {
  const here = placeOf(asker)
  if (hasUsedOtherThan(here)) return true
  const names = readable(turnSources().slos, here).flatMap(({ place, name }) =>
    place === here ? [] : name.toLowerCase(),
  )
  if (names.length + library.teamTerms.length === 0) return false
  const values = new Set(textsIn(shown).filter(({ length }) => length <= LONGEST_NAME))
  return [...values].some((each) => names.includes(each.toLowerCase()) || library.teamTerm(each) !== undefined)
}

/** The platform is only asked who reads along if that matters. */
export async function isForMemberAlone({ outcome, request }: TurnResult, context: Context): Promise<boolean> {
  const { asker } = context
  const values = request ? partsOf(request.call).map(({ raw }) => raw) : []
  if (!seesWorkspace(asker) || !restsOnOtherChannels([outcome.reply, values], context)) return false
  return hasOtherCompany(asker)
}

function toMember({ act, reply }: Outcome, input: Input): Outcome {
  if (act !== 'share')
    return privateOutcome(input, layOut(withParts<Reply>(reply, note(`Only you see this, because ${WHY}.`))))
  const blocks = [text(`I can't share that here, because ${WHY}.`)]
  return { to: 'asker', act: 'post', reply: { private: true, blocks, answer: reply.answer } }
}

/** Sends a reply to its asker alone if another company mustn't see it, and keeps its figures out of the thread. */
export async function keptFromOutsiders(result: TurnResult, input: Input, context: Context): Promise<TurnResult> {
  const { outcome, changes, event } = result
  const isPublic = outcome.to === 'place'
  if (!(isPublic || context.asker.conversation) || !(await isForMemberAlone(result, context))) return result
  return {
    ...result,
    outcome: isPublic ? toMember(outcome, input) : outcome,
    // A question back has no figures but the asker's own, and its answer needs them.
    changes: event.code ? changes : { ...changes, ...NO_FIGURES },
  }
}
