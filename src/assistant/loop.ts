// The assistant's loop: Nines runs the model's commands and queries and sends it their replies, until it answers.

import { compact } from '../core/reply.ts'
import { shortened } from '../lib/format/text.ts'
import { runCommand } from './commands/run.ts'
import { changeCount, type Work } from './commands/work.ts'
import { NO_TEXT, type Query, type Result, type Round } from './prompt.ts'
import { estimateLinesTokens } from './size.ts'
import { textWithin } from './thread/text.ts'

const MOST = { rounds: 4, commands: 25, queries: 8, repeated: 100 }
/** One round's results may take this share of the context, and half of what's left, so that the model always gets to write. */
const RESULTS = { ofContext: 0.25, ofRest: 0.5 }
/** With fewer tokens than this for results, another round would tell the model nothing. */
const LEAST_RESULTS = 250
const HEAD_TOKENS = 40

const LAST_ROUND = 'Answer now, from what you have. There are no more commands or queries.'

const requestsOf = ({ commands, queries }: Round): string[] => [...commands, ...queries.map(({ query }) => query)]

async function runQuery(query: Query, room: number, { dialogue }: Work): Promise<Result> {
  const { metrics } = dialogue.material
  if (!metrics) return { text: "You can't query Prometheus here." }
  return { ...(await metrics.lookUp(query, room)), isFromOutside: true }
}

/** Runs a round's commands and queries. Resolves to the message that tells the model the results, within `room` tokens. */
async function runRound(round: Round, room: number, work: Work): Promise<string> {
  const requests = requestsOf(round)
  const roomForEach = room / requests.length - HEAD_TOKENS
  const failedBefore = work.failed
  const changesBefore = changeCount(work)
  work.failed = []
  work.lacksDraft = false
  // Queries share their wait, or a silent Prometheus would use up the answer's time.
  const measuring = Promise.all(round.queries.map((query) => runQuery(query, roomForEach, work)))
  const results: Result[] = []
  for (const line of round.commands) results.push(await runCommand(line, roomForEach, work))
  results.push(...(await measuring))
  // The model wrote this round's commands before it saw any of these.
  work.dialogue.results.push(...results)
  const hasTriedAgain = work.failed.length > 0 || changeCount(work) > changesBefore
  if (!hasTriedAgain) work.failed = failedBefore
  const texts = results.map(({ text }, at) => `> ${shortened(requests[at] ?? '', MOST.repeated)}\n${text}`)
  return cutToFit(texts, room).join('\n')
}

/** Cuts the longest texts, so that all fit into `room` tokens together. */
function cutToFit(texts: readonly string[], room: number): string[] {
  const sizes = texts.map((text) => estimateLinesTokens([text])).sort((a, b) => a - b)
  let spare = room
  for (const [at, size] of sizes.entries()) {
    const evenShare = spare / (sizes.length - at)
    if (size > evenShare) return texts.map((text) => textWithin(text, evenShare))
    spare -= size
  }
  return [...texts]
}

/** A model that may not write is done once its commands have all worked, since their replies are the answer. */
const hasOwnReplies = (work: Work): boolean =>
  !work.model.mayWrite && work.failed.length === 0 && work.lookups.length + changeCount(work) + work.shown.length > 0

/**
 * Asks the model, runs its commands and sends it their results, for up to four rounds. Resolves to its last reply.
 * Undefined if it fails, or if the commands' own replies or a draft that's still to be written take that reply's place.
 */
export async function converse(work: Work): Promise<Round | undefined> {
  const { dialogue, model } = work
  let reply = await dialogue.ask()
  for (let nth = 1; reply && requestsOf(reply).length > 0; nth++) {
    const commands = reply.commands.slice(0, MOST.commands)
    const round = { ...reply, commands, queries: reply.queries.slice(0, MOST.queries), text: '' }
    for (const line of requestsOf(round)) model.explain(`runs: ${line}`)
    const spare = dialogue.spare() - estimateLinesTokens([JSON.stringify(round)])
    const room = Math.min(model.contextTokens * RESULTS.ofContext, spare * RESULTS.ofRest)
    const changesBefore = changeCount(work)
    const results = await runRound(round, room, work)
    const requestCount = requestsOf(reply).length
    const hasOnlyChanged = changeCount(work) - changesBefore === requestCount
    const hasDrafts = work.drafts.length > 0 && !work.lacksDraft
    const isSilent = reply.text.trim() === NO_TEXT
    // Beside any other command, its text couldn't know the result.
    if (hasDrafts && !isSilent && requestCount === 1) return reply
    if (hasDrafts || hasOwnReplies(work) || (hasOnlyChanged && isSilent)) return undefined
    // The rounds also end early if the next one's results would have too little room.
    const isLast = nth === MOST.rounds || (spare - room) * RESULTS.ofRest < LEAST_RESULTS
    const remarks = compact([
      reply.commands.length > MOST.commands && `Only the first ${MOST.commands} commands were run.`,
      isLast && LAST_ROUND,
    ])
    reply = await dialogue.ask({ round, message: [results, ...remarks].join('\n') })
    if (isLast) break
  }
  return reply?.text.trim() === NO_TEXT ? { ...reply, text: '' } : reply
}
