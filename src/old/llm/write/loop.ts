// Gets an answer or a draft from the model: a few rounds of calls that only read, then its text, then one more try if a check fails.

import pLimit from 'p-limit'
import { checkRound, LONGEST_NOTE } from '../../../assistant/check/check.ts'
import { ANSWER_TIMEOUTS } from '../../../assistant/config.ts'
import { areReadable } from '../../../assistant/documents/citations.ts'
import { estimateLinesTokens } from '../../../assistant/size.ts'
import type { Conversation } from '../../../assistant/thread/conversation.ts'
import { textWithin } from '../../../assistant/thread/text.ts'
import type { Call, ForeignCall } from '../../../core/call.ts'
import { Refusal } from '../../../core/refusal.ts'
import { compact } from '../../../core/reply.ts'
import { versionOf } from '../../../documents/citations.ts'
import { notSearchedText } from '../../../documents/readable.ts'
import { dateTimeText } from '../../../values/time.ts'
import type { Commands } from '../../declarations/command.ts'
import type { Context } from '../../declarations/context.ts'
import type { Model, Task, Written } from '../../declarations/model.ts'
import { forAllReaders } from '../../declarations/team-thread.ts'
import { withoutSharedReviews, withSharedReviews } from '../../features/slo/sharing.ts'
import { parseProposals } from '../translate/proposals.ts'
import { callText } from '../translate/state.ts'
import { type FittedMaterial, loadMaterial, type Material } from './material.ts'
import { isForMetrics } from './metrics.ts'
import { mayBeProposed, ROUND, type Round, systemPrompt, WITHOUT_CALLS } from './prompt.ts'
import { checkProposals, MOST_PROPOSED } from './propose.ts'
import { lookUp, type PrintedResult, printedText, workingCall } from './results.ts'

/** Only the model has this command, so it isn't among the declared ones. */
const isForArchive = ({ command }: ForeignCall): boolean => command === 'documents'

/**
 * The limits for each kind of task. `ms` covers all of a task's requests, and ends long before the platforms stop
 * taking a reply, after 15 minutes. `tokens` limits one reply and `characters` its text, so that an answer or a short
 * text fits one message everywhere.
 */
const LIMITS: Readonly<Record<Task['kind'], { ms: number; tokens: number; characters: number }>> = {
  answer: { ms: 0, tokens: 2000, characters: 3000 },
  text: { ms: 120_000, tokens: 1500, characters: 2500 },
  document: { ms: 240_000, tokens: 6000, characters: 20_000 },
}
const MOST = { rounds: 3, calls: 6, entries: 3 }
/** Shares of the context: what a reply may take, and the results of one round, which get more if they're documents or series. */
const SHARE = { reply: 0.22, results: 0.08, large: 0.25 }
/** Fewer than English has, which leaves room for the JSON around a text. */
const CHARACTERS_A_TOKEN = 3
/** The call is repeated above its result. */
const CALL_TOKENS = 60
/** With fewer tokens than this left for the material, another request would make things worse. */
const LEAST_MATERIAL = 800
/** Results may take this share of the room that is left, so that the model always gets to write. */
const RESULTS_OF_REST = 0.5
/** With fewer tokens than this for results, another round of calls would tell the model nothing. */
const LEAST_RESULTS = 250

/** The results of other calls may quote any review of the channel. */
const OF_OWN_REVIEW = ['what-if', 'measure', 'outage']

const GAPS: Readonly<Record<Conversation['others'], string>> = {
  all: '',
  off: '',
  part: 'It only saw a part of this thread.',
  slow: "I couldn't read all of this thread in time.",
  refused: "I couldn't read what you said to each other here.",
}

/** One task's exchange with the model. */
interface Dialogue {
  readonly task: Task
  readonly material: Material
  readonly context: Context
  /** The results that the model has asked for. */
  readonly results: PrintedResult[]
  /** The material as the first request had it. Later requests may have room for less. */
  readonly fitted: FittedMaterial
  /** The tokens that further turns may take. */
  spare(): number
  /**
   * Sends the next request, which follows the model's last reply if `after` is given. Resolves to undefined if the
   * model fails, or nothing more fits.
   */
  ask(after?: { readonly reply: Round; readonly message: string }): Promise<Round | undefined>
}

/** Tells the model beforehand what would be cut or refused. In a small context, the reply's tokens run out first. */
function limitsText({ kind, isPublic }: Pick<Task, 'kind' | 'isPublic'>, outputTokens: number): string {
  const characters = Math.min(LIMITS[kind].characters, outputTokens * CHARACTERS_A_TOKEN)
  const more = kind === 'answer' ? `${MOST_PROPOSED} changes` : `${LONGEST_NOTE} in the note`
  return `At most: ${characters} characters, ${more}${isPublic ? '' : `, ${MOST.calls} lookups at once`}.`
}

/** A task's fixed words, the tokens for its reply, and the room that those leave for its material. */
export function sizesFor(
  task: Pick<Task, 'kind' | 'instructions' | 'isPublic'>,
  contextTokens: number,
  commands: Commands,
) {
  const outputTokens = Math.min(LIMITS[task.kind].tokens, Math.floor(contextTokens * SHARE.reply))
  const instructions = `${task.instructions}\n${limitsText(task, outputTokens)}`
  const system = task.isPublic ? WITHOUT_CALLS : systemPrompt(commands)
  return {
    outputTokens,
    instructions,
    system,
    room: contextTokens - outputTokens - estimateLinesTokens([system, instructions]),
  }
}

/** A request can take minutes, in which somebody may remove a document. */
async function checkUnchanged(versions: readonly string[], context: Context): Promise<void> {
  if (!(await areReadable(versions, context)))
    throw new Refusal(
      'not-now',
      "A document was removed or changed while I was using it, so I've dropped that. Ask again.",
    )
}

async function openDialogue(task: Task, asked: Context, model: Model, timeoutMs: number): Promise<Dialogue> {
  const { outputTokens, instructions, system, room } = sizesFor(task, model.contextTokens, asked.commands)
  const limits = { timeoutMs: Math.max(LIMITS[task.kind].ms, ANSWER_TIMEOUTS * timeoutMs), outputTokens }
  const signal = AbortSignal.timeout(limits.timeoutMs)
  const forReaders = await forAllReaders(asked)
  const readers = task.isPublic ? withoutSharedReviews(forReaders) : await withSharedReviews(forReaders)
  const context = { ...readers, hidesOtherReviews: task.isPublic }
  const material = await loadMaterial(task, model, context, forReaders !== asked, room)
  const fitted = material.within(room)
  const turns: string[] = []
  return {
    ...{ task, material, context, fitted, results: [] },
    spare: () => room - estimateLinesTokens(turns) - LEAST_MATERIAL,
    async ask(after) {
      if (after) turns.push(JSON.stringify(after.reply), after.message)
      const left = room - estimateLinesTokens(turns)
      if (left < LEAST_MATERIAL) return undefined
      const { text } = estimateLinesTokens([fitted.text]) <= left ? fitted : material.within(left)
      const documents = material.archive?.shown([fitted.text, ...turns].join('\n')) ?? []
      const shown = [...material.versions, ...documents.map(versionOf)]
      await checkUnchanged(shown, context)
      const reply = await model.ask({ system, instructions, turns: [text, ...turns], schema: ROUND, limits, signal })
      if (reply) await checkUnchanged(shown, context)
      return reply
    },
  }
}

/** Makes one of the model's calls. Its result should fit into `room` tokens. */
async function makeCall(
  call: Call,
  room: number,
  { task, context, material, fitted }: Dialogue,
): Promise<PrintedResult> {
  const { archive, metrics, review } = material
  if (task.isPublic) return { call, text: 'There are no calls for this text.', facts: '' }
  if (archive && isForArchive(call)) return archive.lookUp(call, room - CALL_TOKENS)
  if (metrics && isForMetrics(call))
    return metrics.lookUp(call, room - estimateLinesTokens([printedText({ call, text: '', facts: '' })]) - 1)
  return lookUp(call, { ...context, talk: fitted.talk }, review.clock.zone)
}

/** Makes the calls that the model asks for, until it writes or has had its rounds. */
async function research(dialogue: Dialogue, model: Model): Promise<Round | undefined> {
  const { task, context, results } = dialogue
  let reply = await dialogue.ask()
  for (let round = 1; reply; round++) {
    const calls = parseProposals(reply).filter((call) => !mayBeProposed(call, context.commands))
    if (calls.length === 0 || reply.text.trim() !== '') break
    const made = calls.slice(0, MOST.calls)
    for (const call of made) model.explain(`looks up: ${callText(call)}`)
    const isLarge = made.some((call) => isForArchive(call) || isForMetrics(call))
    const asked = { ...reply, calls: reply.calls.slice(0, MOST.calls), note: '', entries: [] }
    const spare = dialogue.spare() - estimateLinesTokens([JSON.stringify(asked)])
    const wanted = model.contextTokens * (isLarge ? SHARE.large : SHARE.results)
    const taken = Math.min(wanted, spare * RESULTS_OF_REST)
    const each = taken / made.length
    // The model may look up a team that the message didn't name.
    if (!task.isPublic) await Promise.all(made.map((call) => context.watcher?.readBefore(call, false, context)))
    // Queries share their wait, or a silent Prometheus would use up the answer's time. Documents get their keys in order.
    const inOrder = pLimit(1)
    const found = await Promise.all(
      made.map((call) =>
        isForMetrics(call) ? makeCall(call, each, dialogue) : inOrder(makeCall, call, each, dialogue),
      ),
    )
    results.push(...found)
    const isLast = round === MOST.rounds || (spare - taken) * RESULTS_OF_REST < LEAST_RESULTS
    const next = isLast ? 'Write now, from what you have. There are no more calls.' : 'Go on.'
    const message = [...found.map((result) => textWithin(printedText(result), each)), next].join('\n')
    reply = await dialogue.ask({ reply: asked, message })
    if (isLast) break
  }
  return reply
}

async function checkModelReply(reply: Round, { task, material, context, fitted, results }: Dialogue) {
  const { incidents, clock } = material.review
  const day = dateTimeText(incidents[0]?.startsAt ?? clock.now.epochMilliseconds, clock.zone).slice(0, 10)
  const looked = results.map((result) => result.facts)
  const facts = [fitted.facts, ...looked].join('\n')
  const { archive, metrics } = material
  const measured = compact([fitted.measured, ...[...material.results, ...results].map((result) => result.measured)])
  const evidence = {
    facts,
    measured: measured[0] && {
      values: measured.flatMap(({ values }) => values),
      texts: measured.flatMap(({ texts }) => texts),
    },
    firstHand: [fitted.firstHand, ...looked].join('\n'),
    documents: archive?.quoted(),
    typed: fitted.typed,
    today: dateTimeText(clock.now.epochMilliseconds, material.clocks[1].zone).slice(0, 10),
  }
  const text = archive?.withoutKeys(reply.text) ?? reply.text
  const { faults, warnings, ...words } = checkRound(
    { ...reply, text },
    evidence,
    { zone: clock.zone, day },
    LIMITS[task.kind].characters,
    task.kind === 'answer',
  )
  // Nines' own question about a change is the more exact one, and a reply only asks one.
  const hasAsked = context.exchange?.results.some((result) => result.reply.answer.code === 'confirm')
  const wanted =
    task.kind === 'answer' && !hasAsked
      ? parseProposals(reply).filter((call) => mayBeProposed(call, context.commands))
      : []
  const proposed = await checkProposals(wanted, material, { ...fitted, facts }, context)
  const quoted = [...material.results, ...results].flatMap(({ entries = [] }) => entries)
  const citations = archive?.cited(reply.entries, reply.text, facts) ?? []
  const isAboutRecord = incidents.length > 0 && !task.searches?.length
  const behind = [...(archive?.behind(text, facts) ?? []), ...citations.map(({ document }) => document)]
  const gaps = [
    ...warnings,
    GAPS[material.conversation.others] || (fitted.isThreadCut && GAPS.part),
    notSearchedText(material.corpus, citations.length > 0 || isAboutRecord),
    proposed.faults.length > 0 && "I left out a change that it proposed, because I couldn't check it.",
  ]
  const written: Written = {
    ...words,
    unchecked: [...new Set([...words.unchecked, ...proposed.unchecked])],
    unbacked: [...words.unbacked, ...proposed.unchecked],
    gaps: gaps.flatMap((gap) => gap || []),
    entries: [...new Set(reply.entries)].filter((id) => quoted.includes(id)).slice(0, MOST.entries),
    citations,
    versions: [...new Set([...material.versions, ...behind.map(versionOf)])],
    seen: {
      documents: [
        ...material.versions.map((version) => version.split(':')[0] ?? ''),
        ...(archive?.shown(facts) ?? []).map(({ id }) => id),
      ],
      reviews: material.others,
      hasLookedUpReviews: results.some(({ call }) => call.command === 'slo' && !OF_OWN_REVIEW.includes(call.form)),
    },
    proposed: proposed.calls,
    lookups: results.flatMap(({ reply }) => reply ?? []),
    hasSeries: measured.length > 0,
    queries: metrics?.queries(),
    working: workingCall([...material.results, ...results], context),
  }
  return { written, faults: [...faults, ...proposed.faults] }
}

/**
 * Has the model write an answer or a draft, with one more try if the checks find faults. Returns undefined if the model
 * fails.
 * @param timeoutMs how long a message may wait for its translation
 */
export async function write(
  task: Task,
  context: Context,
  model: Model,
  timeoutMs: number,
): Promise<Written | undefined> {
  const dialogue = await openDialogue(task, context, model, timeoutMs)
  const reply = await research(dialogue, model)
  if (!reply) return undefined
  const first = await checkModelReply(reply, dialogue)
  if (first.faults.length === 0) return first.written
  for (const fault of first.faults) model.explain(`one more try: ${fault}`)
  // A draft is passed on as it is, so a warning would spoil it.
  const mayStay = ' A figure that is your own suggestion may stay, and will be named as unchecked.'
  const wish = `Give the whole reply again.${task.kind === 'answer' ? mayStay : ''}`
  const again = await dialogue.ask({ reply, message: [...first.faults.slice(0, 20), wish].join('\n') })
  const second = again && (await checkModelReply(again, dialogue))
  return second && second.written.blocks.length >= Math.min(1, first.written.blocks.length)
    ? second.written
    : first.written
}
