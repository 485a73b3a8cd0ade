// The plain forms that list, search and read the team's documents, and those for a review's postmortem.

import { homeCall, type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import type { Candidate } from '../../core/grammar/candidate.ts'
import { unlessBug } from '../../core/refusals.ts'
import { hasSubject } from '../../features/documents/query.ts'
import { loadKept } from '../../features/incidents/postmortem/kept.ts'
import { causeWords } from '../../features/incidents/views/search.ts'
import { findView } from '../../features/incidents/views/view.ts'
import { Refusal } from '../../lib/refusal.ts'
import { openMessage } from '../message.ts'
import { LOGGED, type PlainForm } from './form.ts'
import { matchWhole } from './templates/template.ts'

const DOCUMENTS = '(documents|docs|runbooks|postmortems)'

export const DOCUMENT_FORMS: readonly PlainForm[] = [
  {
    does: 'Searches the documents',
    templates: [
      `what (do|does) (our|the) (${DOCUMENTS}|runbook) say (about|on) {term} [?]`,
      `search [our|the] ${DOCUMENTS} for {term}`,
      '(is there|do we have) a postmortem (about|on) {term} [?]',
      '(are there|do we have) [any] (docs|documents) (about|on) {term} [?]',
      '(show [me]|open|find) (our|the) {term} runbook',
    ],
    examples: ['what do our runbooks say about restoring a namespace?', 'show me the rollback runbook'],
    read({ term = '' }, { text, names }) {
      if (term === 'whole' || term === 'full') return undefined
      if (hasSubject(term))
        return homeCall('search', { words: text.includes(`${term} runbook`) ? `${term} runbook` : term })
      // A service may have a name that the search skips, such as "search".
      return names.length > 0 ? homeCall('documents') : undefined
    },
  },
  {
    does: "Looks for the runbook that fits a review's cause",
    templates: [
      "[(is there|do we have|have we got) (a|any)|(where is|where's|what's|find|show [me]) the|any] (runbook|playbook|runbooks) (for|on) (this|that|it) [one|incident|outage] [?]",
      "((is there|do we have) a|(where is|where's|show [me]) the) (runbook|playbook) [?]",
      'which runbook (applies|should (we|I) (use|follow)) [here] [?]',
    ],
    examples: ['is there a runbook for this?'],
    after: LOGGED,
    read(_, __, { review }) {
      if (!review) return undefined
      const cause = causeWords(review)
      if (cause) return homeCall('search', { words: `${cause} runbook` })
      throw new Refusal(
        'missing',
        "What failed? I need this review's cause to look for a runbook.",
        '/nines search disk full',
      )
    },
  },
  {
    does: 'Lists the documents that can be searched here',
    templates: [`<show> ${DOCUMENTS} [?]`, `(which|what|how many) ${DOCUMENTS} <exist> [?]`],
    examples: ['which documents do you have?'],
    read: () => homeCall('documents'),
  },
]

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

/** Matches a request against a template, and gives the options that name its incident: "… for #3" has `incident: '3'`. */
async function incidentNamed(template: string, words: string, context: Context): Promise<Raw | undefined> {
  const { message, scene } = await openMessage(words, context)
  const slots = matchWhole(template, message, scene)
  const incident = slots?.number ?? slots?.day?.replace(/'s$/, '')
  return slots && sloCall('write', { incident, name: slots.service }).raw
}

/** Whether the incident has a postmortem to show. With a model, only a saved one counts, since the first request is for a draft. */
async function canShowPostmortem(options: Raw, context: Context): Promise<boolean> {
  const view = await findView(options, sloCall('postmortem', options), context).catch(unlessBug)
  if (!view?.incidents[0]) return false
  return !context.model?.mayWrite || (await loadKept(view)).current !== undefined
}

const writeCandidate = (raw: Readonly<Record<string, string | undefined>>): Candidate => ({
  call: sloCall('write', { for: 'postmortem', ...raw }),
})

/** Recognises a message that asks for the kept postmortem, or brings a new version of it. Neither needs a language model. */
export async function readPostmortemRequest(text: string, context: Context): Promise<Candidate | undefined> {
  const [, request = '', body = ''] = /^([^\n:]{0,120}mortem[^\n:]{0,60})(?:[\n:]([\s\S]*))?$/i.exec(text) ?? []
  if (request === '') return undefined
  const brought = await incidentNamed(BRINGS, request, context)
  if (brought) {
    const pasted = body.trim().replace(/^```\w*\n([\s\S]*?)\n?```$/, '$1')
    // One line behind a colon is a remark, and no postmortem.
    if (pasted === '' || pasted.includes('\n'))
      return writeCandidate({ ...brought, act: 'replace', text: pasted || undefined })
  }
  // After a document, "the postmortem" may be that one.
  if (body !== '' || context.files.length > 0 || context.thread.document) return undefined
  const afresh = await incidentNamed(ASKS_AFRESH, request, context)
  if (afresh) return writeCandidate({ ...afresh, act: 'afresh' })
  const edit = await incidentNamed(ASKS_TO_EDIT, request, context)
  if (edit) return writeCandidate({ ...edit, act: 'edit' })
  const asked = await incidentNamed(ASKS, request, context)
  return asked && (await canShowPostmortem(asked, context)) ? { call: sloCall('postmortem', asked) } : undefined
}
