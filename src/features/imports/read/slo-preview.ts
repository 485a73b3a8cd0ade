// Picks the SLOs of a file that can be saved, and shows which of them would be added or changed.

import { type Block, bold, compact, list, spans, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { SloRow } from '../../../store/schema.ts'
import { isCalled, nameKey } from '../../../values/slo-names.ts'
import { badFile } from '../../../values/table/problems.ts'
import { promiseText, readName } from '../../slos/definition.ts'
import { trafficText } from '../../slos/traffic.ts'
import { firstFew } from './first-few.ts'
import { isSloFile, readSloFile, unknownKinds, type WrittenSlo } from './slo-files.ts'
import { readSloTable } from './slo-table.ts'

export const objectiveText = (slo: SloRow): string =>
  `${promiseText(slo)}${slo.traffic ? `, at ${trafficText(slo.traffic)}` : ''}${slo.service ? `, for the service ${slo.service}` : ''}`

/** A file from before a renaming still has the old name. */
export const isRenamed = (slo: SloRow, name: string): boolean => !slo.removed && isCalled(slo, name)

const MOST_SLOS = 100

interface FileSlos {
  readonly slos: readonly WrittenSlo[]
  /** What of the file isn't followed. */
  readonly remarks: readonly string[]
}

const isRepeated = (name: string, names: readonly (string | undefined)[]): boolean =>
  names.filter((other) => other !== undefined && nameKey(other) === nameKey(name)).length > 1

/** Throws a Refusal if even their ids don't tell two of them apart. */
function withDistinctNames(slos: readonly WrittenSlo[]): WrittenSlo[] {
  const [names, titles] = [slos.map(({ name }) => name), slos.map(({ title }) => title)]
  const distinct = slos.map(({ name, id = name, title, ...slo }) => ({
    ...slo,
    name: isRepeated(name, names) ? readName(id) : name,
    title: title && isRepeated(title, titles) ? undefined : title,
  }))
  const distinctNames = distinct.map(({ name }) => name)
  const twice = distinctNames.find((name) => isRepeated(name, distinctNames))
  if (twice) throw badFile(`Two SLOs are called ${quoted(twice)}. Rename one of them.`)
  return distinct
}

/**
 * Throws a Refusal for a faulty file.
 * @param window the asker's, which goes before the file's
 */
export async function readFileSlos(file: string, window: string | undefined): Promise<FileSlos> {
  const written = isSloFile(file) ? await readSloFile(file) : readSloTable(file)
  if (written.length > MOST_SLOS) throw badFile(`I can import at most ${MOST_SLOS} SLOs at once. Split the file.`)
  const all = withDistinctNames(written)
  const namesOf = (slos: readonly WrittenSlo[]): string => listText(firstFew(slos.map(({ name }) => name)))
  const kept = all.filter(({ percent }) => percent < 100)
  const perfect = namesOf(all.filter((slo) => !kept.includes(slo)))
  if (kept.length === 0) throw badFile(`I can't save ${perfect}, because a target of 100% leaves no error budget.`)
  const moved = namesOf(kept.filter((slo) => window && slo.window && slo.window !== window))
  const remarks = compact([
    perfect && `I left out ${perfect}, because a target of 100% leaves no error budget.`,
    moved && `The file has another window for ${moved}, but I took yours.`,
    ...new Set(kept.flatMap((slo) => slo.remarks ?? [])),
    ...unknownKinds(file),
  ])
  return { slos: kept.map((slo) => ({ ...slo, window: window ?? slo.window })), remarks }
}

/** @param fresh a line for each SLO that the file would add or change */
export function sloPreview(
  defined: readonly WrittenSlo[],
  fresh: readonly string[],
  remarks: readonly string[],
): Block[] {
  const known = defined.length - fresh.length
  return [
    text('I found ', bold(plural(fresh.length, 'SLO')), ' to save', known > 0 ? `, and ${known} known already.` : '.'),
    list(firstFew(fresh, 20).map((line) => spans(line))),
    ...(remarks.length > 0 ? [text(firstFew(remarks).join('\n'))] : []),
    text(
      defined.some(({ window }) => !window) ? 'Without a window in the file, a new SLO gets 30 days. ' : '',
      'I only read names, services, targets and windows, and no queries or alerts.',
    ),
  ]
}
