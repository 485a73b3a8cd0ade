// This folder runs a call, and this file is the bot as adapters get it. For "/budget 99.9 30d":
//
//   runner.ts          opens a turn, which has the context, and hands it to src/router.ts
//   request.ts         reads the line into a call
//   answer.ts          checks that the asker may make the call, and has dispatch.ts run it in time
//   brief.ts           shortens the reply, and delivery.ts decides who sees it
//   runner.ts          lays the reply out, and stores its long buttons and what the thread remembers

import type { Event } from '../../lib/log.ts'
import { quoted } from '../../lib/refusal.ts'
import { createQueue } from '../../lib/runtime/jobs.ts'
import { ifAnswered, within } from '../../lib/runtime/timeout.ts'
import { createStoreBreaker, STORE_TIMEOUT_MS, type StoreBreaker } from '../../store/lazy-store.ts'
import type { AuditEntry, Change } from '../../store/record.ts'
import { checkingOnce, isOfCompany, seesWorkspace, withOwnReach } from '../access/viewer.ts'
import type { Asker, Notation } from '../asker.ts'
import { type Bot, ONLY_READS, type Outcome, privateOutcome } from '../bot.ts'
import { type Commands, findSubcommand, isCalculation, type Subcommand } from '../command.ts'
import type { Context, Services, Weight } from '../context.ts'
import { type Input, readableFiles } from '../input.ts'
import { namesOf, withNames } from '../people.ts'
import type { Poster } from '../platform/adapter.ts'
import { UNCHECKED } from '../refusals.ts'
import { layOut } from '../replies/layout.ts'
import { plainReply } from '../replies/plain-text.ts'
import { caveat, type Notice, type Reply, withParts } from '../reply.ts'
import { WITHOUT_MODEL, type WithModel } from '../services/model.ts'
import { createAutocomplete } from './autocomplete.ts'
import { createNotation, createWorked } from './examples.ts'
import { createLookups, loadThread, readingOnce, saveThread, threadKey } from './lookups.ts'
import { bugEvent, errorReference, errorReply } from './refusal-reply.ts'
import { shownAfter } from './short-answer.ts'
import { addDigests } from './stale-buttons.ts'
import { type ButtonMaker, createButtonMaker } from './stored-calls.ts'
import { type Answered, callLogFields, controlsFor, type Turn } from './turn.ts'

const WITHOUT_THREAD = "I couldn't load all that I know of this thread, so I've only gone by your last message."
const WITHOUT_ROLE = "I couldn't check who is here, so I've only done what I'd do for anybody. Try again in a minute."

export interface RunnerOptions
  extends Omit<Services, 'library'>,
    Pick<Context, 'termCache' | 'allowsOverrides' | 'messageReader' | 'poster'>,
    Pick<Turn, 'meantBy'> {
  /** Answers any input. */
  route(turn: Turn): Promise<Answered>
  readonly commands: Commands
  /** Returns the current library, which may be reloaded while the bot runs. */
  readonly library: () => Services['library']
  /** Posts in a channel without waiting for the post to go out. */
  tell(workspace: string, place: string, reply: Reply): void
  /** What other channels have to hear of a change. Their buttons have to fit their tokens. */
  noticesOf(change: Change, context: Context): Promise<readonly Notice[]>
  weigh(entries: readonly AuditEntry[], context: Context): Promise<Weight | undefined>
  /** Saves what follows from a change, before its confirmation is written. */
  followUp?(change: Change, context: Context): Promise<void>
  readonly channels?: Poster['channels']
  readonly withModel?: WithModel
  /** Hears of each input that the database has failed, and that may have been a change. The command is unknown if it couldn't be read. */
  onUnsaved?(asker: Asker, command: string | undefined): void
  /** Keeps an input and its reply for a language model, and resolves to what the thread has to remember for that. */
  keep?(answered: Answered, turn: Turn): Promise<Answered['changes']>
  /** Whether a message may wait minutes for the platform. It changes nothing, so its thread's next message needn't wait too. */
  isLengthy?(text: string): boolean
  /** What the operator has put before each command's name. */
  readonly prefix: string
  readonly onEvent?: ((event: Event) => void) | undefined
}

/** What all turns share. */
interface Runner extends RunnerOptions, Pick<Context, 'worked'>, Pick<Turn, 'onStoreProblem'> {
  readonly breaker: StoreBreaker
  readonly onEvent: (event: Event) => void
  typed(line: string, notation?: Notation): string
}

/** Builds the bot that adapters call. It answers a thread's messages one after the other. */
export function createRunner(options: RunnerOptions): Omit<Bot, 'fromMemory' | 'takeAlerts'> {
  const { commands, messageReader, withModel = WITHOUT_MODEL, onEvent = () => {} } = options
  const onStoreProblem = (error: Error): void =>
    onEvent({ outcome: 'store', reference: errorReference(error), error })
  const runner: Runner = {
    ...options,
    onEvent,
    onStoreProblem,
    breaker: createStoreBreaker(options.store, onStoreProblem),
    typed: createNotation(commands, options.prefix),
    worked: createWorked(commands),
  }
  // With a language model a message takes seconds, and the thread's next one has to see what it changed.
  const inOrder = createQueue()

  return {
    commands,
    readsThreads: messageReader?.readsThreads ?? false,
    readsChannels: messageReader?.readsChannels ?? false,
    typed: (line) => runner.typed(line),
    answer(input, asker) {
      const run = (): Promise<Outcome> => withModel(asker, (model) => takeTurn({ input, asker, model }, runner))
      const { conversation } = asker
      const isQueued = 'say' in input && conversation && !options.isLengthy?.(input.say)
      return isQueued ? inOrder(JSON.stringify(threadKey(asker, conversation.id)), run) : run()
    },
    async read(call, asker) {
      const program = { ...asker, readOnly: ONLY_READS }
      const { reply } = await takeTurn({ input: { call }, asker: program, isWhole: true }, runner)
      return reply
    },
    ...createAutocomplete(
      options,
      (asker) => libraryFor(asker, seesWorkspace(asker), runner),
      (error, call) => onEvent({ ...callLogFields(commands, call), ...bugEvent(error) }),
    ),
  }
}

/** An input as it arrives. */
interface Arrival extends Pick<Turn, 'input' | 'isWhole'>, Pick<Context, 'asker' | 'model'> {}

/** Answers one input from start to end, and never rejects. */
async function takeTurn(arrival: Arrival, runner: Runner): Promise<Outcome> {
  const { input, asker } = arrival
  const { commands } = runner
  const began = performance.now()
  try {
    const { checked, hasFailed } = checkingOnce(readingOnce(asker))
    const turn = await openTurn({ ...arrival, asker: withOwnReach(checked) }, runner)
    const routed = await runner.route(turn)
    const answered = hasFailed() ? withUncheckedCaveat(routed, commands) : routed
    // A program presses no buttons, and takes part in no conversation.
    const outcome = turn.isWhole ? answered.outcome : await finishTurn(answered, turn, runner)
    const reply = await withNames(outcome.reply, (people) => namesOf(asker, people))

    const { event } = answered
    runner.onEvent({ ...event, ms: performance.now() - began })
    if (!asker.readOnly && mayBeLostChange(event, commands)) runner.onUnsaved?.(asker, event.command)
    return { ...outcome, reply: withUnreadFilesCaveat(reply, input, subcommandOf(event, commands)) }
  } catch (error) {
    runner.onEvent({ ...bugEvent(error), ms: performance.now() - began })
    return privateOutcome(input, errorReply(error))
  }
}

/** Loads the thread and the team's terms, and puts the context together. */
async function openTurn({ input, asker, model, isWhole = false }: Arrival, runner: Runner): Promise<Turn> {
  const { commands, store, termCache, messageReader, breaker, prefix, meantBy, onStoreProblem } = runner
  const lookups = createLookups(store, breaker, asker)
  const [thread] = await Promise.all([loadThread(lookups, asker), termCache.load(asker.workspace)])
  const hasTeamTerms = termCache.peek(asker.workspace).length > 0
  const getsTeamTerms = hasTeamTerms && (await ifAnswered(isOfCompany(asker))) === true
  const pressedToken = 'press' in input ? input.press : undefined
  const buttons = onlyDeclared(createButtonMaker(breaker, asker, pressedToken), commands)
  const context: Context = {
    asker,
    thread,
    commands,
    store,
    termCache,
    model,
    messageReader,
    quiz: runner.quiz,
    prometheus: runner.prometheus,
    documents: runner.documents,
    worked: runner.worked,
    poster: runner.poster,
    allowsOverrides: runner.allowsOverrides,
    weigh: (entries) => runner.weigh(entries, context),
    async onSaved(change) {
      await sendNotices(change, context, runner).catch(onStoreProblem)
      await runner.followUp?.(change, context).catch(onStoreProblem)
    },
    channels: runner.channels?.(asker.workspace),
    files: readableFiles(input),
    overhears: messageReader?.overhears ?? false,
    isCommand: 'command' in input,
    library: libraryFor(asker, getsTeamTerms, runner),
    zones: lookups.zones,
    typed: (line) => runner.typed(line, asker.notation),
    ...controlsFor(asker, commands, buttons),
  }
  const tell = (reply: Reply): void => runner.tell(asker.workspace, asker.place, reply)
  return { input, context, buttons, lookups, prefix, isWhole, meantBy, tell, onStoreProblem }
}

/** The library with the workspace's own terms, which only its members get. */
function libraryFor({ workspace }: Asker, isMember: boolean, { library, termCache }: Runner): Services['library'] {
  return library().withTerms(isMember ? termCache.peek(workspace) : [])
}

/** The same button maker, but it leaves out buttons for subcommands that this bot doesn't have. */
function onlyDeclared(buttons: ButtonMaker, commands: Commands): ButtonMaker {
  return {
    ...buttons,
    button(label, press) {
      const isUndeclared = 'call' in press && !findSubcommand(commands, press.call)
      return isUndeclared ? undefined : buttons.button(label, press)
    },
  }
}

/** Tells other channels of a change as soon as it's saved, whatever becomes of its confirmation. */
async function sendNotices(change: Change, context: Context, runner: Runner): Promise<void> {
  const { asker } = context
  for (const { place, ...notice } of await runner.noticesOf(change, context)) {
    const named = await withNames(notice, (people) => namesOf(asker, people))
    runner.tell(asker.workspace, place, named)
  }
}

/** Lays out the reply, and stores its long buttons and the thread. */
async function finishTurn(answered: Answered, turn: Turn, runner: Runner): Promise<Outcome> {
  const { outcome, changes, awaits } = answered
  const { context, buttons, lookups, onStoreProblem } = turn
  const { asker, thread } = context
  const laidOut = await buttons.keep(layOut(withLostThreadCaveat(outcome.reply, turn)))
  const reply = await addDigests(laidOut, { ...context, thread: { ...thread, ...changes } }, buttons)
  const finished = { ...outcome, reply }
  // A thread that couldn't be loaded mustn't be overwritten, nor one that has lost the asker's data meanwhile.
  if (!asker.conversation || lookups.failure || context.model?.isAskerGone()) return finished

  const lastReply = shownAfter(finished, awaits, context)
  async function save(): Promise<void> {
    const [store, forModel] = await Promise.all([runner.store(), runner.keep?.(answered, turn).catch(onStoreProblem)])
    await saveThread(store, asker, thread, { ...changes, ...forModel, lastReply })
  }
  await within(STORE_TIMEOUT_MS, save()).catch(onStoreProblem)
  return finished
}

/** Says so if the thread couldn't be loaded, since a follow-up may then have been taken for a whole question. */
function withLostThreadCaveat(reply: Reply, { input, context, lookups }: Turn): Reply {
  const isLost = context.asker.conversation && lookups.failure && 'say' in input
  return isLost && reply.answer.type !== 'refusal' ? withParts(reply, caveat(WITHOUT_THREAD)) : reply
}

/** Adds that the platform hasn't said who is here, so a member may have got less than usual. A calculation is the same for everybody. */
function withUncheckedCaveat(answered: Answered, commands: Commands): Answered {
  const { outcome, event } = answered
  const { command = '', form = '', code } = event
  const isSum = event.outcome !== 'refusal' && isCalculation(commands, { command, form, raw: {} })
  const hasSaidSo = code === 'unchecked' || plainReply(outcome.reply).includes(UNCHECKED)
  if (isSum || hasSaidSo || outcome.reply.answer.type === 'quiet') return answered
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, caveat(WITHOUT_ROLE)) } }
}

/** The subcommand that has answered, if the event names one. */
function subcommandOf({ command = '', form = '' }: Event, commands: Commands): Subcommand | undefined {
  return findSubcommand(commands, { command, form })
}

/** Whether the database has failed a change, or an input that couldn't even be read. */
function mayBeLostChange(event: Event, commands: Commands): boolean {
  if (event.code !== 'not-now') return false
  return event.command === undefined || subcommandOf(event, commands)?.changes === true
}

/** Adds a line for each file that wasn't read: "I didn't read “a.pdf”, because I only take files for an import." */
function withUnreadFilesCaveat(reply: Reply, { files = [] }: Input, subcommand: Subcommand | undefined): Reply {
  const unread = subcommand?.readsFiles ? files.filter((file) => 'problem' in file) : files
  if (unread.length === 0 || reply.answer.code === 'unread-file') return reply
  const sentences = unread.map((file) => {
    const problem = 'problem' in file ? file.problem : 'I only take files for an import'
    return `I didn't read ${quoted(file.name)}, because ${problem}.`
  })
  return layOut(withParts(reply, caveat(sentences.join(' '))))
}
