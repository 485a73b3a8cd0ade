// A process for upgrade.long.test.ts. With the code in a given folder, it may fill random workspaces, and prints what each viewer gets.

import * as fc from 'fast-check'
import type { Asker } from '../../src/core/asker.ts'
import type { Input } from '../../src/core/input.ts'
import type { ThreadMessage } from '../../src/core/platform/history.ts'
import { buttonsIn, type Reply } from '../../src/core/reply.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import { serveModel } from '../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { askerAt, PLACES, PUBLIC, posterWith, SLOS, TEAMS } from './office.ts'

export interface Order {
  readonly root: string
  readonly store: StoreConfig
  readonly seeds: readonly number[]
  readonly fills: boolean
}

/** The markers that each viewer gets, and each SLO's verdict and worst case at home, by workspace. */
export type Survey = Record<
  string,
  {
    markers: Record<string, string[]>
    gates: Record<string, { verdict: string; worst: number | null; isSpentByLogged: boolean }>
  }
>

const { root, store, seeds, fills }: Order = JSON.parse(process.argv[2] ?? '')
const { open }: typeof import('../../src/cli/open.ts') = await import(`${root}/src/cli/open.ts`)
const { readEnvironment }: typeof import('../../src/cli/config.ts') = await import(`${root}/src/cli/config.ts`)

const ASKED_AT = Date.parse('2027-05-06T23:00Z')

let now = Date.parse('2027-05-06T17:00Z')
const instant = () => Temporal.Instant.fromEpochMilliseconds(now)
const talk: (ThreadMessage & { workspace: string; place: string; thread: string })[] = []
const inChannel = (workspace: string, place: string) =>
  talk.filter((each) => each.workspace === workspace && each.place === place)
const poster = posterWith({
  lookUp: async (_: string, given: string) => ({ place: given.slice(1), name: given.slice(1), isIn: true }),
  read: async (workspace: string, place: string, thread: string, from: number) => ({
    messages: inChannel(workspace, place).filter((each) => each.thread === thread && each.at >= from),
  }),
  activity: async (workspace: string, place: string) =>
    inChannel(workspace, place).map(({ thread, at }) => ({ thread, lastAt: at })),
  isGuest: async () => false,
  conversationOf: (_: string, thread: string) => thread,
})

const model = await serveModel()
const watching = {
  ...model.env,
  NINES_MODEL_WORKSPACES: seeds.map((seed) => `W${seed}`).join(),
  NINES_READ_THREADS: 'watch',
}
const { bot, parts } = await open({ ...readEnvironment(fills ? watching : {}), store }, { poster })

const askerIn = (workspace: string, place: string, thread: string, isGuest = false): Asker =>
  askerAt({ workspace, place, thread, isGuest }, now)

const step = fc.record({
  act: fc.constantFrom(
    ...(['log', 'log', 'tell', 'line', 'line', 'hand', 'pass', 'postmortem', 'upload'] as const),
    ...(['override', 'share', 'watch', 'talk', 'talk', 'unread'] as const),
  ),
  place: fc.constantFrom(...PLACES),
  slo: fc.constantFrom(...SLOS),
  other: fc.constantFrom(...SLOS),
  minutes: fc.integer({ min: 10, max: 29 }),
})
const office = fc.record({
  sharing: fc.array(fc.constantFrom('', 'shared', 'open', 'open', 'open'), { minLength: 4, maxLength: 4 }),
  steps: fc.array(step, { minLength: 45, maxLength: 45 }),
})

async function fill(workspace: string, { sharing, steps }: typeof office extends fc.Arbitrary<infer T> ? T : never) {
  /** Sends it, and presses the first button that fits each pattern in turn. */
  async function send(input: Input, place: string, thread: string, ...labels: RegExp[]): Promise<Reply> {
    now += 1000
    const { reply } = await bot.answer(input, askerIn(workspace, place, thread))
    const [label, ...rest] = labels
    const button = label && reply.blocks.flatMap(buttonsIn).find((each) => label.test(each.label))
    return button ? send({ press: button.token, on: 'public' }, place, thread, ...rest) : reply
  }
  async function wait(minutes: number) {
    now += minutes * 60_000
    await parts.tick(instant())
  }
  for (const [at, slo] of SLOS.entries())
    await send({ command: `/slo set ${slo} 99.9 30d ${sharing[at]}` }, TEAMS[slo], 'set')
  const threads: { place: string; thread: string }[] = []
  const unread: (() => Promise<void>)[] = []

  for (const [at, { act, place, slo, other, minutes }] of steps.entries()) {
    const marker = `mark${act}${String.fromCharCode(97 + (at % 26), 97 + at / 26)}z`
    const hour = String(at % 16).padStart(2, '0')
    const when = `2027-05-0${1 + (at % 5)} ${hour}:00-${hour}:${minutes}`
    const earlier = threads[minutes % threads.length] ?? { place, thread: 'none' }
    const say = (command: string, ...labels: RegExp[]) => send({ command }, place, `T${at}`, ...labels)
    const goOn = (input: Input, ...labels: RegExp[]) => send(input, earlier.place, earlier.thread, ...labels)
    const atHome = (command: string) => send({ command }, TEAMS[slo], `T${at}`, /^(Yes|Open)/)
    async function write() {
      const message = { workspace, place: 'incidents', thread: `W${at}`, at: ++now }
      talk.push({
        ...message,
        author: mention('mia'),
        text: `${slo} and ${other} were down ${when}, ${marker} did it`,
      })
      // Older releases call it `noteTalk`.
      const note = bot.watching?.noteActivity ?? Reflect.get(bot.watching ?? {}, 'noteTalk')
      await note?.({ ...message, change: 'new' }, instant())
    }
    const acts = {
      async log() {
        await say(`/slo log name=${slo} when="${when}" note=${marker}`, /^Yes/)
        threads.push({ place, thread: `T${at}` })
      },
      async tell() {
        await say(`/slo tell name=${slo} when="${when}" share=100%`)
        threads.push({ place, thread: `T${at}` })
      },
      line: () => goOn({ command: `/slo note ${minutes % 2 ? 'cause' : 'action'}: ${marker} certificate` }),
      hand: () => goOn({ command: '/slo share teams' }, /^Yes/),
      pass: () => goOn({ command: '/slo review' }, /^(Share lines|Log it and share)/, /^Yes/),
      postmortem: () => goOn({ command: `/slo write for=postmortem text="It was ${marker}."` }, /^Yes/),
      upload: () =>
        send({ say: 'import this', files: [{ name: `${marker}.md`, text: `# ${marker}\n\nRenew it.` }] }, place, 'U'),
      override: () => atHome(`/slo override ${slo} 1h ${marker}`),
      share: () => atHome('/slo share reviews'),
      async watch() {
        await atHome('/slo watch #incidents')
        await wait(1)
      },
      async talk() {
        const outages = [...new Set([slo, other])].map((name) => ({ slo: name, phases: `${when} 100%` }))
        model.reads(finds({ outages, lines: [{ kind: 'cause', text: `${marker} did it` }] }))
        await write()
        await wait(7)
        model.reads({})
      },
      unread: () => minutes > 25 && unread.push(write),
    }
    await acts[act]()
  }
  return unread
}

const LISTS = [
  ['slo', 'actions', { teams: 'all' }],
  ['slo', 'audit', {}],
  ['slo', 'similar', { words: 'certificate' }],
  ['nines', 'documents', {}],
  ...SLOS.map((name) => ['slo', 'incidents', { name, period: '2027' }] as const),
] as const

async function markersFor(asker: Asker, incidents: readonly string[]): Promise<string[]> {
  const replies: Reply[] = []
  for (const [command, form, raw] of LISTS) replies.push(await bot.read({ command, form, raw }, asker))
  for (const id of incidents)
    for (const form of ['review', 'postmortem'])
      replies.push(await bot.read({ command: 'slo', form, raw: { incident: `id:${id}` } }, asker))
  return [...new Set(JSON.stringify(replies).match(/\bmark[a-z]+z\b/g))].sort()
}

const survey: Survey = {}
if (fills) {
  const unread = []
  for (const seed of seeds) {
    now = Date.parse('2027-05-06T17:00Z')
    for (const each of await fc.sample(office, { seed, numRuns: 1 })) unread.push(...(await fill(`W${seed}`, each)))
  }
  now = ASKED_AT - 60_000
  for (const write of unread) await write()
}
now = ASKED_AT
// A verdict mustn't read the talk that is left unread.
model.reads(500)
if (!fills) await parts.tick(instant())
const { all } = (await parts.store()).use((db) => ({
  all: () =>
    db
      .selectFrom('reviewIncidents' as 'slos')
      .select(['workspace', 'id'])
      .execute(),
}))
const stored = await all()
for (const workspace of seeds.map((seed) => `W${seed}`)) {
  const incidents = stored.flatMap((row) => (row.workspace === workspace ? row.id : []))
  const found: Survey[string] = { markers: {}, gates: {} }
  for (const place of PLACES) found.markers[place] = await markersFor(askerIn(workspace, place, 'new'), incidents)
  for (const place of PUBLIC)
    found.markers[`guest in ${place}`] = await markersFor(askerIn(workspace, place, 'new', true), incidents)
  for (const slo of SLOS) {
    const { answer } = await bot.read(
      { command: 'slo', form: 'gate', raw: { slo } },
      askerIn(workspace, TEAMS[slo], ''),
    )
    const { verdict, unconfirmed, remainingSeconds } = answer as never as Record<string, never>
    const { worstRemainingSeconds: worst } = unconfirmed ?? { worstRemainingSeconds: remainingSeconds }
    found.gates[slo] = {
      verdict: String(verdict),
      worst: worst ?? null,
      isSpentByLogged: Number(remainingSeconds) <= 0,
    }
  }
  survey[workspace] = found
}
await parts.close()
await model.close()
console.log(JSON.stringify(survey))
