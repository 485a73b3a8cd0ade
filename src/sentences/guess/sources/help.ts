// What help offers for a message: the entry of `content/help/` whose questions are most like it.

import { type Call, homeCall } from '../../../core/call.ts'
import type { Message } from '../../../core/message.ts'
import type { Thread } from '../../../core/thread.ts'
import { entryButtons, findHelp, MATCH } from '../../../features/help/answers.ts'
import type { HelpHit } from '../../../features/help/search.ts'
import { NAME } from '../../../values/slo-names.ts'
import { isReview } from '../../thread.ts'
import { LONGEST } from '../terms/concepts.ts'
import { asksAboutUse, asksHow, isRequest, mayBeEngineering, namesTeam } from './about.ts'
import type { SourceOffer } from './choose.ts'

/**
 * The text to search help with: the message without the names of SLOs and channels, and for a request without its numbers. No help
 * entry has those, so they'd count against all of them.
 */
function questionIn(message: Message): string {
  const text = message.masked.replaceAll(NAME, '').replace(/#\p{L}\S*/gu, 'channel')
  return isRequest(message) ? text.replace(/(?<!\S)\d\S*/g, '') : text
}

/** Whether to search help. Not for a long message, a sum, or a remark in a review or after a term: "an example would help". */
function mayWantHelp(message: Message, thread: Thread): boolean {
  if (message.text.length > LONGEST || message.text.includes('\n')) return false
  if (message.targets.length > 0 && !isRequest(message)) return false
  const hasOtherSubject = isReview(thread) || thread.answered === 'concept'
  return !hasOtherSubject || message.asks || message.isCommand || isRequest(message)
}

/** How well a help entry fits, by its score. It takes a higher one in a review, or if the message may be about engineering. */
function fitOf({ entry, score }: HelpHit, message: Message, thread: Thread): SourceOffer['fit'] {
  // "I can't do that" doesn't tell people how they can.
  if (entry.id.startsWith('no-') && asksHow(message) && mayBeEngineering(message)) return 'weak'
  if (score >= MATCH.same) return 'exact'
  if (isReview(thread) && !(asksAboutUse(message) && score >= MATCH.good)) return 'weak'
  if (mayBeEngineering(message)) {
    if (score < MATCH.clear) return 'weak'
    return namesTeam(message) && !asksHow(message) ? 'fair' : 'good'
  }
  if (score >= MATCH.sure) return 'good'
  return score >= MATCH.likely ? 'fair' : 'weak'
}

/** Whether a help entry adds nothing to the guessed call: it's about that subcommand, or both say what Nines can't do. */
function isFoundAlready({ entry, score }: HelpHit, { form }: Call, message: Message): boolean {
  if (form.startsWith('no-')) return score < MATCH.same && !isRequest(message) && !message.isCommand
  // "I can't see that" isn't true for a team whose SLOs are measured.
  return (entry.id === form && !asksHow(message)) || (entry.id === 'no-live' && form === 'burns')
}

/** Help's offer for a message, if an entry fits and adds something to the `call` that the message was read as. */
export async function helpOffer(message: Message, thread: Thread, call: Call): Promise<SourceOffer | undefined> {
  const hits = mayWantHelp(message, thread) ? await findHelp(questionIn(message)) : []
  const [best] = hits
  if (!best || (best.score < MATCH.likely && (mayBeEngineering(message) || isReview(thread)))) return undefined
  if (isFoundAlready(best, call, message)) return undefined
  const entries = hits.map(({ entry }) => entry)
  return {
    source: 'help',
    fit: fitOf(best, message, thread),
    call: homeCall('help-entry', { ids: entries.map(({ id }) => id).join(' ') }),
    buttons: (context) => entryButtons(entries, context),
  }
}

/** Shows the entry that has a guessed command's name, such as "remind", among its questions. */
export async function helpOnCommand(name: string): Promise<Call | undefined> {
  const { ENTRIES } = await import('../../../features/help/entries.ts')
  const entry = ENTRIES.find(({ asked }) => asked.includes(name.toLowerCase()))
  return entry && homeCall('help-entry', { ids: entry.id })
}
