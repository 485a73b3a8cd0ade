// Turns an outage that a model has written into a finding. A slip never drops it: the value becomes unknown, and is noted as a problem.

import { isDeepStrictEqual } from 'node:util'
import { hasMention } from '../../../lib/format/mentions.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { unlessRefused } from '../../../lib/refusal.ts'
import { type FieldKind, LONGEST_FIELD, mapFields } from '../../../store/incident-fields.ts'
import type { Figures, Phase } from '../../../store/record.ts'
import { readSeverity } from '../../../values/severity.ts'
import { findName, formerKeysOf, nameKey } from '../../../values/slo-names.ts'
import { backingOf, hasCount, hasObjective, valuesOf } from './backing.ts'
import type { MessageItem, ReadOutage } from './items.ts'
import {
  acceptWording,
  findTitleSources,
  hasWhole,
  isTimeStated,
  type Material,
  messagesNumbered,
  pastTime,
  readPerson,
} from './material.ts'
import { isUnstated, printPhase } from './phases.ts'
import type { WrittenOutage } from './request.ts'
import { type Evidence, isStillToCome, readPhases } from './usable-phases.ts'

/** Evens out the spellings of a severity: "Severity: 1" and "sev-1" are both "sev1". */
const squeezed = (text: string): string => text.toLowerCase().replace(/erity|[ :-]/g, '')

/** Each gives undefined unless the messages have the value. */
const READ_FIELD: Readonly<Record<FieldKind, (written: string, material: Material) => string | undefined>> = {
  person: readPerson,
  severity(written, material) {
    const severity = unlessRefused(() => readSeverity(written))
    return severity && squeezed(material.words).includes(squeezed(severity)) ? severity : undefined
  },
  words(written, material) {
    const words = oneLine(written)
    return words.length <= LONGEST_FIELD && hasWhole(material, words) ? words : undefined
  },
}

/** An outage's title, time of detection and fields such as its severity. Each is dropped unless the messages have it. */
function readDetails(written: WrittenOutage, known: ReadOutage | undefined, material: Material): Partial<ReadOutage> {
  const title = oneLine(written.title ?? '')
  const detected = pastTime(written.detected, material.clock)
  return {
    title: acceptWording(written.id, { kind: 'title', text: title }, known?.title, material) ? title : undefined,
    detected: detected && isTimeStated(detected, written.detected ?? '', material) ? detected : undefined,
    ...mapFields((name, { kind }) => READ_FIELD[kind](written[name] ?? '', material)),
  }
}

/** These don't make it another service, as in "the checkout API". */
const FILLERS = ['the', 'our', 'api', 'service', 'slo', 'prod', 'production']

const wordsOfName = (name: string): string[] => nameKey(name).match(/[\p{L}\d]+/gu) ?? []
const coreOf = (name: string): string[] => wordsOfName(name).filter((word) => !FILLERS.includes(word))

/** Finds the SLO that a name means, such as "checkout" for "the checkout API". Undefined unless exactly one fits. */
function findSlo(name: string, slos: readonly string[]): string | undefined {
  function isMeant(slo: string): boolean {
    const sloWords = wordsOfName(slo)
    const nameWords = wordsOfName(name).filter((word) => sloWords.includes(word) || !FILLERS.includes(word))
    return nameWords.length > 0 && [sloWords.join(''), coreOf(slo).join('')].includes(nameWords.join(''))
  }
  const meant = slos.filter(isMeant)
  return slos.find((slo) => nameKey(slo) === nameKey(name)) ?? (meant.length === 1 ? meant[0] : undefined)
}

/** Whether one name has all the words of the other, as with "payment" and "payments page". */
function resembles(name: string, slo: string): boolean {
  const stems = (text: string): string[] => wordsOfName(text).map((word) => word.replace(/s$/, ''))
  const has = (whole: string, part: string): boolean => stems(part).every((stem) => stems(whole).includes(stem))
  return has(name, slo) || has(slo, name)
}

type Affected = Pick<ReadOutage, 'slo' | 'service' | 'target' | 'window' | 'hasLostSlo'>

/** The SLO that an outage is on, or else its service with the objective that people gave. */
function readService(written: WrittenOutage, evidence: Evidence): Affected {
  const { slos, sloRows } = evidence.material
  const name = written.slo
  const slo = findSlo(name, slos) ?? sloRows.find((row) => findSlo(name, formerKeysOf(row)))?.name
  if (slo) return { slo }
  const service = findSlo(name, [...new Set(sloRows.flatMap((row) => row.service ?? []))])
  if (!service) return readUnknownService(written, evidence)
  const onlySlo = findName(service, sloRows)
  // Nines asks people which of a service's several SLOs it was.
  return onlySlo ? { slo: onlySlo.name } : { slo: '', service }
}

/** A name that fits no SLO is another service if people have written it. Otherwise the model has slipped, and is asked again. */
function readUnknownService(written: WrittenOutage, { material, sources, complain }: Evidence): Affected {
  const { slos, items } = material
  const name = written.slo
  const service = !isUnstated(name) && hasWhole(material, name) && !hasMention(name) ? name : undefined
  const target = Number.parseFloat(written.target)
  const window = written.window || undefined
  // People have stated a target for it, so it needs no saved SLO. In all of these results, `slo: ''` means that none fits.
  if (target && target < 100 && hasObjective(target, window, items)) return { slo: '', service, target, window }
  if (isUnstated(name) || slos.length === 0) return { slo: '', service }
  const isOtherService = service !== undefined && !slos.some((slo) => resembles(name, slo))
  // In "checkout failed because redis did", a model may name the cause.
  const namesSlo = sources.some(({ text }) => slos.some((slo) => hasWhole({ words: text.toLowerCase() }, slo)))
  if (!isOtherService || namesSlo)
    complain(`${JSON.stringify(name)} isn't one of the SLOs. If one of them failed, give its exact name.`)
  return isOtherService ? { slo: '', service } : { slo: '', hasLostSlo: true }
}

/** The count of failed requests, or null unless a message or the record has it. It replaces the impact, so an invented one could make any outage cheap. */
function readCount(written: string, { known, material, complain }: Evidence): number | null {
  const count = /^[1-9]\d{0,14}$/.exec(written.replaceAll(',', ''))?.[0]
  if (!count) return null
  if (Number(count) === known?.failed || hasCount(count, material.items)) return Number(count)
  complain(`No message has the count ${count}. Leave "failed" empty unless people give it.`)
  return null
}

/** The messages that an outage rests on. If the model names none, it's all new ones, and those then can't vouch for a lower cost. */
function findSources(
  written: WrittenOutage,
  { known, material, complain }: Omit<Evidence, 'sources'>,
): MessageItem[] {
  const { items, earlier, clock } = material
  if (written.from.some((number) => items[number - 1])) return messagesNumbered(written.from, material)
  const shown = known?.phases.map((phase) => printPhase(phase, clock.zone))
  const phases = written.phases.map(({ said, ...values }) => values)
  if (written.state === 'withdrawn' || isDeepStrictEqual(phases, shown)) return []
  complain('Give the numbers of its messages in "from".')
  return items.slice(earlier).flatMap(({ ownWords, ...item }) => (item.isToNines ? [] : item))
}

/** Whether a start, an end or an amount only has the words of a guest, another company or a forward. They may still give a last sign. */
function restsOnForeign({ phases, failed }: Figures, { sources, known, material }: Evidence): boolean {
  const ofMembers = sources.filter(({ isForeign }) => !isForeign)
  if (ofMembers.length === sources.length) return false
  const recorded = valuesOf(known?.phases ?? [])
  const isInAll = backingOf(sources, recorded, material)
  const isInMembers = backingOf(ofMembers, recorded, material)
  const withoutLastSign = (phase: Phase): Phase =>
    phase.kind === 'timed' && phase.ending !== 'known' ? { ...phase, end: phase.start } : phase
  const values = valuesOf(phases.map(withoutLastSign))
  const isCountForeign = failed !== null && failed !== known?.failed && !hasCount(`${failed}`, ofMembers)
  return isCountForeign || values.some((value) => value.amount !== 100 && isInAll(value) && !isInMembers(value))
}

/** An outage's checked phases and count, and whether only a guest or a forward backs them. A known one that comes without phases keeps its own. */
function readFigures(written: WrittenOutage, evidence: Evidence): Figures & Partial<ReadOutage> {
  const { known, sources } = evidence
  const figures = {
    ...(known && written.phases.length === 0 ? { phases: known.phases } : readPhases(written.phases, evidence)),
    failed: readCount(written.failed, evidence),
    counts: written.state === 'planned' ? ('planned' as const) : ('yes' as const),
  }
  return { ...figures, isForeign: areForeign(sources) || restsOnForeign(figures, evidence) }
}

const areForeign = (sources: readonly MessageItem[]): boolean =>
  sources.every((source) => source.isForeign || source.isToNines)

/** Checks an outage that the model wrote. Undefined if it only repeats the record, was only said to Nines, never was one, or is work still to come. */
export function readOutage(written: WrittenOutage, material: Material): ReadOutage | undefined {
  const id = material.idOf(written.id)
  const known = material.outages.find((outage) => outage.id === id)
  const complain = (sentence: string): void =>
    void material.problems.push({ id: written.id, part: 'figures', sentence })
  const sources = findSources(written, { known, material, complain })
  if (sources.length === 0) return undefined
  if (written.state === 'withdrawn')
    return known && { ...known, isWithdrawn: true, sources, isForeign: areForeign(sources) }
  if (written.state === 'planned' && isStillToCome(written.phases, material.clock)) return undefined
  const evidence = { known, sources, material, complain }
  return {
    id,
    sources,
    ...readFigures(written, evidence),
    ...readService(written, evidence),
    ...readDetails(written, known, material),
    titleSources: findTitleSources(written.title ?? '', sources, material.items),
    with: written.with ? material.idOf(written.with) : undefined,
  }
}
