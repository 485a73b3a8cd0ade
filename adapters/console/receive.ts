// Reads JSON lines: what is asked, by whom, and where. Pure.

import { z } from 'zod'
import { decodeFile } from '../../src/bot/delivery/download.ts'
import type { Input } from '../../src/bot/pipeline/read/input.ts'
import type { Raw } from '../../src/declarations/call.ts'
import { type Commands, findCommand, findForm, isAskable } from '../../src/declarations/command.ts'
import type { Asker } from '../../src/declarations/context.ts'
import type { ThreadMessage } from '../../src/declarations/history.ts'
import { mention } from '../../src/format/mentions.ts'
import { zoneNamed } from '../../src/values/time-zones.ts'

/** `<@mia>` mentions the person whose id is mia. */
const mentioning = (text: string): string => text.replace(/<@([^\s<>]+)>/g, (_, id) => mention(id))
const mentioningAll = (values: Raw = {}): Raw =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, mentioning(value)]))

const raw = z.record(z.string(), z.string())
const instant = z.string().transform((text, context) => {
  try {
    return Temporal.Instant.from(text)
  } catch {
    context.addIssue({ code: 'custom', message: 'must be an instant like 2026-11-22T09:00:00Z' })
    return z.NEVER
  }
})
const zone = z.string().transform((text, context) => {
  const found = zoneNamed(text)
  if (found !== undefined) return found
  context.addIssue({ code: 'custom', message: 'must be a time zone like Europe/Berlin' })
  return z.NEVER
})

const message = z
  .strictObject({
    say: z.string(),
    call: z.string().regex(/^[\w-]+(?: [\w-]+)?$/, 'must be a command and a form, like "budget left"'),
    args: z.record(z.string(), z.union([z.string(), z.number().transform(String)], 'must be a text or a number')),
    press: z.string(),
    explain: z.string(),
    overhear: z.string(),
    fill: z.strictObject({ token: z.string(), values: raw }),
    files: z.array(z.strictObject({ name: z.string(), text: z.string() })).max(10),
    tick: z.literal(true),
    person: z.string().min(1),
    name: z.string(),
    place: z.string().min(1),
    thread: z.string().min(1),
    workspace: z.string().min(1),
    direct: z.boolean(),
    manager: z.boolean(),
    now: instant,
    zone,
  })
  .partial()

export type LineKey = keyof z.infer<typeof message>

/** A line has exactly one of these. */
const KINDS = ['say', 'call', 'press', 'explain', 'fill', 'overhear', 'tick'] as const

/** What somebody is called who gives no name. */
export const NAMELESS = 'you'

/** The person at the console. */
export const operator = (now: Temporal.Instant): Asker => ({
  workspace: 'console',
  person: 'operator',
  name: NAMELESS,
  place: 'console',
  direct: true,
  manager: true,
  isDirect: async () => false,
  zone: async () => Temporal.Now.timeZoneId(),
  now,
})

export type JsonLine =
  | { readonly tick: Temporal.Instant }
  | { readonly input: Input; readonly asker: Asker; readonly echo: Readonly<Record<string, unknown>> }
  | { readonly overheard: ThreadMessage; readonly asker: Asker; readonly echo: Readonly<Record<string, unknown>> }
  | { readonly error: { readonly code: string; readonly message: string } }

const failure = (code: string, message: string): JsonLine => ({ error: { code, message } })

/** The places that a line has called `direct`, by workspace and person. Every place is direct by default, which doesn't make it anybody's own. */
const directPlaces = new Set<string>()

/** Text that is not a JSON object is read as what somebody says. */
export function readJsonLine(line: string, now: Temporal.Instant, commands: Commands): JsonLine {
  const text = line.trim()
  if (!text.startsWith('{')) return { input: { say: text }, asker: operator(now), echo: { say: text } }
  let data: unknown
  try {
    data = JSON.parse(text)
  } catch (error) {
    return failure('bad-json', `This line isn't valid JSON: ${(error as Error).message}`)
  }
  const parsed = message.safeParse(data)
  if (!parsed.success) {
    const problems = parsed.error.issues.map(({ path, message: problem }) =>
      path.length > 0 ? `"${path.join('.')}" ${problem}` : problem,
    )
    return failure('bad-line', problems.join('; '))
  }
  const {
    say,
    call,
    args,
    press,
    explain,
    fill,
    overhear,
    files,
    tick,
    now: at,
    zone: theirs,
    thread,
    ...who
  } = parsed.data
  const given = KINDS.filter((kind) => parsed.data[kind] !== undefined)
  if (given.length !== 1)
    return failure(
      'bad-line',
      `A line needs exactly one of ${KINDS.join(', ')}. This one has ${given.join(' and ') || 'none'}`,
    )
  if (files && (say ?? call) === undefined) return failure('bad-line', '"files" only goes with "say" or "call"')
  if (args && call === undefined) return failure('bad-line', '"args" only goes with "call"')
  if (overhear !== undefined && !thread) return failure('bad-line', '"overhear" needs a "thread"')
  const sent = files && { files: files.map((file) => decodeFile(file.name, Buffer.from(file.text))) }
  if (tick) return { tick: at ?? now }
  const asker: Asker = {
    ...operator(at ?? now),
    ...(who as Partial<Asker>),
    isDirect: async (place) => directPlaces.has(directKey(place)),
    ...(theirs !== undefined && { zone: async () => theirs }),
    ...(thread !== undefined && { thread, conversation: { id: thread } }),
  }
  const directKey = (place: string): string => JSON.stringify([asker.workspace, asker.person, place])
  if (who.direct) directPlaces.add(directKey(asker.place))
  if (overhear !== undefined) {
    const overheard = { author: mention(asker.person), text: mentioning(overhear), at: asker.now.epochMilliseconds }
    return { overheard, asker, echo: { overhear } }
  }
  if (say !== undefined) return { input: { say: mentioning(say), ...sent }, asker, echo: { say } }
  if (call !== undefined) {
    const [command = '', form = findCommand(commands, command)?.usual ?? ''] = call.split(' ')
    const found = findForm(commands, { command, form })
    if (!found || !isAskable(found))
      return failure('unknown-call', `There's no call "${call}". docs/calls.md lists them all`)
    return { input: { call: { command, form, raw: mentioningAll(args) }, ...sent }, asker, echo: { call, args } }
  }
  if (press !== undefined) return { input: { press, on: 'public' }, asker, echo: { press } }
  if (explain !== undefined) return { input: { explain }, asker, echo: { explain } }
  return { input: { fill: fill?.token ?? '', values: mentioningAll(fill?.values) }, asker, echo: { fill } }
}
