// Reads an alert: first whether it's firing or resolved, and only then its times, its impact and its title.

import { unlessRefused } from '../lib/refusal.ts'
import type { Ms } from '../store/schema.ts'
import { todayOf } from './day.ts'
import { readOutages } from './outage/options.ts'
import { DAY_MS, dateTimeText, lengthAsTyped, readRange, readTime } from './time.ts'
import type { Clock, ScannedValue } from './types.ts'
import { isShare, isTimed, valuesIn } from './values.ts'

const STATE =
  /(?<resolved>(?<!\bnot (?:yet )?|\bauto-?|be )\b(?:resolved|recovered|recovery(?=\W*(?:$|[:\]*])| \w+ alert)|closed|cleared|back (?:up|online|to normal)|is (?:now )?(?:back|up(?! \d| to| by))|(?:up|healthy) again|no longer (?:firing|active))\b|(?:^\W*|\[|(?:state|status)\W+)(?:ok|up)\b(?! to|,)|✅|🟢|:white_check_mark:)|\b(?:firing|triggered|alerting|alarm|acknowledged|(?:is|now|went) (?:still )?down)\b|(?:^\W*|\[)(?:problem|down(?! for| \d| from)|warn\w*|critical|no data|investigating|identified|monitoring)\b|🔴|🚨|:red_circle:/im
const STATUS_FIELD = /^\W*(?:status|state)\W.*$/im

type State = 'firing' | 'resolved' | undefined

/** A status field decides, or else the first word for a state, since a resolved alert goes on to say what had fired. */
export function stateOfAlert(text: string): State {
  const match = STATE.exec(STATUS_FIELD.exec(text)?.[0] ?? '') ?? STATE.exec(text)
  if (!match) return undefined
  return match.groups?.resolved ? 'resolved' : 'firing'
}

/** "[FIRING:2, RESOLVED:1]", "Resolved - ", or the name of the label that holds the title. */
const BEFORE_TITLE =
  /^\W*(?:(?:firing|resolved|triggered|recovered|alerting)(?::\d[^\]]{0,20})?(?:[\]:]| [-–]|$)|alertname ?[=:])/i

/** The first line that says more than the state. */
export const titleOfAlert = (text: string): string =>
  text
    .split('\n')
    .map((line) => line.replaceAll('*', '').trim().replace(BEFORE_TITLE, '').trim())
    .find((line) => /\p{L}/u.test(line) && !/^(?:value|labels|annotations):/i.test(line)) ?? ''

/** What stands before the length of the outage itself. Any other length in an alert is a window or a timeout. */
const LASTED =
  /\b(?:(?:down|open|offline|unavailable) for|duration|length|downtime|lasted|after|resolved in)[\s:=*]*$/i
const ENDED_AT = /\b(?:resolved|recovered|ended|ends|end time|closed|back|up)(?:\W*(?:at|since))?\W*$/i
const STARTED_AT = /\b(?:start\w*|since|began|triggered|fired|created|opened|down|from)(?:\W*(?:at|time))?\W*$/i

/**
 * A tool's own timestamp, without a zone. It's in the tool's zone and not the asker's, and its day may be written in any order.
 * The time of the message says the same more reliably.
 */
const isToolsStamp = ({ kind, text, parts }: ScannedValue, before: string): boolean =>
  kind === 'time' && /\d:\d\d:\d\d/.test(text) && !parts?.zone && !STARTED_AT.test(before)

export const localText = (at: Ms, zone: string): string =>
  `${dateTimeText(at - (at % 60_000), zone)}${zone === 'UTC' ? ' UTC' : ''}`

/** When a resolved alert says that it ended, or else when it was sent. */
export function endOfAlert(text: string, sent: Clock): Ms {
  const end = valuesIn(text).find(
    ({ kind, from }) => kind === 'range' || (kind === 'time' && ENDED_AT.test(text.slice(0, from))),
  )
  const at =
    end &&
    unlessRefused(() =>
      end.kind === 'range' ? readRange(end.parts ?? {}, sent).to : readTime(end.parts ?? {}, sent),
    )
  return at ?? sent.now.epochMilliseconds
}

/** What stands before a value of the alert's rule: "> 5%", "threshold: 5%", "over the last 10m", "[5m]". */
const OF_THE_RULE =
  /(?:[>≥<[]=?|\b(?:threshold|above|exceeds?|than|last|past|over|every|window|slo|target|latency|timeout(?: of)?|p\d\d))[\s:=*_]*$|(?:[>≥]=?|above|over) ?[\d.]+ ?%? for $/i

/** An earlier start is more likely a misread date. */
const LONGEST_FIRING_MS = 14 * DAY_MS

/** When an alert's outage was, as somebody would type it: "since 2026-11-20 14:02". Empty if none of its times makes sense. */
export function timeOfAlert(text: string, sent: Clock): string {
  const state = stateOfAlert(text)
  const values = valuesIn(text).filter((value) => isOutageTime(value, text.slice(0, value.from), state))
  const [day] = textsOfKind(values, 'day')
  for (const words of possibleTimes(text, values, state)) {
    if (!words) continue
    const when = day === undefined || words === 'since now' ? words : `${day}, ${words}`
    const time = unlessRefused(() => resolveTime(when, state, sent))
    if (time !== undefined) return time
  }
  return ''
}

/** Whether a value may say when or how long it was down, unlike the window of the alert's rule or the tool's own timestamp. */
function isOutageTime(value: ScannedValue, before: string, state: State): boolean {
  // In an alert with a state, a length only counts once it's resolved, and after words such as "down for" or "duration".
  if (state && value.kind === 'length') return state === 'resolved' && LASTED.test(before)
  if (value.kind === 'length' && /\bin $/i.test(before)) return false
  // An alert that is still firing hasn't ended, whatever its "ends at" says.
  if (state === 'firing' && value.kind === 'time' && ENDED_AT.test(before)) return false
  if (state === 'firing' && isToolsStamp(value, before)) return false
  return (isTimed(value) || value.kind === 'day') && !(value.value < 1) && !OF_THE_RULE.test(before)
}

const textsOfKind = (values: readonly ScannedValue[], kind: ScannedValue['kind']): string[] => [
  ...new Set(values.filter((each) => each.kind === kind).map((each) => each.text)),
]

/** The ways to put an alert's times and length together, in words that `readOutages` takes. The fullest comes first. */
function possibleTimes(text: string, values: readonly ScannedValue[], state: State): (string | undefined)[] {
  const [range] = textsOfKind(values, 'range')
  const [first, second] = textsOfKind(values, 'time')
  const [length] = textsOfKind(values, 'length')
  if (state === 'firing') return [range, `since ${first ?? 'now'}`, 'since now']
  if (first === undefined) return state ? [range, length && `for ${length} until now`] : [range, length, 'since now']
  const lead = text.slice(0, text.indexOf(first))
  // A resolved alert's only time is its end, unless a word such as "started" stands before it.
  const isFirstTheEnd = ENDED_AT.test(lead) || (state === 'resolved' && !second && !STARTED_AT.test(lead))
  if (isFirstTheEnd) return [range, second && `${second} until ${first}`, length && `for ${length} until ${first}`]
  const openEnded = state ? `${first} until now` : `since ${first}`
  return [range, second && `${first} until ${second}`, length && `${length} from ${first}`, openEnded]
}

/** Writes an outage's time out with its date. Undefined if it can't be the alert's. Throws a Refusal if it can't be read. */
function resolveTime(when: string, state: State, sent: Clock): string | undefined {
  const [{ from, seconds, running, day = todayOf(sent).toString() } = { seconds: 0 }] = readOutages(when, sent)
  if (from === undefined) return `${day} for ${lengthAsTyped(seconds)}`
  if (!running && seconds <= 0) return undefined
  if (state === 'firing' && sent.now.epochMilliseconds - from > LONGEST_FIRING_MS) return undefined
  const start = localText(from, sent.zone)
  return running ? `since ${start}` : `${start} for ${lengthAsTyped(Math.round(seconds))}`
}

/** What follows a share in "30% of requests", and what comes before it in "error rate: 30%". */
const OF_USERS = /^ (?:of (?:\S+ ){0,2}?)?(?:users|customers|requests|traffic|error(?! budget)|fail|5xx)/i
const ERROR_RATE =
  /\b(?:errors?|5xx|fail\w+|impact|affected)[ _]?(?:rate|ratio|users)?(?: is| at| of| was)?[\s:=*]*$/i

function isShareOfUsers(value: ScannedValue, text: string): boolean {
  const before = text.slice(0, value.from)
  if (!isShare(value) || OF_THE_RULE.test(before)) return false
  if (OF_USERS.test(text.slice(value.to))) return true
  // "A third of users" has its noun inside the value.
  return value.kind === 'part' ? /users|customers|traffic|requests/.test(value.text) : ERROR_RATE.test(before)
}

/** A percentage of users or of errors; "disk 95% full" is neither. */
export const impactOfAlert = (text: string): string | undefined =>
  valuesIn(text).find((value) => isShareOfUsers(value, text))?.text

/** "Service: billing", "[billing] [Down]", "billing is down", "Monitor is DOWN: billing". */
export const NAMES_A_SERVICE =
  /^\[[\w .-]+\] \[|^[a-z][\w.-]+(?<!^it|^site|^everything|^prod) is (?:down|up|back)\b|\bis (?:DOWN|UP): \w|\b(?:service|job|app)\*{0,2} ?[:=]|\b[Ss]ervice:|\bservice \S+ is\b|^\W*(?:FIRING|RESOLVED)\S* [A-Z]\w+[A-Z]\w+ \(?\w/
