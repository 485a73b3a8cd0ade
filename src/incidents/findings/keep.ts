// Saves what the small reader has found in a message, and words the receipt.

import type { Context } from '../../core/context.ts'
import { type Reply, text } from '../../core/reply.ts'
import { openReader } from '../../record/reader.ts'
import type { Finding } from './finding.ts'
import { findingsReceipt } from './receipt.ts'
import { saveFindings } from './save.ts'

const KNOWN = "I have that on the record already, so I've changed nothing."

export async function keepFindings(findings: readonly Finding[], context: Context): Promise<Reply> {
  const turn = await openReader(context)
  const change = await saveFindings(findings, turn, { isReading: false })
  if (change) return findingsReceipt(change, turn)
  return {
    blocks: [text(KNOWN)],
    answer: { type: 'refusal', code: 'known', message: KNOWN, example: '/slo incidents' },
  }
}
