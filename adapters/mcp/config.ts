// The setting that opens the port for assistants and pipelines.

import { z } from 'zod'
import { part } from '../../src/lib/runtime/config.ts'

const PORT = 'must be a port number'

export const apiConfig = part(
  {
    NINES_API_PORT: {
      about:
        'The port for [assistants, pipelines](../integrations.md) and [alerts](../alerts.md), on `HOST`. Off by default. 0 picks a free one',
      read: z.coerce.number(PORT).int(PORT).min(0, PORT).max(65535, PORT).optional(),
    },
  },
  ({ NINES_API_PORT: port }) => (port === undefined ? undefined : { port }),
)
