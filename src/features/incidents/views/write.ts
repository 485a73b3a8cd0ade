// /slo write without a language model: the kept postmortem and its changes, or the nearest text that the record gives by itself.

import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { optional } from '../../../core/option.ts'
import { delegateTo } from '../../../core/replies/delegate.ts'
import { type Reply, smallText } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { plainText } from '../../../values/simple-kinds.ts'
import type { Turn } from '../../record/confirmation.ts'
import { oneOf, period } from '../../slos/options.ts'
import { WHICH } from '../find.ts'
import { freeText, prose } from '../options.ts'
import { dropKept, markUpToDate } from '../postmortem/keep.ts'
import { loadKept } from '../postmortem/kept.ts'
import { BOXES, editForm, keepForm, keepPasted } from '../postmortem/own-version.ts'
import { incidentFirst } from '../typed.ts'
import { currentReply, ownWordsReply } from './postmortem.ts'
import { partReply } from './review.ts'
import { findView, POSTMORTEM_ACTS, type PostmortemAct, type View } from './view.ts'

const EXAMPLE = '/slo write managers'
const POSTMORTEM = /\bpost[ -]?mortem\b/i
/** A text for these never has an entry of the review, or the budget. */
const OUTSIDERS = /\b(?:customers?|clients?|users|blog|public|status ?page)\b/i

const insteadOfDraft = (reply: Reply, instead: string): Reply => ({
  ...reply,
  blocks: [...smallText(`I can't write a draft without a language model, so this is ${instead}.`), ...reply.blocks],
})

/** The words that may follow the postmortem's name, with their acts. */
const TYPED_ACTS = new Map([
  ['', undefined],
  ['edit', 'edit'],
  ['afresh', 'afresh'],
  ['again', undefined],
  ['from scratch', 'afresh'],
])
const NAME_WORDS = new Set(['the', 'final', 'draft', 'internal', 'postmortem', 'post', 'mortem'])

export const mentionsPostmortem = (text: string): boolean => POSTMORTEM.test(text)

/** Whether a reader is only a name for the team's own postmortem. */
export const namesPostmortem = (readers: string): boolean =>
  POSTMORTEM.test(readers) && words(readers).every((word) => NAME_WORDS.has(word))

/** Turns the typed words of "/slo write postmortem afresh" into `{ for: 'postmortem', act: 'afresh' }`. Other options stay as they are. */
export function withTypedAct(raw: Raw): Raw {
  if (raw.act || raw.text || raw.filled) return { for: 'postmortem', ...raw }
  const { for: readers = '', wish = '', ...otherOptions } = raw
  const afterName = words(`${readers} ${wish}`)
    .filter((word) => !NAME_WORDS.has(word))
    .join(' ')
  if (!POSTMORTEM.test(readers) || !TYPED_ACTS.has(afterName)) return raw
  const act = TYPED_ACTS.get(afterName)
  return { ...otherOptions, for: 'postmortem', ...(act && { act }) }
}

/** Does what a button or a form asks for with the kept postmortem. */
async function changePostmortem(act: PostmortemAct, raw: Raw, view: View<Turn>): Promise<Reply> {
  const kept = await loadKept(view)
  if (!kept.mayKeep) {
    const why =
      view.reader.context.asker.readOnly || 'This review belongs to another channel, so change its postmortem there.'
    throw new Refusal('not-here', view.incidents[0] ? why : 'When was the outage? I need that for a postmortem.')
  }
  if (raw.filled) return keepForm(raw, kept, view)
  if (act === 'replace') return keepPasted(raw.text, kept, view)
  if (act === 'edit' || act === 'update') return editForm(kept, view)
  if (!kept.current) return currentReply(view)
  return act === 'afresh' ? dropKept(kept.current, view) : markUpToDate(kept.current, kept, view)
}

/** Does what the options ask of the postmortem, or else shows it. A text, pasted or from the form, replaces it. */
async function postmortemFor(raw: Raw, view: View<Turn>): Promise<Reply> {
  const act = raw.text || raw.filled ? 'replace' : (raw.act?.toLowerCase() as PostmortemAct | undefined)
  if (act === 'own-words') return ownWordsReply(view)
  if (act) return changePostmortem(act, raw, view)
  const reply = await currentReply(view)
  if (!(await loadKept(view)).current) return insteadOfDraft(reply, "the postmortem in your team's words")
  return raw.wish ? insteadOfDraft(reply, 'the postmortem as it was') : reply
}

const ONLY_POSTMORTEM = "I only keep the postmortem, and no text for other readers, so I've changed nothing."
const READER_FIRST = /^(?<for>[^:,]*)[:,]?(?<wish>[\s\S]*)$/

export const write = subcommand({
  about: 'Draft the postmortem, or a short update or status text for some reader',
  hidden: 'askable',
  readsFiles: true,
  checksShown: true,
  options: {
    for: optional(
      plainText('reader', 80, EXAMPLE),
      '"postmortem", "blog" (for outsiders), "team", "managers", "customers" or another reader',
    ),
    wish: optional(prose, 'How to write it or redo it, such as "shorter"'),
    ...WHICH,
    period: optional(period, 'For a text on a whole month, quarter or year'),
    act: optional(oneOf('act', POSTMORTEM_ACTS), 'What to do with the kept postmortem'),
    text: optional(prose, 'Your own postmortem'),
  },
  plumbing: {
    ...Object.fromEntries(BOXES.slice(1).map((name) => [name, optional(prose, 'More of that text')])),
    filled: optional(freeText, 'The text comes from its form'),
  },
  wording: { order: 'Draft a text', nouns: { act: 'choice' } },
  example: EXAMPLE,
  job: 'Review',
  takesText: true,
  unnamed({ text, given }): Call {
    const { incident, rest } = incidentFirst(text)
    return sloCall('write', { incident, ...(given.for ? { wish: rest } : READER_FIRST.exec(rest)?.groups) })
  },
  async run({ period, incident, name }, context, typed): Promise<Reply> {
    const raw = withTypedAct(typed)
    const readers = raw.for ?? ''
    const isPostmortem = POSTMORTEM.test(readers) && !OUTSIDERS.test(readers) && period === undefined
    if (!isPostmortem && (raw.act || raw.text || raw.filled)) throw new Refusal('bad-choice', ONLY_POSTMORTEM)
    if (period !== undefined) {
      const report = await delegateTo(sloCall('report', { period, name }), context)
      return insteadOfDraft(report, "the team's own report")
    }
    const view = await findView({ incident, name }, sloCall('write', raw), context)
    if (isPostmortem) return postmortemFor(raw, view)
    if (OUTSIDERS.test(readers))
      return insteadOfDraft(await partReply('customers', view), 'my standard text for customers')
    return insteadOfDraft(await partReply('summary', view), "the team's own summary")
  },
})
