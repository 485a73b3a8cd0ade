// Finds which of a statement's times of day are an outage's start and its end, by the words of each one's clause.

import type { ScannedValue } from '../../core/read/values.ts'
import { cuesOf, END, START } from '../../values/timeline/cues.ts'
import { valuesIn, withoutDenied } from '../../values/values.ts'
import { surelyMeans } from '../models/review.ts'
import { ENDED, NOT_UNTIL, STARTED } from './cues.ts'

export interface Edge {
  readonly time: ScannedValue
  /** Its clause says that the outage began or ended then. Otherwise it only tells of trouble then, or of something that worked. */
  readonly isNamed: boolean
}

export interface Edges {
  readonly start?: Edge | undefined
  readonly end?: Edge | undefined
}

type Role = { readonly edge: keyof Edges; readonly isNamed: boolean }

function roleOf(clause: string): Role | undefined {
  if (NOT_UNTIL.test(clause)) return surelyMeans(clause, 'start') ? { edge: 'start', isNamed: true } : undefined
  const starts = STARTED.test(clause)
  const ends = ENDED.test(clause)
  if (starts && ends) return undefined
  if (starts || ends) return { edge: starts ? 'start' : 'end', isNamed: true }
  const { start, end, noticed } = cuesOf(clause)
  if (end >= END.works) return { edge: 'end', isNamed: end >= END.service }
  return start >= START.symptom && !noticed ? { edge: 'start', isNamed: false } : undefined
}

/** Each clause has to be scanned alone, since the scanner joins "restarted at 9:30, and back at 9:41" into a range. */
export const clausesOf = (stated: string): string[] => stated.split(/[,;.!] | (?:and|but|then) /)

/** An edge is left out if two times have the same claim to it. */
export function edgesIn(stated: string): Edges {
  const found = clausesOf(withoutDenied(stated)).flatMap((clause) => {
    const times = valuesIn(clause).filter(({ kind }) => kind === 'time' || kind === 'range')
    const [time] = times
    const role = times.length === 1 && time?.kind === 'time' ? roleOf(clause.trim()) : undefined
    return role && time ? { ...role, time } : []
  })
  const only = (edge: keyof Edges): Edge | undefined => {
    const all = found.filter((each) => each.edge === edge)
    const best = all.some(({ isNamed }) => isNamed) ? all.filter(({ isNamed }) => isNamed) : all
    return best.length === 1 ? best[0] : undefined
  }
  return { start: only('start'), end: only('end') }
}
