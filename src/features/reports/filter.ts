// Picks incidents by their fields, length, words or what their review lacks, and says what that may have missed.

import { type Args, optional } from '../../core/option.ts'
import { compact } from '../../core/reply.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted } from '../../lib/refusal.ts'
import { keywords } from '../../lib/search/keywords.ts'
import { FIELD_NAMES } from '../../store/incident-fields.ts'
import type { Ms } from '../../store/schema.ts'
import { yesOrNo } from '../../values/choice.ts'
import { CAUSES } from '../record/entry-kinds.ts'
import { isOpen, isRunning } from '../record/size.ts'
import { FIELD_FILTERS, lackingText } from './field-filters.ts'
import { hasFinalLength, lengthSeen } from './figures.ts'
import { type LengthBound, lengthBound, type Topic, topic } from './filter-options.ts'
import { GAPS, type Gap, gap, POSTMORTEM } from './gaps.ts'
import { isCounted, type Listed, textsOf } from './rows.ts'

export const FILTERS = {
  ...FIELD_FILTERS,
  about: optional(topic, 'Only those whose title, cause or note has this'),
  missing: optional({ ...gap, example: '/slo incidents missing=cause' }, 'Only those whose review lacks this'),
  running: optional(yesOrNo, 'Whether they still run'),
  length: optional(lengthBound, 'A bound: over 30m'),
}
export type Filter = Args<typeof FILTERS>

export const lacks = (row: Listed, missing: Gap): boolean =>
  !row.isHidden &&
  isCounted(row) &&
  textsOf(row, GAPS[missing].kinds).length === 0 &&
  !row.elsewhere.some(({ kind }) => GAPS[missing].kinds.some((each) => each === kind))

const explanations = (row: Listed): string[] => compact([...textsOf(row, CAUSES), row.incident.note])

function isAbout(row: Listed, { choices }: Topic): boolean {
  const words = new Set([...textsOf(row, ['title']), ...explanations(row)].flatMap(keywords))
  return choices.some((wanted) => wanted.every((word) => words.has(word)))
}

/** An unconfirmed outage may have been longer than people saw. */
function mayHaveLength(row: Listed, { admits, now }: LengthBound): boolean {
  const mayBeLonger = !row.incident.isLogged && !hasFinalLength(row.incident)
  return admits(lengthSeen(row, now)) || (mayBeLonger && admits(Infinity))
}

/** What's owed depends on more than a row, so the listing picks that itself. */
export const passes = (row: Listed, { about, missing, running, length, ...fields }: Filter, now: Ms): boolean =>
  (!length || mayHaveLength(row, length)) &&
  (!running || isRunning(row.incident, now) === (running === 'yes')) &&
  FIELD_NAMES.every((name) => fields[name]?.admits(row.incident[name]) ?? true) &&
  (!missing || missing === POSTMORTEM || lacks(row, missing)) &&
  (!about || isAbout(row, about))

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
  const quiet = running ? all.filter(({ incident }) => incident.phases.some(isOpen) && !isRunning(incident, now)) : []
  const unexplained = about ? all.filter((row) => !row.isHidden && explanations(row).length === 0) : []
  return compact([
    ...FIELD_NAMES.flatMap((name) => filter[name]?.remarks(all.map(({ incident }) => incident[name]))),
    lackingText(quiet.length, 'known end'),
    lackingText(unexplained.length, 'cause or note to search'),
  ])
}
