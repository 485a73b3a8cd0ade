// The two things that the model picks by number: the lines of a pasted timeline, and the passages that answer a question about a term.

import { estimateLinesTokens, linesThatFit, MOST_TOKENS } from '../../../assistant/size.ts'
import { type Call, sloCall } from '../../../core/call.ts'
import { unlessRefused } from '../../../core/refusal.ts'
import { passagesCall } from '../../../core/replies/calls.ts'
import { cut, shortened } from '../../../format/text.ts'
import { shortlist } from '../../../terms/shortlist.ts'
import { findExactly } from '../../../values/review/quoting.ts'
import { lengthText } from '../../../values/time.ts'
import type { Layout } from '../../../values/timeline/layout.ts'
import { printPicks } from '../../../values/timeline/picked.ts'
import type { Stamp } from '../../../values/timeline/stamps.ts'
import type { Context, ReaderContext } from '../../declarations/context.ts'
import type { Model } from '../../declarations/model.ts'
import { forAllReaders } from '../../declarations/team-thread.ts'
import { type FieldDeclaration, INCIDENT_FIELDS, REVIEW_FIELDS } from '../../features/review/reading.ts'
import { cachedCatalogue } from './prompt.ts'

const LONGEST_LINE = 240
const MOST_QUERIES = 3
/** This many passages are sent even if a long message leaves no room for them. */
const FEWEST_PASSAGES = 3
/** Tokens kept free for the task's instructions and the items' numbers. */
const TASK_TOKENS = 170

function stampText({ time, later, until }: Stamp): string {
  const start = later ? `${time}${later < 0 ? '-' : '+'}${lengthText(Math.abs(later))}` : time
  return until ? `${start} to ${stampText(until)}` : start
}

/**
 * Has the model pick a timeline's start, detection and end. Our parsers have already read the timeline's times. Returns
 * undefined if the model fails.
 */
export async function pickLines(
  text: string,
  { entries, title }: Layout,
  model: Model,
  context: Context,
): Promise<Call | undefined> {
  const picked = await model.pick({
    task: "These are the lines of an incident's timeline, as they were pasted. Pick none for what no line tells.",
    roles: {
      start:
        'the line at which users were first affected, not an earlier change that caused it. After a full recovery, a relapse is a second start',
      detected: 'the line at which the team first learned of it, by an alert, a report or their own eyes',
      end: 'for each start, the line at which users had their service back in full, not a partial recovery or the later closing of the incident',
    },
    copies: { service: 'the name of the service that was down', lead: 'the name of whoever led the response' },
    about: shortened(title, LONGEST_LINE),
    items: entries.map(({ heading, stamp, text: line }) =>
      [stamp.day ?? heading, stampText(stamp), shortened(line, LONGEST_LINE)].filter(Boolean).join(' '),
    ),
  })
  if (!picked) return undefined
  const lines = printPicks(picked)
  model.explain(`picked the lines for start;detected;end, counting from 0: ${lines}`)
  /** Returns a name as the paste spells it, if the paste has that name and the field accepts it. */
  const nameFor = (given: string, { kind }: FieldDeclaration): string | undefined => {
    const range = given.trim() ? findExactly(given.trim(), text) : undefined
    const spelling = range && text.slice(range.from, range.to)
    return spelling && unlessRefused(() => kind.read(spelling, context)) ? spelling : undefined
  }
  const service = nameFor(picked.service, REVIEW_FIELDS.service)
  return sloCall('paste', { text, lines, service, lead: nameFor(picked.lead, INCIDENT_FIELDS.lead) })
}

/**
 * Searches the library with the model's queries, which are never shown, and has the model pick the best passages.
 * That's for a model that may not write. Returns undefined if it fails.
 */
export async function pickPassages(
  message: string,
  asked: readonly Call[],
  { context, thread }: ReaderContext,
  model: Model,
): Promise<Call | undefined> {
  const searches = asked.flatMap(({ raw: { term, other, aspect, query } }) => [
    query,
    (term ?? aspect) && [term, other && `vs ${other}`, aspect].filter(Boolean).join(' '),
  ])
  const queries = [...searches, message].flatMap((each) => (each ? cut(each, LONGEST_LINE) : [])).slice(0, MOST_QUERIES)
  const passages = shortlist(queries, thread.term?.ids ?? [], (await forAllReaders(context)).library)
  if (passages.length === 0) return passagesCall([], message)
  const about = `Message: ${message}\nSearched for: ${queries.join('; ')}`
  const items = passages.map(({ heading, text }) => `${heading}. ${text}`)
  const room = MOST_TOKENS - cachedCatalogue(context.commands).tokens - TASK_TOKENS - estimateLinesTokens([about])
  const picked = await model.pick({
    task: 'These are passages from a library on distributed systems and reliability.',
    roles: {
      answer:
        'the passage that best answers the message, and a second only if it adds something that was asked. None unless a passage answers this very question',
    },
    about,
    items: linesThatFit(items, Math.max(room, estimateLinesTokens(items.slice(0, FEWEST_PASSAGES)))),
  })
  const keys = picked?.answer.flatMap((at) => passages[at]?.key ?? [])
  if (keys) model.explain(`picked of ${passages.length} passages: ${keys.join(', ') || 'none'}`)
  return keys && passagesCall(keys, message)
}
