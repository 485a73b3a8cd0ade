// The long things that the language model has read for an answer. People get one if they asked for it, and otherwise a button.

import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { unnamedReply } from '../../core/replies/plain-text.ts'
import { type Part, type Reply, ranked } from '../../core/reply.ts'
import type { Round } from '../prompt.ts'

const NOUNS: Readonly<Partial<Record<Call['form'], string>>> = {
  report: 'the report',
  incidents: 'the incidents',
  actions: 'the actions',
  audit: 'the log',
  review: 'the review',
  postmortem: 'the postmortem',
  burns: 'the burns',
  setup: 'the checklist',
}
const MOST_PAGES = 2
/** An answer can say all of a shorter reply. */
const LEAST_LINES = 4

export const isPage = ({ form }: Call, text: string): boolean =>
  form in NOUNS && (form === 'report' || text.split('\n').length >= LEAST_LINES)

/** A report's message only has its gist. The uptimes and the incidents are in its file. */
export function wholeText({ form }: Pick<Call, 'form'>, reply: Reply): string {
  const file = form === 'report' ? reply.blocks.find((block) => block.kind === 'file') : undefined
  return file?.text ?? unnamedReply(reply)
}

const keyOf = (at: number): string => `P${at + 1}`

/** Follows a page's command in its result, so that the prompt needs no word on it. */
export const pageHint = (at: number): string =>
  `(If people asked for this itself, put "${keyOf(at)}" into "sources". Nines then shows it below your text, which needs one sentence.)`

export const pagesAskedFor = (pages: readonly Call[], { sources }: Round): Call[] =>
  pages.filter((_, at) => sources.includes(keyOf(at))).slice(0, MOST_PAGES)

/** For the last of them. Two of a kind are told apart by their values. */
export function pageButtons(pages: readonly Call[], context: Context): Part {
  const last = [...new Map(pages.map((call) => [JSON.stringify(call), call])).values()].slice(-MOST_PAGES)
  function labelOf({ form, raw }: Call): string {
    const hasTwin = last.every((each) => each.form === form) && last.length > 1
    const which = hasTwin && (raw.period ?? raw.name ?? raw.incident)
    return `Show ${NOUNS[form]}${which ? ` (${which.slice(0, 30)})` : ''}`
  }
  return ranked('usual', ...last.map((call) => context.button(labelOf(call), call)))
}
