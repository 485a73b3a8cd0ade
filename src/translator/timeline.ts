// Combines the model's calls for a pasted timeline with the call that keeps its lines, so that its shares count and no line is lost.

import { sloCall } from '../declarations/call.ts'
import type { Candidate } from '../declarations/command.ts'
import type { Translation } from '../declarations/model.ts'
import { findMentions, percentHit } from '../values/mentions.ts'
import { linesToKeep } from '../values/review/labels.ts'
import type { Layout } from '../values/timeline/layout.ts'
import { stampsIn } from '../values/timeline/stamps.ts'

/** Whether a text may say that only a part of the users or requests was hit. */
export const hasShare = (text: string): boolean => findMentions(text).some((each) => (percentHit(each) ?? 100) < 100)

const givesOutage = ({ call: { command, form, raw }, ask }: Candidate): boolean =>
  command === 'slo' && ['tell', 'log', 'edit'].includes(form) && (raw.phases ?? raw.when) !== undefined && !ask

/**
 * Adds the call that keeps a timeline's lines to the model's calls. Returns undefined if those calls give no outage
 * that counts without a question.
 */
export function withTimelineKept(
  { candidates }: Translation,
  message: string,
  layout: Layout,
): Translation | undefined {
  const after = candidates.findLastIndex(givesOutage) + 1
  if (after === 0) return undefined
  // The model's calls already answer the request that came with the timeline.
  const text = message.replace(layout.request, '').trim()
  const labelled = text.split('\n').flatMap((line) => (stampsIn(line).length === 0 ? linesToKeep(line) : []))
  const isKeptByPaste = ({ call: { form, raw } }: Candidate): boolean =>
    form === 'note' && (raw.kind === 'timeline' || labelled.some((line) => line.text.includes(raw.text ?? '')))
  // The paste comes after the outage, or it would add a full outage of its own. The paste keeps all the times, so none
  // is reported as ignored.
  const all = candidates.toSpliced(after, 0, { call: sloCall('paste', { text, stated: 'yes' }) })
  return {
    candidates: all.filter((each) => !isKeptByPaste(each)).map((each) => ({ ...each, unread: ignoredShares(each) })),
  }
}

const ignoredShares = ({ unread = [] }: Candidate): string[] => unread.filter((value) => stampsIn(value).length === 0)
