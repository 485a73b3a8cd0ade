// Reads a message with a stranger's words in it, such as a forward or an alert. Whatever they say, a write waits for a Yes.
//
// The language model's translation may write at once, so only the request that answers gets such a message.

import { type Call, FORWARDED, homeCall, sloCall } from '../../../core/call.ts'
import { confirmation } from '../../../core/refusal.ts'
import { asksAboutPaste, isForLedger, ownWords, pastedAlert } from '../../../sentences/alerts/pasted.ts'
import { isWrite } from '../../../sentences/is-write.ts'
import { searchableText } from '../../../values/alert-names.ts'
import { findTimeline } from '../../../values/timeline/find.ts'
import type { Candidate } from '../../declarations/command.ts'
import { hasTrait } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import { analyse } from '../../english/analyse.ts'
import { askBeforeAll, offerWrite, writesOf } from '../../english/offer.ts'
import { writerOf } from '../../replies/writer.ts'
import type { Lookups } from '../turn/lookups.ts'
import type { CallRequest } from '../turn/turn.ts'
import { logCall, readPasted } from './alerts.ts'
import { loadReaderContext } from './reader-context.ts'

/** Keeps a forward's lines as somebody else's. A request under its timeline would run after the Yes, so it's taken off. */
function asForwarded(call: Call, forwarded: string): Call {
  const { text = '' } = call.raw
  const request = findTimeline(text)?.request ?? ''
  const lines = forwarded.includes(request) ? text.replace(request, '') : text
  return { ...call, raw: { ...call.raw, text: lines, wording: FORWARDED } }
}

async function askBeforeWrite({ call }: Candidate, context: Context, lookups: Lookups): Promise<Candidate> {
  const { forwarded } = context.asker
  const readerContext = await loadReaderContext('', context, lookups)
  const offer = await offerWrite({ call }, analyse('', readerContext), readerContext)
  if (!offer.ask) return { call, ask: confirmation('Should I log this as an outage?', call) }
  if (!hasTrait(context.commands, call, 'addsLine')) return offer
  const kept = forwarded ? asForwarded(call, forwarded) : call
  const search = { label: 'Find the runbook', call: homeCall('search', { words: searchableText(call.raw.text ?? '') }) }
  return { call: kept, ask: confirmation(offer.ask.message, kept, call.raw.kind === 'timeline' ? [search] : []) }
}

/** @param read reads the line like any other */
export async function readWithStranger(
  line: string,
  read: (context: Context) => Promise<CallRequest>,
  context: Context,
  lookups: Lookups,
): Promise<CallRequest> {
  const { forwarded } = context.asker
  const pasted = pastedAlert(line, forwarded)
  if (pasted && !isForLedger(pasted)) return { act: 'call', ...readPasted(pasted, context) }
  const hasRequest = forwarded ? ownWords(line, forwarded) !== '' : asksAboutPaste(line)
  const isForModel = hasRequest && !pasted && !line.startsWith('/') && writerOf(context)
  if (isForModel) return { act: 'call', call: sloCall('ask', { question: line }) }

  // Without the open questions, a stranger's "yes" answers none of them.
  const request = await read({ ...context, model: undefined, thread: { ...context.thread, waiting: undefined } })
  const writes = isWrite(request.call, context)
  if (pasted && (writes || !request.message?.asks)) return { act: 'call', call: logCall(pasted, context) }
  const { following, ...first } = request
  if (!writes) return following?.some(({ call }) => isWrite(call, context)) ? first : request
  const asked = first.ask
    ? first
    : await (following ? askBeforeAll(writesOf(request, context), context) : askBeforeWrite(first, context, lookups))
  return { act: 'call', ...asked, askedAbout: { ...asked.askedAbout, isOfModel: true } }
}
