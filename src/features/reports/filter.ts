// Picks incidents by their fields (severity=SEV1, lead=Tom), length, words or what their review lacks, and says what that may have missed.

import { type Args, type Option, optional } from '../../core/option.ts'
import { compact } from '../../core/reply.ts'
import { hasMention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText, withArticle } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { keywords } from '../../lib/search/terms.ts'
import {
  FIELD_NAMES,
  type FieldKind,
  type FieldName,
  fieldFact,
  INCIDENT_FIELDS,
  mapFields,
} from '../../store/incident-fields.ts'
import type { Ms } from '../../store/schema.ts'
import type { ValueKind } from '../../values/kind.ts'
import { yesOrNo } from '../../values/simple-kinds.ts'
import { isSamePerson, owner } from '../incidents/actions/parse/action.ts'
import { CAUSES } from '../record/entry-kinds.ts'
import { isOpen, isRunning } from '../record/size.ts'
import { hasFinalLength, lengthSeen } from './figures.ts'
import {
  alternatives,
  GAPS,
  type Gap,
  gap,
  type LengthBound,
  lengthBound,
  POSTMORTEM,
  severities,
  type Topic,
  topic,
} from './filter-options.ts'
import { isCounted, type Listed, textsOf } from './rows.ts'
import { namesText } from './scope.ts'

/** Null for an incident without one. */
type Value = string | null

interface FieldFilter {
  /** What was asked for, as the JSON has it. */
  readonly wanted: string | string[] | undefined
  /** Such as "with severity SEV1" or "without a lead". */
  readonly text: string
  admits(value: Value): boolean
  /** Sentences on what it may have missed, given the values of all incidents. */
  remarks(values: readonly Value[]): string[]
}

/** Asks for the incidents without a value. */
const NO_VALUE = 'none'

const pluralOf = (name: FieldName): string => INCIDENT_FIELDS[name].plural ?? `${name}s`
const distinct = (values: readonly Value[]): string[] => [...new Set(compact(values))]

const lackingText = (count: number, what: string): string =>
  count > 0 ? `${plural(count, 'has', 'have')} no ${what}.` : ''

const countEmpty = (values: readonly Value[]): number => values.filter((value) => !value).length

function anyOfFilter(name: FieldName, wanted: readonly string[]): FieldFilter {
  const admits = (value: Value): boolean =>
    wanted.some((each) => each.toLowerCase() === (value ?? NO_VALUE).toLowerCase())
  return {
    wanted: [...wanted],
    text: wanted.join() === NO_VALUE ? `without ${withArticle(name)}` : `with ${name} ${listText(wanted, 'or')}`,
    admits,
    remarks(values) {
      const used = distinct(values).sort()
      const isUnused = used.length > 0 && !values.some(admits)
      return compact([
        isUnused && `The ${pluralOf(name)} in use are ${namesText(used)}.`,
        !wanted.includes(NO_VALUE) && lackingText(countEmpty(values), name),
      ])
    },
  }
}

/** Picks the incidents that have a person in a field, or nobody if `wanted` is empty. */
function personFilter(name: FieldName, wanted: string): FieldFilter {
  const admits = (value: Value): boolean => isSamePerson(value ?? '', wanted)
  if (wanted === '') return { wanted: undefined, text: `without ${withArticle(name)}`, admits, remarks: () => [] }
  return {
    wanted,
    text: INCIDENT_FIELDS[name].prefix ? fieldFact(name, wanted) : `with ${name} ${wanted}`,
    admits,
    remarks(values) {
      const people = distinct(values)
      // A typed name can't be matched with a mention, so the asker gets to see who else there is.
      const mayMiss = !values.some(admits) || people.some((each) => hasMention(each) !== hasMention(wanted))
      return compact([
        mayMiss && people.length > 0 && `The ${pluralOf(name)} on record are ${namesText(people)}.`,
        lackingText(countEmpty(values), name),
      ])
    },
  }
}

const asFilter = <T>(kind: ValueKind<T>, toFilter: (wanted: T) => FieldFilter): ValueKind<FieldFilter> => ({
  ...kind,
  read: (text, context) => toFilter(kind.read(text, context)),
})

const FILTER_KINDS: Readonly<Record<FieldKind, (name: FieldName) => ValueKind<FieldFilter>>> = {
  words: (name) => asFilter({ ...alternatives, name }, (wanted) => anyOfFilter(name, wanted)),
  severity: (name) => asFilter(severities, (wanted) => anyOfFilter(name, wanted)),
  person: (name) => asFilter(owner, (wanted) => personFilter(name, wanted)),
}

const FIELD_FILTERS: Record<FieldName, Option<FieldFilter | undefined>> = mapFields(
  (name, { kind, aboutFilter = `Only those with this ${name}` }) => optional(FILTER_KINDS[kind](name), aboutFilter),
)

export const FILTERS = {
  ...FIELD_FILTERS,
  about: optional(topic, 'Only those whose title, cause or note has this'),
  missing: optional({ ...gap, example: '/slo incidents missing=cause' }, 'Only those whose review lacks this'),
  running: optional(yesOrNo, 'Whether they still run'),
  length: optional(lengthBound, 'A bound: over 30m'),
}
export type Filter = Args<typeof FILTERS>

export const reviewLacks = (row: Listed, missing: Gap): boolean =>
  !row.isHidden &&
  isCounted(row) &&
  textsOf(row, GAPS[missing].kinds).length === 0 &&
  !row.elsewhere.some(({ kind }) => GAPS[missing].kinds.some((each) => each === kind))

const explanations = (row: Listed): string[] => compact([...textsOf(row, CAUSES), row.incident.note])

function isAbout(row: Listed, { choices }: Topic): boolean {
  const words = new Set([...textsOf(row, ['title']), ...explanations(row)].flatMap(keywords))
  return choices.some((wanted) => wanted.every((word) => words.has(word)))
}

/** Whether a row's length fits a bound, or may: an unconfirmed outage may have been longer than people saw. */
function mayHaveLength(row: Listed, { admits, now }: LengthBound): boolean {
  const mayBeLonger = !row.incident.isLogged && !hasFinalLength(row.incident)
  return admits(lengthSeen(row, now)) || (mayBeLonger && admits(Infinity))
}

/** Whether a row passes a filter. An owed postmortem depends on more than a row, so the listing checks that itself. */
export function passesFilter(row: Listed, filter: Filter, now: Ms): boolean {
  const { about, missing, running, length } = filter
  if (length && !mayHaveLength(row, length)) return false
  if (running && isRunning(row.incident, now) !== (running === 'yes')) return false
  if (FIELD_NAMES.some((name) => filter[name] && !filter[name].admits(row.incident[name]))) return false
  if (missing && missing !== POSTMORTEM && !reviewLacks(row, missing)) return false
  return !about || isAbout(row, about)
}

/** Such as "with severity SEV1 and without a cause". Empty if there's no filter. */
export function filterText(filter: Filter): string {
  const { about, missing, running, length } = filter
  const phrases = [
    running === 'yes' && 'still running',
    running === 'no' && 'that ended',
    length && `lasting ${length.text}`,
    ...FIELD_NAMES.map((name) => filter[name]?.text),
    about && `with ${quoted(about.text)} in the title, cause or note`,
    missing && (missing === POSTMORTEM ? 'without a postmortem' : GAPS[missing].phrase),
  ]
  return listText(compact(phrases))
}

/** Sentences on the incidents that the filter couldn't judge. */
export function unjudgedTexts(all: readonly Listed[], filter: Filter, now: Ms): string[] {
  const { about, running } = filter
  const withoutEnd = running
    ? all.filter(({ incident }) => incident.phases.some(isOpen) && !isRunning(incident, now))
    : []
  const unexplained = about ? all.filter((row) => !row.isHidden && explanations(row).length === 0) : []
  return compact([
    ...FIELD_NAMES.flatMap((name) => filter[name]?.remarks(all.map(({ incident }) => incident[name]))),
    lackingText(withoutEnd.length, 'known end'),
    lackingText(unexplained.length, 'cause or note to search'),
  ])
}
