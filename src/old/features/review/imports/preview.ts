// Shows what was read in a thread or a document as one list of edits, and saves those that people keep. The rest is forgotten.

import { createHash } from 'node:crypto'
import type { z } from 'zod'
import type { catchUpAnswer } from '../../../../assistant/talk/catch-up-answer.ts'
import type { SuggestedLine } from '../../../../assistant/talk/reading/message-items.ts'
import { isGuest } from '../../../../core/access/viewer.ts'
import { type Call, sloCall } from '../../../../core/call.ts'
import { needed, optional } from '../../../../core/option.ts'
import { caveat, type Part, ranked, withParts } from '../../../../core/parts.ts'
import { cannotRead } from '../../../../core/platform/history.ts'
import { Refusal } from '../../../../core/refusal.ts'
import { groupBySize } from '../../../../core/replies/plain-text.ts'
import { type Block, bold, buttons, type Field, link, list, spans, type Text, text } from '../../../../core/reply.ts'
import { withStore } from '../../../../core/with-store.ts'
import { mention, personOf } from '../../../../format/mentions.ts'
import { maskSecrets } from '../../../../format/secrets.ts'
import { shortened } from '../../../../format/text.ts'
import { zoneLabel } from '../../../../format/zone.ts'
import { freeText } from '../../../../incidents/options.ts'
import { writableSlo } from '../../../../slos/choose.ts'
import type { Ms, ReviewLine } from '../../../../store/schema.ts'
import { actionsIn } from '../../../../values/actions.ts'
import { lineTitle } from '../../../../values/review/kinds.ts'
import { clockText, isoText } from '../../../../values/time-text.ts'
import type { Asker } from '../../../declarations/asker.ts'
import type { Context } from '../../../declarations/context.ts'
import type { Reply } from '../../../declarations/reply.ts'
import { subcommand } from '../../../declarations/subcommand.ts'
import { actionText } from '../../../replies/action-text.ts'
import { addedReply, editReply, linesReply } from '../editing/save-and-reply.ts'
import { knownFactsText } from '../facts/facts-text.ts'
import { toldOutageOf } from '../facts/told-outage.ts'
import { saveEdits } from '../outages/save-edits.ts'
import { guessTitle } from '../record/cause-and-fix.ts'
import { addLine, applyEdits, type Edit, type LineDraft } from '../record/edits.ts'
import { loadReview, threadReview } from '../record/load.ts'
import { loggedIncidents, type Review } from '../record/review.ts'
import { threadAfter } from '../record/thread.ts'
import { timesCall } from '../timeline/times.ts'
import type { Scope } from './picked.ts'
import { factsToSteps, type IncidentFact } from './stated-facts.ts'

/** The facts and lines that people are asked to keep. The preview numbers the facts first, then the lines. */
export interface ImportPreview {
  readonly facts?: readonly IncidentFact[]
  readonly proposals: readonly SuggestedLine[]
  /** For a thread, `until` is the time of the last message covered, and `hasMore` says whether others follow. */
  readonly until?: Ms
  readonly hasMore?: boolean
  /** The stored document that it's from, so that it's deleted with it. */
  readonly kept?: string | undefined
  readonly scope?: Scope
  /** The review had no outage yet. A press that is interrupted may save one without the scope. */
  readonly isFirstOutage?: boolean
  /** The fields of the form behind **Change**. */
  readonly fields?: readonly Field[]
}

/** The names of the form's groups of checkboxes. The smallest platform's form fits five groups of ten. */
const GROUPS = ['first', 'second', 'third', 'fourth', 'fifth'] as const
const IN_GROUP = 10
export const MOST_TICKS = GROUPS.length * IN_GROUP
/** The most characters of a quote that the preview shows. Its link leads to the whole message. */
const LONGEST_SHOWN = 300
const EXAMPLE = '/slo catch-up'
const INFERRED = ' (worked out by the model, so check it)'

/** The thread's review. Throws a Refusal unless the asker may write to it. */
export async function reviewHere(context: Context): Promise<Review> {
  const { asker } = context
  if (asker.readOnly) throw new Refusal('not-yours', asker.readOnly, EXAMPLE)
  if (!asker.conversation)
    throw cannotRead('A review needs a thread. Mention me in one and say “catch up on this thread”.')
  const review = await threadReview(context)
  if (review.slo && loggedIncidents(review).length > 0) writableSlo(review.slo, asker)
  return review
}

export function proposalToDrafts(
  { kind, text, happenedAt, author, link, at, action, role, isWorded }: SuggestedLine,
  { clock: { zone } }: Review,
): LineDraft[] {
  const draft = {
    kind,
    text,
    happenedAt,
    zone: happenedAt === null ? null : zone,
    author: author || null,
    link: link ?? null,
    ...(role && { role }),
    // It still loses its link if the message's author deletes their data.
    ...(isWorded && { isWorded: 1 as const, author: null, setBy: personOf(author) ?? '' }),
  }
  if (kind !== 'action' || action) return [{ ...draft, ...action }]
  // In an action, "I" is the message's author, and "Friday" is the Friday after the message was written.
  const speaker = personOf(author) ?? author
  const actions = actionsIn(text, speaker, { now: Temporal.Instant.fromEpochMilliseconds(at), zone })
  return actions.map((each) => ({ ...draft, ...each, ...(each.owner === mention(speaker) && { owner: author }) }))
}

/** A text needs this many characters to match a line of another kind. A shorter one, such as "dns", may match by chance. */
const DISTINCT_TEXT = 25

/**
 * Finds the review's line that already has a proposal's words. In the timeline, the same words at another time are
 * another event.
 */
export function findSameLine(
  { kind, text, link, happenedAt }: SuggestedLine,
  { lines }: Pick<Review, 'lines'>,
): ReviewLine | undefined {
  return lines.find((line) => {
    const hasWords = text.includes(line.text) || line.text.includes(text)
    const isSameMessage = line.link === link || !link || text === line.text
    if (!hasWords || !isSameMessage) return false
    if (line.kind === kind) return kind !== 'timeline' || line.happenedAt === happenedAt
    return ![kind, line.kind].includes('action') && Math.min(text.length, line.text.length) >= DISTINCT_TEXT
  })
}

/**
 * Returns the edits that add a proposal. An action that the review already has only gets the owner, due day or ticket
 * that it lacks.
 */
function proposalEdits(proposal: SuggestedLine, review: Review): Edit[] {
  const twin = findSameLine(proposal, review)
  if (!twin) return proposalToDrafts(proposal, review).map(addLine)
  const lacking = (['owner', 'due', 'ticket'] as const).filter((name) => proposal.action?.[name] && !twin[name])
  const set = Object.fromEntries(lacking.map((name) => [name, proposal.action?.[name]]))
  return lacking.length > 0 ? [{ op: 'change-line', id: twin.id, set }] : []
}

/** The thread's review on the offer's SLO, or with the logged incident that the offer is about. What the review has by now stays. */
export async function inScope(
  review: Review,
  { scope = {}, isFirstOutage }: Pick<ImportPreview, 'scope' | 'isFirstOutage'>,
  context: Context,
): Promise<Review> {
  const { subject } = review
  const { slo, incidents = [], target, window } = scope
  const isSettled = review.incidents[0] && !(isFirstOutage && (subject.slo ?? subject.target) === undefined)
  if (isSettled || (subject.slo ?? slo) !== slo || subject.service) return review
  const objective = slo ? { slo, incidents } : { target: subject.target ?? target, window: subject.window ?? window }
  return (slo ?? target) ? loadReview({ ...subject, ...objective }, context) : review
}

/** The edits that keep all of an offer that is ticked. */
export const offerEdits = ({ facts = [], proposals }: ImportPreview, review: Review): Edit[] => [
  ...factsToSteps(facts, review).flatMap(({ edits }) => edits),
  ...proposals.flatMap((each) => (each.isTicked ? proposalEdits(each, review) : [])),
]

/** Leaves out the proposals that the review has already. */
export const newProposals = (
  review: Review,
  { facts = [], proposals }: ImportPreview,
): Required<Pick<ImportPreview, 'facts' | 'proposals'>> => ({
  facts: factsToSteps(facts, review).flatMap(({ fact, sentence }) => (sentence ? fact : [])),
  proposals: proposals.filter((each) => proposalEdits(each, review).length > 0),
})

const proposalTitle = ({ kind, happenedAt, isGuess }: SuggestedLine, zone: string): string =>
  [
    kind !== 'timeline' && (isGuess ? guessTitle(kind) : lineTitle(kind)),
    happenedAt !== null && clockText(happenedAt, zone),
  ]
    .filter(Boolean)
    .join(', ')

/** Says who owns a proposed action and when it's due. Returns '' for any other line, and for a list of actions. */
function assignmentText(proposal: SuggestedLine, review: Review): string {
  const [action, ...others] = proposal.kind === 'action' ? proposalToDrafts(proposal, review) : []
  if (!action || others.length > 0) return ''
  return `${actionText({ ...action, text: '', done: action.done ?? 0 }, review.clock)}${action.done ? ' (done)' : ''}`
}

function quote(proposal: SuggestedLine, review: Review): Text {
  const { text: words, author, at, link: url, isTicked, isOutsider, isInferred, isWorded } = proposal
  const { zone } = review.clock
  const time = clockText(at, zone)
  const why = isOutsider ? 'from another company' : 'a later message names a cause too'
  return spans(
    bold(proposalTitle(proposal, zone)),
    `${isInferred ? INFERRED : ''}${assignmentText(proposal, review)}${isWorded ? `: ${words}` : ` “${shortened(words, LONGEST_SHOWN)}”`}`,
    ...(author ? [isWorded ? ' (from ' : ' ', `${author}, `, url ? link(time, url) : time, isWorded && ')'] : []),
    isTicked ? '' : ` (unticked, ${why})`,
  )
}

const factTexts = ({ facts = [] }: ImportPreview, review: Review): string[] =>
  factsToSteps(facts, review).map(
    ({ fact, sentence }) => `${sentence || 'No change any more.'}${fact.isInferred ? INFERRED : ''}`,
  )

/** Returns the numbers of the facts and lines that are ticked by default. */
const tickedNumbers = ({ facts = [], proposals }: ImportPreview): number[] =>
  [...facts.map(() => true), ...proposals.map(({ isTicked }) => isTicked)].flatMap((isTicked, at) =>
    isTicked ? at + 1 : [],
  )

export function buildOfferAnswer(
  offer: ImportPreview,
  review: Review,
  read: number,
  by: 'model' | 'rules',
): z.infer<typeof catchUpAnswer> {
  const proposals = offer.proposals.map(({ kind, text, author, at, happenedAt, link, isTicked, action }) => ({
    ...{ kind, text, author, at: isoText(happenedAt ?? at), ticked: isTicked },
    ...(link && { link }),
    ...(action?.owner && { owner: action.owner }),
    ...(action?.due && { due: action.due }),
  }))
  return { type: 'catch-up', read, by, proposals, changes: factTexts(offer, review) }
}

/** Stores an offer for a day, and returns its id. The same offer gets the same id, so asking again stores nothing more. */
export async function holdOffer(offer: ImportPreview, { key }: Review, context: Context): Promise<string> {
  const { workspace, place, review } = key
  const text = JSON.stringify({ ...offer, review }, (name, value) => (name === 'text' ? maskSecrets(value) : value))
  const id = createHash('sha256').update(text).digest('base64url').slice(0, 12)
  const at = context.asker.now.epochMilliseconds
  await withStore(context, ({ imports }) => imports.hold({ workspace, place, id, at, text }))
  return id
}

/** Holds the offer, and builds the preview that asks what to keep. `lead` says what was read, and `remark` follows the question. */
export async function previewBlocks(
  offer: ImportPreview,
  review: Review,
  lead: string,
  remark: string,
  context: Context,
): Promise<Block[]> {
  const id = await holdOffer(offer, review, context)
  const items = [
    ...factTexts(offer, review).map((fact) => spans(fact)),
    ...offer.proposals.map((each) => quote(each, review)),
  ]
  const noun = offer.facts?.length ? 'change' : 'line'
  const ticked = tickedNumbers(offer).length
  const keep = sloCall('keep-quotes', { offer: id, first: 'ticked' })
  return [
    text(
      `${lead} `,
      bold(`Keep ${items.length > 1 ? `these ${items.length} ${noun}s` : `this ${noun}`}?`),
      ` Times are in ${zoneLabel(review.clock.zone)}.${remark}`,
    ),
    list(items, true),
    ...buttons([
      ticked > 0 && context.button(ticked < items.length ? `Keep the ${ticked} ticked` : 'Keep all', keep),
      items.length <= MOST_TICKS && context.button('Choose', sloCall('choose-quotes', { offer: id })),
      context.button('Keep none', sloCall('keep-quotes', { offer: id })),
    ]),
  ]
}

const offerId = needed(freeText, 'The offer')

/** Undefined once somebody has answered it, or it has expired. */
export async function findOffer(id: string, { key }: Review, context: Context): Promise<ImportPreview | undefined> {
  const { workspace, place, review } = key
  const stored = await withStore(context, ({ imports }) =>
    imports.held({ workspace, place, id }, context.asker.now.epochMilliseconds),
  )
  const offer: (ImportPreview & { readonly review: string }) | undefined = stored && JSON.parse(stored)
  return offer?.review === review ? offer : undefined
}

export const offerGone = (): Refusal =>
  new Refusal(
    'unknown-button',
    'Somebody has answered that offer already, or it has expired. Ask me again to see where things stand.',
    EXAMPLE,
  )

export const chooseQuotes = subcommand({
  about: 'A form to tick the quotes to keep',
  hidden: 'plumbing',
  options: { offer: offerId },
  async run({ offer: id }, context, raw): Promise<Reply> {
    const here = await reviewHere(context)
    const offer = await findOffer(id, here, context)
    if (!offer) throw offerGone()
    const review = await inScope(here, offer, context)
    const options = [
      ...factTexts(offer, review).map((label) => ({ label })),
      ...offer.proposals.map((each) => ({
        label: each.text.replace(/\s+/g, ' '),
        about: [proposalTitle(each, review.clock.zone), each.author].filter(Boolean).join(', '),
      })),
    ].map((option, at) => ({ ...option, label: `${at + 1}. ${option.label}`, value: String(at + 1) }))
    const fields = groupBySize(options, IN_GROUP).map(
      (group, at): Field => ({
        name: GROUPS[at] ?? '',
        label: `Lines ${group[0]?.value} to ${group.at(-1)?.value}`,
        picks: 'ticks',
        options: group,
        value: tickedNumbers(offer)
          .filter((number) => Math.ceil(number / IN_GROUP) === at + 1)
          .join(';'),
        optional: true,
      }),
    )
    const shown = context.form(
      'Choose lines',
      "Untick what you don't want to keep.",
      fields,
      sloCall('keep-quotes', raw),
      sloCall('choose-quotes', raw),
    )
    return { private: true, blocks: [shown], answer: { type: 'review-form' } }
  },
})

/** If timeline lines were added to a review without an incident, the reply offers to work out the start and the end. */
async function saveAndReply(
  edits: readonly Edit[],
  { proposals }: ImportPreview,
  review: Review,
  context: Context,
): Promise<Reply> {
  function check(stored: Review): void {
    if (offerEdits({ proposals }, stored).length < offerEdits({ proposals }, review).length)
      throw new Refusal('changed-since', 'Somebody has just added those lines.')
  }
  if (edits.some(({ op }) => !op.endsWith('-line'))) return editReply(review, edits, context, { check })
  const saved = await saveEdits(review, edits, context, { check })
  if (review.incidents.length > 0 || !saved.lines.some(({ kind }) => kind === 'timeline'))
    return addedReply(saved, context)
  const times = context.answerButton('Work them out', timesCall(review))
  return addedReply(saved, context, { remark: "The review doesn't have a start and an end yet.", next: times })
}

const ALREADY_SAVED = "I've already saved that."

/**
 * Saves what is left of a held offer, and forgets the rest.
 * @param ifNothing the reply if that changes nothing
 */
export async function keepOffer(
  id: string | undefined,
  offer: ImportPreview,
  here: Review,
  context: Context,
  ifNothing = ALREADY_SAVED,
): Promise<Reply> {
  const { until, hasMore } = offer
  const review = await inScope(here, offer, context)
  const edits = offerEdits(offer, review)
  const { facts, incident } = toldOutageOf(applyEdits(review, edits))
  const lacksEnd =
    !incident && facts.start && offer.facts?.[0] && `${knownFactsText(facts, review.clock)}. I have no end for it yet.`
  const saved = edits[0]
    ? await saveAndReply(edits, offer, review, context)
    : linesReply(ifNothing, 'none', [], threadAfter(review, context), context)
  const reply = withParts(saved, lacksEnd && caveat(lacksEnd))
  const { workspace, place } = review.key
  if (id) await withStore(context, ({ imports }) => imports.release({ workspace, place, id }))
  // Keep the later time, because an earlier offer may be answered after a later one.
  const { caughtUp: before = 0, settledAt = before } = context.thread
  // Keeping further lines doesn't say that a relapse among them is of no account.
  const settles = !here.incidents[0] || edits.some(({ op }) => !op.endsWith('-line') && op !== 'set-facts')
  const caughtUp = until !== undefined && {
    caughtUp: Math.max(until, before),
    settledAt: settles ? Math.max(until, settledAt) : settledAt,
  }
  const whole = { ...reply, thread: { ...reply.thread, ...caughtUp } }
  return hasMore ? withParts(whole, ranked('first', context.button('Read on', sloCall('catch-up')))) : whole
}

/** Forwarded words have no author. */
async function isByMember({ author, isOutsider }: SuggestedLine, asker: Asker): Promise<boolean> {
  const person = personOf(author)
  return author !== '' && !isOutsider && !(person && (await isGuest(asker, person)))
}

/** Splits lines into members' own, and those from a guest, another company or a forwarded message. */
export async function byAuthor(lines: readonly SuggestedLine[], asker: Asker) {
  const areOwn = await Promise.all(lines.map((each) => isByMember(each, asker)))
  return { own: lines.filter((_, at) => areOwn[at]), others: lines.filter((_, at) => !areOwn[at]) }
}

/** Asks about the lines that aren't members' own, if there are any. */
export async function askAbout(proposals: readonly SuggestedLine[], review: Review, context: Context): Promise<Part[]> {
  if (!proposals[0]) return []
  const offer: ImportPreview = { proposals: proposals.slice(0, 10).map((each) => ({ ...each, isTicked: true })) }
  const yes = sloCall('keep-quotes', { offer: await holdOffer(offer, review, context), first: 'ticked' })
  const lines = offer.proposals.map(({ kind, text: words }) =>
    spans(bold(`${lineTitle(kind)}: `), shortened(words, LONGEST_SHOWN)),
  )
  const ask = text("Should I add these too? They're from a guest, another company or a forwarded message.")
  return [
    { role: 'question', blocks: [ask, list(lines)] },
    { ...ranked('extra', context.answerButton('Yes', yes)), isKept: true },
  ]
}

/** Keeps an offer whose lines nobody has seen in a preview, so those that aren't members' own wait for a Yes. */
export async function keepUnseen(id: string, offer: ImportPreview, review: Review, context: Context): Promise<Reply> {
  const { own, others } = await byAuthor(offer.proposals, context.asker)
  const question = await askAbout(newProposals(review, { proposals: others }).proposals, review, context)
  // Lines without facts follow the receipt of Log, which has said enough.
  const ifNothing = question[0] || !offer.facts?.[0] ? '' : ALREADY_SAVED
  return withParts(await keepOffer(id, { ...offer, proposals: own }, review, context, ifNothing), ...question)
}

/** The call that adds an offer's lines once its outage is logged. */
export const linesCall = (offer: string): Call => sloCall('keep-quotes', { offer, first: 'lines' })

const ticks = optional(freeText, 'Their numbers')

export const keepQuotes = subcommand({
  about: 'Keep the quotes that were ticked',
  hidden: 'plumbing',
  changes: true,
  options: { offer: offerId, first: ticks, second: ticks, third: ticks, fourth: ticks, fifth: ticks },
  async run({ offer: id }, context, raw): Promise<Reply> {
    const review = await reviewHere(context)
    const offer = await findOffer(id, review, context)
    // Another press of Log may have added them by now.
    if (raw.first === 'lines')
      return offer ? keepUnseen(id, { ...offer, facts: [] }, review, context) : linesReply('', 'none', [], {}, context)
    if (!offer) throw offerGone()
    const { facts = [], proposals } = offer
    const numbers =
      raw.first === 'ticked' ? tickedNumbers(offer) : GROUPS.flatMap((name) => raw[name]?.split(';').map(Number) ?? [])
    const ticked: ImportPreview = {
      ...offer,
      facts: facts.filter((_, at) => numbers.includes(at + 1)),
      proposals: proposals.map((each, at) => ({ ...each, isTicked: numbers.includes(facts.length + at + 1) })),
      ...(numbers.length === 0 && { scope: {} }),
    }
    return keepOffer(id, ticked, review, context, numbers[0] ? ALREADY_SAVED : "I haven't kept any of them.")
  },
})
