// A Hold for a service with several SLOs is on none of them yet. Its id ends in a mark of that service, so that it holds no other.

import { hash } from 'node:crypto'
import type { Hold } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { nameKey } from '../../values/slo-names.ts'

const SIGN = '@'

/** A hash, since a name may have the signs that separate ids. */
export const serviceMark = (service: string): string => SIGN + hash('sha256', nameKey(service)).slice(0, 8)

/** Empty unless the Hold is for such a service. */
export const markOf = ({ id, slo }: Hold): string =>
  slo === null && id.includes(SIGN) ? id.slice(id.indexOf(SIGN)) : ''

export const isForOtherService = (hold: Hold, { service }: SloRow): boolean =>
  markOf(hold) !== '' && markOf(hold) !== serviceMark(service ?? '')
