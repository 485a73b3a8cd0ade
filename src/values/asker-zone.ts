// Finds the asker's time zone: the one they type, the one they have set, or the one in their profile.
//
// It needs an IANA name. "CET" means several places or only half of the year, and "UTC+2" doesn't say when the clocks change, so a
// daily post would be an hour off for months.

import { quoted, Refusal } from '../lib/refusal.ts'
import { type Spot, spotOfMatch, type ValueContext, type ValueKind } from './kind.ts'
import { matchesOf } from './scan/patterns.ts'
import { zonesIn } from './stamps.ts'
import {
  ABBREVIATION,
  isCity,
  leadingPlace,
  REGION_ZONES,
  readOffset,
  UTC_OFFSET,
  withIanaName,
  zoneNamed,
  zoneNames,
  zonesUsing,
} from './time-zones.ts'
import type { Clock } from './types.ts'

/** An abbreviation or an offset in a text, in capitals or not. */
const SHORT_ZONE = new RegExp(
  String.raw`(?<![\p{L}\p{N}/_+-])(?:${UTC_OFFSET}|[+−-]\d{2}:?[0-5]\d|(?!z\b)${ABBREVIATION})(?![\p{L}\p{N}/_])`,
  'iu',
)

/** For an abbreviation ("CET") or an offset ("UTC+2"): which of the two it is, and the zones that it may mean. */
function shortZone(text: string): { what: string; likely: readonly string[] } | undefined {
  const users = zonesUsing(text)
  if (users.length > 0) return { what: 'an abbreviation', likely: users }
  const offset = readOffset(text)
  if (offset === undefined) return undefined
  return { what: 'an offset', likely: [...citiesAt(offset), zoneNamed(withIanaName(offset)) ?? []].flat() }
}

/** Winter and summer, in the north. */
const SEASONS = ['2026-01-15T12:00Z', '2026-07-15T12:00Z']

/** A city of our table that is at this offset in winter, and one in summer. */
const citiesAt = (offset: string): readonly string[] => [
  ...new Set(
    SEASONS.flatMap(
      (at) => REGION_ZONES.find((zone) => Temporal.Instant.from(at).toZonedDateTimeISO(zone).offset === offset) ?? [],
    ),
  ),
]

/** "Stop assuming UTC" names the wrong zone. */
const DISOWNED =
  /\b(?:don['’]?t|do not|never|his|her|their|logs?|servers?)\b|\w['’]s (?:time ?)?zone|(?:\b(?:not|stop|instead of|no longer|why|am i|is my)|n['’]t)(?: \S+){0,3} $/i

const fullNames = (text: string): Spot[] =>
  matchesOf(text, /(?<![\p{L}/_])(?:UTC|GMT|[A-Z]\p{L}+(?:\/[A-Z][\p{L}\p{N}_+-]+){1,2})(?![\p{L}/]|\s?[+−-]\d)/gu)
    .filter(({ 0: name, index }) => zoneNamed(name) !== undefined && !DISOWNED.test(text.slice(0, index)))
    .flatMap((each) => spotOfMatch(each))

/** Whatever follows "set my zone to": a city, an offset, or something to refuse. */
const OWN_ZONE =
  /(?<=(?:\bmy|^set|^change) (?:(?:time ?)?zone|tz)(?: (to|is)(?: now)?|:) )(?!not |now )[^\s,.?!]+(?: [^\s,.?!]+){0,2}?(?=(?: time)?(?: please| now)?(?:[,.?!]|$))/iu

const namedZone: ValueKind<string> = {
  name: 'zone',
  expects: 'a time zone such as Europe/Berlin',
  example: '/nines zone Europe/Berlin',
  takesWords: true,
  read(text) {
    const found = zoneNamed(text)
    if (found !== undefined) return found
    const short = shortZone(text)
    if (short)
      throw new Refusal(
        'unknown-zone',
        `${quoted(text)} is ${short.what}, so I can't tell when your clocks change. I need the name of a zone, such as ${short.likely[0] ?? 'Europe/Berlin'}.`,
        `/nines zone ${short.likely[0] ?? 'Europe/Berlin'}`,
        short.likely,
      )
    const near = matchingZones(text)[0]
    throw new Refusal(
      'unknown-zone',
      `I don't know the time zone ${quoted(text)}. I need a continent and a city.`,
      `/nines zone ${near ?? 'Europe/Berlin'}`,
    )
  },
  suggest: (typed) =>
    matchingZones(typed)
      .slice(0, 25)
      .map((name) => ({ label: name, value: name })),
}

export const zone: ValueKind<string> = {
  ...namedZone,
  rest: true,
  spot({ text }) {
    const full = fullNames(text)
    // In "Berlin time please, nobody thinks in UTC", only the zone that isn't wanted has a full name.
    if (/\bquiz/i.test(text) || (full[0] && zonesIn(text)[1])) return []
    const zoneMatch = OWN_ZONE.exec(text)
    if (full.length > 0 || !zoneMatch) return full
    const { 0: name, 1: verb, index } = zoneMatch
    // "My zone is wrong" names none.
    const isMeant = verb === 'to' || /^\p{Lu}/u.test(name) || zoneNamed(name) || shortZone(name)
    return isMeant && !DISOWNED.test(text.slice(0, index)) ? spotOfMatch(zoneMatch) : []
  },
}

const WORD = /(?<![\p{L}\p{N}/_=-])\p{L}{2,}(?:[/_-]\p{L}+)*(?![\p{L}/=])/gu
const NAME = /(?<![\p{L}\p{N}/_=-])[A-Z]\p{L}+(?:[/_-]\p{L}+)*(?![\p{L}/=])/gu

/** The same where it need not be all that is left of a line: names of cities are found too, on a line in small letters. */
export const zoneBeside: ValueKind<string> = {
  ...namedZone,
  example: '/quiz daily 09:00 Europe/Berlin weekdays',
  likely: ['Europe/Berlin', 'Europe/London', 'America/New_York', 'UTC'],
  spot({ text, origin }) {
    const [full] = fullNames(text)
    if (full) return [full]
    const short = SHORT_ZONE.exec(text)
    if (short && /\d/.test(short[0])) return spotOfMatch(short)
    // Christmas and Easter are islands too.
    const words = matchesOf(text, origin === 'line' ? WORD : NAME).filter(
      ([word]) => !/^(?:christmas|easter)$/i.test(word),
    )
    for (const [at, match] of words.entries()) {
      const { 0: word, index } = match
      const next = words[at + 1]
      // On a line, the "time" of "Berlin time" would be left as a topic.
      const place = origin === 'line' ? leadingPlace(` ${text.slice(index)}`) : undefined
      if (place?.isSure) return [{ from: index, to: index + place.length - 1, text: place.zone }]
      const two = next ? text.slice(index, next.index + next[0].length) : ''
      if (/^\S+[ _]\S+$/.test(two) && isCity(two)) return [{ from: index, to: index + two.length, text: two }]
      // What looks like a zone and is none is said to be none.
      if (isCity(word) || (word.includes('/') && (/^[A-Z]/.test(word) || zoneNamed(word)))) return spotOfMatch(match)
    }
    // In plain words small letters may be any word.
    return origin === 'line' || short?.[0] === short?.[0].toUpperCase() ? spotOfMatch(short) : []
  },
}

/** Zones that have the typed text in them, those with a city that begins so first. */
function matchingZones(typed: string): string[] {
  const low = typed.trim().replaceAll(' ', '_').toLowerCase()
  const holds = zoneNames().filter((name) => name.toLowerCase().includes(low))
  const begins = (name: string): number => (`/${name.toLowerCase()}`.includes(`/${low}`) ? 0 : 1)
  return holds.sort((a, b) => begins(a) - begins(b))
}

/** Whose clock a time without a zone is read by, and when it is. */
export async function clockOf(context: ValueContext): Promise<Clock> {
  const { now } = context.asker
  const stated = context.thread.subject?.zone
  if (stated !== undefined) return { now, zone: stated, isOfThread: true }
  const zone = await context.zones.get()
  return zone === undefined ? { now, zone: 'UTC', isAssumed: true } : { now, zone }
}
