// The runner: the bot as adapters get it. It opens a turn for each input, and stores what its reply leaves behind.

import type { Event } from '../../lib/log.ts'
import { createQueue } from '../../lib/runtime/queue.ts'
import { ifAnswered, within } from '../../lib/runtime/timeout.ts'
import { createStoreBreaker, STORE_TIMEOUT_MS } from '../../store/lazy-store.ts'
import type { AuditEntry, Change } from '../../store/record.ts'
import { isOfCompany, seesWorkspace } from '../access/checks.ts'
import { checkingOnce, withOwnReach } from '../access/viewer.ts'
import type { Asker } from '../asker.ts'
import { type Bot, ONLY_READS } from '../bot.ts'
import { type Commands, findSubcommand, isCalculation } from '../command.ts'
import type { Context, Services, Weight } from '../context.ts'
import { type Input, readableFiles } from '../input.ts'
import { withNames } from '../names.ts'
import { type Outcome, privateOutcome } from '../outcome.ts'
import { caveat, withParts } from '../parts.ts'
import { namesOf } from '../people.ts'
import type { Poster } from '../platform/adapter.ts'
import { UNCHECKED } from '../refusals.ts'
import { layOut } from '../replies/layout.ts'
import { plainReply } from '../replies/plain-text.ts'
import type { Notice, Reply } from '../reply.ts'
import { type Model, WITHOUT_MODEL, type WithModel } from '../services/model.ts'
import { type Answered, bugEvent, type OpenTurn } from './answer.ts'
import { createAutocomplete } from './autocomplete.ts'
import { callLogFields } from './calls.ts'
import { createLookups, readingOnce } from './lookups.ts'
import { createNotation } from './notation.ts'
import { errorReference, errorReply } from './refusal-reply.ts'
import { shownAfter } from './short-answer.ts'
import { addDigests } from './stale-buttons.ts'
import { type ButtonMaker, createButtonMaker } from './stored-calls.ts'
import { loadThread, saveThread, threadKey } from './thread.ts'
import { controlsFor } from './turn.ts'
import { namingUnread } from './unread-files.ts'
import { createWorked } from './worked-examples.ts'

const WITHOUT_THREAD = "I couldn't load all that I know of this thread, so I've only gone by your last message."
const WITHOUT_ROLE = "I couldn't check who is here, so I've only done what I'd do for anybody. Try again in a minute."

export interface RunnerOptions
  extends Omit<Services, 'library'>,
    Pick<Context, 'termCache' | 'allowsOverrides' | 'messageReader' | 'poster'>,
    Pick<OpenTurn, 'meantBy'> {
  /** Answers any input. */
  route(turn: OpenTurn): Promise<Answered>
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
  keep?(answered: Answered, turn: OpenTurn): Promise<Answered['changes']>
  /** Whether a message may wait minutes for the platform. It changes nothing, so its thread's next message needn't wait too. */
  isLengthy?(text: string): boolean
  /** What the operator has put before each command's name. */
  readonly prefix: string
  readonly onEvent?: ((event: Event) => void) | undefined
}

export function createRunner(options: RunnerOptions): Omit<Bot, 'fromMemory' | 'takeAlerts'> {
  const {
    commands,
    store,
    quiz,
    prometheus,
    documents,
    termCache,
    meantBy,
    route,
    prefix,
    messageReader,
    withModel = WITHOUT_MODEL,
    onEvent = () => {},
  } = options
  const onStoreProblem = (error: Error): void => onEvent({ outcome: 'store', reference: errorReference(error), error })
  const breaker = createStoreBreaker(store, onStoreProblem)
  const typed = createNotation(commands, prefix)
  const worked = createWorked(commands)
  // With a language model a message takes seconds, and the thread's next one has to see what it changed.
  const inOrder = createQueue()

  /** The library with the workspace's own terms, which only its members get. */
  const libraryFor = (asker: Asker, isMember = seesWorkspace(asker)): Services['library'] =>
    options.library().withTerms(isMember ? termCache.peek(asker.workspace) : [])

  /** They go out as soon as the change is saved, whatever becomes of its confirmation. */
  async function sendNotices(change: Change, context: Context): Promise<void> {
    const { asker } = context
    for (const { place, ...notice } of await options.noticesOf(change, context))
      options.tell(asker.workspace, place, await withNames(notice, (people) => namesOf(asker, people)))
  }

  async function openTurn(input: Input, asker: Asker, model: Model | undefined): Promise<OpenTurn> {
    const lookups = createLookups(store, breaker, asker)
    const [thread] = await Promise.all([loadThread(lookups, asker), termCache.load(asker.workspace)])
    const getsTerms = termCache.peek(asker.workspace).length > 0 && (await ifAnswered(isOfCompany(asker))) === true
    const buttons = onlyDeclared(createButtonMaker(breaker, asker, 'press' in input ? input.press : ''), commands)
    const context: Context = {
      asker,
      thread,
      commands,
      store,
      quiz,
      prometheus,
      documents,
      termCache,
      worked,
      model,
      allowsOverrides: options.allowsOverrides,
      weigh: (entries) => options.weigh(entries, context),
      async onSaved(change) {
        await sendNotices(change, context).catch(onStoreProblem)
        await options.followUp?.(change, context).catch(onStoreProblem)
      },
      channels: options.channels?.(asker.workspace),
      poster: options.poster,
      files: readableFiles(input),
      messageReader,
      overhears: messageReader?.overhears ?? false,
      isCommand: 'command' in input,
      library: libraryFor(asker, getsTerms),
      zones: lookups.zones,
      typed: (line) => typed(line, asker.notation),
      ...controlsFor(asker, commands, buttons),
    }
    const tell = (reply: Reply): void => options.tell(asker.workspace, asker.place, reply)
    return { input, context, buttons, lookups, prefix, meantBy, tell, onStoreProblem }
  }

  /** Lays out the reply, and stores its long buttons and the thread. */
  async function finishTurn(answered: Answered, turn: OpenTurn): Promise<Outcome> {
    const { outcome, changes, awaits } = answered
    const { context, buttons, lookups } = turn
    const { asker, thread } = context
    const after = { ...context, thread: { ...thread, ...changes } }
    // A follow-up may have been taken for a whole question.
    const lacksThread =
      asker.conversation && lookups.failure && 'say' in turn.input && outcome.reply.answer.type !== 'refusal'
    const whole = lacksThread ? withParts(outcome.reply, caveat(WITHOUT_THREAD)) : outcome.reply
    const reply = await addDigests(await buttons.keep(layOut(whole)), after, buttons)
    // A thread that couldn't be loaded mustn't be overwritten, nor one that has lost the asker's data meanwhile.
    if (asker.conversation && !lookups.failure && !context.model?.isAskerGone()) {
      const lastReply = shownAfter({ ...outcome, reply }, awaits, context)
      const saved = Promise.all([store(), options.keep?.(answered, turn).catch(onStoreProblem)]).then(
        ([opened, kept]) => saveThread(opened, asker, thread, { ...changes, ...kept, lastReply }),
      )
      await within(STORE_TIMEOUT_MS, saved).catch(onStoreProblem)
    }
    return { ...outcome, reply }
  }

  async function answer(input: Input, asker: Asker, model: Model | undefined, isWhole = false): Promise<Outcome> {
    const began = performance.now()
    try {
      const { checked, hasFailed } = checkingOnce(readingOnce(asker))
      const turn = { ...(await openTurn(input, withOwnReach(checked), model)), isWhole }
      const routed = await route(turn)
      const answered = hasFailed() ? sayingUnchecked(routed, commands) : routed
      // A program presses no buttons, and isn't part of any thread's talk.
      const outcome = isWhole ? answered.outcome : await finishTurn(answered, turn)
      const reply = await withNames(outcome.reply, (people) => namesOf(asker, people))
      onEvent({ ...answered.event, ms: performance.now() - began })
      if (!asker.readOnly && isUnsaved(commands, answered.event)) options.onUnsaved?.(asker, answered.event.command)
      return namingUnread({ ...outcome, reply }, readsFiles(commands, answered.event) ? input : withFilesUnread(input))
    } catch (error) {
      onEvent({ ...bugEvent(error), ms: performance.now() - began })
      return privateOutcome(input, errorReply(error))
    }
  }

  return {
    commands,
    readsThreads: messageReader?.readsThreads ?? false,
    readsChannels: messageReader?.readsChannels ?? false,
    typed: (line) => typed(line),
    answer(input, asker) {
      const run = (): Promise<Outcome> => withModel(asker, (model) => answer(input, asker, model))
      const { conversation } = asker
      const isQueued = 'say' in input && conversation && !options.isLengthy?.(input.say)
      return isQueued ? inOrder(JSON.stringify(threadKey(asker, conversation.id)), run) : run()
    },
    read: async (call, asker) => (await answer({ call }, { ...asker, readOnly: ONLY_READS }, undefined, true)).reply,
    ...createAutocomplete({ commands, store, termCache }, libraryFor, (error, call) =>
      onEvent({ ...callLogFields(commands, call), ...bugEvent(error) }),
    ),
  }
}

/** A feature may offer another's command, which this bot may not have. */
const onlyDeclared = (buttons: ButtonMaker, commands: Commands): ButtonMaker => ({
  ...buttons,
  button: (label, press) =>
    'call' in press && !findSubcommand(commands, press.call) ? undefined : buttons.button(label, press),
})

/** Says why a member may have got less than usual. A sum is the same for everybody. */
function sayingUnchecked(answered: Answered, commands: Commands): Answered {
  const { outcome, event } = answered
  const { command = '', form = '', code } = event
  const isSum = event.outcome !== 'refusal' && isCalculation(commands, { command, form, raw: {} })
  const hasSaidSo = code === 'unchecked' || plainReply(outcome.reply).includes(UNCHECKED)
  if (isSum || hasSaidSo || outcome.reply.answer.type === 'quiet') return answered
  return { ...answered, outcome: { ...outcome, reply: withParts(outcome.reply, caveat(WITHOUT_ROLE)) } }
}

function isUnsaved(commands: Commands, { code, command, form = '' }: Event): boolean {
  if (code !== 'not-now') return false
  return command === undefined || findSubcommand(commands, { command, form })?.changes === true
}

/** Whether the subcommand that answered has declared `readsFiles`. */
function readsFiles(commands: Commands, { command = '', form = '' }: Event): boolean {
  const subcommand = findSubcommand(commands, { command, form })
  return subcommand?.readsFiles === true
}

/** The reply of any other has to say that the files weren't read. */
const withFilesUnread = (input: Input): Input => ({
  ...input,
  files: (input.files ?? []).map((file) =>
    'problem' in file ? file : { name: file.name, problem: 'I only take files for an import' },
  ),
})
