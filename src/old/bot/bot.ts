// The bot's interface for adapters. `answer` takes what somebody typed, said or pressed, and returns a reply and where it goes.

import { withChannelTalk } from '../../assistant/talk/channel-talk.ts'
import { seesWorkspace } from '../../core/access/checks.ts'
import { hasOtherCompany } from '../../core/access/viewer.ts'
import type { TeamBudgets } from '../../core/bot.ts'
import { type Bot as CoreBot, ONLY_READS } from '../../core/bot.ts'
import { asCall, type Call, type ForeignCall, sloCall } from '../../core/call.ts'
import { isCalculation } from '../../core/command.ts'
import { checkLength, type Input, parsePress, readableFiles } from '../../core/input.ts'
import { withNames } from '../../core/names.ts'
import { answeringEveryPress, type Outcome } from '../../core/outcome.ts'
import { loadMentionReplacer, namesOf } from '../../core/people.ts'
import { createAutocomplete } from '../../core/run/autocomplete.ts'
import { callLogFields } from '../../core/run/calls.ts'
import { createNotation } from '../../core/run/notation.ts'
import { errorReference } from '../../core/run/refusal-reply.ts'
import { namingUnread } from '../../core/run/unread-files.ts'
import { createWorked } from '../../core/run/worked-examples.ts'
import { createTermCache } from '../../core/services/term-cache.ts'
import { resolveAlias, splitCommand } from '../../core/typed/aliases.ts'
import { clean, LONGEST_PASTE } from '../../format/text.ts'
import { readTyped } from '../../sentences/typed-line.ts'
import { loadTeamBudgets } from '../../slos/team-budgets.ts'
import { createStoreBreaker } from '../../store/lazy-store.ts'
import { readingRowsOnce } from '../../store/turn-reads.ts'
import { ANY_TIME } from '../../values/time.ts'
import { targetsIn } from '../../values/values.ts'
import type { Asker } from '../declarations/asker.ts'
import { type Commands, findSubcommand } from '../declarations/command.ts'
import type { Context } from '../declarations/context.ts'
import type { Reply } from '../declarations/reply.ts'
import { isReview } from '../declarations/thread.ts'
import { answerInput } from './answer.ts'
import { type CardDescription, createCards } from './deliver/cards.ts'
import { restsOnOtherChannels } from './deliver/outsiders.ts'
import { offeringModel } from './layout/file-offer.ts'
import { bug } from './layout/refuse.ts'
import type { BotOptions, Core } from './open/core.ts'
import { loadTurn, renderCall, runUnasked, withHistoryCached } from './open/turns.ts'
import { withAlertShortened } from './read/alerts.ts'
import { withFilesPasted } from './read/files.ts'
import { readInput } from './read/input.ts'
import { withMessageAbove } from './read/message-above.ts'
import { readRequest } from './read/request.ts'
import { runRequest } from './run/request.ts'
import { loadThread } from './thread/conversation.ts'
import { forgetMessage, noteDeletion } from './thread/forget.ts'
import { createThreadOrder } from './thread/order.ts'
import { createLookups } from './turn/lookups.ts'
import type { TurnResult } from './turn/turn.ts'

export interface Bot extends CoreBot {
  readonly commands: Commands
  fromMemory: NonNullable<CoreBot['fromMemory']>
  forgetMessages: NonNullable<CoreBot['forgetMessages']>
  answer(input: Input, asker: Asker): Promise<Outcome>
  read(call: ForeignCall, asker: Asker): Promise<Reply>
  /**
   * Answers a call for a scheduled post. Undefined if the answer rests on another channel, and another company may be reading along.
   * Throws if the call is refused, or the store is down.
   */
  renderPost(call: Call, asker: Asker): Promise<Reply | undefined>
  /** Gives a watch's reading its context, with the language model. */
  runUnasked<T>(asker: Asker, work: (context: Context) => Promise<T>): Promise<T>
  /** Explains how a message would be read, without changing anything. */
  explain(say: string, asker: Asker): Promise<string>
  /** The reviews that were changed last, of those that the asker can read. */
  recentReviews(asker: Asker): Promise<readonly CardDescription[]>
  /** The budgets of the channels that the asker is in. */
  teamBudgets(asker: Asker): Promise<TeamBudgets>
  /** Updates the cards that a restart or a failure has left out of date. */
  tick(now: Temporal.Instant): Promise<void>
}

function createCore(options: BotOptions): Core {
  const { commands, library, store, onEvent } = options
  const { prefix = '', readsThreads = false, overhears = false, readsChannels = false } = options
  const onStoreProblem = (error: Error): void =>
    onEvent?.({ outcome: 'store', reference: errorReference(error), error })
  const termCache = createTermCache(async (workspace) =>
    store.isEmpty?.() ? [] : (await store()).terms.ofWorkspace(workspace),
  )
  const core: Core = {
    ...options,
    prefix,
    readsThreads,
    overhears,
    readsChannels,
    termCache,
    onStoreProblem,
    storeBreaker: createStoreBreaker(store, onStoreProblem),
    libraryFor: (asker) => library().withTerms(seesWorkspace(asker) ? termCache.peek(asker.workspace) : []),
    threadOrder: createThreadOrder(),
    worked: createWorked(commands),
    typed: createNotation(commands, prefix),
    cards:
      options.cards &&
      createCards({
        ...options.cards,
        store,
        render: (call, asker, finish) => renderCall(call, asker, core, finish),
        onProblem: onStoreProblem,
      }),
  }
  return core
}

/** Lets the turn read around the message, as far as the operator allows: the channel's recent messages, and the one above. */
async function withSurroundings(input: Input, asker: Asker, core: Core): Promise<Asker> {
  const ownThread = () => loadThread(createLookups(core.store, core.storeBreaker, asker), asker)
  const widened = core.readsChannels ? await withChannelTalk(asker, async () => isReview(await ownThread())) : asker
  return withHistoryCached(await withMessageAbove(input, widened, core))
}

export function createBot(options: BotOptions): Bot {
  const core = createCore(options)
  const { commands, library, libraryFor, store, storeBreaker, termCache, withModel, cards } = core
  const { prefix, typed, readsThreads, readsChannels, onEvent = () => {} } = core
  return {
    commands,
    readsThreads,
    readsChannels,
    watching: core.watcher?.isOn ? core.watcher : undefined,
    runUnasked: (asker, work) => runUnasked(asker, core, work),
    typed: (line) => typed(line),

    async explain(say, asker) {
      await termCache.load(asker.workspace)
      const { context, lookups } = await loadTurn({ say }, asker, core)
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
        const hasFileText = 'say' in input && readableFiles(sent).length > 0
        answered = await answerInput({ input, asker: await withSurroundings(input, asker, core), hasFileText }, core)
        const mayOfferModel = sent.files && (await withModel?.(asker, async (model) => model !== undefined))
        if (mayOfferModel) answered = await offeringModel(answered, sent, asker, storeBreaker, core)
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
      const asker = { ...reader, readOnly: ONLY_READS }
      const { outcome, event } = await readingRowsOnce(async () => {
        await termCache.load(asker.workspace)
        const request = { act: 'call', call: asCall(call), wantsWorking: true } as const
        const turn = await loadTurn({ call }, asker, core)
        return runRequest(await readRequest(turn, request), turn)
      }).catch((error: unknown) => bug(error, { call }))
      onEvent({ ...event, ms: performance.now() - began })
      return withNames(outcome.reply, (people) => namesOf(asker, people))
    },

    async renderPost(call, asker) {
      let isInternal = false
      const { blocks, answer } = await renderCall(call, asker, core, (made, context) => {
        isInternal = restsOnOtherChannels(made.answer, context)
        return made
      })
      return isInternal && (await hasOtherCompany(asker)) ? undefined : { blocks, answer }
    },

    async teamBudgets(asker) {
      const listSlos = async () => (await store()).slos.ofWorkspace(asker.workspace)
      return loadTeamBudgets(asker, listSlos, (there) => this.read(sloCall('own-budgets'), there))
    },

    async recentReviews(asker) {
      const reviews = (await cards?.readableBy(asker)) ?? []
      const named = await loadMentionReplacer(
        asker,
        reviews.map(({ title }) => title),
      )
      return reviews.map((each) => ({ ...each, title: named(each.title) }))
    },

    // Also without a model, because an earlier start may have had one.
    async forgetMessages(where, ids, deletedAt) {
      const opened = await store()
      for (const id of ids) {
        if (withModel && deletedAt) await noteDeletion(opened, where, id, deletedAt)
        await forgetMessage(opened, where, id)
      }
    },

    tick: async (now) => cards?.tick(now),

    async wakeThread({ workspace, place }, thread, now) {
      await (await store()).reviewCards.wake(workspace, place, thread, now.epochMilliseconds)
      await cards?.tick(now)
    },

    ...createAutocomplete({ commands, store, termCache }, libraryFor, (error, call) =>
      onEvent(bug(error, { command: '' }, callLogFields(commands, call)).event),
    ),
  }
}
