// The JSON answer of /slo catch-up.

import { z } from 'zod'

export const catchUpAnswer = z.strictObject({
  type: z.literal('catch-up'),
  read: z.number(),
  by: z.enum(['model', 'rules']),
  proposals: z.array(
    z.strictObject({
      kind: z.string(),
      text: z.string(),
      author: z.string(),
      at: z.string(),
      link: z.string().optional(),
      ticked: z.boolean(),
      owner: z.string().optional(),
      owners: z.array(z.string()).optional(),
      due: z.string().optional(),
    }),
  ),
  /** Descriptions of what the offer would change apart from adding entries. */
  changes: z.array(z.string()),
  /** The likeliest values of the outage, the best first. */
  heard: z
    .strictObject({ starts: z.array(z.string()), ends: z.array(z.string()), shares: z.array(z.number()) })
    .optional(),
})
