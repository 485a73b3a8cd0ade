// `eval watch`: plays made-up teams' chat to a watching bot, and compares its record with what happened. Nothing is stored.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { z } from 'zod'
import { operator } from '../../adapters/console/receive.ts'
import { createOutbox } from '../../adapters/console/send.ts'
import type { ModelConfig } from '../assistant/config.ts'
import type { Asker } from '../core/asker.ts'
import { findEntries, findIncidents, openReader } from '../features/record/reader.ts'
import { mention } from '../lib/format/mentions.ts'
import { countText, plural } from '../lib/format/numbers.ts'
import type { Event } from '../lib/log.ts'
import { shellLine } from '../lib/runtime/installation.ts'
import { CONTENT } from '../lib/runtime/paths.ts'
import { IN_MEMORY } from '../store/lazy-store.ts'
import type { Config } from './config.ts'
import { open } from './open.ts'

const patterns = z.array(z.string().transform((each) => new RegExp(each, 'i')))
const time = z.string().transform((each) => Date.parse(`2026-11-${each.replace(' ', 'T')}Z`))
/** The file's own comment explains it. */
const team = z.strictObject({
  slo: z.string(),
  truth: z.strictObject({
    minutes: z.number(),
    outages: z.number(),
    causes: patterns,
    open: patterns,
    finished: patterns,
  }),
  messages: z.array(z.tuple([time, z.string(), z.string(), z.string()])),
})
type Team = z.infer<typeof team>
const budget = z.object({
  budgetSeconds: z.number(),
  unconfirmed: z.object({ remainingSeconds: z.number() }).optional(),
})

const BEGIN = time.parse('01 09:00')
/** A watch reads this long after the first unread message. */
const READ_AFTER_MS = 15 * 60_000
const instant = (ms: number) => Temporal.Instant.fromEpochMilliseconds(ms)

/** Resolves to the record after the team's last message. */
async function playTeamChat({ slo, messages }: Team, core: Config['core'], model: ModelConfig, events: Event[]) {
  const { poster, overheard } = createOutbox()
  const { bot, parts } = await open(
    { core: { ...core, overhears: true, readsChannels: true, watches: true }, store: IN_MEMORY, model },
    { poster, onEvent: (event) => events.push(event) },
  )
  const askerAt = (at: number, place = 'team'): Asker => ({
    ...operator(instant(at)),
    place,
    direct: false,
    zone: async () => 'UTC',
  })
  try {
    await parts.store()
    for (const place of ['team', 'incidents']) overheard.places.note(askerAt(BEGIN, place), { isDirect: false })
    for (const say of [`/slo set ${slo} 99.9 30d open`, '/slo watch on', '/slo watch #incidents'])
      await bot.answer({ say }, askerAt(BEGIN))
    let dueAt: number | undefined
    for (const [nth, [at, where, by, text]] of messages.entries()) {
      const [place = '', thread = ''] = where.split('/')
      const asker = { ...askerAt(at, place), ...(thread && { thread }) }
      overheard.add(asker, { at, author: mention(by), text })
      await bot.watching?.noteActivity({ workspace: asker.workspace, place, thread, at, change: 'new' }, asker.now)
      dueAt ??= at + READ_AFTER_MS
      const [nextAt = Infinity] = messages[nth + 1] ?? []
      if (nextAt <= dueAt) continue
      await parts.tick(instant(dueAt))
      dueAt = undefined
    }
    const asker = askerAt((messages.at(-1)?.[0] ?? BEGIN) + READ_AFTER_MS)
    const { unconfirmed, budgetSeconds } = budget.parse(
      (await bot.answer({ say: `/slo ${slo}` }, asker)).reply.answer,
    )
    const minutes = (budgetSeconds - (unconfirmed?.remainingSeconds ?? budgetSeconds)) / 60
    const reader = await openReader({ asker, store: parts.store, thread: {}, zones: { get: async () => 'UTC' } })
    const incidents = await findIncidents(reader, { isLogged: false })
    const entries = await findEntries(reader, { review: incidents.map(({ review }) => review) })
    return { minutes, outages: incidents.length, entries }
  } finally {
    await parts.close()
  }
}

/** Compares the record with what happened. Each check is a cell of the table. */
function checkRecord({ truth }: Team, { minutes, outages, entries }: Awaited<ReturnType<typeof playTeamChat>>) {
  function checkEntries(label: string, wanted: readonly RegExp[], kind: string, isDone = false) {
    const saved = entries.filter((entry) => entry.kind === kind && entry.isDone === isDone)
    const matched = wanted.filter((pattern) => saved.some(({ text }) => pattern.test(text))).length
    // A cause may take two entries, but an extra open action is work that nobody has to do.
    const extra = wanted === truth.open ? saved.length - matched : 0
    const cell = `${matched} of ${wanted.length}${extra > 0 ? `, ${extra} extra` : ''}`
    return { label, cell, isRight: matched === wanted.length && extra <= 0 }
  }
  const isWithinMinute = Math.abs(minutes - truth.minutes) <= 1
  return [
    { label: 'Minutes spent', cell: `${Math.round(minutes)} of ${truth.minutes}`, isRight: isWithinMinute },
    { label: 'Outages', cell: `${outages} of ${truth.outages}`, isRight: outages === truth.outages },
    checkEntries('Causes', truth.causes, 'cause'),
    checkEntries('Open actions', truth.open, 'action'),
    checkEntries('Finished actions', truth.finished, 'action', true),
  ]
}

const tableRow = (label: string, cells: readonly string[]): string =>
  label.padEnd(16) + cells.map((cell) => cell.padStart(26)).join('')

/** Resolves to the text to print. */
export async function evaluateWatching(core: Config['core'], model: ModelConfig): Promise<string> {
  if (!model.mayWrite) return "This model can't watch, because NINES_MODEL_WRITING doesn't let it write.\n"
  const teams = z.array(team).parse(parse(readFileSync(join(CONTENT, 'eval-watch.yaml'), 'utf8')))
  const events: Event[] = []
  const columns: ReturnType<typeof checkRecord>[] = []
  for (const [nth, each] of teams.entries()) {
    if (process.stderr.isTTY) process.stderr.write(`Team ${nth + 1} of ${teams.length}\r`)
    columns.push(checkRecord(each, await playTeamChat(each, core, { ...model, workspaces: ['console:*'] }, events)))
  }
  const requests = events.filter(({ outcome }) => outcome === 'model')
  if (!requests.some(({ tokens }) => tokens))
    return `The model never answered, so I can't say whether it's fit to watch. Try \`${shellLine('doctor')}\`.\n`
  const total = (kind: 'input' | 'output'): string =>
    countText(requests.reduce((sum, { tokens }) => sum + (tokens?.[kind] ?? 0), 0))
  const failed = events.filter(({ outcome, code }) => outcome === 'reading' && code === 'failed').length
  const checks = columns.flat()
  const wrong = checks.filter(({ isRight }) => !isRight).length
  const head = teams.map(({ slo }) => `${slo} team`)
  const rows = [...Map.groupBy(checks, ({ label }) => label)].map(([label, ofLabel]) => {
    const cells = ofLabel.map(({ cell, isRight }) => (isRight ? cell : `wrong: ${cell}`))
    return tableRow(label, cells)
  })
  return [
    tableRow('Watching', head),
    ...rows,
    `\nThat took ${plural(requests.length, 'request')} with ${total('input')} tokens, and ${total('output')} for the replies.${failed ? ` ${plural(failed, 'reading')} failed.` : ''}`,
    wrong
      ? `\nThis model isn't fit to watch, because it got ${wrong} of ${checks.length} checks wrong. Leave watching off, or try a larger model.\n`
      : '\nThis model is fit to watch.\n',
  ].join('\n')
}
