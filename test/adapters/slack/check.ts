// Holds what was sent against the sizes that Slack documents, which its emulator doesn't check.

import { LIMITS } from '../../../adapters/slack/render/limits.ts'
import { textOf } from '../../../adapters/slack/render/render.ts'
import { walk } from '../discord/check.ts'
import type { Sent } from './server.ts'
import type { Fields } from './web-api.ts'

const lengthOf = (value: unknown): number => String((value as Fields | undefined)?.text ?? value ?? '').length

/** Names each limit that a request or a response is over. */
export function overLimits(sent: Sent): string[] {
  const { body } = sent
  const view = body.view as Fields | undefined
  const blocks = ((view ?? body).blocks ?? []) as readonly Fields[]
  const parts = walk(blocks)
  const longest = (type: string, key: string): number =>
    Math.max(0, ...parts.filter((part) => part.type === type).map((part) => lengthOf(part[key])))
  const ids = parts.filter(({ type }) => type === 'button').map(({ action_id }) => String(action_id))
  const isUpdate = sent.via === 'api' && sent.method === 'chat.update'
  const sizes = {
    blocks: [blocks.length, LIMITS.blocks[view ? 'modal' : 'message']],
    text: [lengthOf(body.text), isUpdate ? LIMITS.updatedText : LIMITS.text],
    characters: [view ? 0 : textOf(blocks).length, LIMITS.messageCharacters + blocks.length],
    options: [
      Math.max(0, ...parts.map(({ options }) => (options as unknown[] | undefined)?.length ?? 0)),
      LIMITS.options,
    ],
    'first value': [longest('plain_text_input', 'initial_value'), LIMITS.sectionText],
    header: [longest('header', 'text'), LIMITS.header],
    section: [longest('section', 'text'), LIMITS.sectionText],
    label: [longest('button', 'text'), LIMITS.buttonText],
    value: [longest('button', 'value'), LIMITS.buttonValue],
    id: [longest('button', 'action_id'), LIMITS.actionId],
    title: [lengthOf(view?.title), LIMITS.modalTitle],
    metadata: [lengthOf(view?.private_metadata), LIMITS.metadata],
    'repeated ids': [ids.length - new Set(ids).size, 0],
    'empty texts': [parts.filter(({ text, elements }) => text === '' || String(elements) === '').length, 0],
  } as const
  return Object.entries(sizes).flatMap(([name, [size, most]]) => (size > most ? `${name}: ${size}` : []))
}
