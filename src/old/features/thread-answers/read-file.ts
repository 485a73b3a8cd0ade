// Read with the model: sends an uploaded postmortem to the language model, and offers what it finds as edits of the review.

import { FOR_MODEL, roomForItems, sizeForModel } from '../../../assistant/talk/reading/request.ts'
import { needed } from '../../../core/option.ts'
import { Refusal } from '../../../core/refusal.ts'
import { text } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { NOT_REMEMBERED } from '../../../documents/document.ts'
import { loadDocument } from '../../../documents/stored.ts'
import { maskSecrets } from '../../../format/secrets.ts'
import { clean } from '../../../format/text.ts'
import { shareAsRatio } from '../../../imports/flat-incident.ts'
import { freeText } from '../../../incidents/options.ts'
import { toNumber } from '../../../math/rational.ts'
import type { Ms, Phase } from '../../../store/schema.ts'
import { readPostmortem } from '../../../values/postmortem/postmortem.ts'
import { BULLET } from '../../../values/review/labels.ts'
import { readLayout } from '../../../values/timeline/layout.ts'
import type { Stretch } from '../../../values/timeline/roles.ts'
import { readTimeline } from '../../../values/timeline/timeline.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model } from '../../declarations/model.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { leftOverIn } from '../../values/timeline/left-over.ts'
import type { Item } from '../review/imports/message-quotes.ts'
import { isVersion } from '../review/imports/offer-to-model.ts'
import { buildOfferAnswer, newProposals, previewBlocks, reviewHere } from '../review/imports/preview.ts'
import { leftOverText } from '../review/imports/readings.ts'
import type { IncidentFact } from '../review/imports/stated-facts.ts'
import type { Review } from '../review/record/review.ts'
import { readForPreview } from '../talk-reader/for-preview.ts'

/**
 * Matches the line break before a paragraph, a heading, a list item, a table row, or a line with a time or a label. Any
 * other break only wraps a line.
 */
const BLOCK_START = /\n\s*\n|\n(?=\s*(?:[-*•+>|#[]|\d|[A-Z][\w ]{0,30}:))|(?<=^#.*|[.!?:|])\s*\n/m
const SENTENCES = new RegExp(`.{1,${FOR_MODEL.item - 1}}(?:[.!?] |$)|.{1,${FOR_MODEL.item}}`, 'gs')

function splitDocument(document: string, now: Ms): Item[] {
  return clean(document)
    .split(BLOCK_START)
    .map((block) =>
      block
        .replace(/\s+/g, ' ')
        .trim()
        .replace(BULLET, '')
        .replace(/^\[ \] |\*\*/g, ''),
    )
    .filter((block) => /[\p{L}\d]/u.test(block))
    .flatMap((block) => block.match(SENTENCES) ?? [])
    .map((part) => ({ text: part.trim(), author: '', at: now }))
}

const cannot = (why: string): Refusal => new Refusal('unread-file', why, '/slo import')

export const modelFailed = (): Refusal =>
  cannot("I couldn't get an answer from the language model, so nothing has changed. Try again later.")

/**
 * Returns the stored document or the file that was held for a press on Read with the model, and the model that will read it. Throws a
 * Refusal if either is gone.
 */
export async function loadUploadForModel(id: string, context: Context): Promise<{ model: Model; content: string }> {
  const { asker, model } = context
  if (!model) throw cannot('I have no language model here any more.')
  if (isVersion(id)) {
    const { date, text } = await loadDocument(id, context)
    // The date may have been in its front matter.
    return {
      model,
      content:
        date && !text.includes(date)
          ? `Date: ${date}

${text}`
          : text,
    }
  }
  // The key uses the thread's own place, so that a private thread's file can't be read from its channel.
  const key = { workspace: asker.workspace, place: asker.place, id }
  const content = await withStore(context, ({ imports }) => imports.held(key, asker.now.epochMilliseconds))
  if (content === undefined) throw cannot('I only keep a file for a day. Upload it again.')
  return { model, content }
}

/**
 * Warns about values in the document, such as times or shares, that the phases found by the model don't account for.
 * Returns '' if there are none, or if there's nothing to compare.
 */
function checkText(document: string, facts: readonly IncidentFact[], { clock }: Review): string {
  const phases = facts.flatMap((fact) => (fact.what === 'times' ? fact.phases : []))
  const postmortem = readPostmortem(clean(document), true)
  if (!phases[0] || !postmortem) return ''
  const near = phases[0].startsAt
  const { lines = [], zone = clock.zone } = readTimeline(readLayout(postmortem.timeline), { ...clock, near }) ?? {}
  const counted = {
    lines,
    zone,
    stretches: joinedStretches(phases, clock.now.epochMilliseconds),
    percents: phases.map((phase) => 100 * toNumber(shareAsRatio(phase))),
    phases: phases.map(({ startsAt, endsAt }) => ({ from: startsAt, to: endsAt ?? clock.now.epochMilliseconds })),
  }
  const left = leftOverIn(counted, postmortem.passages, clock.now).filter(({ kind }) => kind !== 'some')
  return left.length > 0 ? ` ${leftOverText(left)} Check the times and shares before you keep them.` : ''
}

/** Merges phases that follow each other without a gap into stretches of downtime. */
function joinedStretches(phases: readonly Phase[], now: Ms): Stretch[] {
  const stretches: Stretch[] = []
  for (const { startsAt, endsAt } of phases.toSorted((a, b) => a.startsAt - b.startsAt)) {
    const from = stretches.at(-1)?.to === startsAt ? (stretches.pop() as Stretch).from : startsAt
    stretches.push({ from, to: endsAt ?? now })
  }
  return stretches
}

export const readFile = subcommand({
  about: 'Let the language model read an uploaded postmortem',
  hidden: 'plumbing',
  waits: true,
  options: { upload: needed(freeText, 'The file') },
  async run({ upload }, context): Promise<Reply> {
    const review = await reviewHere(context)
    const { model, content: held } = await loadUploadForModel(upload, context)
    const content = maskSecrets(held)
    const items = splitDocument(content, context.asker.now.epochMilliseconds)
    if (sizeForModel(items) > FOR_MODEL.request)
      throw cannot('That file is too long for the model. Upload its main part.')
    if (sizeForModel(items) > roomForItems(model))
      throw cannot(
        "That file doesn't fit the model's context. Upload its main part, or ask whoever runs me to raise NINES_MODEL_CONTEXT.",
      )
    const reading = await readForPreview([], items, review, model, context)
    if (!reading) throw modelFailed()
    const kept = isVersion(upload) ? upload : undefined
    // It may have been removed while the model was reading.
    if (kept) await loadDocument(kept, context)
    const offer = { ...newProposals(review, reading), kept }
    const answer = buildOfferAnswer(offer, review, items.length, 'model')
    if (offer.facts.length + offer.proposals.length === 0)
      return { blocks: [text('The model read the file, and found nothing that the review lacks.')], answer }
    const blocks = await previewBlocks(
      offer,
      review,
      'The model read the file.',
      checkText(content, reading.facts, review),
      context,
    )
    return {
      public: true,
      blocks,
      answer,
      thread: { subject: review.subject },
      ...(kept && { remembered: NOT_REMEMBERED }),
    }
  },
})
