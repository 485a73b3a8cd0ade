// Reads the phases that a model has written, and puts "unknown" in place of each value that is unreadable, can't be true or that nobody gave.

import { checkTimes, LEEWAY_MS } from '../../../features/record/phases.ts'
import { impactRatio, LATE_MS, lacksLength, lengthOf, spellOf } from '../../../features/record/size.ts'
import { ratio, toNumber } from '../../../lib/math/rational.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import type { Phase } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { clockTimesOf, typedSecondsOf, valuesInMessage } from '../../../values/messages.ts'
import { dateOf, MINUTE_MS } from '../../../values/time.ts'
import type { Clock } from '../../../values/types.ts'
import { isShare } from '../../../values/values.ts'
import { sharesIn, statedShares, withExactFractions } from '../../check/common-figures.ts'
import { findExactly } from '../../check/said.ts'
import { backingOf, hasQuotient, isSameValue, isTypedIn, LONGEST_SCANNED, mayBeThatOld, valuesOf } from './backing.ts'
import type { MessageItem, ReadOutage, Value } from './items.ts'
import type { Material } from './material.ts'
import { effectiveAt } from './message-items.ts'
import {
  inUsualSpelling,
  isUnstated,
  parseEnd,
  parsePercent,
  parsePhases,
  parseStart,
  parseTime,
  percentOf,
  printPhase,
  sidesOf,
  UNKNOWN,
  type WrittenPhase,
} from './phases.ts'

/** In the order of their quotes. */
const FIELDS = ['start', 'end', 'share'] as const
type Field = (typeof FIELDS)[number]

/** A value's words are short, and a long quote could hide anything. */
const LONGEST_QUOTE = 120
/** "Just under half" may be this far from a half, relative to it. */
const HEDGE = 0.2

/** The words that the model quotes for a field, from "start | end | share". A quote without bars is the impact's. */
function quoteOf({ said = '' }: WrittenPhase, field: Field): string {
  const parts = said.split('|').map((each) => each.trim())
  return (parts.length === 1 ? ['', '', ...parts] : parts)[FIELDS.indexOf(field)] ?? ''
}

/** Whether a quote has a time, a length or an impact that the scanner can read, other than this value. It would have backed this one already. */
function hasOtherValue(quote: string, { kind, amount }: Value): boolean {
  const values = valuesInMessage(quote)
  if (values.some((value) => clockTimesOf(value)[0] ?? typedSecondsOf(value))) return true
  if (!values.some(isShare)) return false
  const [impact = 0] = sharesIn(quote)
  return kind !== 'share' || Math.abs(amount / 100 - impact) > HEDGE * impact
}

/**
 * Whether a member has written the words that the model quotes for a value, as "nothing goes through" for 100%.
 * A quote for a field with two figures backs neither, since the model has made those up.
 */
function isQuoted(phase: WrittenPhase, field: Field, value: Value, sources: readonly MessageItem[]): boolean {
  const quote = quoteOf(phase, field)
  const hasTwoFigures = /\d.*\.\.\d/.test(phase[field])
  if (quote === '' || quote.length > LONGEST_QUOTE || hasTwoFigures || hasOtherValue(quote, value)) return false
  return sources.some(({ ownWords }) => ownWords && findExactly(quote, ownWords))
}

/** What one outage's values are checked against. */
export interface Evidence {
  readonly material: Material
  readonly sources: readonly MessageItem[]
  /** The record's outage with that id. */
  readonly known: ReadOutage | undefined
  /** Notes what to tell the model when it's asked once more. */
  complain(sentence: string): void
}

type Checking = Evidence & { isBacked(value: Value): boolean }

/** When each message that reports the outage was written, in whole minutes as the model sees them. */
const reportedAt = ({ sources }: Evidence): Ms[] =>
  sources.flatMap((message) => (message.isToNines ? [] : effectiveAt(message) - (effectiveAt(message) % MINUTE_MS)))

/** Whether any of the phases ends after now, as announced maintenance does. */
export function isStillToCome(written: readonly WrittenPhase[], clock: Clock): boolean {
  return written.map(inUsualSpelling).some(({ start, end }) => {
    const from = unlessRefused(() => parseStart(start, clock))?.at ?? 0
    const { at = from, length = 0 } = unlessRefused(() => parseEnd(end, clock)) ?? {}
    return at + length > clock.now.epochMilliseconds
  })
}

/** The scanner doesn't read "ein Drittel", but nobody says 33% in words. */
const THIRDS = [ratio(1, 3), ratio(2, 3)]

/** Undoes the model's rounding of a fraction that people have stated, now or for the record. */
function withExactImpact(phase: WrittenPhase, { sources, known }: Evidence): WrittenPhase {
  const recorded = (known?.phases ?? []).flatMap(({ share }) => (share ? impactRatio(share.value) : []))
  const typed = sources.flatMap(({ text }) => statedShares(text.slice(0, LONGEST_SCANNED)))
  const stated = [...typed, ...recorded, ...(phase.said ? THIRDS : [])]
  return { ...phase, share: withExactFractions(phase.share, stated, (fraction) => `${100 * toNumber(fraction)}%`) }
}

/** Makes a phase as long as a typed range allows, as in "from 8:00 or 8:10". It drops an all-clear at a time when nobody wrote. */
function withWidestTimes(phase: WrittenPhase, { material: { clock }, sources, isBacked }: Checking): WrittenPhase {
  const [earliest] = sidesOf(phase.start)
  const [lastSign, allClear] = sidesOf(phase.end)
  const from = parseTime(earliest, clock)
  const to = parseTime(allClear, clock)
  const start = from && isTypedIn(from, sources, clock) ? earliest : phase.start
  if (!to || lastSign === allClear) return { ...phase, start }
  if (isTypedIn(to, sources, clock)) return { ...phase, start, end: allClear }
  return { ...phase, start, end: isBacked({ kind: 'time', amount: to }) ? phase.end : `${lastSign}..${UNKNOWN}` }
}

/** The value that a field counts by. Undefined if it has none, and throws a Refusal if it can't be read. */
function valueIn(field: Field, written: string, clock: Clock): Value | undefined {
  if (field === 'share') {
    const percent = parsePercent(written, clock)
    return percent ? { kind: 'share', amount: percent } : undefined
  }
  if (field === 'start') {
    const { at, kind } = parseStart(written, clock)
    return kind === 'day' ? undefined : { kind: 'time', amount: at }
  }
  const { length, at, allClear } = parseEnd(written, clock)
  if (length) return { kind: 'length', amount: length }
  const isClearedSoon = at && allClear && allClear - at <= LATE_MS
  const amount = isClearedSoon ? allClear : at
  return amount ? { kind: 'time', amount } : undefined
}

/** The values that only pass because the model quotes a member's words for them. */
function valuesInWords(phase: WrittenPhase, { sources, material }: Evidence): Value[] {
  return FIELDS.flatMap((field) => {
    const value = unlessRefused(() => valueIn(field, phase[field], material.clock))
    return value && isQuoted(phase, field, value, sources) ? value : []
  })
}

/** What to tell the model about a time that can't be true. Undefined if it can. */
function timeFault(at: Ms, { material, sources, known }: Evidence): string | undefined {
  const { clock, items } = material
  if (at > clock.now.epochMilliseconds + LEEWAY_MS) return "It's in the future, so check its day and its zone."
  return mayBeThatOld(at, sources, items, known, clock) ? undefined : 'No message names that date.'
}

function startFault(start: string, evidence: Evidence): string | undefined {
  const parsed = unlessRefused(() => parseStart(start, evidence.material.clock))
  return parsed ? timeFault(parsed.at, evidence) : 'Give "YYYY-MM-DD HH:MM" or a day.'
}

function endFault(end: string, evidence: Evidence): string | undefined {
  const parsed = unlessRefused(() => parseEnd(end, evidence.material.clock))
  if (!parsed) return 'Give a past "YYYY-MM-DD HH:MM" or a length.'
  return parsed.at === undefined ? undefined : timeFault(parsed.at, evidence)
}

function impactFault(impact: string, { material }: Evidence): string | undefined {
  const isReadable = isUnstated(impact) || unlessRefused(() => parsePercent(impact, material.clock)) !== undefined
  return isReadable ? undefined : 'Give it in percent, as "30%".'
}

const FAULTS = { start: startFault, end: endFault, share: impactFault }
const NOT_GIVEN =
  'No message in "from" has it. Name that message, quote its words in "said", or give what people saw.'

/** Whether a value would only make a known phase smaller. */
function isInside(known: Phase, { kind, amount }: Value): boolean {
  if (kind === 'share') return known.share !== null && amount <= percentOf(known.share)
  if (kind === 'length') return amount <= lengthOf([spellOf(known)])
  return known.kind === 'timed' && known.start <= amount && amount <= known.end
}

/** The field as it's written, or as the record has it if the model has made up less than that. Undefined if it can't be used. */
function usableField(
  field: Field,
  written: string,
  known: Phase | undefined,
  checking: Checking,
): string | undefined {
  const { material, sources, isBacked, complain } = checking
  const fault = FAULTS[field](written, checking)
  const value = fault ? undefined : valueIn(field, written, material.clock)
  if (!fault && (!value || isBacked(value) || hasQuotient(written, sources))) return written
  // An unknown impact counts as 100% anyway.
  if (written !== '100%') complain(`I can't use the ${field} ${JSON.stringify(written)}. ${fault ?? NOT_GIVEN}`)
  return known && value && isInside(known, value) ? printPhase(known, material.clock.zone)[field] : undefined
}

/** Makes the impacts unknown if they're all 0%, and tells the model. Such a phase is a pause, and an outage can't be all pauses. */
function withSomeImpact(phases: readonly WrittenPhase[], { material, complain }: Evidence): readonly WrittenPhase[] {
  if (phases.length === 0 || phases.some(({ share }) => parsePercent(share, material.clock) !== 0)) return phases
  complain('An outage has a share above 0%. Give "?" if nobody states it.')
  return phases.map((phase) => ({ ...phase, share: UNKNOWN }))
}

/** Parses the phases of one outage. Undefined if they can't have happened together, or lie in the future. */
function parseTogether(written: readonly WrittenPhase[], evidence: Evidence): Phase[] | undefined {
  const { clock } = evidence.material
  return unlessRefused(() => {
    const phases = parsePhases(written, Math.max(...reportedAt(evidence)), clock)
    checkTimes({ phases, counts: 'yes' }, clock.now.epochMilliseconds)
    return phases
  })
}

/** The fallback for phases that can't be used: one phase whose start is only a day. It keeps an end that isn't in doubt, and a sign that it goes on. */
function withoutStart(
  usable: readonly WrittenPhase[],
  written: readonly WrittenPhase[],
  evidence: Evidence,
): Phase[] {
  const { clock } = evidence.material
  const starts = written.flatMap(({ start }) => (startFault(start, evidence) ? [] : parseStart(start, clock).at))
  const day = `${dateOf(Math.min(...starts, ...reportedAt(evidence)), clock.zone)}`
  const { start, end = UNKNOWN, share = UNKNOWN } = usable.at(-1) ?? {}
  const isOnly = usable.length === 1
  const keepsEnd = (isOnly && start === UNKNOWN) || end.endsWith(UNKNOWN) || end.endsWith('running')
  const phase = { start: day, end: keepsEnd ? end : UNKNOWN, share: isOnly ? share : UNKNOWN }
  return parsePhases([phase], Math.max(...reportedAt(evidence)), clock)
}

/** The phases of the record that a finding repeats, as it does for another SLO that the same incident has hit. */
function repeatedIn(written: readonly WrittenPhase[], { outages, clock }: Material): Phase[] {
  return outages.flatMap(({ phases }) =>
    phases.filter((phase) => {
      const { start, end } = printPhase(phase, clock.zone)
      return written.some((writtenPhase) => writtenPhase.start === start && writtenPhase.end === end)
    }),
  )
}

/** Puts back the start that people stated earlier, which a model may drop when it's given a length, as in "it lasted 20 minutes". */
function withKnownStart(phases: readonly WrittenPhase[], { known, material: { clock } }: Evidence) {
  const [phase] = phases
  const old = known?.phases[0]
  const isOnlyPhase = phases.length === 1 && known?.phases.length === 1
  if (!phase || !isOnlyPhase || old?.kind !== 'timed' || old.lacksStart) return phases
  const { start } = printPhase(old, clock.zone)
  const hasLength = unlessRefused(() => parseEnd(phase.end, clock))?.length !== undefined
  const isDropped = isUnstated(phase.start) || [start.slice(0, 10), `${UNKNOWN}..${start}`].includes(phase.start)
  return hasLength && isDropped ? [{ ...phase, start }] : phases
}

/** Checks the model's phases against the messages, and always returns at least one. An outage that loses a time has no length, so no yes rests on it. */
export function readPhases(
  fromModel: readonly WrittenPhase[],
  evidence: Evidence,
): Pick<ReadOutage, 'phases' | 'inWords' | 'hasLostTime' | 'unchecked'> {
  const { sources, known, material, complain } = evidence
  const started = withKnownStart(fromModel.map(inUsualSpelling), evidence)
  const spelled = started.map((phase) => withExactImpact(phase, evidence))
  const inWords = spelled.flatMap((phase) => valuesInWords(phase, evidence))
  const isShown = backingOf(sources, valuesOf([...(known?.phases ?? []), ...repeatedIn(spelled, material)]), material)
  const isBacked = (value: Value): boolean => isShown(value) || inWords.some((stated) => isSameValue(stated, value))
  const checking = { ...evidence, isBacked }
  const written = spelled.map((phase) => withWidestTimes(phase, checking))
  const checked = written.map((phase, nth) =>
    FIELDS.map((field) => usableField(field, phase[field], known?.phases[nth], checking)),
  )
  // A field is undefined here if it has failed its check.
  const isTimeLost = checked.some(([start, end]) => start === undefined || end === undefined)
  const filled = checked.map(([start = UNKNOWN, end = UNKNOWN, share = UNKNOWN]) => ({ start, end, share }))
  const usable = withSomeImpact(filled, evidence)
  // The other phases' lengths would hide that one has none.
  const parsed = isTimeLost && usable.length > 1 ? undefined : parseTogether(usable, evidence)
  if (!parsed && !isTimeLost)
    complain('Give at least one phase. Each ends after its start, before the next one, and not after now.')
  const phases = parsed ?? withoutStart(usable, written, evidence)
  const hasLostTime = (isTimeLost || !parsed) && lacksLength({ phases })
  return { phases, inWords, hasLostTime, unchecked: hasLostTime ? parseTogether(written, evidence) : undefined }
}
