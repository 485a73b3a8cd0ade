// Saves a change to the record, or asks first and keeps it for a Yes. saving/ has the steps, and undo.ts what comes after.

import { isDeepStrictEqual } from 'node:util'
import { isGuest } from '../../core/access/viewer.ts'
import type { Call, Choice } from '../../core/call.ts'
import { compact } from '../../core/reply.ts'
import type { Refusal } from '../../lib/refusal.ts'
import type { BadNews, Change, Edit, Incident } from '../../store/record.ts'
import { isWorse } from './bad-news.ts'
import { figuresText, revisionText } from './describe.ts'
import { badNewsFor, type Reader, sloOf } from './reader.ts'
import { dismissCall, NO } from './refs.ts'
import { addedNews, changedFields, changedIncidents, deleted, originOf, rowsAfter, rowsBefore } from './rows.ts'
import {
  askAbout,
  checkAllowed,
  checkAllowedHere,
  commit,
  type Description,
  keepWaiting,
  LostRace,
} from './saving/commit.ts'
import { completeEdits, onStoredRows } from './saving/complete.ts'
import { exposureText, withoutExposedWords } from './saving/exposure.ts'
import { findUnnamed } from './saving/guard.ts'

export interface Draft extends Description {
  /** The confirmation is about the first. */
  readonly edits: readonly Edit[]
  /** What to ask if it makes an incident cheaper than anybody has asked for. It has to give both figures. */
  readonly question?: string | undefined
  /** The answers to that question besides Yes. */
  readonly otherwise?: readonly Choice[]
  /** A member has just agreed that the workspace reads its words. */
  readonly isShared?: boolean
}

const JUST_CHANGED = "Somebody has just changed that, so I haven't. Check it, and try again."

/**
 * Saves a change to the record. Throws a Refusal if the asker may not make it, or if one of its rows has changed since it was read. If
 * it makes an outage cheaper than was asked for, or takes words out of a closed place, that Refusal asks first.
 */
export async function saveChange(draft: Draft, reader: Reader): Promise<Change> {
  const { completed, sideEffects } = await completeDraft(draft, reader)
  if (sideEffects) {
    const dispute = await saveAsBadNews(draft, reader)
    throw await askToSettle(dispute, reader)
  }
  if (!draft.isShared && exposureText(completed.edits, reader)) throw await askAboutWords(completed, reader)
  return commit(await screened(completed, reader), completed, reader, JUST_CHANGED)
}

/** Returns the Refusal that asks before the change is made. Its Yes makes exactly that change, or none if its rows have changed since. */
export async function askFirst(
  draft: Draft,
  reader: Reader,
  question = `Should I ${draft.summary}?`,
): Promise<Refusal> {
  const { completed, sideEffects } = await completeDraft(draft, reader)
  const warning = question.includes(sideEffects) ? '' : `That would ${sideEffects}. `
  return waitForYes(completed, reader, warning + question)
}

/** A completed change that has to wait for a Yes, and the bad news that counts for it meanwhile. */
interface Dispute {
  readonly draft: Draft
  readonly sideEffects: string
  readonly news: readonly BadNews[]
}

/** Saves whatever trouble a change would add as bad news, so that a verdict counts it until somebody answers `askToSettle`. */
export async function saveAsBadNews(draft: Draft, reader: Reader): Promise<Dispute> {
  const { completed, sideEffects } = await completeDraft(draft, reader)
  return { draft: completed, sideEffects, news: await saveWorseFigures(completed, reader) }
}

/** Like `askFirst`, but its Yes also drops the bad news that has counted meanwhile. */
export async function askToSettle(
  { draft, sideEffects, news }: Dispute,
  reader: Reader,
  lead = '',
): Promise<Refusal> {
  const newsDrops = await dropping(news, reader)
  const meanwhile = newsDrops.length > 0 && 'Until somebody answers, I go by the costlier of the two.'
  const summarySaysAll = draft.summary.includes(sideEffects)
  const sentences = draft.question
    ? [draft.question, meanwhile]
    : [lead, !summarySaysAll && `That would ${sideEffects}.`, meanwhile, `Should I ${draft.summary}?`]
  // The assistant lists several changes by their summaries.
  const summary = summarySaysAll ? draft.summary : `${draft.summary}, which would ${sideEffects}`
  const waiting = { ...draft, summary, edits: [...draft.edits, ...newsDrops] }
  const question = await waitForYes(waiting, reader, compact(sentences).join(' '))
  return withChoices(question, draft.otherwise ?? waysToDecline(rowsBefore('news', newsDrops)))
}

/**
 * Stores a change without applying it, and resolves to the call for its **Yes**. That call checks who may. The question above it has to
 * have the change's `exposureText`.
 */
export const keepForYes = async (draft: Draft, reader: Reader): Promise<Call> =>
  keepWaiting(await completeEdits(draft.edits, reader), draft, reader)

/** Somebody wins each round, so this many can write at once. */
const MOST_TRIES = 10

/**
 * Plans a change again if somebody else's was saved first, on this replica or another. So neither is lost, and no outage is added twice.
 * `work` has to read the record itself, and save with the reader that it gets.
 */
export async function untilSaved<R extends Reader, T>(reader: R, work: (reader: R) => Promise<T>): Promise<T> {
  for (let tries = 1; tries < MOST_TRIES; tries++) {
    const lastSeen = await reader.queries.lastChange(reader.workspace)
    try {
      return await work({ ...reader, lastSeen })
    } catch (error) {
      if (!(error instanceof LostRace)) throw error
    }
  }
  // The last try may repeat an outage, which is better than losing it.
  return work(reader)
}

/**
 * Completes a draft's edits. Its side effects are what it would take off a cost without anybody having asked for that. They follow "That
 * would", as in "change #3 on checkout from 47 minutes to 20 minutes", and are empty if there are none.
 */
async function completeDraft(draft: Draft, reader: Reader) {
  const edits = await completeEdits(draft.edits, reader)
  const edited = changedIncidents([...edits, ...draft.edits]).map(({ after }) => after)
  const kept = edited.filter(({ isRemoved }) => !isRemoved)
  const lostNews = await findLostNews(edits, reader)
  const sideEffects = firstFew([
    ...findUnnamed(edits, reader.now, kept).map(({ before, after }) => revisionText(before, after, reader)),
    ...lostNews.map(
      (news) => `drop the figures that somebody has reported since (${figuresText(news, reader.clock)})`,
    ),
  ])
  const newsDrops = await dropping(lostNews, reader)
  return { completed: { ...draft, edits: [...edits, ...newsDrops] }, sideEffects }
}

const MOST_NAMED = 5

/** Joins the first five changes, and counts the others, as in "…, and make 2 more such changes". */
const firstFew = (parts: readonly string[]): string =>
  compact([
    ...parts.slice(0, MOST_NAMED),
    parts.length > MOST_NAMED && `make ${parts.length - MOST_NAMED} more such changes`,
  ]).join(', and ')

const isEditedBy = (edits: readonly Edit[], { id }: BadNews): boolean =>
  edits.some(({ kind, before }) => kind === 'news' && before?.id === id)

const removesOrExcludes = ({ before, after }: { before: Incident; after: Incident }): boolean =>
  (after.isRemoved && !before.isRemoved) || (after.counts === 'excluded' && before.counts !== 'excluded')

/** The bad news that would go with the incidents which these edits remove or exclude. */
export async function findLostNews(edits: readonly Edit[], reader: Reader): Promise<BadNews[]> {
  const struck = changedIncidents(edits).filter(removesOrExcludes)
  const incidents = struck.map(({ before }) => before)
  return (await badNewsFor(reader, incidents)).filter((news) => !isEditedBy(edits, news))
}

/** The edits that drop this bad news. */
function dropping(badNews: readonly BadNews[], reader: Reader): Promise<readonly Edit[]> {
  const edits = badNews.map((news) => deleted('news', news))
  return onStoredRows(edits, reader)
}

/** Saves a draft's figures as bad news wherever they tell of more trouble. Resolves to the news that its Yes has to drop again. */
async function saveWorseFigures({ edits, summary }: Draft, reader: Reader): Promise<BadNews[]> {
  if (reader.context.screen || (await isGuest(reader.context.asker))) return []
  await checkAllowedHere(edits, reader)
  const known: BadNews[] = []
  const additions: Edit[] = []
  for (const { before, after } of changedIncidents(edits)) {
    if (after.isRemoved || !isWorse(after, before, reader.now)) continue
    const same = (await badNewsFor(reader, [before])).find(({ phases }) => isDeepStrictEqual(phases, after.phases))
    if (same) known.push(same)
    else additions.push(addedNews(before, after, originOf(sloOf(before, reader), reader)))
  }
  const saved = additions.length > 0 ? (await commit(additions, { summary }, reader, JUST_CHANGED)).edits : []
  return [...known, ...rowsAfter('news', saved)].filter((news) => !isEditedBy(edits, news))
}

/**
 * The answers besides Yes. If bad news counts meanwhile, **Keep it** drops that in place of a plain **No**. A button can only drop one,
 * so with several there's none.
 */
function waysToDecline([news, ...others]: readonly BadNews[]): Choice[] {
  if (!news) return [NO]
  return others.length === 0 ? [{ label: 'Keep it', call: dismissCall(news) }] : []
}

const withChoices = (question: Refusal, choices: readonly Choice[]): Refusal =>
  question.offering([...question.choices, ...choices], question.understood)

/** The edits as the context's screen lets them pass. The assistant sets one, to stop a change until its own Yes. */
async function screened(draft: Draft, reader: Reader, question?: string): Promise<readonly Edit[]> {
  const { screen } = reader.context
  if (!screen) return draft.edits
  await checkAllowedHere(draft.edits, reader)
  return screen({ ...draft, question })
}

/** Checks that the asker may make a change, stores it as waiting, and returns the question for its Yes. */
async function waitForYes(draft: Draft, reader: Reader, question: string): Promise<Refusal> {
  const edits = await screened(draft, reader, question)
  await checkAllowed(edits, draft, reader)
  return askAbout(edits, draft, reader, question)
}

/** Whether an edit adds, deletes or logs an incident, or changes its figures. */
function bearsOnBudget({ kind, before, after }: Edit): boolean {
  if (kind !== 'incident') return false
  if (!before || !after) return true
  return changedFields(before, after).some((name) => ['phases', 'failed', 'isLogged'].includes(name))
}

/** Asks before words leave a closed place. An outage mustn't go uncounted over its lead's name, so a second answer saves it without them. */
async function askAboutWords(draft: Draft, reader: Reader): Promise<Refusal> {
  const question = await waitForYes(draft, reader, `Should I ${draft.summary}?`)
  const cleared = await withoutExposedWords(draft.edits, reader)
  const keepsAllEdits = cleared.length >= draft.edits.length
  if (!keepsAllEdits || !cleared.some(bearsOnBudget) || exposureText(cleared, reader)) return question
  return withChoices(question, [{ label: 'Leave those words out', call: await keepWaiting(cleared, draft, reader) }])
}
