// Draws the receipts of writes. A subcommand says what it changed as data, so that several writes of one message become one text.

import type { Context } from '../../../declarations/context.ts'
import { type Block, buttons, buttonsOf, isRow, type Receipt, type Reply } from '../../../declarations/reply.ts'
import { MOST_BUTTONS } from './brief.ts'

/**
 * Renders receipts as a text, and maybe a row with a button that shows in full what the text only names.
 * @param stated the SLOs whose budget another part of the reply gives
 */
export const drawReceipts = (receipts: readonly Receipt[], stated: readonly string[], context: Context): Block[] =>
  context.commands.flatMap((command) => command.drawReceipts?.(receipts, stated, context) ?? [])

/** Puts the text of a reply's receipts first in the reply, and the receipts' button after Undo. */
export function withReceiptsDrawn(reply: Reply, context: Context): Reply {
  if (!reply.receipts?.length) return reply
  const drawn = { blocks: drawReceipts(reply.receipts, [], context) }
  const row = buttonsOf(reply)
  const afterUndo = row.findIndex(({ label }) => label === 'Undo') + 1
  const texts = [...drawn.blocks, ...reply.blocks].filter((block) => !isRow(block))
  const all = row.toSpliced(afterUndo, 0, ...buttonsOf(drawn))
  return { ...reply, blocks: [...texts, ...buttons(all.slice(0, MOST_BUTTONS))] }
}
