// The JSON answers of /slo import and /slo export.

import { z } from 'zod'
import { DOUBTS } from '../../values/table/problems.ts'

export const importAnswer = z.strictObject({
  type: z.literal('slo-import'),
  added: z.number(),
  known: z.number(),
  /** How many logged incidents were ended or made longer. */
  updated: z.number().optional(),
  /** How many wait for the Import button. */
  waiting: z.number().optional(),
  asks: z.array(z.enum(DOUBTS)).optional(),
  undone: z.number().optional(),
})

export const NOTHING = { type: 'slo-import', added: 0, known: 0 } as const

export const exportAnswer = z.strictObject({
  type: z.literal('slo-export'),
  format: z.enum(['openslo', 'csv', 'prometheus']),
  text: z.string(),
  csv: z.string().optional(),
})
