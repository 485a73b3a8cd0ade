// Plain words that add to a review: a pasted timeline, a labelled line, or new words for one.

import { sloCall } from '../../../core/call.ts'
import type { Message } from '../../../core/read/message.ts'
import { keywords } from '../../../values/keywords.ts'
import { foreignWords } from '../../../values/outage/vocabulary.ts'
import { readPostmortem } from '../../../values/postmortem/postmortem.ts'
import { linesToKeep } from '../../../values/review/labels.ts'
import { words } from '../../../values/scan/words.ts'
import { findTimeline } from '../../../values/timeline/find.ts'
import type { Layout } from '../../../values/timeline/layout.ts'
import { isShare, isTimed, valuesIn } from '../../../values/values.ts'
import type { Candidate } from '../../declarations/command.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import type { Intent } from '../intent.ts'
import { knowsOutage } from './asked.ts'

/** A list of events, or a story of several sentences. One sentence with times in it is no paste. */
function isPasted({ isProse, entries, request }: Layout, text: string): boolean {
  return !isProse || entries[0]?.stamp.from === 0 || /[.!]\s+\S|\n/.test(text.replace(request, '').trim())
}

function timelineIn(text: string): Layout | undefined {
  const layout = findTimeline(text)
  const asksMore =
    layout?.isProse && (linesToKeep(text)[0] || /\b(?:log|record) /i.test(text.replace(layout.request, '')))
  return asksMore ? undefined : layout
}

export const PASTE: Intent = {
  name: 'a pasted timeline',
  stage: 'plain',
  catches: '14:02 errors start 14:10 paged 14:49 recovered',
  leaves: 'we were down from 14:02 to 14:49',
  propose({ text }) {
    const layout = timelineIn(text)
    const isTimeline = readPostmortem(text)?.timeline || (layout && isPasted(layout, text))
    return isTimeline ? { call: sloCall('note', { text, kind: 'timeline' }) } : undefined
  },
}

/** The call that keeps the lines of a message, unless they rather ask something or give a value. */
function keepLinesCandidate(message: Message, { thread }: ReaderContext): Candidate | undefined {
  const [first] = linesToKeep(message.text)
  if (!first) return undefined
  const { kind, text, isLoose } = first
  const isQuestion = text.endsWith('?') && !/\b(?:action|todo|open question)/i.test(message.text.replace(text, ''))
  // "Impact: 30% of users" and "note: it was 57 minutes" give a value.
  const isValue =
    ['impact', 'fix', 'note'].includes(kind) &&
    (valuesIn(text).some((each) => isTimed(each) || isShare(each)) || message.targets.length > 0) &&
    ((foreignWords(text).length < 2 && words(text).length < 6) || !isReview(thread))
  if (isQuestion || isValue || (isLoose && !knowsOutage(thread))) return undefined
  const incident = /^[^:]*\b(?:for|on) #(\d{1,6})\b[^:]*:/.exec(message.text)?.[1]
  return {
    call: sloCall('note', { text: incident ? message.text.replace(/ (?:for|on) #\d+/, '') : message.text, incident }),
  }
}

/** A label and its mark, with nothing before it that would be lost, and no question after its line. */
function isLabelled({ text }: Message): boolean {
  const [first] = linesToKeep(text)
  const head = text.slice(0, Math.max(0, text.indexOf(first?.text.split(' ', 1)[0] ?? '', text.search(MARK))))
  const remark = text.slice(0, text.search(MARK)).replace(/[^.!,]*$/, '')
  const endsInMark = /(?:[:–—\]】>=-]|^#\w+)[\s"`*_•◦\d.)[\]-]*$/.test(head)
  const isAside = first?.replaces || (keywords(remark).length < 3 && !REWORDS.test(head))
  return endsInMark && isAside && !/[.!] [^.!]*\?$/.test(text)
}

/** "One correction to the timeline: …" and "update the cause to: …" don't ask for another line. */
const REWORDS =
  /^[^:]*\b(?:correction|should|change|wrong(?<!went wrong)|replace|(?:update|edit|reword|correct) .* to(?=:))\b/i
const MARK = /[:–—\]】=]| -|^#/

export const LABELLED: Intent = {
  name: 'a labelled line',
  stage: 'plain',
  catches: 'root cause: the disk filled up',
  leaves: 'down 47m, slo 99.9 || follow-up: what about 99.95?',
  propose: (message, readerContext) =>
    MARK.test(message.text) && isLabelled(message) ? keepLinesCandidate(message, readerContext) : undefined,
}
