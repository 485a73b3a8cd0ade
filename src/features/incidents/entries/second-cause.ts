// A review's second cause may replace the first or stand beside it, and only people know which.

import { type Choice, sloCall } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { type Maybe, type Part, question, type Reply, ranked, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Edit, Entry } from '../../../store/record.ts'
import { yesOrNo } from '../../../values/simple-kinds.ts'
import type { Turn } from '../../record/confirmation.ts'
import { loadReview, openReader, type SeenReview } from '../../record/reader.ts'
import { changed } from '../../record/rows.ts'
import { freeText, prose } from '../options.ts'
import { unchangedAnswer } from './confirmation.ts'
import { entriesRef } from './describe.ts'
import { findEntriesNamed } from './find.ts'
import { addedEntry, addedOfKind, checkRoom, replaceable, saveEntries } from './save.ts'

export const causesText = (causes: readonly Entry[]): string => listText(causes.map((cause) => quoted(cause.text)))

/** The choices **Replace** and **Both** for a new cause. Only the old causes that the question has shown are replaced. */
export function replaceOrBoth(words: string, old: readonly Entry[]): Choice[] {
  const values = { text: words, old: entriesRef(old) }
  return [
    { label: 'Replace', call: sloCall('second-cause', { ...values, replaces: 'yes' }) },
    { label: 'Both', call: sloCall('second-cause', values) },
  ]
}

/** Asks whether a new cause replaces the review's earlier ones. Empty unless the edits add exactly one to a review that had some. */
export function askAboutSecondCause(edits: readonly Edit[], before: SeenReview, turn: Turn): Maybe<Part>[] {
  const [fresh, other] = addedOfKind('cause', edits)
  const old = replaceable('cause', before, turn)
  if (!fresh || other || old.length === 0) return []
  const row = replaceOrBoth(fresh.text, old).map(({ label, call }) => turn.context.button(label, call))
  return [question(`Does that replace ${causesText(old)}, or was it both?`), ranked('answer', ...row)]
}

export const secondCause = subcommand({
  about: 'Keep a cause in place of earlier ones, or beside them',
  hidden: 'plumbing',
  changes: true,
  options: {
    text: needed(prose, 'The new cause', 'What was the cause?'),
    old: needed(freeText, 'The earlier ones', 'Which cause does it replace?'),
    replaces: optional(yesOrNo, 'Whether it takes their place'),
  },
  async run({ text: typed, old: named, replaces }, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    const old = await findEntriesNamed(named, {}, sloCall('second-cause', raw), turn)
    const seen = (await loadReview(turn, old[0].review)) as SeenReview
    const words = maskSecrets(typed)
    const causes = replaceable('cause', seen, turn)
    const replaced = replaces
      ? causes.filter((cause) => old.some(({ id }) => id === cause.id) && cause.text !== words)
      : []
    const edits = [
      ...replaced.map((entry) => changed('line', entry, { isRemoved: true })),
      ...(causes.some((cause) => cause.text === words)
        ? []
        : [addedEntry({ kind: 'cause', text: words }, seen, turn)]),
    ]
    checkRoom(edits, seen)
    if (edits.length > 0) return saveEntries(edits, turn)
    return { public: true, blocks: [text(`OK, I'm keeping ${causesText(causes)}.`)], answer: unchangedAnswer(causes) }
  },
})
