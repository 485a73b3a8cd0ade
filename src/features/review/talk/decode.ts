// Turns a language model's reply into findings, and checks each against the messages that it names.

import { randomUUID } from 'node:crypto'
import { Refusal, unlessRefused } from '../../../declarations/refusal.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import { hasMention } from '../../../format/mentions.ts'
import { cut, listText, oneLine } from '../../../format/text.ts'
import type { Ms } from '../../../store/schema.ts'
import { dueDayIn } from '../../../values/due-day.ts'
import { CAUSES, LINE_KINDS } from '../../../values/review/kinds.ts'
import { clausesAt, findExactly, mayMislead } from '../../../values/review/quoting.ts'
import { readSeverity } from '../../../values/review/severity.ts'
import { isStop } from '../../../values/scan/words.ts'
import { nameKey } from '../../../values/slo-names.ts'
import { itemToProposal, saidAt } from '../imports/message-quotes.ts'
import { findUnbacked, findUnbackedObjective, isShareStated } from './backing.ts'
import { type Findings, placeFigures, type Said, type TalkLine, type TalkOutage, type TalkPhase } from './findings.ts'
import { isUntold, parsePhases, parseTime } from './phases.ts'
import { FOR_MODEL, pseudonym, type Shown, type Written, type WrittenLine, type WrittenOutage } from './request.ts'

/** What the model's values are checked against. */
interface Material extends Shown {
  readonly clock: Clock
  readonly mayWord: boolean
  /** The text of all messages and who their names may mean, in lower case. */
  readonly words: string
  /** Collects a sentence for the model on each wording that can't stand. */
  readonly objections: string[]
  /** The id of an item that the model has named, which may be a new one. */
  idOf(name: string): string
}

const pastTime = (written: string | undefined, clock: Clock): Ms | undefined =>
  compact([parseTime(written ?? '', clock)]).find((at) => at <= clock.now.epochMilliseconds)

/** The messages that an item names. It has none if they were all said to Nines. */
function sourcesOf(numbers: readonly number[], { items }: Material): Said[] {
  const named = compact([...new Set(numbers)].map((number) => items[number - 1]))
  return named.some(({ isToNines }) => !isToNines) ? named : []
}

/** Whether the messages contain `part` as a whole word. "Ed" isn't in "failed", nor OPS-1 in OPS-12. */
const hasWhole = ({ words }: Material, part: string): boolean =>
  part !== '' && new RegExp(`(?<![\\p{L}\\d])${RegExp.escape(part.toLowerCase())}(?![\\p{L}\\d])`, 'u').test(words)

/** Resolves a name that the model wrote. Undefined unless it's a message's author or appears in the messages. */
function readPerson(written = '', material: Material): string | undefined {
  const name = written.trim()
  const author = material.items.find((item) => item.author !== '' && pseudonym(item.author) === name)?.author
  return author ?? (name.length <= 80 && hasWhole(material, name) ? name : undefined)
}

/** Says why a text in the model's words can't stand. It has to be related to `said`, with no figure, address or mention that this lacks. */
function objectionTo(text: string, said: string): string | undefined {
  if (text.length > FOR_MODEL.item) return "it's too long"
  if (hasMention(text)) return 'it names a person'
  // A number is judged apart from the letters behind it, so "500s" is as fair as "500 errors".
  const all = text.toLowerCase().split(/ |(?<=\d)-(?=[a-z]+\b(?![./]))|(?<=(?:^|[ (])\d+)(?=[a-z]+\b(?![./@-]))/)
  const isKnown = (word: string): boolean => said.includes(word.replace(/^\W+|(?:['’]s)?\W*$/g, ''))
  const unknown = all.filter((word) => /[\d/@]|\w\.\w/.test(word) && !isKnown(word))
  if (unknown.length > 0)
    return `no message has ${listText(
      unknown.map((word) => JSON.stringify(word)),
      'or',
    )}`
  const isRelated =
    all.some((word) => word.length > 2 && !isStop(word) && said.includes(word.slice(0, 4).replace(/,$/, ''))) ||
    all.every(isKnown)
  return isRelated ? undefined : "it has none of the messages' words"
}

/**
 * Whether the model's wording of an item may stand. If not, it notes why.
 * @param before the item's text in the record
 */
function acceptWording(id: string, text: string, before: string | undefined, material: Material): boolean {
  if (!material.mayWord || text === '') return false
  const objection = objectionTo(text, `${material.words}\n${material.slos.join(' ')}\n${before ?? ''}`.toLowerCase())
  if (objection) material.objections.push(`${id}: word it again with the messages' own terms, because ${objection}.`)
  return objection === undefined
}

/** The values that only a whole reading asks for. Each is dropped unless the messages have it. */
function readDetails(written: WrittenOutage, known: TalkOutage | undefined, material: Material): Partial<TalkOutage> {
  const title = oneLine(written.title ?? '')
  const severity = unlessRefused(() => readSeverity(written.severity ?? ''))
  const squeezed = (text: string): string => text.toLowerCase().replace(/erity|[ :-]/g, '')
  const detected = pastTime(written.detected, material.clock)
  return {
    title: acceptWording(`${written.id}'s title`, title, known?.title, material) ? title : undefined,
    detected: detected && isTimeTold(detected, written.detected ?? '', material) ? detected : undefined,
    severity: severity && squeezed(material.words).includes(squeezed(severity)) ? severity : undefined,
    lead: readPerson(written.lead, material),
  }
}

/** The SLO that an outage is on, or else its service with the objective that people gave. */
function readService(written: WrittenOutage, material: Material): Pick<TalkOutage, 'slo'> & Partial<TalkOutage> {
  const slo = material.slos.find((name) => nameKey(name) === nameKey(written.slo))
  if (slo) return { slo }
  const given = { target: Number.parseFloat(written.target) || undefined, window: written.window || undefined }
  const isGiven = given.target && given.target < 100 && !findUnbackedObjective(given, [], material.items)[0]
  const service = hasWhole(material, written.slo) && !hasMention(written.slo) ? written.slo : undefined
  return { slo: '', service: isUntold(written.slo) ? undefined : service, ...(isGiven && given) }
}

/** Throws a Refusal if its figures can't be read, or can't have happened. */
function readOutage(written: WrittenOutage, material: Material): TalkOutage | undefined {
  const { clock } = material
  const id = material.idOf(written.id || randomUUID())
  const known = material.outages.find((each) => each.id === id)
  const sources = sourcesOf(written.from, material)
  const isForeign = sources.every((each) => each.isForeign || each.isToNines)
  if (!sources[0]) return undefined
  if (written.state === 'withdrawn') return known && { ...known, isWithdrawn: true, sources, isForeign }
  const toldAt = sources.filter(({ isToNines }) => !isToNines).map(saidAt)
  const shares = written.phases.map(({ share }) => share).join(';')
  const given = parsePhases(written.phases, toldAt, clock).map(
    (phase): TalkPhase =>
      isShareStated(phase, shares, sources, known, clock) ? phase : { ...phase, isEstimate: true },
  )
  const isPlanned = written.state === 'planned'
  const phases = given[0] ? given : known?.phases
  // Planned work that is still to come has cost nothing.
  if (!phases?.[0] || (isPlanned && phases.some(({ to }) => (to ?? 0) > clock.now.epochMilliseconds))) return undefined
  const figures = { phases, isPlanned, failed: /^[1-9]\d{0,14}$/.exec(written.failed.replaceAll(',', ''))?.[0] }
  placeFigures(figures, clock)
  // A value that an earlier reading couldn't find stays rough until a message has it.
  const roughBy = (talk: readonly Said[]): string[] => [
    ...new Set([
      ...findUnbacked(figures, shares, talk, compact([known]), clock),
      ...findUnbacked(figures, shares, talk, [], clock).filter((value) => known?.rough.includes(value)),
    ]),
  ]
  const rough = roughBy(sources)
  return {
    id,
    ...figures,
    sources,
    rough,
    ...readService(written, material),
    ...readDetails(written, known, material),
    with: written.with ? material.idOf(written.with) : undefined,
    isForeign: isForeign || roughBy(sources.filter((each) => !each.isForeign)).length > rough.length,
  }
}

/** The part of a message that the model copied, or all of the message if it doesn't have that part. */
function copiedPart(text: string, part: string, kind: string): string {
  const range = findExactly(part, text)
  if (!range) return text
  const [exact, clauses] = [text.slice(range.from, range.to), clausesAt(text, range)]
  return mayMislead(exact, clauses, kind) ? clauses : exact
}

/** Whether the messages name that time of day, or one was written then. */
function isTimeTold(at: Ms, written: string, { items, words }: Material): boolean {
  const [hour, minute] = written.slice(11, 16).split(':')
  const hours = `(?:0?${Number(hour)}|0?${Number(hour) % 12 || 12})`
  const isNamed = new RegExp(`(?<!\\d)${hours}(?:[:.h]${minute}${minute === '00' ? '| ?[ap]m' : ''})`).test(words)
  return isNamed || items.some((it) => it.author && [it.at, saidAt(it)].some((ms) => ms >= at && ms < at + 60_000))
}

/** @param at when its message was written, which "Friday" goes by */
function readAction(
  written: WrittenLine,
  old: TalkLine['action'],
  at: Ms,
  material: Material,
): NonNullable<TalkLine['action']> {
  const due = dueDayIn(written.due, { zone: material.clock.zone, now: Temporal.Instant.fromEpochMilliseconds(at) })
  const owner = readPerson(written.owner, material) ?? old?.owner ?? null
  const ticket = hasWhole(material, written.ticket) ? written.ticket : (old?.ticket ?? null)
  return { owner, due: due ?? old?.due ?? null, ticket, done: written.state === 'done' ? 1 : 0 }
}

/** A line of an unknown kind is dropped. One whose words can't be checked stays as it was, and a new one becomes a quote, unless it's a cause. */
function readLine(written: WrittenLine, material: Material): TalkLine | undefined {
  const { zone } = material.clock
  const id = material.idOf(written.id || randomUUID())
  const known = material.lines.find((each) => each.id === id)
  const sources = sourcesOf(written.from, material).filter(({ isToNines, text }) => !isToNines && text)
  const kind = LINE_KINDS.find((each) => each === written.kind) ?? known?.kind
  const part = oneLine(written.text)
  const quoted = sources.find(({ text }) => findExactly(part, text))
  const { isToNines, isForeign, ownWords, ...item } = quoted ?? sources[0] ?? { author: '', text: '', at: 0 }
  if (!sources[0] || !kind) return undefined
  const quote = itemToProposal({ ...item, text: copiedPart(item.text, part, kind) }, kind, zone)
  // The model only sees the start of a long line, and may leave out a text that stays.
  const isUnchanged = known && ['', known.text, oneLine(cut(known.text, FOR_MODEL.line))].includes(part)
  const isKept = known && (isUnchanged || !quoted)
  // A few words of a message are only a quote with their clauses, which may hold other things too.
  const isQuote = quoted && quote.text.length <= part.length
  const isWorded = !isQuote && !isUnchanged && acceptWording(written.id, part, known?.text, material)
  // Nothing shows that the first of its messages states the cause.
  if (material.mayWord && part && !isWorded && !quoted && !known && CAUSES.includes(kind)) return undefined
  const words = isWorded ? { text: part, isWorded } : isKept && { text: known.text, isWorded: known.isWorded }
  const outage = known?.outage ?? (written.outage && material.idOf(written.outage))
  const line = { ...quote, ...words, id, outage, sources, isDropped: written.state === 'dropped' } as TalkLine
  if (kind === 'action') return { ...line, action: readAction(written, known?.action, item.at, material) }
  const at = pastTime(written.time, material.clock)
  // Use the model's time, unless it dates an alert's later edit to "resolved" back to when the alert was posted.
  if (at && !(saidAt(item) > item.at && at <= item.at))
    return { ...line, happenedAt: at, isInferred: !isTimeTold(at, written.time, material) }
  // A document's line has no time of writing to fall back on, so a timeline line without a time becomes a note.
  return item.author === '' && kind === 'timeline' ? { ...line, kind: 'note', happenedAt: null } : line
}

/** A quote that is a cause or a fix keeps its time, so it needn't stand in the timeline too. */
function withoutRepeats(lines: readonly TalkLine[]): TalkLine[] {
  return [...Map.groupBy(lines, ({ text, at, link }) => `${at} ${link} ${text}`).values()].map((same) => {
    const preferred = same.find(({ kind }) => kind !== 'timeline') ?? (same[0] as TalkLine)
    const timed = preferred.kind === 'action' ? undefined : same.find(({ happenedAt }) => happenedAt !== null)
    return timed ? { ...preferred, happenedAt: timed.happenedAt, isInferred: timed.isInferred } : preferred
  })
}

/** Returns the findings that pass, with sentences for the model on figures that can't be used (`faults`) and wordings that can't stand. */
export function decodeReply(
  written: Written,
  shown: Shown,
  clock: Clock,
  mayWord: boolean,
  people: readonly string[] = [],
) {
  const ids = new Map<string, string>([
    ...shown.outages.map(({ id }, at) => [`o${at + 1}`, id] as const),
    ...shown.lines.map(({ id }, at) => [`l${at + 1}`, id] as const),
  ])
  const idOf = (name: string): string => ids.get(name) ?? (ids.set(name, randomUUID()).get(name) as string)
  const words = [...shown.items.map(({ text, body = text }) => body), ...people].join('\n').toLowerCase()
  const material: Material = { ...shown, clock, mayWord, words, idOf, objections: [] }
  const faults: string[] = []
  const outages = written.outages.flatMap((each) => {
    try {
      return readOutage(each, material) ?? []
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      faults.push(`${each.id}: ${error.message}`)
      return []
    }
  })
  const lines = withoutRepeats((written.lines ?? []).flatMap((each) => readLine(each, material) ?? []))
  const about = [...shown.outages, ...outages].find(({ id }) => id === ids.get(written.about))?.id
  // Lists name a review's first cause, which shouldn't be a mere factor.
  const findings: Findings = {
    about,
    outages,
    lines: lines.sort((a, b) => Number(b.kind === 'cause') - Number(a.kind === 'cause') || a.at - b.at),
  }
  return { findings, faults, objections: material.objections }
}
