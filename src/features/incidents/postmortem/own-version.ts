// A member's own version of the postmortem: from the form behind **Edit**, a paste or a file.

import { digestOf } from '../../../core/buttons.ts'
import { sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { loadMentionReplacer } from '../../../core/people.ts'
import { caveat, compact, type Field, type Reply, text, withParts } from '../../../core/reply.ts'
import { isWebPage } from '../../../lib/format/decode.ts'
import { mention, mentionsIn } from '../../../lib/format/mentions.ts'
import { countText } from '../../../lib/format/numbers.ts'
import { clean } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { localOf } from '../../../values/time.ts'
import type { Turn } from '../../record/confirmation.ts'
import { startOf } from '../../record/size.ts'
import { standaloneText } from '../views/document.ts'
import { postmortemCall, type View } from '../views/view.ts'
import { FULL, inBoxes, joinBoxes } from './boxes.ts'
import { basisOf } from './changes.ts'
import { differenceParts, findDifference } from './difference.ts'
import { keepVersion, type Version } from './keep.ts'
import { type Kept, NO_SOURCES } from './kept.ts'
import { type Postmortem, readPostmortem } from './parse/postmortem.ts'
import { readStatedOutage } from './stated.ts'

/** A form may only have five fields. */
export const BOXES = ['text', 'text2', 'text3', 'text4', 'text5'] as const
/** What a field holds on each platform. None tells us if it has cut a paste there. */
const PLATFORM_LIMITS = [3000, 4000]
/** A cut text may have lost some blanks at its ends too. */
const TRIMMED = 3
const LONGEST = 50_000

const BY_FILE = 'Send it as a Markdown file instead, with the words "use this as the postmortem".'

/** What the form begins with: the current postmortem, or else the one in the team's own words. */
function startingPoint({ current, seen }: Kept, view: View<Turn>): Version {
  // Mending a typo mustn't hide that the review has changed.
  if (current) return { text: current.text, isWorded: false, sources: NO_SOURCES, from: current, basis: current.basis }
  const lines = seen.entries.flatMap(({ id, kind }) => (kind === 'unsorted' ? [] : id))
  const sources = { ...NO_SOURCES, lines, slos: compact(seen.incidents.map(({ slo }) => slo)) }
  return { text: standaloneText(view), isWorded: false, sources }
}

/** Stands for what the form showed. The team's own words change by the minute while an incident runs. */
const shownOf = ({ current, seen }: Kept, { reader }: View): string =>
  digestOf([current?.text ?? basisOf(seen, reader)])

export async function editForm(kept: Kept, view: View<Turn>): Promise<Reply> {
  const { context } = view.reader
  const start = startingPoint(kept, view).text
  const named = await loadMentionReplacer(context.asker, [start])
  const boxes = inBoxes(named(start), BOXES.length)
  if (!boxes) throw new Refusal('too-long', `This postmortem is too long for a form. ${BY_FILE}`)
  const fields = BOXES.map(
    (name, at): Field => ({
      name,
      label: at === 0 ? 'Postmortem' : `Part ${at + 1}`,
      ...(boxes[at] && { value: boxes[at] }),
      long: true,
      optional: true,
    }),
  )
  const about = `Edit it, or paste your own. A box takes about ${countText(FULL)} characters, and I join them in order.`
  const send = sloCall('write', { ...postmortemCall(view).raw, shown: shownOf(kept, view) })
  const form = context.form('Edit the postmortem', about, fields, send, postmortemCall(view, 'edit'))
  return { private: true, blocks: [form], answer: { type: 'review-form' } }
}

function checkWhole(box: string, name: string): void {
  if (!PLATFORM_LIMITS.some((limit) => box.length <= limit && box.length >= limit - TRIMMED)) return
  const message =
    "That box is full, so its end may have been cut off, and I've kept nothing. Spread the text over more boxes."
  throw new Refusal('too-long', message, undefined, [], name)
}

/** A form shows names, and only a mention goes with its person's data. */
async function withMentions(typed: string, earlier: string, { asker }: Context): Promise<string> {
  const named = await loadMentionReplacer(asker, [earlier])
  let restored = typed
  for (const each of mentionsIn(earlier).map(mention))
    if (named(each).startsWith('@'))
      restored = restored.replace(new RegExp(`${RegExp.escape(named(each))}(?![\\p{L}\\d])`, 'gu'), each)
  return restored
}

const wordsOf = (whole: string): string => clean(whole).replace(/\s+/g, ' ').trim()

/** A version that still waits for a Yes has a question of its own, so it only gets the words. */
function withDifference(reply: Reply, words: string, { incidents, reader }: View<Turn>): Reply {
  const [first] = incidents
  if (!first) return reply
  const day = localOf(startOf(first), reader.clock.zone).toPlainDate().toString()
  const stated = readStatedOutage(readPostmortem(words, true) as Postmortem, day, reader)
  const difference = findDifference(stated, incidents, reader)
  if (!difference) return reply
  return withParts(reply, ...(reply.waitsFor ? [caveat(difference.words)] : differenceParts(difference)))
}

const NOTHING: Reply['answer'] = Object.assign({ type: 'review-lines' as const }, { change: 'none', lines: [] })

export async function keepForm(
  values: Readonly<Record<string, string | undefined>>,
  kept: Kept,
  view: View<Turn>,
): Promise<Reply> {
  for (const name of BOXES) checkWhole(values[name] ?? '', name)
  const start = startingPoint(kept, view)
  const typed = joinBoxes(compact(BOXES.map((name) => values[name])))
  if (typed === '') throw new Refusal('missing', "The form was empty, so I've changed nothing.", undefined, [], 'text')
  if (kept.current && values.shown !== shownOf(kept, view))
    throw new Refusal(
      'changed-since',
      "Somebody has just changed the postmortem, so I haven't kept yours. Copy your text, and open the form again.",
      undefined,
      [],
      'text',
    )
  const words = await withMentions(typed, start.text, view.reader.context)
  if (wordsOf(words) === wordsOf(start.text))
    return { private: true, blocks: [text("You've changed nothing.")], answer: NOTHING }
  // Without a basis, all of the review counts as new to it.
  const basis = values.shown === shownOf(kept, view) ? start.basis : {}
  return withDifference(
    await keepVersion({ ...start, basis, text: `${words}\n` }, kept, view, { isTrusted: true }),
    words,
    view,
  )
}

function fileText({ files }: Context): string {
  const [file] = files
  if (!file)
    throw new Refusal('missing', 'Where is the text? Paste it below those words, or attach it as a Markdown file.')
  if (files.length > 1 || isWebPage(file.name))
    throw new Refusal('missing', "A postmortem has to be one file, in Markdown or plain text, so I've kept nothing.")
  return clean(file.text)
}

export async function keepPasted(pasted: string | undefined, kept: Kept, view: View<Turn>): Promise<Reply> {
  const { context } = view.reader
  if (pasted && context.files.length > 0)
    throw new Refusal('missing', "That has both a text and a file, so I've kept neither. Send one of them.")
  const words = (pasted ?? fileText(context)).trim()
  if (words === '' || words.length > LONGEST)
    throw new Refusal(
      'over-limit',
      `A postmortem can have 1 to ${countText(LONGEST)} characters, so I've kept nothing.`,
    )
  const version = { text: `${words}\n`, isWorded: false, sources: NO_SOURCES }
  return withDifference(
    await keepVersion(version, kept, view, { isTrusted: context.asker.forwarded === undefined }),
    words,
    view,
  )
}
