// A member's own version of the postmortem: from the form behind **Edit**, a paste or a file.

import { type Raw, sloCall } from '../../../core/call.ts'
import type { Context } from '../../../core/context.ts'
import { loadMentionReplacer } from '../../../core/people.ts'
import { formReply } from '../../../core/replies/blocks.ts'
import { caveat, compact, type Reply, withParts } from '../../../core/reply.ts'
import { isAsShown, shownFor } from '../../../core/shown.ts'
import { isWebPage } from '../../../lib/format/decode.ts'
import { mention, mentionsIn } from '../../../lib/format/mentions.ts'
import { countText } from '../../../lib/format/numbers.ts'
import { clean } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Turn } from '../../record/confirmation.ts'
import { prefilled } from '../forms/open.ts'
import { UNCHANGED } from '../interview/ask.ts'
import { standaloneText } from '../views/document.ts'
import { postmortemCall, startDayOf, type View } from '../views/view.ts'
import { differenceParts, findDifference } from './difference.ts'
import { keepVersion, type Version } from './keep.ts'
import { basisOf, type Kept, NO_SOURCES } from './kept.ts'
import { type Postmortem, readPostmortem } from './parse/postmortem.ts'
import { readStatedOutage } from './stated.ts'

/** The most characters that a box is given. */
const FULL = 2900
/** It leaves room to type. */
const ROOMY = 2400

const BETWEEN_ROWS = /(?<=^\|.*\n)(?=\|)|(?<=^- .*\n)(?=- )/m
const BETWEEN_PARAGRAPHS = /(?<=\n\n)(?=\S)/

/** Cuts a text into boxes of up to `limit` characters, between paragraphs, or else between the rows of a table or a list. */
function cutIntoBoxes(whole: string, limit: number): string[] {
  const pieces = whole
    .split(BETWEEN_PARAGRAPHS)
    .flatMap((each) => (each.length > limit ? each.split(BETWEEN_ROWS) : each))
  const boxes: string[] = []
  for (const piece of pieces) {
    const longer = `${boxes.at(-1)}${piece}`
    if (boxes.length > 0 && longer.length <= limit) boxes[boxes.length - 1] = longer
    else boxes.push(piece)
  }
  return boxes.map((box) => box.trimEnd())
}

/** Spreads a text over at most `count` boxes. Undefined if it doesn't fit. */
const inBoxes = (whole: string, count: number): string[] | undefined =>
  [ROOMY, FULL]
    .map((limit) => cutIntoBoxes(whole.trim(), limit))
    .find((boxes) => boxes.length <= count && boxes.every(({ length }) => length <= FULL))

/** Whether the next box goes on with the table or the list that a text ends in. A blank line between them would break it. */
function continuesRows(before: string, next: string): boolean {
  const lastLine = before.slice(before.lastIndexOf('\n') + 1)
  return ['|', '- '].some((mark) => lastLine.startsWith(mark) && next.startsWith(mark))
}

/** Joins a form's boxes into one text, with a blank line between them unless a table or a list goes on. */
export function joinBoxes(boxes: readonly string[]): string {
  return boxes.reduce((whole, box) => {
    if (whole === '') return box
    return continuesRows(whole, box) ? `${whole}\n${box}` : `${whole}\n\n${box}`
  }, '')
}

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
  if (current)
    return { text: current.text, isWorded: false, sources: NO_SOURCES, from: current, basis: current.basis }
  const lines = seen.entries.flatMap(({ id, kind }) => (kind === 'unsorted' ? [] : id))
  const sources = { ...NO_SOURCES, lines, slos: compact(seen.incidents.map(({ slo }) => slo)) }
  return { text: standaloneText(view), isWorded: false, sources }
}

/** Stands for what the form showed. The team's own words change by the minute while an incident runs. */
const shownValues = ({ current, seen }: Kept, { reader }: View): unknown[] => [current?.text ?? basisOf(seen, reader)]

export async function editForm(kept: Kept, view: View<Turn>): Promise<Reply> {
  const { context } = view.reader
  const start = startingPoint(kept, view).text
  const named = await loadMentionReplacer(context.asker, [start])
  const boxes = inBoxes(named(start), BOXES.length)
  if (!boxes) throw new Refusal('too-long', `This postmortem is too long for a form. ${BY_FILE}`)
  const fields = BOXES.map((name, at) =>
    prefilled({ name, label: at === 0 ? 'Postmortem' : `Part ${at + 1}`, long: true, optional: true }, boxes[at]),
  )
  const about = `Edit it, or paste your own. A box takes about ${countText(FULL)} characters, and I join them in order.`
  const send = shownFor(shownValues(kept, view), sloCall('write', { ...postmortemCall(view).raw, filled: 'yes' }))
  return formReply(context.form('Edit the postmortem', about, fields, send, postmortemCall(view, 'edit')))
}

/** Refuses a box that is just as long as a platform allows, since its end may have been cut off. */
function checkNotCutOff(box: string, name: string): void {
  if (!PLATFORM_LIMITS.some((limit) => box.length <= limit && box.length >= limit - TRIMMED)) return
  const message =
    "That box is full, so its end may have been cut off, and I've kept nothing. Spread the text over more boxes."
  throw new Refusal('too-long', message).at(name)
}

/** Turns the names that the form showed back into mentions, since only a mention goes with its person's data. */
async function withMentions(typed: string, earlier: string, { asker }: Context): Promise<string> {
  const named = await loadMentionReplacer(asker, [earlier])
  let restored = typed
  for (const original of mentionsIn(earlier).map(mention)) {
    const name = named(original)
    if (!name.startsWith('@')) continue
    const wholeName = new RegExp(`${RegExp.escape(name)}(?![\\p{L}\\d])`, 'gu')
    restored = restored.replace(wholeName, original)
  }
  return restored
}

const wordsOf = (whole: string): string => clean(whole).replace(/\s+/g, ' ').trim()

/** Adds where the text differs from the record. A version that waits for a Yes has a question already, so it gets no second one. */
function withDifference(reply: Reply, words: string, { incidents, reader }: View<Turn>): Reply {
  const [first] = incidents
  if (!first) return reply
  const stated = readStatedOutage(readPostmortem(words, true) as Postmortem, startDayOf(first, reader), reader)
  const difference = findDifference(stated, incidents, reader)
  if (!difference) return reply
  return withParts(reply, ...(reply.waitsFor ? [caveat(difference.words)] : differenceParts(difference)))
}

const OVERTAKEN =
  "Somebody has just changed the postmortem, so I haven't kept yours. Copy your text, and open the form again."

/** Keeps the text that has come back from the form behind **Edit**. */
export async function keepForm(values: Raw, kept: Kept, view: View<Turn>): Promise<Reply> {
  for (const name of BOXES) checkNotCutOff(values[name] ?? '', name)
  const start = startingPoint(kept, view)
  const typed = joinBoxes(compact(BOXES.map((name) => values[name])))
  if (typed === '') throw new Refusal('missing', "The form was empty, so I've changed nothing.").at('text')
  const wasUpToDate = isAsShown(shownValues(kept, view), view.reader.context)
  if (kept.current && !wasUpToDate) throw new Refusal('changed-since', OVERTAKEN).at('text')
  const words = await withMentions(typed, start.text, view.reader.context)
  if (wordsOf(words) === wordsOf(start.text)) return UNCHANGED
  // Without a basis, all of the review counts as new to it.
  const version = { ...start, basis: wasUpToDate ? start.basis : {}, text: `${words}\n` }
  return withDifference(await keepVersion(version, kept, view, { isTrusted: true }), words, view)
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
  const isTrusted = context.asker.forwarded === undefined
  return withDifference(await keepVersion(version, kept, view, { isTrusted }), words, view)
}
