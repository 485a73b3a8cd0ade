// Joins incidents. /slo join makes one SLO's incidents the phases of one, and gives those of several SLOs one review.
// **Same as #3** takes a report for a known incident: its entries go to that review, and worse figures become bad news about it.

import { type Call, sloCall } from '../../core/call.ts'
import { needed } from '../../core/option.ts'
import { partsOfReply } from '../../core/replies/layout.ts'
import { type Reply, text, withParts } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { distinctRows } from '../../lib/lists.ts'
import { Refusal } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import { mapFields } from '../../store/incident-fields.ts'
import type { Change, Edit, Figures, Incident } from '../../store/record.ts'
import type { Ms } from '../../store/schema.ts'
import { DAY_MS } from '../../values/time.ts'
import { isWorse, withPhases } from '../record/bad-news.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { figuresText, incidentName, serviceOf } from '../record/describe.ts'
import { merged, withQuietEnded } from '../record/phases.ts'
import { badNewsFor, findIncidents, inOrder, openReader, type Reader } from '../record/reader.ts'
import { addedNews, changed, naming } from '../record/rows.ts'
import { incidentNumber } from '../slos/options.ts'
import { mayStandFor } from './buttons.ts'
import { candidatesToChange, incidentsNamed, listedIncidents, listedNumbers, WHICH, type Which } from './find.ts'
import { NOTHING_SAVED } from './interview/ask.ts'
import { askToUpdate } from './other-figures.ts'
import { joinedPostmortemsText, movedPostmortems } from './postmortem/kept.ts'
import { repeatOf, repeatsChoice } from './repeats.ts'
import { plainConfirmation, revisionConfirmation } from './revision-confirmation.ts'
import { nameAndIncident } from './typed.ts'

/** The incidents that a list of numbers names, or else those of the thread's review. */
async function incidentsToJoin({ incident, name }: Which, turn: Turn): Promise<Incident[]> {
  const numbers = incident?.split(/\s*(?:,|\band\b|&|\s)\s*/).filter(Boolean) ?? []
  if (numbers.length < 2) return [...(await candidatesToChange({ incident, name }, sloCall('join'), turn))]
  const matches = await Promise.all(numbers.map((each) => incidentsNamed(each, name, turn)))
  const ambiguous = matches.find(({ length }) => length > 1)
  if (!ambiguous) return inOrder(distinctRows(matches.flat()))
  const services = ambiguous.map((each) => serviceOf(each, turn))
  throw new Refusal('which-slo', 'Which incident do you mean?', '/slo join 1, 2', services, 'name')
}

/** Why one SLO's incidents can't become the phases of one. Undefined if they can. */
function obstacleTo(incidents: readonly Incident[]): string | undefined {
  const differIn = (value: (each: Incident) => unknown): boolean => new Set(incidents.map(value)).size > 1
  if (incidents.length < 2) return 'Which incidents should I join? Tell me their numbers.'
  if (differIn(({ counts }) => counts)) {
    return "I can't join an incident that counts with one that's planned or excluded."
  }
  if (differIn(({ failed }) => failed === null)) {
    return 'Only some of those have a count of failed events. Give each one, or none.'
  }
  if (differIn(({ isLogged }) => isLogged)) return 'Only some of those are logged. Log the others first.'
  if (differIn(({ isLogged, audience, toldIn }) => isLogged || `${audience} ${toldIn}`)) {
    return 'Those were reported in different places. Log them first.'
  }
  return undefined
}

const areOnSeveralServices = (incidents: readonly Incident[], reader: Reader): boolean =>
  new Set(incidents.map((each) => serviceOf(each, reader))).size > 1

export const isJoinable = (incidents: readonly Incident[], reader: Reader): boolean =>
  areOnSeveralServices(incidents, reader) || obstacleTo(incidents) === undefined

const otherReviews = (kept: Incident, others: readonly Incident[]): string[] =>
  [...new Set(others.map(({ review }) => review))].filter((id) => id !== kept.review)

/**
 * Moves the incidents, entries and postmortems of some reviews into that of `kept`, whoever may see them. The incidents in `gone` stay
 * behind, and the entries get new numbers.
 */
async function movedInto(
  kept: Incident,
  reviews: readonly string[],
  gone: readonly Incident[],
  reader: Reader,
): Promise<Edit[]> {
  const { queries, workspace } = reader
  const [entries, incidents] = await Promise.all([
    queries.find('line', { workspace, review: reviews, isRemoved: false }),
    queries.find('incident', { workspace, review: reviews, isRemoved: false }),
  ])
  const others = incidents.filter(({ id }) => !gone.some((each) => each.id === id))
  return [
    ...others.map((each) => changed('incident', each, { review: kept.review })),
    ...entries
      .sort((a, b) => a.number - b.number)
      .map((entry) => changed('line', entry, { review: kept.review, number: 0 })),
    ...(await movedPostmortems(reviews, kept.review, reader)),
  ]
}

/** Gives the incident that stays the entries, postmortems and repeats of those that go. */
export async function movedAlong(kept: Incident, gone: readonly Incident[], reader: Reader): Promise<Edit[]> {
  const { queries, workspace } = reader
  const reviews = otherReviews(kept, gone)
  const [moved, repeats] = await Promise.all([
    movedInto(kept, reviews, gone, reader),
    queries.find('line', { workspace, kind: 'repeats', repeats: gone.map(({ id }) => id), isRemoved: false }),
  ])
  return [
    ...moved,
    ...repeats
      .filter((entry) => !reviews.includes(entry.review))
      .map((entry) => changed('line', entry, repeatOf(kept))),
  ]
}

/** Bad news about a part becomes bad news about the whole, so that taking it loses no other part. */
async function joinedNews(
  parts: readonly Incident[],
  whole: Figures & Pick<Incident, 'id'>,
  turn: Turn,
): Promise<Edit[]> {
  return (await badNewsFor(turn, parts)).map((news) => {
    const phases = withPhases(news, whole.phases, turn.now)
    const failedInPart = parts.find(({ id }) => id === news.incident)?.failed ?? 0
    const failed = news.failed === null ? null : news.failed - failedInPart + (whole.failed ?? 0)
    return changed('news', news, { incident: whole.id, phases, failed })
  })
}

export const areDaysApart = (first: Incident, last: Incident, now: Ms): boolean =>
  last.startsAt - (first.endsAt ?? now) > DAY_MS

/** Moves all these incidents into the first one's review. No figure changes. */
export async function saveOneReview(incidents: readonly Incident[], reader: Reader): Promise<Change> {
  const first = incidents[0] as Incident
  const edits = await movedInto(first, otherReviews(first, incidents), [], reader)
  const summary = `give ${listedIncidents(incidents, reader)} one review`
  return saveChange({ edits, summary, purpose: 'join-reviews' }, reader)
}

/** Gives one review to the incidents of an outage that hit several SLOs. Throws a Refusal if they have one, or were days apart. */
async function joinReviews(incidents: readonly Incident[], turn: Turn): Promise<Reply> {
  const first = incidents[0] as Incident
  const last = incidents.at(-1) as Incident
  if (otherReviews(first, incidents).length === 0) {
    throw new Refusal('changed-since', `${listedIncidents(incidents, turn)} have one review already.`, '/slo review')
  }
  if (areDaysApart(first, last, turn.now)) {
    throw new Refusal('which', "Those were days apart, so I haven't joined them.").offering([
      repeatsChoice(last, first),
    ])
  }
  return joinedReviewsConfirmation(await saveOneReview(incidents, turn), turn)
}

export async function joinedReviewsConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const review = editsOf('incident', change).find(({ after }) => after)?.after?.review ?? ''
  const names = listedIncidents(await findIncidents(turn, { review }), turn)
  const headline = change.isUndo
    ? `I've given ${names} a separate review again.`
    : `${names} have one review now. Each still counts on its own SLO.`
  const reply = plainConfirmation(change, [headline, await joinedPostmortemsText(change, turn)], turn)
  return change.isUndo ? reply : { ...reply, thread: { ...reply.thread, review } }
}

/**
 * Joins the incidents' notes with semicolons. Throws a Refusal unless their notes have the same readers. One that can't be read here
 * stays with its incident.
 */
function joinedNote(incidents: readonly Incident[]): Partial<Incident> {
  const noted = incidents.filter(({ note }) => note !== '')
  const [first] = noted
  if (!first) return {}
  const readers = new Set(noted.map(({ notedIn }) => notedIn ?? WORKSPACE))
  const message = "Their notes don't have the same readers, so I haven't joined them. Remove one of the notes first."
  if (readers.size > 1) throw new Refusal('not-here', message, `/slo edit ${first.number} note=none`)
  return { note: [...new Set(noted.map(({ note }) => note))].join('; '), notedIn: first.notedIn ?? first.place }
}

/** The fields of one incident that stands for all these: their phases, the sum of their failed events, and the first value of each detail. */
function joinedValues(kept: Incident, incidents: readonly Incident[], now: Ms): Partial<Incident> {
  return {
    phases: merged(incidents.flatMap((incident) => withQuietEnded(incident, now))),
    failed: kept.failed === null ? null : incidents.reduce((total, { failed }) => total + (failed ?? 0), 0),
    ...mapFields((name) => incidents.find((incident) => incident[name])?.[name] ?? null),
    postmortemWaiver: incidents.every(({ postmortemWaiver }) => postmortemWaiver) ? kept.postmortemWaiver : null,
    ...joinedNote(incidents),
  }
}

export const join = subcommand({
  about: "Make one SLO's incidents the phases of one, or give several SLOs' one review",
  assistant: { kind: 'edit', usage: 'N, N (one outage, also across SLOs)' },
  hidden: 'askable',
  changes: true,
  options: { ...WHICH, incident: { ...WHICH.incident, about: 'Their numbers, such as "3, 4"' } },
  example: '/slo join 1, 2',
  job: 'Set up',
  unnamed(words): Call {
    const { name, incident = '' } = nameAndIncident(words)
    return sloCall('join', { name, incident: listedNumbers(incident)?.join(', ') ?? incident })
  },
  async run(args, context): Promise<Reply> {
    const turn = await openReader(context)
    const incidents = await incidentsToJoin(args, turn)
    if (areOnSeveralServices(incidents, turn)) return joinReviews(incidents, turn)
    const obstacle = obstacleTo(incidents)
    if (obstacle) throw new Refusal('missing', obstacle, '/slo join 1, 2')
    const [kept, ...gone] = incidents as [Incident, ...Incident[]]
    const values = joinedValues(kept, incidents, turn.now)
    const edits = [
      changed('incident', kept, values),
      ...gone.map((each) => changed('incident', each, { isRemoved: true, joinedInto: kept.review })),
      ...(await joinedNews(incidents, { ...kept, ...values }, turn)),
      ...(await movedAlong(kept, gone, turn)),
    ]
    const summary = `join ${listedIncidents(incidents, turn)} into one`
    const change = await saveChange({ edits, summary, purpose: 'join' }, turn)
    // The confirmation names the incident that stays, even if the others lay inside it and it hasn't changed.
    const isChanged = editsOf('incident', change).some(({ after }) => after?.id === kept.id)
    const shown = isChanged ? change.edits : [changed('incident', kept, {}), ...change.edits]
    return revisionConfirmation({ ...change, edits: shown }, turn)
  },
})

/**
 * Moves a report's bad news to the known incident, and adds the report itself as bad news if it's worse. That keeps the report's
 * origin, so it counts wherever the report did.
 */
async function newsEdits(report: Incident, known: Incident, turn: Turn): Promise<Edit[]> {
  const moved = (await badNewsFor(turn, [report])).map((news) => changed('news', news, { incident: known.id }))
  return isWorse(report, known, turn.now) ? [addedNews(known, report, report), ...moved] : moved
}

/**
 * Confirms **Same as #3**, and asks whether that incident should get the report's figures if those are worse. The first edit removes
 * the report, and leaves it in the known incident's review.
 */
export async function sameConfirmation(change: Change, turn: Turn): Promise<Reply> {
  const report = editsOf('incident', change)[0]?.after as Incident
  const news = editsOf('news', change).find(({ before }) => !before)?.after
  const ofReview = await findIncidents(turn, { review: report.review })
  const known =
    ofReview.find(({ id }) => id === news?.incident) ?? ofReview.find(({ slo }) => slo === report.slo) ?? report
  const words = `#${report.number} is part of ${incidentName(known, turn)} now (${figuresText(known, turn.clock)}).`
  const postmortemNote = await joinedPostmortemsText(change, turn)
  const reply = confirmation(change, [text(words, postmortemNote && ` ${postmortemNote}`)], NOTHING_SAVED, turn)
  const inReview = { ...reply, thread: { ...reply.thread, review: known.review, hasUnsavedReport: true as const } }
  return news ? withParts(inReview, ...partsOfReply(askToUpdate(known, news, turn), 'change', 'usual')) : inReview
}

export const sameAs = subcommand({
  about: 'Say which incident a report is of',
  hidden: 'plumbing',
  changes: true,
  options: {
    as: needed(incidentNumber, 'The incident that stays'),
    incident: needed(incidentNumber, 'The report'),
  },
  async run({ incident, as }, context): Promise<Reply> {
    const turn = await openReader(context)
    const [known] = (await incidentsNamed(as, undefined, turn)) as [Incident]
    const [report] = (await incidentsNamed(incident, undefined, turn)) as [Incident]
    if (report.isLogged || !mayStandFor(known, report)) {
      throw new Refusal('changed-since', "One of those has changed since, so I've left them apart.")
    }
    const removal = changed('incident', report, { isRemoved: true, review: known.review, joinedInto: known.review })
    const edits = [
      naming(['removal'], removal),
      ...(await newsEdits(report, known, turn)),
      ...(await movedAlong(known, [report], turn)),
    ]
    const summary = `take ${incidentName(report, turn)} for ${incidentName(known, turn)}`
    return sameConfirmation(await saveChange({ edits, summary, purpose: 'same' }, turn), turn)
  },
})
