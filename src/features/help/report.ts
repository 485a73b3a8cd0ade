// Reports of mistakes in entries and quiz questions: their queries, the form, a workspace's weekly post, and the operator's list.

import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import type { Context } from '../../core/context.ts'
import { needed, optional } from '../../core/option.ts'
import { bold, code, compact, list, type Reply, spans, text } from '../../core/reply.ts'
import { WEEKLY } from '../../core/schedule/recurrence.ts'
import { scheduleAnswerOf, type WeeklyPost, weeklySubcommand } from '../../core/schedule/weekly.ts'
import { subcommand } from '../../core/subcommand.ts'
import { cut } from '../../lib/format/text.ts'
import type { Ms, ReportRow } from '../../store/schema.ts'
import type { Store } from '../../store/store.ts'
import { type Db, table } from '../../store/table.ts'
import { plainText } from '../../values/simple-kinds.ts'
import { reportCall } from '../concepts/calls.ts'

export function storedReports(db: Db) {
  const reports = table(db, 'reports')
  return {
    /** Resolves to the id of the new report. */
    async add({ text, suggestion, ...report }: Omit<ReportRow, 'id'>): Promise<string> {
      const id = randomBytes(6).toString('hex')
      await reports.add({ ...report, id, text: withoutNul(text), suggestion: withoutNul(suggestion) })
      return id
    },
    /** A workspace's reports from `from` up to but not including `to`, oldest first. */
    between: (workspace: string, from: Ms, to: Ms): Promise<ReportRow[]> =>
      reports
        .select({ workspace })
        .where('at', '>=', from)
        .where('at', '<', to)
        .orderBy('at')
        .orderBy('id')
        .execute(),
    /** Of all workspaces, newest first. */
    all: (limit: number): Promise<ReportRow[]> =>
      db.selectFrom('reports').selectAll().orderBy('at', 'desc').orderBy('id').limit(limit).execute(),
  }
}

/** PostgreSQL's text can't hold a NUL. */
const withoutNul = (text: string): string => text.replaceAll('\0', '')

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
    if (wrong === undefined) return reportForm(about, context, suggestion)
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

const reportForm = (about: string, context: Context, suggestion = ''): Reply<z.infer<typeof reportAnswer>> => ({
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
        bold(excerpt(about, 60)),
        `: "${excerpt(wrong, room)}"`,
        suggestion && ` Suggested: "${excerpt(suggestion, room)}"`,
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

function excerpt(words: string, most: number): string {
  const line = words.replace(/\s+/g, ' ')
  return line.length > most ? `${cut(line, most - 1)}…` : line
}

const MOST_PRINTED = 500

/** One paragraph a report: when, about what, by whom, the sentence, and what it should say. */
export function reportText({ id, at, workspace, place, person, about, text, suggestion }: ReportRow): string {
  const when = Temporal.Instant.fromEpochMilliseconds(at).toString({ smallestUnit: 'minute' })
  const by = person === '' ? 'somebody' : person
  const indented = (words: string): string => words.replaceAll('\n', '\n           ')
  const lines = compact([
    `${when}  ${about}  (${id}; ${by} in ${workspace} ${place})`,
    `  wrong:   ${indented(text)}`,
    suggestion && `  better:  ${indented(suggestion)}`,
  ])
  // Control characters would be commands to the operator's terminal.
  return lines.join('\n').replace(/(?!\n)\p{Cc}/gu, '')
}

export async function printReports(store: Store, out: NodeJS.WritableStream): Promise<void> {
  const all = await store.use(storedReports).all(MOST_PRINTED)
  out.write(all.length === 0 ? 'No reports.\n' : `${all.map(reportText).join('\n\n')}\n`)
}
