// Puts the features on the core's runner, which makes the bot that adapters get.

import { asksToCatchUp } from '../assistant/messages/catch-up.ts'
import { readingChannel } from '../assistant/messages/channel.ts'
import { forgetMessagesIn, keepExchange } from '../assistant/thread/kept.ts'
import type { Asker } from '../core/asker.ts'
import type { Bot, Outcome } from '../core/bot.ts'
import type { ForeignCall } from '../core/call.ts'
import { type Commands, findSubcommand, type Grammar, isCalculation } from '../core/command.ts'
import { needsNames, resolveAlias, splitCommand } from '../core/grammar/aliases.ts'
import { readTyped } from '../core/grammar/command-line.ts'
import { checkLength, type Input, parsePress } from '../core/input.ts'
import { createRunner, type RunnerOptions } from '../core/run/runner.ts'
import type { Library } from '../core/services/library.ts'
import { withTeamTerms } from '../features/concepts/team/definitions.ts'
import { createTermCache, storedTerms } from '../features/concepts/team/queries.ts'
import { catchUpWithAlerts, createIntake } from '../features/incidents/alerts/intake.ts'
import { commands as ALL_COMMANDS } from '../features/index.ts'
import { weigh } from '../features/slo-command/decisions/weigh.ts'
import { homePage } from '../features/slo-command/home.ts'
import { noticesOf } from '../features/slo-command/notices.ts'
import { createOpening } from '../features/slo-command/open-outages.ts'
import { createLostMessages, type LostMessages } from '../features/slos/lost-messages.ts'
import { clean } from '../lib/format/text.ts'
import { within } from '../lib/runtime/timeout.ts'
import { route } from '../router.ts'
import { STORE_TIMEOUT_MS } from '../store/lazy-store.ts'
import { ANY_TIME } from '../values/time.ts'
import { targetsIn } from '../values/values.ts'

export type BotOptions = Omit<RunnerOptions, 'commands' | 'route' | 'meantBy' | 'termCache' | 'noticesOf' | 'weigh'> &
  Partial<Pick<RunnerOptions, 'commands'>> & { readonly lost?: LostMessages }

export function createBot(options: BotOptions): Bot {
  const { store, prefix, library, commands = ALL_COMMANDS, lost = createLostMessages(store) } = options
  const runner = createRunner({
    ...options,
    commands,
    route,
    keep: keepExchange,
    isLengthy: asksToCatchUp,
    weigh,
    followUp: catchUpWithAlerts,
    noticesOf: (change, context) => noticesOf(change, context, options.poster),
    termCache: createTermCache(async (workspace) =>
      store.isEmpty?.() ? [] : (await store()).use(storedTerms).ofWorkspace(workspace),
    ),
    onUnsaved: (asker, command = 'slo') => command === 'slo' && lost.note(asker),
    meantBy: (call, { library }) => withTeamTerms(call, library),
  })
  /** If this fails, so does the check of the database that comes before each verdict. */
  const saveHolds = ({ workspace, now }: Asker): Promise<void> =>
    within(STORE_TIMEOUT_MS, lost.saveHolds(now, workspace)).catch(() => {})
  const finishUpgrade = createOpening(store, options.channels)
  const catchUp = (asker: Asker): Promise<unknown> => Promise.all([saveHolds(asker), finishUpgrade(asker.workspace)])
  const read: Bot['read'] = (call, asker) => catchUp(asker).then(() => runner.read(call, asker))
  async function answer(input: Input, asker: Asker): Promise<Outcome> {
    await catchUp(asker)
    return runner.answer(input, runner.readsChannels ? await readingChannel(asker, store) : asker)
  }
  const fromMemory = (input: Input): boolean => isFromMemory(input, { commands, prefix }, library())
  return {
    ...runner,
    read,
    answer,
    fromMemory,
    takeAlerts: createIntake(store),
    forgetMessages: forgetMessagesIn(store, runner.readsThreads),
    ...homePage(store, read),
  }
}

/** A calculation is answered even if what it looks up, such as a time zone, is unavailable. */
const isCallFromMemory = (commands: Commands, call: ForeignCall): boolean =>
  findSubcommand(commands, call)?.timeless === true || isCalculation(commands, call)

function isTextFromMemory(text: string, grammar: Grammar, library: Library): boolean {
  const line = splitCommand(text, grammar.commands, grammar.prefix)
  if (line && (needsNames(line) || resolveAlias(line, { names: [] }))) return false
  const typed = readTyped(clean(text), ANY_TIME, grammar)
  // Reading a sentence costs as much as answering it, so this only looks for a term or a target.
  return typed ? isCallFromMemory(grammar.commands, typed.call) : library.isName(text) || targetsIn(text).length > 0
}

/** Whether an input only needs the library and arithmetic. It then skips the queue that forms while the database is slow. */
function isFromMemory(input: Input, grammar: Grammar, library: Library): boolean {
  try {
    checkLength(input)
    if ('say' in input) return isTextFromMemory(input.say, grammar, library)
    if ('command' in input) return isTextFromMemory(input.command, grammar, library)
    const press = parsePress(input)
    return press.act === 'call' && isCallFromMemory(grammar.commands, press.call)
  } catch {
    // Input that can't be read is refused, and a refusal doesn't need the store.
    return true
  }
}
