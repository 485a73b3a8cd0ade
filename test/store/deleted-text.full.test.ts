// After each kind of deletion, no table has a word of what was deleted. The tables are listed by the database, so a new one is covered too.

import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import type { Asker } from '../../src/core/asker.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { FRIDAY, openChat } from '../support/channel.ts'
import { openModelBot, serveModel } from '../support/model-server.ts'
import { direct, ENGINES } from '../support/stores.ts'
import { remembering } from '../support/world.ts'
import { tablesWith } from './sample.ts'

const model = await serveModel()
afterAll(model.close)

const MARKER = 'walrus'
/** It has no year, so its import asks for one. */
const POSTMORTEM = `# The ${MARKER} queue jams

Date: 3 November

## Timeline (UTC)

- 14:02 checkout went down, all requests failing
- 14:20 we drained the ${MARKER} queue
- 14:49 checkout fully recovered, incident resolved

## Root cause

The ${MARKER} queue jammed after a deploy.`
const SEARCH = { commands: ['/nines search queue'] }
const ANSWER = { text: `It was the ${MARKER} queue.`, sources: ['D1'] }
const inThread = (id: string) => ({ conversation: { id } })

describe.each(ENGINES)('on $name', ({ fresh }) => {
  async function withDocuments(who: Partial<Asker> = {}) {
    const config = await fresh()
    const parts = remembering({ store: config })
    onTestFinished(parts.close)
    const store = await parts.store()
    const chat = openChat({ workspace: 'W1', ...who }, (await openModelBot(model.env, {}, parts)).bot)
    await chat.say('/slo set checkout 99.9')
    const upload = (text = POSTMORTEM) =>
      chat.send({ say: 'import this', files: [{ name: 'queue.md', text }] }, inThread('upload'))
    const list = () => chat.say('/nines documents', inThread('list'))
    return {
      ...{ config, store, chat, upload, list },
      tablesWith: (word: string) => tablesWith(config, word),
      async remove() {
        const { labels, tokenOf } = await list()
        const asked = await chat.press(
          tokenOf(labels.find((label) => label.startsWith('Remove')) ?? ''),
          inThread('list'),
        )
        return chat.press(asked.tokenOf('Yes'), inThread('list'))
      },
      /** Leaves the document's words wherever a conversation can. Returns the buttons that would bring them back. */
      async spread(text = `---\nseverity: SEV2\n---\n${POSTMORTEM}`) {
        const receipt = await upload(text)
        await chat.say('/slo tell when=14:02-14:49', inThread('talk'))
        const note = `/slo note kind=cause text="The ${MARKER} queue jammed after a deploy"`
        model.says(SEARCH, { commands: [note] }, ANSWER)
        const proposal = await chat.say('why did the queue jam?', inThread('talk'))
        const buttons: [string, string][] = [[proposal.tokenOf('Yes'), 'talk']]
        expect(buttons.join()).not.toContain('no button')
        return { receipt, proposal, buttons }
      },
    }
  }
  type Team = Awaited<ReturnType<typeof withDocuments>>
  type Spread = Awaited<ReturnType<Team['spread']>>

  const DELETIONS: Record<string, (team: Team, spread: Spread) => Promise<unknown>> = {
    Remove: (team) => team.remove(),
    Undo: ({ chat }, { receipt }) => chat.press(receipt.tokenOf('Undo'), inThread('upload')),
    'a deleted channel': ({ store }) => store.places.remove('W1', 'C1'),
    "a person's direct messages": ({ store }) => store.removePerson('W1', 'U1', ['C1']),
    'a removed workspace': ({ store }) => store.removeWorkspace('W1'),
    'a removal by an earlier release': async ({ config, store }) => {
      await direct(config, 'delete from documents')
      await store.deleteExpired(FRIDAY.now.epochMilliseconds)
    },
  }

  test.each(Object.entries(DELETIONS))(
    '%s leaves nothing of a document, and no button brings it back',
    async (_, deletion) => {
      const team = await withDocuments()
      const spread = await team.spread()
      expect(await team.tablesWith(MARKER)).toEqual(expect.arrayContaining(['changes', 'documents', 'messages']))
      await deletion(team, spread)
      expect(await team.tablesWith(MARKER)).toEqual([])

      model.says({ text: 'Fine.' })
      for (const [token, thread] of spread.buttons)
        expect((await team.chat.press(token, inThread(thread))).answer.type, token).toBe('refusal')
      expect(model.requests).toEqual([])
      expect(await team.tablesWith(MARKER)).toEqual([])
    },
  )

  test('Remove leaves no title in a direct chat either', async () => {
    const team = await withDocuments({ direct: true })
    await team.upload()
    await team.chat.say('/nines search queue || /nines documents')
    await team.remove()
    expect(await team.tablesWith(MARKER)).toEqual([])
  })

  test("what rests on a document stays while it does, and a model's proposal can be accepted", async () => {
    const { chat, store, spread, tablesWith } = await withDocuments()
    await spread()
    await store.deleteExpired(FRIDAY.now.epochMilliseconds)
    expect((await chat.say('yes', inThread('talk'))).answer.type).toBe('review-lines')
    expect(await tablesWith(MARKER)).toContain('lines')
  })

  test('a Remove during an answer wins', async () => {
    const { chat, upload, remove, tablesWith } = await withDocuments()
    await upload()
    model.says(SEARCH, () => remove().then(() => ANSWER))
    const { text } = await chat.say('why did the queue jam?')

    expect(text).toMatch(/^(?!.*walrus).*removed/s)
    expect(await tablesWith(MARKER)).toEqual([])
  })

  test.each([
    ['an answer', { commands: [`/slo note kind=cause text="the ${MARKER} sat on it"`] }],
    ['an answer that fails', 400],
  ])("a person's deletion during %s wins", async (_, reply) => {
    const { chat, store, tablesWith } = await withDocuments({ person: 'U0GRACE' })
    await chat.say('/slo tell when=14:02-14:49')
    model.says(() => store.removePerson('W1', 'U0GRACE').then(() => reply))

    expect((await chat.say(`I think it broke as the ${MARKER} sat on it`)).text).toContain('You deleted your data')
    expect([await tablesWith(MARKER), await tablesWith('U0GRACE')]).toEqual([[], []])
  })

  test("a colleague's deletion during a draft wins", async () => {
    const { chat, store, tablesWith } = await withDocuments()
    await chat.say(`/slo tell when=14:02-14:49 || /slo note kind=action text="feed it" owner=${mention('U0GRACE')}`)
    model.says(() => store.removePerson('W1', 'U0GRACE').then(() => ({ text: '@2 will feed it.' })))

    expect((await chat.say('/slo write managers')).text).toContain('deleted their data')
    expect(await tablesWith('U0GRACE')).toEqual([])
  })
})
