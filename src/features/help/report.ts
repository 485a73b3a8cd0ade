// Reports of mistakes in entries and quiz questions: the form, a workspace's weekly post, and the operator's list.

import { z } from 'zod'
import type { Context } from '../../core/context.ts'
import { needed, optional } from '../../core/option.ts'
import { bold, code, list, type Reply, spans, text } from '../../core/reply.ts'
import { WEEKLY } from '../../core/schedule/recurrence.ts'
import { scheduleAnswerOf, type WeeklyPost, weeklySubcommand } from '../../core/schedule/weekly.ts'
import { subcommand } from '../../core/subcommand.ts'
import { cut } from '../../lib/format/text.ts'
import type { ReportRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { plainText } from '../../values/literals.ts'
import { reportCall } from '../concepts/calls.ts'
import { storedReports } from './queries.ts'

export const reportAnswer = z.strictObject({ type: z.literal('report'), id: z.string().nullable() })

const EXAMPLE = '/nines help'

export const report = subcommand({
  about: 'Says what is wrong with an entry or a question',
  hidden: 'askable',
  options: {
    about: needed(plainText('entry', 200, EXAMPLE), 'What it is about', 'Which entry is wrong?'),
    text: optional({ ...plainText('sentence', 2000, EXAMPLE), prose: true }, 'The sentence that is wrong'),
    suggestion: optional({ ...plainText('correction', 2000, EXAMPLE), prose: true }, 'What it should say'),
  },
  async run({ about, text: wrong, suggestion }, context): Promise<Reply<z.infer<typeof reportAnswer>>> {
    if (wrong === undefined) return ask(about, context, suggestion)
    const { workspace, place, person, now } = context.asker
    const reports = (await context.store()).use(storedReports)
    const id = await reports.add({
      workspace,
      place,
      person,
      about,
      text: wrong,
      suggestion: suggestion ?? '',
      at: now.epochMilliseconds,
    })
    return {
      private: true,
      blocks: [text('Thanks, reported as ', code(id), '.')],
      answer: { type: 'report', id },
    }
  },
})

const ask = (about: string, context: Context, suggestion = ''): Reply<z.infer<typeof reportAnswer>> => ({
  private: true,
  blocks: [
    text('What did I get wrong?'),
    context.form(
      'Report a mistake',
      `About: ${about}. Whoever runs this bot sees your report and who sent it. It may also be posted in this workspace, without your name.`,
      [
        { name: 'text', label: 'Which sentence is wrong?', long: true },
        {
          name: 'suggestion',
          label: 'What should it say?',
          long: true,
          optional: true,
          ...(suggestion !== '' && { value: suggestion }),
        },
      ],
      reportCall(about),
    ),
  ],
  answer: { type: 'report', id: null },
})

const MOST_POSTED = 10
/** The characters that the reports of one post share, so that it fits a message on every platform. */
const ROOM = 2000

export const weeklyReports: WeeklyPost = {
  kind: 'reports-weekly',
  subject: 'the mistakes people report',
  about: 'Posts the mistakes people report in this channel once a week (admins only)',
  example: '/nines reports mon 09:00 Europe/Berlin',
  managersOnly: true,
  rhythm: WEEKLY,
  async write({ workspace, coveredUntil }, { store, now, author }) {
    const all = await store.use(storedReports).between(workspace, coveredUntil, now.epochMilliseconds)
    if (all.length === 0) return 'there were no new reports'
    if ((await author.role()) !== 'manager')
      return "I couldn't confirm that whoever set this up is still an admin, so an admin has to set it again"
    const shown = all.slice(-MOST_POSTED)
    const room = Math.floor(ROOM / 2 / shown.length)
    const items = shown.map(({ about, text: wrong, suggestion }) =>
      spans(
        bold(oneLine(about, 60)),
        `: "${oneLine(wrong, room)}"`,
        suggestion && ` Suggested: "${oneLine(suggestion, room)}"`,
      ),
    )
    const lead = all.length === 1 ? 'Someone reported a mistake.' : `People reported ${all.length} mistakes.`
    const more =
      all.length > MOST_POSTED ? ` Here are the latest ${MOST_POSTED}. Whoever runs this bot can see the rest.` : ''
    return { blocks: [text(bold(lead), more), list(items)], answer: { type: 'reports' } }
  },
}
export const reports = {
  ...weeklySubcommand(weeklyReports),
  wording: { order: 'Change the weekly post of reported mistakes' },
}
export const reportsAnswer = scheduleAnswerOf('reports-weekly')

function oneLine(words: string, most: number): string {
  const line = words.replace(/\s+/g, ' ')
  return line.length > most ? `${cut(line, most - 1)}…` : line
}

const MOST = 500

/** One paragraph a report: when, about what, by whom, the sentence, and what it should say. */
export function reportText({ id, at, workspace, place, person, about, text, suggestion }: ReportRow): string {
  const when = Temporal.Instant.fromEpochMilliseconds(at).toString({ smallestUnit: 'minute' })
  const by = person === '' ? 'somebody' : person
  const indented = (words: string): string => words.replaceAll('\n', '\n           ')
  return (
    [
      `${when}  ${about}  (${id}; ${by} in ${workspace} ${place})`,
      `  wrong:   ${indented(text)}`,
      ...(suggestion === '' ? [] : [`  better:  ${indented(suggestion)}`]),
    ]
      .join('\n')
      // Control characters would be commands to the operator's terminal.
      .replace(/(?!\n)\p{Cc}/gu, '')
  )
}

export async function printReports(store: Store, out: NodeJS.WritableStream): Promise<void> {
  const all = await store.use(storedReports).all(MOST)
  out.write(all.length === 0 ? 'No reports.\n' : `${all.map(reportText).join('\n\n')}\n`)
}
