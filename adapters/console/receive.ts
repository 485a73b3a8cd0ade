// Reads JSON lines: what is asked, by whom, and where. Pure.

import { z } from 'zod'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import { type Raw, sloCall } from '../../src/core/call.ts'
import { type Commands, findCommand, findSubcommand, isAskable } from '../../src/core/command.ts'
import type { Input } from '../../src/core/input.ts'
import { TERMINAL } from '../../src/core/platform/adapter.ts'
import { decodeFile } from '../../src/core/platform/download.ts'
import type { ThreadMessage } from '../../src/core/platform/history.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { zoneNamed } from '../../src/values/time-zones.ts'
import type { SaidOfPlace } from './places.ts'

/** `<@mia>` mentions the person whose id is mia. */
const parseMentions = (text: string): string => text.replace(/<@([^\s<>]+)>/g, (_, id) => mention(id))
const parseAllMentions = (values: Raw = {}): Raw =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, parseMentions(value)]))

const instant = z.string().transform((text, context) => {
  try {
    return Temporal.Instant.from(text)
  } catch {
    context.addIssue({ code: 'custom', message: 'must be an instant like 2026-11-22T09:00:00Z' })
    return z.NEVER
  }
})
const zone = z.string().transform((text, context) => {
  const name = zoneNamed(text)
  if (name !== undefined) return name
  context.addIssue({ code: 'custom', message: 'must be a time zone like Europe/Berlin' })
  return z.NEVER
})

const lineSchema = z
  .strictObject({
    say: z.string(),
    call: z.string().regex(/^[\w-]+(?: [\w-]+)?$/, 'must be a command and a form, like "budget left"'),
    args: z.record(z.string(), z.union([z.string(), z.number().transform(String)], 'must be a text or a number')),
    press: z.string(),
    explain: z.string(),
    overhear: z.string(),
    app: z.boolean(),
    fill: z.strictObject({ token: z.string(), values: z.record(z.string(), z.string()) }),
    files: z.array(z.strictObject({ name: z.string(), text: z.string() })).max(10),
    tick: z.literal(true),
    person: z.string().min(1),
    name: z.string(),
    place: z.string().min(1),
    placeName: z.string().min(1).max(100),
    thread: z.string().min(1),
    workspace: z.string().min(1),
    direct: z.boolean(),
    private: z.boolean(),
    manager: z.boolean(),
    guest: z.boolean(),
    now: instant,
    zone,
  })
  .partial()

type Line = z.infer<typeof lineSchema>
export type LineKey = keyof Line

/** A line has exactly one of these. */
const KINDS = ['say', 'call', 'press', 'explain', 'fill', 'overhear', 'tick'] as const

/** What somebody is called who gives no name. */
export const NAMELESS = 'you'

/** The person at the console. */
export const operator = (now: Temporal.Instant): Asker => ({
  ...TERMINAL,
  person: 'operator',
  name: NAMELESS,
  ...INSIDER,
  manager: true,
  isDirect: async () => false,
  zone: async () => Temporal.Now.timeZoneId(),
  now,
})

const OWN_MENTION = '@nines '

/** Turns a typed line into the bot's input, without a leading "@nines". The console is one endless thread, so "/new" begins another. */
export function typedInput(text: string): Input {
  const say = text.toLowerCase().startsWith(OWN_MENTION) ? text.slice(OWN_MENTION.length) : text
  return say.trim().toLowerCase() === '/new' ? { call: sloCall('move-on') } : { say }
}

interface FromAsker {
  readonly asker: Asker
  readonly echo: Readonly<Record<string, unknown>>
  readonly ofPlace?: SaidOfPlace
  readonly isGuest?: true
}

export type JsonLine =
  | { readonly tick: Temporal.Instant }
  | ({ readonly input: Input } & FromAsker)
  | ({ readonly overheard: ThreadMessage } & FromAsker)
  | { readonly error: { readonly code: string; readonly message: string } }

const failure = (code: string, message: string): JsonLine => ({ error: { code, message } })

/** The places that a line has marked `direct`, by workspace and person. The default doesn't count, or every place would be one. */
const directPlaces = new Set<string>()

/** Reads a line such as `{"say": "/concept cap", "person": "mia"}`. Text that is not a JSON object is read as what the operator says. */
export function readJsonLine(line: string, now: Temporal.Instant, commands: Commands): JsonLine {
  const text = line.trim()
  if (!text.startsWith('{')) return { input: typedInput(text), asker: operator(now), echo: { say: text } }
  let data: unknown
  try {
    data = JSON.parse(text)
  } catch (error) {
    return failure('bad-json', `This line isn't valid JSON: ${(error as Error).message}`)
  }
  const { data: keys, error } = lineSchema.safeParse(data)
  if (error) return failure('bad-line', error.issues.map(describeIssue).join('; '))
  const mismatch = findMismatch(keys)
  if (mismatch) return failure('bad-line', mismatch)
  const at = keys.now ?? now
  if (keys.tick) return { tick: at }
  const request = readRequest(keys, createAsker(keys, at), commands)
  const ofPlace = { name: keys.placeName, isDirect: markedDirect(keys), isPrivate: keys.private }
  return 'asker' in request ? { ...request, ofPlace, ...(keys.guest && { isGuest: true }) } : request
}

const describeIssue = ({ path, message }: z.core.$ZodIssue): string =>
  path.length > 0 ? `"${path.join('.')}" ${message}` : message

/** Whether a line says that its place is a direct chat, or undefined if it doesn't say. Any `private` key implies a channel. */
const markedDirect = (line: Line): boolean | undefined =>
  line.direct ?? (line.private === undefined ? undefined : false)

/** Why the keys of a line don't go together, if they don't. */
function findMismatch(line: Line): string | undefined {
  const { say, call, args, files, overhear } = line
  const kinds = KINDS.filter((kind) => line[kind] !== undefined)
  if (kinds.length !== 1)
    return `A line needs exactly one of ${KINDS.join(', ')}. This one has ${kinds.join(' and ') || 'none'}`
  if (files && (say ?? call) === undefined) return '"files" only goes with "say" or "call"'
  if (args && call === undefined) return '"args" only goes with "call"'
  if (line.app && overhear === undefined) return '"app" only goes with "overhear"'
  return undefined
}

/** The operator, with whatever the line says differently. A place that it marks `direct` is remembered for later lines. */
function createAsker(line: Line, now: Temporal.Instant): Asker {
  const usual = operator(now)
  const { workspace = usual.workspace, person = usual.person, place = usual.place, thread, zone } = line
  const directKey = (id: string): string => JSON.stringify([workspace, person, id])
  if (line.direct) directPlaces.add(directKey(place))
  return {
    ...usual,
    workspace,
    person,
    place,
    name: line.name ?? usual.name,
    direct: markedDirect(line) ?? usual.direct,
    manager: line.manager ?? !line.guest,
    isDirect: async (id) => directPlaces.has(directKey(id)),
    ...(zone !== undefined && { zone: async () => zone }),
    ...(thread !== undefined && { thread, conversation: { id: thread } }),
  }
}

/** Turns the one key that says what a line asks (`say`, `call`, `press` and so on) into the bot's input, and echoes that key. */
function readRequest(line: Line, asker: Asker, commands: Commands): JsonLine {
  const { say, call, args, press, explain, fill, overhear, files } = line
  const sent = files && { files: files.map((file) => decodeFile(file.name, Buffer.from(file.text))) }
  if (overhear !== undefined) {
    const by = line.app ? { author: line.name ?? 'An app', isApp: true } : { author: mention(asker.person) }
    const overheard = { ...by, text: parseMentions(overhear), at: asker.now.epochMilliseconds }
    return { overheard, asker, echo: { overhear } }
  }
  if (say !== undefined) return { input: { ...typedInput(parseMentions(say)), ...sent }, asker, echo: { say } }
  if (call !== undefined) {
    const [command = '', form = findCommand(commands, command)?.usual ?? ''] = call.split(' ')
    const subcommand = findSubcommand(commands, { command, form })
    if (!subcommand || !isAskable(subcommand))
      return failure('unknown-call', `There's no call "${call}". docs/reference/calls.md lists them all`)
    return { input: { call: { command, form, raw: parseAllMentions(args) }, ...sent }, asker, echo: { call, args } }
  }
  if (press !== undefined) return { input: { press, on: 'public' }, asker, echo: { press } }
  if (explain !== undefined) return { input: { explain }, asker, echo: { explain } }
  // Only `fill` is left here, so the empty token is just for the type checker.
  return { input: { fill: fill?.token ?? '', values: parseAllMentions(fill?.values) }, asker, echo: { fill } }
}
