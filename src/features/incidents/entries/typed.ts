// Parses what people type to add or change an entry, such as "#2 cause: the disk filled up" and "action 1 done".

import { type Call, sloCall } from '../../../core/call.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { beginsWithOption } from '../../../core/grammar/subcommand-values.ts'
import { firstWord, type Label } from '../../../core/grammar/tokenize.ts'
import type { Options } from '../../../core/option.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { pointerIn } from '../../../values/pointer.ts'
import { kindOfLabel } from '../../record/entry-kinds.ts'
import { ACTION_OPTIONS } from '../fields.ts'
import { incidentFirst } from '../typed.ts'
import { entriesToKeep } from './parse/labels.ts'

const LINE = /^(?<line>.+?)(?: (?<to>done|open|drop)$|(?::| to|(?<=^timeline \d+)) (?<to>[\s\S]+))/i

export function readNote({ text }: UnnamedWords): Call {
  const { incident, rest } = incidentFirst(text)
  return sloCall('note', { incident, text: rest })
}

export function readEntryChange({ text }: UnnamedWords): Call {
  const { incident, rest } = incidentFirst(text)
  return sloCall('line', { incident, ...(LINE.exec(rest)?.groups ?? { line: rest }) })
}

/** Without its colon, any other label may ask for something, as "impact" and "timeline" do. */
const NEED_NO_COLON = ['action', 'todo', 'cause', 'fix', 'lesson']

/** The note that a line with a label stands for: "cause #2 the disk" is "#2 cause: the disk". */
export function labelledNote(line: string): string | undefined {
  const [word, after] = firstWord(line)
  const label = word.replace(/:$/, '')
  const { incident, rest } = incidentFirst(after)
  const isLabel = kindOfLabel(label) !== undefined && (label !== word || NEED_NO_COLON.includes(word))
  if (!isLabel || rest === '') return undefined
  return `${incident ? `#${incident} ` : ''}${label}: ${rest}`
}

/** For `Subcommand.isOption`. Only an action has an owner, so in "cause: the file had owner=root" that's no option. */
export const unlessOfOtherEntry =
  (options: Options) =>
  ({ name, from }: Label, values: string): false | undefined => {
    if (!(name in ACTION_OPTIONS) || beginsWithOption(values, options)) return undefined
    const isOtherEntry = entriesToKeep(values.slice(0, from)).some(
      ({ kind, isLoose }) => kind !== 'action' && !isLoose,
    )
    return isOtherEntry ? false : undefined
  }

/** One that names an incident, as in "add an action to #3: …", is a plain form. */
const LABEL = /^(?![^:]* \w+ #\d)[^:?\n]{2,40}:(?!\d)/

/** Only an action's label can name its incident, so "cause for Monday's outage: …" would go to the wrong one. */
function isForNamedOutage(text: string): boolean {
  const [label = ''] = text.split(':', 1)
  const [first] = entriesToKeep(text)
  return first?.kind !== 'action' && pointerIn(label).incident !== undefined
}

/** Recognises a message that is nothing but labelled lines, such as "cause: the disk filled up". */
export function readLabelledLines(text: string): Candidate | undefined {
  if (isForNamedOutage(text)) return undefined
  const isLabelled = LABEL.test(text) && !text.endsWith('?') && entriesToKeep(text).length > 0
  return isLabelled ? { call: sloCall('note', { text }) } : undefined
}
