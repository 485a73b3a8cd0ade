// An incident as this migration writes it. Fields that were added since come with their own steps.

import type { Incident as Latest } from '../record.ts'
import type { TextFields } from '../schema.ts'

export type Incident = Omit<Latest, keyof TextFields> & Pick<Latest, 'severity' | 'lead'>
