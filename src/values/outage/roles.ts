// The roles that a value can have in the report of an outage, and the words that several readers tell them by. `place.ts` gives them.

import type { ScannedValue } from '../types.ts'

export type OutageRole =
  /** When it was, or how long. */
  | 'time'
  | 'day'
  /** The share that was hit, and the share that wasn't. */
  | 'hit'
  | 'spared'
  /** It says which part was planned. `partly-planned.ts` gives this role. */
  | 'deducted'
  | 'repeats'
  /** "5 minutes longer" */
  | 'difference'
  /** About something else. */
  | 'aside'
  | 'doubt'

/** A value with the words around it. */
export interface Beside {
  readonly value: ScannedValue
  /** The words of its phrase, up to the values on either side. */
  readonly before: string
  readonly after: string
  readonly phrase: string
  /** An outage's time stands before it. */
  readonly isLater: boolean
  /** So does a length or a clock range, so another one would be a second outage. */
  readonly isWhole: boolean
  /** On a typed line, the values come first and the rest is the note. */
  readonly typed: 'values' | 'note' | undefined
}

/** The rules for lengths that measure something else than an outage. */
export const AMOUNT_LOST = 'an amount that was lost'
export const UNKNOWN_DIFFERENCE = 'a difference of unknown size'
export const ABSENCE = "somebody's time off"

/** Beside an outage, these add it to the earlier ones. "Up again" and "too long" don't. */
export const ADDS = /\b(?:also|as well|too(?! \w)|(?<!\b(?:up|back|start|check|try) )again)\b/i
/** Says that a service was in trouble. */
export const TROUBLE =
  /\b(?:down(?:time)?|outages?|incidents?|offline|unavailable|unreachable|dead|broken|degraded|blips?|lost|lose|errors?|erroring|fail(?:ed|ing|ures?|s)?|5xx|50\d(?:s|ing)|(?:was|were) out)\b/i
/** Planned work that is a part of the outage; # stands for its length. */
export const INSIDE =
  /of (?:which|that|it|this|those|these|them)\b|from (?:this|that|which)\b|thereof|\bincl|(?:first|last) #/i

/** Those whom an outage hits. */
export const AUDIENCE =
  /\b(?:users|customers|visitors|clients|people|requests|reqs|traffic|calls|errors?|5xx|impact|success)\b/i
export const RESPONSE =
  /\b(?:pag(?:e[dr])|alert\w*|detect\w*|notic\w+|ack\w*|declared|escalated|rolled back|restarted|found|latency|p\d\d|ttl|lag|timeout|(?:roll\w* ?back|restart|deploy|failover|fix|restore|meeting|call|investigation)(?: \w+)? (?:took|was|at|started|began))\b/i
export const METRIC = /\b(?:cpu|disk|mem(?:ory)?|heap|ram|utili[sz]\w+|usage|hit rate|pool|quota|load|latency)\b/i

const TAKES_OFF: ReadonlySet<string> = new Set(['minus', 'less', 'except', 'excluding', 'without'])
/** Whether the words between two lengths take the second off the first. */
export const takesOff = (gap: string): boolean => TAKES_OFF.has(gap.trim().toLowerCase())
