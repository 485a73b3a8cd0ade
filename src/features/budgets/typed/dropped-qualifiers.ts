// Refuses a typed calculation that has dropped words which change its figure. Words are dropped if the line makes the same call without them.

import { isDeepStrictEqual } from 'node:util'
import type { Call } from '../../../core/call.ts'
import { type Commands, findSubcommand } from '../../../core/command.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import { isLabel } from '../../../core/grammar/typos.ts'
import { quoted, Refusal, unlessRefused } from '../../../lib/refusal.ts'
import { words } from '../../../lib/search/words.ts'
import { doubtText } from '../../../values/outage/report.ts'
import { secondsOf } from '../../../values/scan/lengths.ts'
import { scan } from '../../../values/scan/scan.ts'
import { blankOut } from '../../../values/values.ts'
import { limitsIn, notDownIn, type Qualifier, repetitionsIn } from './qualifiers.ts'

interface Reader {
  readonly commands: Commands
  /** Reads the same command with other values. */
  readonly read: (values: string) => Candidate | undefined
}

const makesSameCall = (values: string, call: Call, read: Reader['read']): boolean =>
  isDeepStrictEqual(unlessRefused(() => read(values))?.call, call)

/** "43m per month" says nothing new if the window is 30 days. */
function isWindow({ text }: Qualifier, { raw: { window } }: Call): boolean {
  const unit = words(text).at(-1) ?? ''
  return window !== undefined && scan(window)[0]?.value === secondsOf(unit)
}

function droppedIn(values: string, call: Call, { read, commands }: Reader): Qualifier | undefined {
  const subcommand = findSubcommand(commands, call)
  const repetitions = repetitionsIn(values).filter(
    (each) => !isWindow(each, call) && !(subcommand && isLabel(each.text, subcommand)),
  )
  const without = (qualifier: Qualifier): string => blankOut(values, [qualifier]).replaceAll(/ +/g, ' ').trim()
  return [...limitsIn(values), ...repetitions].find((each) => makesSameCall(without(each), call, read))
}

/** The question back, if the call has no place for such words. */
export function askAboutQualifiers(values: string, call: Call, reader: Reader): Refusal | undefined {
  const downtime = (call.raw.outages ?? call.raw.downtime)?.split(';') ?? []
  const notDown = notDownIn(values).find(({ length }) => downtime.includes(length))
  if (notDown) {
    const question = `${doubtText([notDown.text])} How long was it down, and in what period?`
    const example = findSubcommand(reader.commands, call)?.example
    return new Refusal('mixed', question, example)
  }
  const dropped = droppedIn(values, call, reader)?.text
  if (dropped === undefined) return undefined
  const choices = [{ label: `Ignore ${quoted(dropped)}`, call }]
  return new Refusal('which', `${doubtText([dropped])} Which numbers should I use?`).offering(choices, { call })
}
