// The reply to an alert: its runbook's steps, or that there's none.

import type { Context } from '../../core/context.ts'
import {
  type Block,
  caveat,
  compact,
  list,
  menu,
  type Reply,
  ranked,
  spans,
  text,
  withParts,
} from '../../core/reply.ts'
import { quoted } from '../../lib/refusal.ts'
import { type Alert, partsOfName } from '../../values/alert-names.ts'
import { documentToJson, isPostmortem, NOT_REMEMBERED, sourceText } from './document.ts'
import { outlineOf } from './outline.ts'
import { parseQuery } from './query.ts'
import { type Corpus, notSearchedText } from './readable.ts'
import type { AlertDocuments, Runbook } from './runbooks.ts'
import { COVERAGE, searchDocuments } from './search.ts'
import { answerButton, documentButton, firstNamesText, MOST_NAMED, showAnswer } from './show.ts'

export const LONGEST_NAME = 80

const MOST_IN_MENU = 25

const namesText = (names: readonly string[]): string =>
  firstNamesText(names.map((name) => quoted(name, LONGEST_NAME))) || 'this alert'

async function nearRunbooks({ names }: Alert, corpus: Corpus): Promise<Runbook[]> {
  if (!names[0]) return []
  const query = parseQuery(partsOfName(names[0]).join(' '), corpus.indexes)
  const hits = await searchDocuments(corpus, query, (document) => !isPostmortem(document))
  return hits.filter(({ coverage }) => coverage >= COVERAGE.close).map(({ item }) => ({ item, at: 0 }))
}

/** Only names pages, since their steps may be for another alert. */
async function listPossibleRunbooks(alert: Alert, unsure: readonly Runbook[], corpus: Corpus, context: Context) {
  const listed = (unsure.length > 0 ? unsure : await nearRunbooks(alert, corpus)).slice(0, MOST_NAMED)
  const lead =
    unsure.length > 0
      ? text(`I'm not sure which page is the runbook for ${namesText(alert.names)}. It may be here:`)
      : noRunbookLead(alert, listed.length > 0)
  const lines = listed.map(({ item }) => spans(...sourceText(item), unsure.length > 1 && `, ${item.path}`))
  return {
    blocks: compact([lead, lines.length > 0 && list(lines)]),
    parts: [ranked('answer', ...listed.map((runbook) => answerButton(runbook, context)))],
    documents: listed,
  }
}

const noRunbookLead = ({ names, links }: Alert, hasNearPages: boolean): Block =>
  text(
    names.length > 0
      ? `I found no runbook for ${namesText(names)}.`
      : "I can't tell the alert's name from this message. Tell me with “alertname: …”, and I'll look for its runbook.",
    links.some(({ isRunbook }) => isRunbook) &&
      " The page that it links to isn't among my documents, so open that link.",
    hasNearPages && ' These are near, but may be for other alerts:',
  )

async function quoteRunbook(first: Runbook, { names }: Alert, pages: AlertDocuments, context: Context) {
  const shown = await showAnswer(first.item, first.at, context)
  const others = pages.runbooks.slice(1, MOST_IN_MENU + 1)
  const labelOf = ({ item, at }: Runbook) => (at > 0 ? outlineOf(item)[at]?.section.heading.slice(0, 50) : undefined)
  const choices = others.map((each) => documentButton(each.item, { at: each.at }, context, labelOf(each)))
  return {
    blocks: [
      text(
        names.length > 1 && `This message has ${names.length} different alerts. `,
        first.isMention && 'Only this page mentions the alert, so check that it fits your case. ',
        'From ',
        ...sourceText(first.item),
        ':',
      ),
      ...shown.blocks,
      ...(others.length > 1 ? menu('Other runbooks', choices) : []),
    ],
    parts: compact([
      ...shown.parts,
      pages.missing.length > 0 && caveat(`I found no runbook for ${namesText(pages.missing)}.`),
      ranked('first', others.length === 1 && choices[0]),
      ranked('usual', ...shown.buttons),
    ]),
    documents: [first, ...others],
  }
}

export async function runbookReply(
  alert: Alert,
  pages: AlertDocuments,
  corpus: Corpus,
  context: Context,
): Promise<Reply> {
  const [first] = pages.runbooks
  const shown = await (first
    ? quoteRunbook(first, alert, pages, context)
    : listPossibleRunbooks(alert, pages.unsure, corpus, context))
  const documents = shown.documents.map(({ item, at }) => documentToJson(item, outlineOf(item)[at]?.text ?? ''))
  const reply: Reply = {
    blocks: shown.blocks,
    answer: { type: 'documents', documents },
    thread: { document: first?.item.id },
    // It has the alert's name, which is a stranger's text.
    remembered: NOT_REMEMBERED,
  }
  return withParts(reply, ...shown.parts, caveat(notSearchedText(corpus, first !== undefined)))
}

/** A link that leads to no document is only searched for, like any other words. */
export const isOnlyLink = ({ head, names }: Alert, { runbooks }: AlertDocuments): boolean =>
  head < 0 && names.length + runbooks.length === 0
