// /nines: help, the greeting, the asker's time zone, and which terms a message mentions.
//
// "/nines help slo log" gets a usage from usage.ts, and "/nines help who can see our incidents?" an entry of content/help from answers.ts.

import { z } from 'zod'
import { alias, REST, SHOW, wordOf } from '../../core/alias.ts'
import { homeCall } from '../../core/call.ts'
import { command, findSubcommand } from '../../core/command.ts'
import type { Context } from '../../core/context.ts'
import { splitCommand } from '../../core/grammar/aliases.ts'
import { typedNames } from '../../core/grammar/subcommand-names.ts'
import { needed, optional } from '../../core/option.ts'
import { type Block, bold, buttons, code, compact, list, type Reply, spans, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { plural } from '../../lib/format/numbers.ts'
import { Refusal } from '../../lib/refusal.ts'
import { zone } from '../../values/asker-zone.ts'
import { passage } from '../../values/simple-kinds.ts'
import { openButtons } from '../concepts/calls.ts'
import { entryLine } from '../concepts/content/entry.ts'
import { entrySubcommands, helpAnswer, searchHelp } from './answers.ts'
import { HELP_BUTTONS, helpButtons } from './buttons.ts'
import { quietAnswer, quietSubcommands } from './quiet.ts'
import { report, reportAnswer, reports, reportsAnswer } from './report.ts'
import { usageOf } from './usage.ts'

const answer = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('cannot') }),
  z.strictObject({ type: z.literal('zone'), zone: z.string().nullable() }),
  z.strictObject({ type: z.literal('terms'), ids: z.array(z.string()) }),
  helpAnswer,
  reportAnswer,
  reportsAnswer,
  quietAnswer,
])
type HelpReply = Reply<z.infer<typeof answer>>

/** Terms of a message that are explained at once; the others are named. */
const TERMS_SHOWN = 8

export const nines = command({
  name: 'nines',
  about: 'What you can ask, your time zone, and the terms in a message',
  usual: 'help',
  brief: { help: 'whole', zone: 'whole', terms: 'whole', report: 'whole' },
  labels: HELP_BUTTONS,
  subcommands: {
    help: subcommand({
      about: "What you can ask, or help on one thing that I can or can't do",
      options: { words: optional(passage, 'A question about Nines itself') },
      run: ({ words }, context): Reply | Promise<Reply> => (words ? helpOn(words, context) : helpReply(context)),
    }),
    commands: subcommand({
      about: 'All commands, each with an example',
      options: {},
      hidden: 'askable',
      run: (_, context) => allCommands(context),
    }),
    zone: subcommand({
      about: 'Set your time zone, so I read your times correctly',
      options: { zone: optional(zone, 'A time zone such as Europe/Berlin') },
      run: ({ zone: given }, context) => setZone(given, context),
    }),
    explain: subcommand({
      about: 'Explain the terms in a message',
      options: { text: optional(passage, 'The message') },
      run: ({ text: message }, context) => explain(message, context),
    }),
    terms: subcommand({
      about: 'These terms, each in a line',
      hidden: 'plumbing',
      options: { ids: needed(passage, 'Ids of entries') },
      run: ({ ids }, context) => termsReply(ids.split(' '), context),
    }),
    undo: subcommand({
      about: 'Take back the last change that was made in this thread',
      options: {},
      hidden: 'askable',
      changes: true,
      run(_, context): Reply | Promise<Reply> {
        const { undo } = context.thread
        const undoing = undo && findSubcommand(context.commands, undo)
        if (!undoing)
          throw new Refusal(
            'changed-since',
            context.asker.conversation
              ? 'I can only take back my last reply here, and that has nothing to undo.'
              : "Outside a thread I can't tell which change you mean. Press Undo under it.",
            '/nines help',
          )
        return undoing.call(undo.raw, { ...context, digest: undo.digest })
      },
    }),
    report,
    reports,
    greeting: subcommand({
      about: 'A few lines on what this is',
      options: {},
      hidden: 'fixed',
      run: (_, context) => greeting(context),
    }),
    ...entrySubcommands,
    ...quietSubcommands,
    usage: subcommand({
      about: 'How to type a command or one of its subcommands',
      options: { call: needed(passage, 'A command, and maybe one of its subcommands') },
      hidden: 'plumbing',
      run: ({ call }, context): Reply | Promise<Reply> => usageOf(call, context) ?? searchHelp(call, context),
    }),
  },
  asked: {
    help: [
      'what can you do',
      'what can i ask you',
      'how do i use this bot',
      'which commands do you know',
      'list of commands',
      'who are you',
      'what are you',
      'what is nines bot',
      'help me',
    ],
    zone: [
      'set my time zone',
      'set my timezone',
      'change my time zone',
      'change my timezone',
      'which time zone do you have for me',
      'what is my timezone',
      'what is my time zone',
    ],
    explain: ['explain the terms in this message', 'which terms does this message mention'],
  },
  aliases: [
    alias(['set', 'up'], '/nines setup'),
    alias(['token', SHOW], '/nines token list'),
    alias([['set', ''], ['timezone', 'tz'], REST], (name) => `/nines zone ${name}`),
    alias([wordOf(['privacy', 'zone', 'reports', 'documents', 'setup']), SHOW], (name) => `/nines ${name}`),
  ],
  examples: [
    '/nines help',
    '/nines zone Europe/Berlin',
    '/nines explain after the failover we had a split brain and lost quorum',
    '/nines concept cap',
  ],
  answer,
})

/** The four things that I do, each with something to try. */
const overview = ({ typed }: Context): Block =>
  list([
    spans(
      bold('Incident reviews: '),
      'tell me what happened, or paste a timeline. I keep the cause and the actions, remind their owners, and write the postmortem.',
    ),
    spans(bold('Error budgets: '), code('we were down 47 minutes, SLO 99.9')),
    spans(bold('Terms: '), code('what is a split brain?')),
    spans(bold('A daily quiz: '), code(typed('/quiz daily 09:00'))),
  ])

/** "slo" and "slo log" get their usage, and other words are a question. */
function helpOn(words: string, context: Context): Reply | Promise<Reply> {
  const line = splitCommand(words, context.commands, '')
  const isName = line && (line.rest === '' || typedNames(line.command).includes(line.rest))
  return (isName && usageOf(`${line.command.name} ${line.rest}`, context)) || searchHelp(words, context)
}

function modelNotice({ model }: Context): string {
  if (!model) return ''
  const kept = model.keepsMessages ? ', and I keep them for 30 days' : ''
  return `\nMessages to me go to a language model (${model.name})${kept}. Commands don't, unless they ask it to read or write something.`
}

/** The overview of /nines help, which has to fit one screen of a phone. */
function helpReply(context: Context): HelpReply {
  return {
    blocks: [
      text('Mention me or message me, in your own words. I do four things:'),
      overview(context),
      text(
        'I remember numbers within a thread, so you can follow up with ',
        code('and for 99.95?'),
        '\nTo track a budget, say ',
        code('remember checkout is 99.9 over 30 days'),
        '\nAsk about me too: ',
        code('who can see our incidents?'),
        `\nCommands: ${context.commands.map(({ name }) => context.typed(`/${name}`).split(' ')[0]).join(', ')}. Try `,
        code(context.typed('/slo help')),
        modelNotice(context),
      ),
      ...helpButtons(context, 'Start a review', 'Set up', 'All commands'),
    ],
    answer: { type: 'help' },
  }
}

function allCommands(context: Context): HelpReply {
  return {
    blocks: [
      text('Only you see the answer to a command, until you share it.'),
      list(
        context.commands.map(({ name, about, examples: [example] }) =>
          spans(code(context.typed(example ?? `/${name}`)), ` ${about}.`),
        ),
      ),
      ...helpButtons(context, 'All topics', 'Calculators', 'Set time zone', 'Explain a message'),
    ],
    answer: { type: 'help' },
  }
}

/** What the bot does best comes first: somebody may open it in the middle of an incident. */
function greeting(context: Context): HelpReply {
  return {
    blocks: [
      text('Hi! Write to me directly, or mention me in a channel. I do four things:'),
      overview(context),
      ...helpButtons(context, 'Start a review', 'Set up', 'What can I ask?'),
    ],
    answer: { type: 'help' },
  }
}

async function setZone(given: string | undefined, context: Context): Promise<HelpReply> {
  const { asker, zones } = context
  if (given !== undefined) await zones.set(given)
  const current = given ?? (await zones.get())
  const localTime = asker.now.toZonedDateTimeISO(current ?? 'UTC').toPlainTime()
  const there = localTime.toString({ smallestUnit: 'minute' })
  const field = { name: 'zone', label: 'Time zone', placeholder: 'Europe/Berlin', ...(current && { value: current }) }
  return {
    private: true,
    blocks: compact([
      current
        ? text(`Your time zone is ${given ? 'now ' : ''}`, bold(current), `. It's ${there} there.`)
        : text("I don't know your time zone yet."),
      !given &&
        context.form(
          'Set time zone',
          `I use it whenever you give me a time without a zone. You can also type ${context.typed('/nines zone Europe/Berlin')}.`,
          [field],
          homeCall('zone'),
        ),
    ]),
    answer: { type: 'zone', zone: current ?? null },
  }
}

function explain(message: string | undefined, context: Context): HelpReply {
  if (message !== undefined) return termsReply(context.library.mentioned(message), context)
  return {
    blocks: [
      text('Which message should I explain?'),
      context.form(
        'Explain a message',
        "Paste a message, and I'll explain the terms in it.",
        [{ name: 'text', label: 'Message', long: true, placeholder: 'after the failover we had a split brain' }],
        homeCall('explain'),
      ),
    ],
    answer: { type: 'terms', ids: [] },
  }
}

/** Explains the library's terms with these ids, each in a line. Sharing the reply goes by the ids, since a name may be an ordinary word. */
function termsReply(ids: readonly string[], context: Context): HelpReply {
  const entries = ids.flatMap((id) => context.library.concept(id) ?? [])
  const shown = entries.slice(0, TERMS_SHOWN)
  const otherTitles = entries.slice(TERMS_SHOWN).map(({ title }) => title)
  const reply: Omit<HelpReply, 'blocks'> = {
    answer: { type: 'terms', ids: [...ids] },
    ...(ids.length > 0 && { again: homeCall('terms', { ids: shown.map(({ id }) => id).join(' ') }) }),
  }
  if (entries.length === 0) {
    const blocks = [text("I didn't find any terms I know in that message."), ...helpButtons(context, 'All topics')]
    return { private: true, blocks, ...reply }
  }
  const blocks = compact([
    text(`I found ${plural(entries.length, 'term')} in that message:`),
    list(shown.map(entryLine)),
    otherTitles.length > 0 && text('Also: ', otherTitles.join(', '), '.'),
    ...buttons(openButtons(entries.slice(0, 20), context)),
  ])
  return { blocks, ...reply }
}
