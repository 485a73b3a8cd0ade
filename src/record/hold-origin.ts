// Remembers where a sign of trouble was told, if it holds another channel's deploys. Whoever raised it there may answer it there.

import type { Hold } from '../store/record.ts'
import { newId } from './rows.ts'

/** A Hold has no column for that channel, so its id ends with it. */
export const holdIdFor = (place: string, toldIn: string): string => `${newId()}${place === toldIn ? '' : `@${toldIn}`}`

export const mayAnswerHold = ({ id, place }: Hold, from: string): boolean => place === from || id.endsWith(`@${from}`)
