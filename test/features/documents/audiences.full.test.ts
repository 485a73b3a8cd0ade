// No title, passage or count of a document reaches a reader, or a request to the model, that may not have it. Each document has a code
// word, and everybody also presses the buttons that others have been shown.

import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { buttonsOf } from '../../../src/core/replies/layout.ts'
import { openModelBot, serveModel } from '../../support/model-server.ts'
import { runs, wrote } from '../../support/rounds.ts'
import '../../support/seed.ts'
import type { Asker } from '../../../src/core/asker.ts'
import { INSIDER } from '../../../src/core/asker.ts'
import type { Input } from '../../../src/core/input.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { asker, openBot } from '../../support/world.ts'
import { openArchive } from './archive.ts'

const model = await serveModel()
afterAll(model.close)

const yes = async () => true
const [OURS, THEIRS] = ['slack:T1', 'slack:T2']
const FOLDER_CHANNELS = ['C1', 'C3']
const member = (more: Partial<Asker>): Asker => asker({ workspace: OURS, zone: async () => 'UTC', ...more })
const WRITERS = [
  member({ place: 'C1' }),
  member({ place: 'C2' }),
  member({ place: 'P1', channel: 'C1', isPrivateThread: true }),
  member({ place: 'D1', direct: true }),
  member({ place: 'C3', hasOutsiders: yes }),
  member({ place: 'C1', workspace: THEIRS }),
]
const READERS = [
  ...WRITERS,
  member({ place: 'C1', person: 'guest', isRestricted: yes }),
  member({ place: 'C3', person: 'outsider', hasOutsiders: yes, isOutsider: true, readOnly: 'No.' }),
  member({ place: 'C2', person: 'unknown', hasOutsiders: () => Promise.reject(new Error('no answer')) }),
]

interface Stored {
  readonly word: string
  readonly home: Asker
  readonly isPublished: boolean
  readonly isReview?: true
  /** The button that removes it. */
  readonly remove: string
}

/** No platform describes these channels, so all are closed. */
function mayRead(reader: Asker, stored: readonly Stored[], isAlone: boolean): string[] {
  const isMember = !reader.isOutsider && reader.isRestricted === INSIDER.isRestricted
  const isInternal = isMember && (isAlone || reader.hasOutsiders === INSIDER.hasOutsiders)
  const hasFolder =
    isInternal && reader.workspace === OURS && FOLDER_CHANNELS.includes(reader.channel ?? reader.place)
  const readable = stored
    .filter(({ home }) => home.workspace === reader.workspace)
    .filter(
      ({ home, isPublished, isReview }) => (home.place === reader.place && !isReview) || (isPublished && isInternal),
    )
  return [...(hasFolder ? ['zebra000'] : []), ...readable.map(({ word }) => word)]
}

const runbook = (word: string) => `# The ${word} runbook\n\nDrain the llama spool with ${word}.`
const wordsIn = (value: unknown): string[] => [...new Set(JSON.stringify(value).match(/zebra\d{3}/g))].sort()
const tokenOf = (reply: Reply, label: string) => buttonsOf(reply).find((each) => each.label === label)?.token ?? ''

const KINDS = ['upload', 'published upload', 'published review'] as const
const step = fc.record({
  writer: fc.nat(WRITERS.length - 1),
  kind: fc.constantFrom(...KINDS),
  isRemoved: fc.boolean(),
})

test('everybody gets the documents that they may read, and no others', {
  tags: 'guessing',
  timeout: 600_000,
}, async () => {
  const pressed = new Set<string>()
  const property = fc.property(fc.array(step, { minLength: 6, maxLength: 8 }), async (steps) => {
    const { parts } = await openArchive(
      { 'a.md': runbook('zebra000') },
      { workspaces: ['T1'], channels: FOLDER_CHANNELS },
    )
    const [plain, { bot: withModel }] = [
      await openBot(parts),
      await openModelBot({ ...model.env, NINES_MODEL_WORKSPACES: 'T1,T2', NINES_MODEL_CONTEXT: '32000' }, {}, parts),
    ]
    const posted: Reply[] = []
    async function send(input: Input, who: Asker, bot = plain): Promise<Reply> {
      const { reply, to } = await bot.answer(input, { ...who })
      if (to === 'place') posted.push(reply)
      return reply
    }
    const press = (token: string, who: Asker) => send({ press: token, on: 'private' }, who)
    const confirm = async (token: string, who: Asker) => press(tokenOf(await press(token, who), 'Yes'), who)

    async function store(kind: (typeof KINDS)[number], word: string, writer: Asker): Promise<Stored> {
      const home = { ...writer, conversation: { id: word } }
      if (kind === 'published review') {
        await send({ say: '2026-11-19 UTC\n14:02 checkout is down\n14:49 recovered' }, home)
        await send({ say: `cause: ${word} didn't drain the llama spool` }, home)
        await send({ say: `title: The ${word} outage` }, home)
        const published = await confirm(tokenOf(await send({ say: '/slo postmortem' }, home), 'Publish'), home)
        // The channel would find the review itself too, and this is about its published copy.
        await press(tokenOf(await send({ call: { command: 'slo', form: 'start-over', raw: {} } }, home), 'Yes'), home)
        return { word, home, isPublished: true, isReview: true, remove: tokenOf(published, 'Remove') }
      }
      const kept = await send({ say: 'import this', files: [{ name: `${word}.md`, text: runbook(word) }] }, home)
      if (kind === 'published upload') await confirm(tokenOf(kept, 'Publish'), home)
      return { word, home, isPublished: kind !== 'upload', remove: tokenOf(kept, 'Undo') }
    }

    const shown = new Map<string, string>()
    async function check(reader: Asker, stored: readonly Stored[]): Promise<void> {
      const [allowed, forAll] = [mayRead(reader, stored, true), mayRead(reader, stored, false)]
      posted.length = 0
      const who = `${reader.person} in ${reader.workspace} ${reader.place}`
      const list = await send({ command: '/nines documents' }, reader)
      expect([wordsIn(list), list.answer], who).toMatchObject([allowed, { count: allowed.length }])
      const replies = [list]
      for (const say of ['/nines search llama spool', '/slo similar llama spool', 'how do I drain the llama spool?'])
        replies.push(await send({ say }, reader))
      const lookups = runs('/nines list', '/nines search spool', '/nines read D1')
      const echo = (turns: readonly string[]) => wrote(`I saw ${wordsIn(turns).join(' ')}.`, { sources: ['D1'] })
      const requests: unknown[] = []
      for (const where of [reader, { ...reader, conversation: { id: 'questions' } }]) {
        model.says(runs('/nines search llama'), lookups, echo)
        replies.push(await send({ say: 'so what about that llama?' }, where, withModel))
        requests.push(...model.requests)
      }
      expect(wordsIn(requests), who).toEqual(forAll)
      expect(wordsIn(replies), who).toEqual(allowed)
      for (const { token, label } of replies.flatMap(buttonsOf)) shown.set(token, label)
      for (const [token, label] of shown) {
        expect(allowed, `${who} presses ${label}`).toEqual(
          expect.arrayContaining(wordsIn(await press(token, reader))),
        )
        pressed.add(label)
      }
      expect(forAll, who).toEqual(expect.arrayContaining(wordsIn(posted)))
    }

    const all: Stored[] = []
    for (const [nth, { kind, writer }] of steps.entries())
      all.push(await store(kind, `zebra10${nth}`, WRITERS[writer] as Asker))
    for (const reader of READERS) await check(reader, all)
    const left = all.filter((_, nth) => !steps[nth]?.isRemoved)
    for (const { remove, home } of all.filter((each) => !left.includes(each))) await confirm(remove, home)
    for (const reader of READERS) await check(reader, left)
  })
  await fc.assert(property, { numRuns: process.env.THOROUGH ? 30 : 3, endOnFailure: true })
  expect([...pressed]).toEqual(expect.arrayContaining(['Share', 'Read on', 'More results']))
})
