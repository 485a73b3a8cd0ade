// An incident as this migration writes it. Fields that were added since come with their own steps.

import type { FieldName } from '../incident-fields.ts'
import type { Incident as Latest } from '../ranges.ts'

export type Incident = Omit<Latest, FieldName> & Pick<Latest, 'severity' | 'lead'>
