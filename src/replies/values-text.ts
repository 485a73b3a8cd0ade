// Words the values of a call for a question before it's made.

import type { Raw } from '../declarations/call.ts'
import { quoted } from '../declarations/refusal.ts'
import { listText } from '../format/text.ts'

/** Such as 'the share to "30%" and the note to "failover"'. Leaves out the options that only say what is to be changed. */
export const valuesText = ({ name, incident, nth, line, ...values }: Raw): string =>
  listText(
    Object.entries(values).map(([option, value]) => `the ${option} to ${quoted(value.replace(/^at /, ''), 200)}`),
  )
