// Asks before talk postpones an action, closes one from a closed channel, or joins outages that people have worked on.

import { mayRead } from '../../core/access/rules.ts'
import type { Choice, Raw } from '../../core/call.ts'
import { buttons, type Reply, text } from '../../core/reply.ts'
import { createButtonMaker } from '../../core/run/stored-calls.ts'
import { actionCall } from '../../features/incidents/entries/describe.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { seesIncident } from '../../features/record/reader.ts'
import { quoted } from '../../lib/refusal.ts'
import type { Entry } from '../../store/record.ts'
import { dateText } from '../../values/day.ts'
import type { Messages } from '../messages/keep-reading.ts'
import { claimJoinQuestion, JOIN_LABEL, type Pair } from '../messages/links.ts'
import type { Findings, ReadEntry, Said } from '../messages/reading/items.ts'
import { openPosting, type Watched } from './scope.ts'
import { conversationOf, type WatchSetting } from './watch-setting.ts'

const dayText = (day: string): string => dateText(Date.parse(day), 'UTC')

interface Question {
  readonly words: string
  readonly change: Raw
}

function questionOn(known: Entry, { action }: ReadEntry, unsaved: readonly Finding[]): Question | undefined {
  const name = quoted(known.text, 200)
  if (unsaved.some((each) => each.kind === 'line' && each.known === known))
    return { words: `Should I mark ${name} as done? It isn't this channel's alone.`, change: { to: 'done' } }
  const due = action?.due
  if (!known.due || known.isDone || !due || action.done || due <= known.due) return undefined
  return { words: `Should I move ${name} from ${dayText(known.due)} to ${dayText(due)}?`, change: { due } }
}

async function postQuestion(words: string, { label, call }: Choice, key: string, message: Said, scope: Watched) {
  const { workspace, place, store, watcher, context } = scope
  const maker = createButtonMaker((_, query) => query(store), context.asker)
  const yes = maker.button(label, { act: 'answer', call })
  const reply: Reply = { look: 'question', blocks: [text(words), ...buttons([yes])], answer: { type: 'reminder' } }
  const within = { thread: message.in?.thread ?? '', conversation: conversationOf(message, scope) ?? '' }
  await watcher.poster.post(workspace, place, await maker.keep(reply), key, within)
}

/** It only asks if everybody there may see both outages. */
export async function askToJoin(pairs: readonly Pair[], { fresh }: Messages, scope: Watched): Promise<void> {
  for (const pair of pairs) {
    const posting = await openPosting(scope.context)
    const question = pair.every((each) => seesIncident(each, posting)) && (await claimJoinQuestion(pair, posting))
    const message = fresh.at(-1)
    if (question && message)
      await postQuestion(question.words, { label: JOIN_LABEL, call: question.call }, question.key, message, scope)
  }
}

/**
 * The question goes into the thread of those messages, if everybody there may read the action. What's said to Nines is the assistant's to do.
 * @param unsaved the findings that need a Yes
 */
export async function askFirst(
  { entries }: Findings,
  unsaved: readonly Finding[],
  setting: WatchSetting,
  scope: Watched,
): Promise<void> {
  for (const found of entries) {
    const known = setting.record.entries.find(({ id }) => id === found.id)
    const message = found.sources.findLast((each) => each.ownWords && !each.isToNines && setting.isFresh(each))
    const question = known && message && questionOn(known, found, unsaved)
    if (!question || !mayRead((await openPosting(scope.context)).viewer, known)) continue
    const yes = { label: 'Yes', call: actionCall(known, question.change) }
    await postQuestion(question.words, yes, `ask-${known.id}-${message.at}`, message, scope)
  }
}
