// Imports SLOs from OpenSLO, Sloth, Pyrra or a table. This file works out which SLOs would be added or changed, and shows that.
//
// A file with checkout at 99.9% gives the preview "checkout is 99.9% over 30 days (was 99.5% over 30 days)".

import { type Block, bold, compact, list, spans, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Edit } from '../../../store/record.ts'
import { withDueTarget } from '../../../store/revisions.ts'
import type { SloRow } from '../../../store/schema.ts'
import { isCalled, nameKey } from '../../../values/slo-names.ts'
import { badFile } from '../../../values/table/problems.ts'
import type { Turn } from '../../record/confirmation.ts'
import { promiseText, readName, readWindow } from '../../slos/definition.ts'
import { sloEdit } from '../../slos/set.ts'
import { trafficText, usualTraffic } from '../../slos/traffic.ts'
import { type Batch, firstFew, type Plan } from '../plan.ts'
import { readSloTable } from './table.ts'
import { isSloFile, readSloFile, unknownKinds, type WrittenSlo } from './yaml.ts'

/** Such as "checkout is 99.9% over 30 days (was 99.5% over 30 days)". */
export function sloLine({ before, after }: Edit<'slo'>, now: number): string {
  if (!after || after.removed) return `${before?.name} is forgotten`
  const was = before?.removed === 0 ? ` (was ${objectiveText(withDueTarget(before, now))})` : ''
  return `${after.name} is ${objectiveText(withDueTarget(after, now))}${was}`
}

/** The channel's SLO that an entry of the file is about, even a forgotten one. */
function findStoredSlo({ name, title, service }: WrittenSlo, { storedSlos, viewer }: Turn): SloRow | undefined {
  const ofChannel = storedSlos.filter(({ place }) => place === viewer.place)
  const hasTitle = (slo: SloRow): boolean =>
    !!title && isOrWasCalled(slo, title) && (slo.service ?? service) === service
  return (
    ofChannel.find(({ key }) => key === nameKey(name)) ??
    ofChannel.find((slo) => isOrWasCalled(slo, name)) ??
    ofChannel.find(hasTitle)
  )
}

/** The edit that saves an SLO as the file has it. Empty if the SLO is like that already. */
function editsFor(written: WrittenSlo, turn: Turn): Edit<'slo'>[] {
  const { name, service, percent, window, traffic, zone } = written
  const stored = findStoredSlo(written, turn)
  const change = {
    target: String(percent),
    ...(service && nameKey(service) !== nameKey(name) && { service }),
    ...(window && { window }),
    ...(traffic && { traffic: usualTraffic.read(traffic, turn.context) || null }),
  }
  const inZone = { ...turn, clock: { ...turn.clock, zone: zone ?? turn.clock.zone } }
  const edit = sloEdit(stored?.name ?? name, change, inZone)
  const isKnown =
    stored?.removed === 0 && objectiveText(withDueTarget(stored, turn.now)) === objectiveText(edit.after)
  return isKnown ? [] : [edit]
}

/** Plans the import of a file of SLOs. Throws a Refusal for a faulty file. */
export async function planSlos(file: string, window: string | undefined, turn: Turn): Promise<Plan> {
  const { slos: defined, remarks } = await readFileSlos(file, window && readWindow(window))
  const sloEdits = defined.flatMap((slo) => editsFor(slo, turn))
  const batchOf = (edits: readonly Edit<'slo'>[]): Batch => ({
    count: edits.length,
    edits,
    lines: edits.map((edit) => sloLine(edit, turn.now)),
  })
  return {
    noun: 'SLO',
    total: defined.length,
    additions: batchOf(sloEdits.filter(({ before }) => before?.removed !== 0)),
    updates: batchOf(sloEdits.filter(({ before }) => before?.removed === 0)),
    isCertain: sloEdits.length + remarks.length === 0,
    preview: sloPreview(defined, batchOf(sloEdits).lines, remarks),
  }
}

function objectiveText(slo: SloRow): string {
  const traffic = slo.traffic && `at ${trafficText(slo.traffic)}`
  return compact([promiseText(slo), traffic, slo.service && `for the service ${slo.service}`]).join(', ')
}

/** Whether an SLO has or had this name, since a file from before a renaming still has the old one. */
const isOrWasCalled = (slo: SloRow, name: string): boolean => !slo.removed && isCalled(slo, name)

const MOST_SLOS = 100

const isRepeated = (name: string, names: readonly (string | undefined)[]): boolean =>
  names.filter((other) => other !== undefined && nameKey(other) === nameKey(name)).length > 1

/** Gives SLOs of the same name their ids as names. Throws a Refusal if even those don't tell two of them apart. */
function withDistinctNames(slos: readonly WrittenSlo[]): WrittenSlo[] {
  const names = slos.map(({ name }) => name)
  const titles = slos.map(({ title }) => title)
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

/** Reads the SLOs that can be saved, with remarks on the rest. The asker's window goes before the file's. */
async function readFileSlos(file: string, window: string | undefined) {
  const written = isSloFile(file) ? await readSloFile(file) : readSloTable(file)
  if (written.length > MOST_SLOS) throw badFile(`I can import at most ${MOST_SLOS} SLOs at once. Split the file.`)
  const all = withDistinctNames(written)
  const namesOf = (slos: readonly WrittenSlo[]): string => listText(firstFew(slos.map(({ name }) => name)))
  const kept = all.filter(({ percent }) => percent < 100)
  const perfect = namesOf(all.filter((slo) => slo.percent >= 100))
  if (kept.length === 0) throw badFile(`I can't save ${perfect}, because a target of 100% leaves no error budget.`)
  const inOtherWindow = namesOf(kept.filter((slo) => window && slo.window && slo.window !== window))
  const remarks = compact([
    perfect && `I left out ${perfect}, because a target of 100% leaves no error budget.`,
    inOtherWindow && `The file has another window for ${inOtherWindow}, but I took yours.`,
    ...new Set(kept.flatMap((slo) => slo.remarks ?? [])),
    ...unknownKinds(file),
  ])
  return { slos: kept.map((slo) => ({ ...slo, window: window ?? slo.window })), remarks }
}

function sloPreview(
  defined: readonly WrittenSlo[],
  changeLines: readonly string[],
  remarks: readonly string[],
): Block[] {
  const known = defined.length - changeLines.length
  return [
    text(
      'I found ',
      bold(plural(changeLines.length, 'SLO')),
      ' to save',
      known > 0 ? `, and ${known} known already.` : '.',
    ),
    list(firstFew(changeLines, 20).map((line) => spans(line))),
    ...(remarks.length > 0 ? [text(firstFew(remarks).join('\n'))] : []),
    text(
      defined.some(({ window }) => !window) ? 'Without a window in the file, a new SLO gets 30 days. ' : '',
      'I only read names, services, targets and windows, and no queries or alerts.',
    ),
  ]
}
