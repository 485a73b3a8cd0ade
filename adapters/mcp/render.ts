// Turns replies into a tool's result, a page at a time. Pure.

import type { CallToolResult } from '@modelcontextprotocol/server'
import { buttonsOf, withoutButtons } from '../../src/core/replies/layout.ts'
import { plainBlock, plainReply, splitText } from '../../src/core/replies/plain-text.ts'
import type { Reply } from '../../src/core/reply.ts'

/** A result holds everything twice, because some clients only give their model `content`, and others only `structuredContent`. */
const PAGE_CHARACTERS = 19_500

/** Refusals, questions back and failures. */
const ERRORS: readonly string[] = ['refusal', 'bug', 'unknown']

const sizeOf = (text: string): number => JSON.stringify(text).length
const asText = (text: string) => ({ type: 'text', text }) as const

export const textResult = (text: string, isError = false): CallToolResult => ({ content: [asText(text)], isError })

/** A refusal's own text says what to type in a chat. An assistant needs its question, and the choices that its buttons have. */
function refusalText(reply: Reply): string {
  const { message = plainReply(reply), code } = reply.answer
  const labels = buttonsOf(reply).map(({ label }) => label)
  return code?.startsWith('which') && labels[0] ? `${message}\nOne of: ${labels.join('; ')}` : message
}

/** @param verdict the reply on a deploy, whose words are added with its policy */
export function render(reply: Reply, verdict: Reply | undefined, page: number): CallToolResult {
  const { answer } = reply
  const isError = ERRORS.includes(answer.type)
  const words = verdict ? withoutButtons(verdict).blocks.map(plainBlock) : []
  const added = words.length > 0 ? [`Can you deploy? ${words.join('\n\n')}`] : []
  const text = isError ? refusalText(reply) : [plainReply(reply), ...added].join('\n\n')
  const json = JSON.stringify(answer)
  const pages = splitText(`${text}\n\n${json}`, PAGE_CHARACTERS, sizeOf)
  const shown = pages[page - 1]
  if (pages.length === 1 && (page === 1 || isError))
    return { content: [asText(text), asText(json)], structuredContent: { ...answer, reply: text }, isError }
  if (shown === undefined) return textResult(`There's no page ${page}. The last one is ${pages.length}.`, true)
  const next = page < pages.length ? ` Call again with page ${page + 1} for more.` : ''
  const part = `${shown}\n\n(Page ${page} of ${pages.length}.${next})`
  return { ...textResult(part), structuredContent: { type: answer.type, page, pages: pages.length, reply: part } }
}
