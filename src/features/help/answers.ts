// Answers a question about Nines itself with an entry of content/help.
//
// The entries are imported when they're first needed, since every start reads this file and a lookup needs no YAML parser.

import { z } from 'zod'
import { type Call, homeCall } from '../../core/call.ts'
import type { Subcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { readExample } from '../../core/grammar/command-line.ts'
import { needed, optional } from '../../core/option.ts'
import { dontKnow } from '../../core/replies/blocks.ts'
import { type Button, bold, buttons, code, compact, type Reply, type Span, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { passage, plainText } from '../../values/simple-kinds.ts'
import { openButtons } from '../concepts/calls.ts'
import { HELP_BUTTONS } from './buttons.ts'
import type { HelpEntry } from './entries.ts'
import type { HelpHit } from './search.ts'

/** `entry` is the id of the help entry, if one is shown. */
export const helpAnswer = z.strictObject({ type: z.literal('help'), entry: z.string().optional() })

/** The scores from which an entry is worth a button and is shown. The higher ones let it go before answers of other kinds. */
export const MATCH = { possible: 0.3, likely: 0.48, good: 0.57, sure: 0.67, clear: 0.75, same: 0.9 }
/** An entry with this share of the best score may be the one that was meant. */
const CLOSE = 0.65
const MOST_BUTTONS = 3

/** Up to three entries for a question, the best first. */
export async function findHelp(question: string): Promise<HelpHit[]> {
  const hits = (await import('./search.ts')).rankEntries(question)
  const best = hits[0]?.score ?? 0
  return best < MATCH.possible ? [] : hits.filter(({ score }) => score >= CLOSE * best).slice(0, MOST_BUTTONS)
}

/** What Nines can't do. Each of these has a subcommand of its own, which the reader and the language model call. */
const LIMITS = [
  'live',
  'forecast',
  'act',
  'cause',
  'money',
  'messages',
  'team',
  'systems',
  'self',
  'hours',
  'weights',
] as const
type Limit = (typeof LIMITS)[number]

export const isLimit = (name: string): name is Limit => LIMITS.some((each) => each === name)

/** Whether this workspace has a language model, and what that gets. */
function modelText({ model, overhears }: Context): string {
  if (!model) return 'Here I run without a language model, and keep no copy of your chat.'
  return compact([
    `Messages to me go to a language model (${model.name}), which works out what you want.`,
    model.keepsMessages && 'I keep them for 30 days with my replies, so that it can follow the thread.',
    model.mayWrite
      ? "It also answers questions and writes drafts, from the review, this channel's other incidents and your documents. I mark its words."
      : 'It writes none of my replies.',
    model.mayWrite &&
      overhears &&
      "For that it also gets what you said to each other in the thread, which I don't keep.",
  ]).join(' ')
}

/** Renders an entry's Markdown, which only has `code` and **bold**. A command is written as this platform takes it. */
function answerSpans({ answer }: HelpEntry, { typed }: Context): (Span | string)[] {
  return answer.split(/(`.+?`|\*\*.+?\*\*)/).map((part) => {
    if (part.startsWith('`')) return code(typed(part.slice(1, -1)))
    return part.startsWith('**') ? bold(part.slice(2, -2)) : part
  })
}

/** An entry's own buttons. Each is a label of `HELP_BUTTONS`, or a label with the command that it runs. */
function actionButtons(entry: HelpEntry, { button, commands }: Context): (Button | undefined)[] {
  return entry.buttons.flatMap((each) => {
    if (typeof each === 'string') return button(each, HELP_BUTTONS[each])
    return Object.entries(each).map(([label, line]) => button(label, readExample(line, commands) as Call))
  })
}

export const entryButtons = (entries: readonly HelpEntry[], context: Context): (Button | undefined)[] =>
  entries.map(({ id, title }) => context.button(title, homeCall('help-entry', { ids: id })))

/** Buttons for what else may have been meant. The last place is for the library's term, if there is one. */
function guessButtons(
  entries: readonly HelpEntry[],
  term: string | undefined,
  context: Context,
  room = MOST_BUTTONS,
): (Button | undefined)[] {
  const ofTerm = openButtons(compact([context.library.entry(term ?? '')]), context)
  return [...entryButtons(entries, context).slice(0, room - ofTerm.length), ...ofTerm]
}

/** Shows the first entry, and offers the others. */
function showEntry([entry, ...others]: readonly HelpEntry[], context: Context, term?: string): Reply {
  if (!entry) return dontKnowReply([], context)
  const [action, ...actions] = actionButtons(entry, context)
  const room = action ? MOST_BUTTONS - 1 : MOST_BUTTONS
  const row = compact([action, ...guessButtons(others, term, context, room), ...actions])
  return {
    private: true,
    blocks: [
      text(...answerSpans(entry, context), entry['tells-of-model'] ? `\n${modelText(context)}` : ''),
      ...buttons(row.slice(0, MOST_BUTTONS)),
    ],
    answer: (entry.id.startsWith('no-') ? { type: 'cannot' } : { type: 'help', entry: entry.id }) as Reply['answer'],
  }
}

/** Says "I don't know", with buttons for what may have been meant and for the overview. */
function dontKnowReply(
  guesses: readonly (Button | undefined)[],
  context: Context,
): Reply<z.infer<typeof helpAnswer>> {
  const overview = context.button('What can I ask?', homeCall('help'))
  return { private: true, ...dontKnow(guesses, [overview]), answer: { type: 'help' } }
}

/** Looks up the entries for ids that are separated by spaces. An old button may name one that has gone since, which is skipped. */
async function entriesWith(ids: string): Promise<HelpEntry[]> {
  const { ENTRIES } = await import('./entries.ts')
  return ids.split(' ').flatMap((id) => ENTRIES.find((entry) => entry.id === id) ?? [])
}

/** The reply to `/nines help WORDS`. Words that help doesn't know may be a term of the library. */
export async function searchHelp(words: string, context: Context): Promise<Reply> {
  const hits = await findHelp(words)
  const entries = hits.map(({ entry }) => entry)
  const term = context.library.namesIn(words)[0]?.entry.id
  if (hits.some(({ score }) => score >= MATCH.likely)) return showEntry(entries, context, term)
  return dontKnowReply(guessButtons(entries, term, context), context)
}

const limitSubcommand = (limit: Limit): Subcommand<Record<never, never>> =>
  subcommand({
    about: `Shows the help entry no-${limit}`,
    options: {},
    hidden: 'fixed',
    regardless: true,
    run: async (_, context) => showEntry(await entriesWith(`no-${limit}`), context),
  })

export const entrySubcommands = {
  'help-entry': subcommand({
    about: 'Shows a help entry, and offers others',
    options: {
      ids: needed(passage, 'Ids of help entries'),
      term: optional(plainText('id', 200, '/nines help'), 'Id of a term that may have been meant instead'),
    },
    hidden: 'plumbing',
    run: async ({ ids, term }, context): Promise<Reply> => showEntry(await entriesWith(ids), context, term),
  }),
  ...(Object.fromEntries(LIMITS.map((limit) => [`no-${limit}`, limitSubcommand(limit)])) as Record<
    `no-${Limit}`,
    ReturnType<typeof limitSubcommand>
  >),
}
