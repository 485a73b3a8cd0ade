// The bot's interface for adapters. `answer` takes what somebody typed, said or pressed, and returns a reply and where it goes.

import { randomUUID } from 'node:crypto'
import type { Event } from '../declarations/adapter.ts'
import { asCall, type Call, type ForeignCall } from '../declarations/call.ts'
import { type Commands, findSubcommand, isCalculation } from '../declarations/command.ts'
import type { Asker, Context, Services } from '../declarations/context.ts'
import { heldMessageKey } from '../declarations/failed-message.ts'
import type { Recent } from '../declarations/history.ts'
import type { Model, WithModel } from '../declarations/model.ts'
import { withNames } from '../declarations/names.ts'
import { loadMentionReplacer, namesOf } from '../declarations/people.ts'
import { Refusal, storeIsDown } from '../declarations/refusal.ts'
import type { Reply } from '../declarations/reply.ts'
import { isReview, type Thread } from '../declarations/thread.ts'
import type { ExportReader } from '../declarations/transcript.ts'
import { pick } from '../english/overheard/pick.ts'
import { statementsIn } from '../english/review/pasted.ts'
import { readTyped } from '../english/typed-line.ts'
import { clean, LONGEST_PASTE } from '../format/text.ts'
import { layOut, layOutInReview } from '../replies/layout.ts'
import { createStoreBreaker } from '../store/lazy-store.ts'
import { createTermCache } from '../store/terms.ts'
import { readingRowsOnce } from '../store/turn-reads.ts'
import { resolveAlias, splitCommand } from '../typed/aliases.ts'
import { ANY_TIME } from '../values/time.ts'
import { targetsIn } from '../values/values.ts'
import { withPlacing } from './deliver/calm.ts'
import { type CardDescription, type CardOptions, createCards } from './deliver/cards.ts'
import { followWrites, type TurnWrites } from './deliver/stale-cards.ts'
import { exchange } from './exchange.ts'
import { answerInRetro } from './join-retro.ts'
import { answerInReview } from './join-review.ts'
import { withOtherSources } from './layout/alternatives.ts'
import { offeringModel } from './layout/file-offer.ts'
import { joinPasteReplies, joinReplies } from './layout/join-replies.ts'
import { createNotation } from './layout/notation.ts'
import { bug, errorReference } from './layout/refuse.ts'
import { createWorked } from './layout/worked-examples.ts'
import { withAlertShortened } from './read/alerts.ts'
import { type Autocomplete, createAutocomplete } from './read/autocomplete.ts'
import { withChannelTalk, withOutageThread } from './read/channel-talk.ts'
import { meaningAfter, UNCHANGED } from './read/edits.ts'
import { namingUnread, withFilesPasted } from './read/files.ts'
import { checkLength, parsePress, readInput } from './read/input.ts'
import { withMessageAbove } from './read/message-above.ts'
import { buttonsAfter, typedPress } from './read/typed-buttons.ts'
import { dispatch } from './run/dispatch.ts'
import { beforeFailure, messageToRetry, withModelFailure } from './run/model-failure.ts'
import { mayReport, withReportPlaced } from './run/place-report.ts'
import { lastCalls, withOtherCalls, withReadings } from './run/several-calls.ts'
import { withDigests } from './run/stale-buttons.ts'
import { listInChannel, withWayBack } from './run/unlogged-review.ts'
import { withoutQuestions } from './thread/answered-question.ts'
import { loadThread, subjectWrite } from './thread/conversation.ts'
import { keptByThread, withLateJoin, withoutThread, withUnsavedWarning } from './thread/kept.ts'
import { createThreadOrder } from './thread/order.ts'
import { createProgress } from './thread/progress.ts'
import { withWaiting } from './thread/waiting.ts'
import { callLogFields } from './turn/calls.ts'
import { shownField, withMentioned } from './turn/form-fields.ts'
import { type Input, readableFiles } from './turn/input.ts'
import { createLookups, type Lookups } from './turn/lookups.ts'
import { answeringEveryPress, type Outcome } from './turn/outcome.ts'
import { createButtonMaker } from './turn/stored-calls.ts'
import type { Tell, Turn, TurnResult } from './turn/turn.ts'

export interface Bot extends Autocomplete {
  readonly commands: Commands
  readonly readsThreads: boolean
  readonly readsChannels: boolean
  /** Writes a command line such as "/concept cap" the way it has to be typed on this platform. */
  typed(line: string): string
  /** Answers an input. It never throws, because an error becomes a reply too. */
  answer(input: Input, asker: Asker): Promise<Outcome>
  /**
   * Answers a call for a program, and never throws. The reply is whole, but its buttons don't work. No language model is asked, and a
   * call that would change something is refused.
   */
  read(call: ForeignCall, asker: Asker): Promise<Reply>
  /** Explains how a message would be read, without changing anything. */
  explain(say: string, asker: Asker): Promise<string>
  /** Whether an input only needs the library and arithmetic, so that it can be answered however slow the store is. */
  fromMemory(input: Input): boolean
  /** The reviews that were changed last, of those that the asker can read. */
  recentReviews(asker: Asker): Promise<readonly CardDescription[]>
  /** Removes the kept copies of messages that were deleted, or that no longer mention the bot. */
  forgetMessages(where: Pick<Asker, 'workspace' | 'place'>, ids: readonly string[]): Promise<void>
  /** Updates the cards that a restart or a failure has left out of date. */
  tick(now: Temporal.Instant): Promise<void>
}

export interface BotOptions {
  readonly commands: Commands
  /** Returns the current library, which may be reloaded while the bot runs. */
  readonly library: () => Services['library']
  /** The database, which is opened on first use. */
  readonly store: Services['store']
  /** The quiz, which is also opened on first use. */
  readonly quiz: Services['quiz']
  readonly prometheus?: Services['prometheus']
  readonly documents?: Services['documents']
  readonly withModel?: WithModel | undefined
  readonly tell?: Tell
  /** Without these options, a review's card is only shown on request. */
  readonly cards?: CardOptions | undefined
  readonly prefix?: string
  readonly readsThreads?: boolean
  readonly overhears?: boolean
  readonly readsChannels?: boolean
  /** Without it, a platform's export is no transcript. */
  readonly readExport?: ExportReader
  readonly onEvent?: ((event: Event) => void) | undefined
}

/**
 * Caches the thread's history for one input, which may need it twice, since a platform may only allow a few reads a minute. It also gives
 * the message an id, by which its kept copy is recognized.
 */
function readingOnce(asker: Asker): Asker {
  const { recent, messageId = randomUUID() } = asker
  let read: Promise<Recent> | undefined
  return { ...asker, messageId, ...(recent && { recent: () => (read ??= recent()) }) }
}

/** Lays out a turn's reply, and stores the calls that don't fit their buttons. */
async function withLayout(answered: TurnResult, input: Input, { context, buttons }: Turn): Promise<TurnResult> {
  const { outcome, changes } = answered
  const isInReview = ('say' in input || outcome.to === 'place') && isReview({ ...context.thread, ...changes })
  const reply = await buttons.keep((isInReview ? layOutInReview : layOut)(outcome.reply))
  return { ...answered, outcome: { ...outcome, reply } }
}

export function createBot(options: BotOptions): Bot {
  const { commands, library, store, quiz, prometheus, documents, withModel, tell } = options
  const { prefix = '', readsThreads = false, overhears = false, readsChannels = false, onEvent = () => {} } = options
  const onStoreProblem = (error: Error): void => onEvent({ outcome: 'store', reference: errorReference(error), error })
  const storeBreaker = createStoreBreaker(store, onStoreProblem)
  const termCache = createTermCache(async (workspace) =>
    store.isEmpty?.() ? [] : (await store()).terms.ofWorkspace(workspace),
  )
  const libraryFor = ({ workspace, isOutsider }: Asker): Services['library'] =>
    library().withTerms(isOutsider ? [] : termCache.peek(workspace))

  const inOrder = createThreadOrder()
  const worked = createWorked(commands)
  const typed = createNotation(commands, prefix)

  /** @param first the input's first turn, if this is a later one */
  function createTurn(input: Input, asker: Asker, thread: Thread, lookups: Lookups, first?: Turn): Turn {
    const { progress, buttons = createButtonMaker(storeBreaker, asker, 'press' in input ? input.press : '') } =
      first ?? {}
    /** Nobody is offered a change that they may not make. */
    const isBarred = (call: Call): boolean =>
      asker.readOnly !== undefined && findSubcommand(commands, call)?.changes === true
    const context: Context = {
      files: readableFiles(input),
      asker,
      thread,
      library: libraryFor(asker),
      termCache,
      searches: new Map(),
      statementsIn,
      pick,
      readExport: options.readExport,
      readsThreads,
      overhears,
      zones: lookups.zones,
      model: lookups.model,
      exchange: progress,
      mayReport: first?.context.mayReport,
      subjectWrite: (subject) => subjectWrite(asker, thread, subject),
      store,
      quiz,
      prometheus,
      documents,
      commands,
      typed: (line) => typed(line, asker.notation),
      worked,
      button: (label, call) => (isBarred(call) ? undefined : buttons.button(label, { act: 'call', call })),
      answerButton: (label, call) => (isBarred(call) ? undefined : buttons.button(label, { act: 'answer', call })),
      shareButton: (call) => buttons.button('Share', { act: 'share', call }),
      form(title, about, given, call, reopen = call) {
        if (isBarred(call)) throw new Refusal('not-yours', asker.readOnly ?? '')
        const fields = given.map(shownField)
        const submit = buttons.token({ act: 'call', call: withMentioned(call, fields) })
        return { kind: 'form', title, about, fields, submit, open: buttons.token({ act: 'call', call: reopen }) }
      },
    }
    return { input, context, buttons, lookups, tell, progress }
  }

  /** Loads the asker's thread from the store, and creates a turn in that thread. */
  async function loadTurn(input: Input, asker: Asker, model?: Model): Promise<Turn> {
    const lookups = createLookups(store, storeBreaker, asker, model)
    const thread = await loadThread(lookups, asker)
    const { recent } = asker
    const looksBack = readsChannels && recent && thread.looksBackOn
    const reader = looksBack
      ? readingOnce({ ...asker, recent: async () => withOutageThread(await recent(), asker, thread) })
      : asker
    return createTurn(input, reader, thread, lookups)
  }

  function render(call: Call, asker: Asker, finish?: (reply: Reply, context: Context) => Reply): Promise<Reply> {
    return readingRowsOnce(async () => {
      const { context, buttons, lookups } = await loadTurn({ call }, asker)
      if (lookups.failure) throw storeIsDown()
      const reply = await dispatch(call, context)
      // If the zone couldn't be loaded, the card and its reminders would be in UTC.
      if (lookups.failure) throw storeIsDown()
      return buttons.keep(layOut(finish?.(reply, context) ?? reply))
    })
  }
  const cards = options.cards && createCards({ ...options.cards, store, render, onProblem: onStoreProblem })

  /** Makes every call of an input: a language model or a button may have several. */
  async function exchangeAll(turn: Turn, isAfterPaste = false): Promise<TurnResult> {
    const { input, context, buttons, lookups } = turn
    const parts = { prefix, onStoreProblem }
    const first = withOtherSources(await exchange(turn, parts, isAfterPaste), context)
    const isAlone = !lookups.model && !first.request?.following && !first.awaits && !context.thread.waiting
    if (isAlone && !first.whole?.nextCalls) return first.request?.readings ? withReadings(first, [first]) : first
    const made = await withOtherCalls(first, context, (request, after) =>
      exchange(createTurn(input, context.asker, after, lookups, turn), parts, isAfterPaste, request),
    )
    const answered = withReadings(joinReplies(made, buttons, context), made.shown)
    const asked = made.shown.flatMap(({ awaits }) => awaits ?? [])
    const changes = { ...answered.changes, ...lastCalls(made.all, context) }
    return { ...answered, asked, answered: made.answered, changes }
  }

  /** Answers the words that came with a paste as the next message, and joins the two replies. */
  async function withWordsAfterPaste(paste: TurnResult, words: string, turn: Turn): Promise<TurnResult> {
    const { context, lookups } = turn
    const { answered = [] } = paste
    const after = withoutQuestions({ ...context.thread, ...paste.changes }, answered)
    const next = await exchangeAll(
      createTurn({ say: words, isPasted: true }, context.asker, after, lookups, turn),
      true,
    )
    return { ...joinPasteReplies(paste, next, context), answered: [...answered, ...(next.answered ?? [])] }
  }

  /** Loads an input's thread, makes its calls and saves what they changed. */
  function answerInThread(input: Input, asker: Asker, model?: Model, letPass = () => {}): Promise<TurnResult> {
    const written = followWrites(store, asker)
    const answer = () => readingRowsOnce(() => answerAndSave(input, asker, model, letPass, written))
    return cards ? written.trace.run(answer) : answer()
  }

  async function answerAndSave(
    input: Input,
    asker: Asker,
    model: Model | undefined,
    letPass: () => void,
    written: TurnWrites,
  ): Promise<TurnResult> {
    await termCache.load(asker.workspace)
    const loaded = await loadTurn(input, asker, model)
    const { lookups, context } = loaded
    const thread = beforeFailure(context.thread, input, asker)
    const progress = createProgress(input, context, letPass, onStoreProblem)
    const meant = (await typedPress(loaded)) ?? input
    const turn = {
      ...loaded,
      input: meant,
      context: { ...context, thread, exchange: progress, mayReport: mayReport(meant, thread, asker) },
      progress,
    }
    const lacksThread = lookups.failure !== undefined
    let answered = await exchangeAll(turn)
    const retry = await messageToRetry(answered, turn)
    if (retry) {
      // A typed "try again" holds the thread's queue, which its message has to go through.
      letPass()
      return answerInOrder(retry.input, retry.asker, false)
    }
    // An edited message that means the same as before changes nothing in the thread.
    if (answered.event.code === UNCHANGED) return progress.finish({}, answered.outcome).then(() => answered)
    if (answered.rest) answered = await withWordsAfterPaste(answered, answered.rest, turn)
    answered = await withReportPlaced(answered, turn, (request, after) =>
      exchange(createTurn(meant, asker, after, lookups, turn), { prefix, onStoreProblem }, false, request),
    )
    if (lacksThread && 'say' in input) return withLayout(withoutThread(answered), input, turn)
    if (model) answered = await withModelFailure(answered, turn)
    const listed = withWaiting(answered, turn)
    answered = await withWayBack(listed.answered, turn)
    answered = await withDigests(await withLayout(answered, input, turn), turn)
    const changes = {
      ...keptByThread(answered, turn.input, asker, thread),
      waiting: listed.waiting,
      ...buttonsAfter(answered, context),
    }
    const kept = withLateJoin(changes, thread, asker)
    const isSaved = !lookups.failure && (await progress.finish(kept, answered.outcome))
    if (!isSaved) answered = await withLayout(withUnsavedWarning(answered, thread, kept), input, turn)
    if (isSaved) await listInChannel(answered, kept, { ...context, asker: progress.keeper }).catch(onStoreProblem)
    const meaning = progress.meaning && meaningAfter(progress.meaning, answered.outcome.reply)
    const outcome = await withPlacing(answered, input, asker, kept)
    answered = { ...answered, outcome: meaning ? { ...outcome, meaning } : outcome }
    written.noteThread(thread, kept)
    return cards ? { ...answered, outcome: await cards.follow(answered, input, progress.keeper, written) } : answered
  }

  /**
   * Answers an input, after its thread's earlier messages if a language model is in use. A message that holds a file's
   * text is read without the model, which only gets a file after somebody presses a button.
   */
  function answerInOrder(input: Input, asker: Asker, hasFiles: boolean): Promise<TurnResult> {
    if (!withModel) return answerInThread(input, readingOnce(asker))
    const { workspace, place, channel = place, conversation } = asker
    return withModel(asker, (model) => {
      const answer = (letPass?: () => void) =>
        answerInThread(input, readingOnce(asker), hasFiles ? undefined : model, letPass)
      return model && conversation && 'say' in input
        ? inOrder(`${workspace} ${channel} ${conversation.id}`, answer)
        : answer()
    })
  }

  /** Answers an input. One from outside a review is first matched to its review. Outside a retro, that only works if cards are on. */
  async function answerAnywhere(input: Input, sender: Asker, hasFiles: boolean): Promise<TurnResult> {
    const asker = readingOnce(sender)
    const inRetro =
      overhears &&
      (await answerInRetro(input, asker, {
        hasModel: withModel !== undefined,
        loadTurn: () => loadTurn(input, asker),
        answer: (given) => answerInOrder(given, asker, hasFiles),
      }))
    if (inRetro) return inRetro
    if (!cards) return answerInOrder(input, asker, hasFiles)
    return answerInReview(input, asker, {
      ...{ cards, prefix, store, render, hasModel: withModel !== undefined, onProblem: onStoreProblem },
      createTurn: (given, who, thread = {}) => createTurn(given, who, thread, createLookups(store, storeBreaker, who)),
      answer: (given, who) => answerInOrder(given, who, hasFiles),
    })
  }

  return {
    commands,
    readsThreads,
    readsChannels,
    typed: (line) => typed(line),

    async explain(say, asker) {
      await termCache.load(asker.workspace)
      const { context, lookups } = await loadTurn({ say }, asker)
      if (say.length > LONGEST_PASTE) return 'Too long to read.'
      const request = await readInput({ say }, context, lookups, prefix)
      const { explanation } = await import('../english/explain.ts')
      return 'call' in request ? explanation(request) : ''
    },

    fromMemory(input) {
      try {
        checkLength(input)
        const line = 'say' in input ? input.say : 'command' in input ? input.command : ''
        const split = splitCommand(line, commands, prefix)
        if (split && resolveAlias(split, { names: [] })) return false
        const typed = readTyped(clean(line), ANY_TIME, { commands, prefix })
        // Reading a sentence costs as much as answering it.
        if (line && !typed) return library().isName(line) || targetsIn(line).length > 0
        const press =
          'say' in input || 'command' in input ? typed && { act: 'call' as const, ...typed } : parsePress(input)
        if (press?.act !== 'call') return false
        // A calculation is answered even if what it looks up, such as a time zone, is unavailable.
        return findSubcommand(commands, press.call)?.timeless === true || isCalculation(commands, press.call)
      } catch {
        // Input that can't be read is refused, and a refusal doesn't need the store.
        return true
      }
    },

    async answer(sent, asker) {
      const began = performance.now()
      let input = sent
      let answered: TurnResult
      try {
        input = withAlertShortened(withFilesPasted(sent))
        const ownThread = () => loadThread(createLookups(store, storeBreaker, asker), asker)
        const widened = readsChannels ? await withChannelTalk(asker, ownThread) : asker
        const located = await withMessageAbove(input, widened, { readsThreads, overhears })
        answered = await answerAnywhere(input, located, 'say' in input && readableFiles(sent).length > 0)
        if (sent.files && (await withModel?.(asker, async (model) => model !== undefined)))
          answered = await offeringModel(answered, sent, asker, storeBreaker, documents)
      } catch (error) {
        answered = bug(error, input)
      }
      const { outcome, event } = answered
      onEvent({ ...event, ms: performance.now() - began })
      const reply = await withNames(outcome.reply, (people) => namesOf(asker, people))
      return answeringEveryPress(namingUnread(reply === outcome.reply ? outcome : { ...outcome, reply }, input), input)
    },

    async read(call, reader) {
      const began = performance.now()
      const asker = { ...reader, readOnly: 'From outside the chat, I only read.' }
      const { outcome, event } = await readingRowsOnce(async () => {
        await termCache.load(asker.workspace)
        const request = { act: 'call', call: asCall(call), wantsWorking: true } as const
        return exchange(await loadTurn({ call }, asker), { prefix, onStoreProblem }, false, request)
      }).catch((error: unknown) => bug(error, { call }))
      onEvent({ ...event, ms: performance.now() - began })
      return withNames(outcome.reply, (people) => namesOf(asker, people))
    },

    async recentReviews(asker) {
      const reviews = (await cards?.readableBy(asker)) ?? []
      const named = await loadMentionReplacer(
        asker,
        reviews.map(({ title }) => title),
      )
      return reviews.map((each) => ({ ...each, title: named(each.title) }))
    },

    async forgetMessages({ workspace, place: room }, ids) {
      // A platform reports every deletion, and without a model none of those messages was kept.
      if (!withModel) return
      const { messages, imports } = await store()
      for (const id of ids) {
        await messages.remove({ workspace, room, id })
        await imports.release(heldMessageKey({ workspace, place: room }, id))
      }
    },

    tick: async (now) => cards?.tick(now),

    ...createAutocomplete({ commands, store, termCache }, libraryFor, (error, call) =>
      onEvent(bug(error, { command: '' }, callLogFields(commands, call)).event),
    ),
  }
}
