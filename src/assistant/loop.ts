// The assistant's loop: Nines runs the model's commands and queries and sends it their replies, until it answers.

import type { Model } from '../core/services/model.ts'
import { shortened } from '../lib/format/text.ts'
import { changeCount, type Running, runCommand } from './commands/run.ts'
import type { Result } from './dialogue.ts'
import { NO_TEXT, type Query, type Round } from './prompt.ts'
import { estimateLinesTokens } from './size.ts'
import { textWithin } from './thread/text.ts'

const MOST = { rounds: 4, commands: 25, queries: 8, repeated: 100 }
/** One round's results may take this share of the context, and half of what's left, so that the model always gets to write. */
const RESULTS = { ofContext: 0.25, ofRest: 0.5 }
/** With fewer tokens than this for results, another round would tell the model nothing. */
const LEAST_RESULTS = 250
/** A result comes under its command. */
const HEAD_TOKENS = 40

const LAST_ROUND = 'Answer now, from what you have. There are no more commands or queries.'

const asksForMore = ({ commands, queries }: Round): boolean => commands.length + queries.length > 0

async function runQuery({ query, from, to, step }: Query, room: number, { dialogue }: Running): Promise<Result> {
  const { metrics } = dialogue.material
  if (!metrics) return { text: "You can't query Prometheus here." }
  return { ...(await metrics.lookUp({ query, from, to: to || 'now', step }, room)), isFromOutside: true }
}

/** Resolves to the message that tells the model the results, within `room` tokens. */
async function runRound({ commands, queries }: Round, room: number, running: Running): Promise<string> {
  const { dialogue, work } = running
  const each = room / (commands.length + queries.length)
  const failedBefore = work.failed
  const writesBefore = changeCount(work)
  work.failed = []
  work.lacksDraft = false
  // Queries share their wait, or a silent Prometheus would use up the answer's time.
  const measuring = Promise.all(queries.map((query) => runQuery(query, each - HEAD_TOKENS, running)))
  const results: Result[] = []
  for (const line of commands) results.push(await runCommand(line, each - HEAD_TOKENS, running))
  results.push(...(await measuring))
  // The model wrote this round's commands before it saw any of these.
  dialogue.results.push(...results)
  const hasTriedAgain = work.failed.length > 0 || changeCount(work) > writesBefore
  if (!hasTriedAgain) work.failed = failedBefore
  const heads = [...commands, ...queries.map(({ query }) => query)]
  const texts = results.map(({ text }, at) => `> ${shortened(heads[at] ?? '', MOST.repeated)}\n${text}`)
  return sharing(texts, room).join('\n')
}

/** Cuts the longest texts, so that all fit into `room` tokens together. */
function sharing(texts: readonly string[], room: number): string[] {
  const sizes = texts.map((text) => estimateLinesTokens([text])).sort((a, b) => a - b)
  let left = room
  for (const [at, size] of sizes.entries()) {
    const each = left / (sizes.length - at)
    if (size > each) return texts.map((text) => textWithin(text, each))
    left -= size
  }
  return [...texts]
}

/** Resolves to the model's last reply. Undefined if it fails, or if the commands' own replies or a draft that's still to be written take its place. */
export async function converse(running: Running, model: Model): Promise<Round | undefined> {
  const { dialogue, work } = running
  let reply = await dialogue.ask()
  for (let nth = 1; reply && asksForMore(reply); nth++) {
    const round = {
      ...reply,
      commands: reply.commands.slice(0, MOST.commands),
      queries: reply.queries.slice(0, MOST.queries),
      text: '',
    }
    for (const line of [...round.commands, ...round.queries.map(({ query }) => query)]) model.explain(`runs: ${line}`)
    const spare = dialogue.spare() - estimateLinesTokens([JSON.stringify(round)])
    const room = Math.min(model.contextTokens * RESULTS.ofContext, spare * RESULTS.ofRest)
    const changesBefore = changeCount(work)
    const results = await runRound(round, room, running)
    const hasOnlyChanged = changeCount(work) - changesBefore === reply.commands.length + reply.queries.length
    const hasOwnReplies =
      !model.mayWrite && work.failed.length === 0 && work.lookups.length + changeCount(work) + work.shown.length > 0
    const hasDrafts = work.drafts.length > 0 && !work.lacksDraft
    const isSilent = reply.text.trim() === NO_TEXT
    // Beside any other command, its text couldn't know the result.
    if (hasDrafts && !isSilent && reply.commands.length + reply.queries.length === 1) return reply
    if (hasDrafts || hasOwnReplies || (hasOnlyChanged && isSilent)) return undefined
    const isLast = nth === MOST.rounds || (spare - room) * RESULTS.ofRest < LEAST_RESULTS
    const cut = reply.commands.length > MOST.commands ? `\nOnly the first ${MOST.commands} commands were run.` : ''
    reply = await dialogue.ask({ round, message: `${results}${cut}${isLast ? `\n${LAST_ROUND}` : ''}` })
    if (isLast) break
  }
  return reply?.text.trim() === NO_TEXT ? { ...reply, text: '' } : reply
}
