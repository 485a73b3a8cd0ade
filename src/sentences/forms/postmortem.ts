// Recognises a message that asks for the kept postmortem, or brings a new version of it. Neither needs a language model.

import { type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { unlessBug } from '../../core/refusals.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { findView } from '../../features/incidents/views/view.ts'
import { openMessage } from '../message.ts'
import { matchWhole } from './templates/template.ts'

const WORD = '(postmortem|post mortem|post - mortem)'
const WHICH_ONE = '(final|latest|current|new|updated|edited|finished|own)'
const OUTAGE = '(outage|incident)'
const OF = `[(for|of|on|from) ((incident [#]|#) {number}|{day} ['s] ${OUTAGE}|[the] {service} [${OUTAGE}])]`
const IT = `(the|our|my) [${WHICH_ONE}] [(version|draft) of the] ${WORD} [draft] ${OF}`
const CLOSING = '[<closing>] [?|:]'

const ASKS = `<opening> ((<give>|(can|could) we (have|get|see)|(send|show|give) [me|us]|write [up]|post|where (is|'s)) ${IT} [now]|[the] ${WHICH_ONE} ${WORD} ${OF}) ${CLOSING}`
const ASKS_AFRESH = `<opening> (write|rewrite|redo|draft) ${IT} (afresh|from scratch) ${CLOSING}`
const ASKS_TO_EDIT = `<opening> [<wish>] edit ${IT} ${CLOSING}`
/** A bare "here's the postmortem" may bring one to take entries from. */
const BRINGS = `<opening> ((use|keep|save) this as ${IT}|replace ${IT} [with this]|(here|this) (is|'s) (the|our|my) (${WHICH_ONE}|[${WHICH_ONE}] version of the) ${WORD} ${OF}) ${CLOSING}`

/** The options that name the incident, if the words fit. */
async function match(template: string, words: string, context: Context): Promise<Raw | undefined> {
  const { message, scene } = await openMessage(words, context)
  const slots = matchWhole(template, message, scene)
  const incident = slots?.number ?? slots?.day?.replace(/'s$/, '')
  return slots && sloCall('write', { incident, name: slots.service }).raw
}

/** With a model, the first request for it is one for a draft. */
async function hasAnswer(which: Raw, context: Context): Promise<boolean> {
  const view = await findView(which, sloCall('postmortem', which), context).catch(unlessBug)
  if (!view?.incidents[0]) return false
  return !context.model?.mayWrite || (await loadKept(view)).current !== undefined
}

const calling = (raw: Readonly<Record<string, string | undefined>>): Candidate => ({
  call: sloCall('write', { for: 'postmortem', ...raw }),
})

export async function readPostmortemRequest(text: string, context: Context): Promise<Candidate | undefined> {
  const [, first = '', rest = ''] = /^([^\n:]{0,120}mortem[^\n:]{0,60})(?:[\n:]([\s\S]*))?$/i.exec(text) ?? []
  if (first === '') return undefined
  const brought = await match(BRINGS, first, context)
  if (brought) {
    const pasted = rest.trim().replace(/^```\w*\n([\s\S]*?)\n?```$/, '$1')
    // One line behind a colon is a remark, and no postmortem.
    if (pasted === '' || pasted.includes('\n'))
      return calling({ ...brought, act: 'replace', text: pasted || undefined })
  }
  // After a document, "the postmortem" may be that one.
  if (rest !== '' || context.files.length > 0 || context.thread.document) return undefined
  const afresh = await match(ASKS_AFRESH, first, context)
  if (afresh) return calling({ ...afresh, act: 'afresh' })
  const edit = await match(ASKS_TO_EDIT, first, context)
  if (edit) return calling({ ...edit, act: 'edit' })
  const which = await match(ASKS, first, context)
  return which && (await hasAnswer(which, context)) ? { call: sloCall('postmortem', which) } : undefined
}
