// Uploads and published reviews are kept whole, within limits, until somebody replaces or removes them.

import { describe, expect, onTestFinished, test } from 'vitest'
import type { Asker } from '../../../src/core/asker.ts'
import { storedDocuments, WORKSPACE_LIMITS } from '../../../src/features/documents/queries.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { FRIDAY, openChat } from '../../support/channel.ts'
import { DAY_MS, direct, documentRow, ENGINES, rowsIn } from '../../support/stores.ts'
import { openBot, remembering } from '../../support/world.ts'

const runbook = (word: string, name = 'restore.md') => ({
  name,
  text: `# Restore a namespace\n\nRun \`velero restore ${word}\`.`,
})
const ELSEWHERE = { place: 'C2', person: 'U2' }
const REVIEW = `2026-11-19 UTC\n14:02 checkout is down\n14:49 checkout recovered || cause: ${mention('U7')} deleted the zebra namespace`

describe.each(ENGINES)('on $name', ({ fresh }) => {
  /** Changes go to one replica, and searches to another. */
  async function openTwoReplicas() {
    const config = await fresh()
    const [first, second] = [remembering({ store: config }), remembering({ store: config })]
    onTestFinished(async () => void (await Promise.all([first.close(), second.close()])))
    const store = await first.store()
    await second.store()
    const chat = openChat({ workspace: 'W1' }, await openBot(first))
    const replica = openChat({ workspace: 'W1', conversation: { id: 'aside' } }, await openBot(second))
    const confirm = async (token: string, who?: Partial<Asker>) =>
      chat.press((await chat.press(token, who)).tokenOf('Yes'), who)
    return {
      ...{ chat, replica, store, confirm },
      upload: (...files: { name: string; text: string }[]) => chat.send({ say: 'import this', files }),
      search: async (who?: Partial<Asker>) =>
        JSON.stringify((await replica.say('/nines search namespace', who)).answer),
      list: (who?: Partial<Asker>) => chat.send({ command: '/nines documents' }, who),
      publishReview: async () => confirm((await chat.say('/slo postmortem')).tokenOf('Publish')),
      async dump(): Promise<string> {
        const tables = Object.keys(await rowsIn(config))
        return JSON.stringify(await Promise.all(tables.map((table) => direct(config, `select * from ${table}`))))
      },
    }
  }

  test('the same text changes nothing, another replaces it, and Undo works once', async () => {
    const { chat, upload, search } = await openTwoReplicas()
    const first = await upload(runbook('zebra'))
    expect(await search()).toContain('velero restore zebra')
    expect((await upload(runbook('zebra', 'copy.md'))).answer.act).toBe('unchanged')

    const second = await upload(runbook('okapi'))
    expect((await search()).match(/zebra|okapi/g)).toEqual(['okapi'])
    expect((await chat.press(first.tokenOf('Undo'))).answer.code).toBe('changed-since')
    await chat.press(second.tokenOf('Undo'))
    expect((await chat.press(second.tokenOf('Undo'))).answer.code).toBe('changed-since')
    expect((await search()).match(/zebra|okapi/g)).toEqual(['zebra'])
  })

  test('an Undo asks first after a day, and again if the document was published since', async () => {
    const { chat, upload, search, confirm } = await openTwoReplicas()
    const later = { person: 'U2', now: FRIDAY.now.add({ hours: 48 }) }
    const kept = await upload(runbook('zebra'))
    const asked = await chat.press(kept.tokenOf('Undo'), later)
    expect(asked.text).toContain('for good')
    await confirm(kept.tokenOf('Publish'))

    const again = await chat.press(asked.tokenOf('Yes'), later)
    expect(await search(ELSEWHERE)).toContain('zebra')
    await chat.press(again.tokenOf('Yes'), later)
    expect(await search()).not.toContain('zebra')
  })

  test('an Undo asks before it shows the workspace a text that nobody published', async () => {
    const { chat, upload, search, confirm } = await openTwoReplicas()
    await upload(runbook('zebra'))
    const corrected = await upload(runbook('okapi'))
    await confirm(corrected.tokenOf('Publish'))

    expect((await chat.press(corrected.tokenOf('Undo'))).text).toContain('could then read the earlier text')
    expect(await search(ELSEWHERE)).not.toContain('zebra')
  })

  test.each(['published', 'replaced'])(
    'the yes to Remove asks again if the document was %s since',
    async (change) => {
      const { chat, upload, list, confirm } = await openTwoReplicas()
      const kept = await upload(runbook('zebra'))
      const asked = await chat.press((await list()).tokenOf('Remove 1. Restore a namespace'))
      await (change === 'published' ? confirm(kept.tokenOf('Publish')) : upload(runbook('okapi')))

      const again = await chat.press(asked.tokenOf('Yes'))
      expect(again.text).toContain('has changed since')
      expect((await chat.press(again.tokenOf('Yes'))).answer.act).toBe('removed')
    },
  )

  test.each(['/slo edit end=15:30', '/slo edit lead=Ana'])(
    'the yes to Publish asks again after “%s”',
    async (change) => {
      const { chat } = await openTwoReplicas()
      const asked = await chat.press((await chat.say(`${REVIEW} || /slo postmortem`)).tokenOf('Publish'))
      await chat.say(change)

      expect((await chat.press(asked.tokenOf('Yes'))).text).toContain('has changed since')
    },
  )

  test('a replaced text is erased after 30 days, and a removed one at once', async () => {
    const { store, upload, search, list, confirm, dump } = await openTwoReplicas()
    await upload(runbook('zebra'))
    await upload(runbook('okapi'))
    await store.deleteExpired(FRIDAY.now.epochMilliseconds + 31 * DAY_MS)
    expect(await dump()).not.toContain('zebra')
    expect(await search()).toContain('okapi')

    await confirm((await list()).tokenOf('Remove 1. Restore a namespace'))
    expect((await search()) + (await dump())).not.toContain('okapi')
  })

  test('ten files are kept at once, listed in pages, and taken back together', async () => {
    const { chat, upload, list } = await openTwoReplicas()
    const files = Array.from({ length: 11 }, (_, nth) => runbook(`v${nth}`, `${nth}.md`))
    expect((await upload(...files)).text).toContain('up to 10 files')
    const ten = await upload(...files.slice(1))
    await upload(...files.slice(0, 2))
    expect((await chat.press((await list()).tokenOf('Next page'))).answer).toMatchObject({
      count: 11,
      documents: [{ path: '9.md' }],
    })
    await chat.press(ten.tokenOf('Undo'))
    expect((await list()).answer.count).toBe(1)
  })

  test('nothing is kept beside a file that cannot be', async () => {
    const { upload, list } = await openTwoReplicas()
    const long = (bytes: number) => ({ name: 'long.txt', text: `${''.padEnd(bytes - 1, 'More words.\n')}.` })
    const table = { name: 'a.csv', text: 'start,minutes\n2026-11-03 10:00,5' }
    for (const other of [long(2 ** 20 + 1), table, runbook('okapi')])
      expect((await upload(runbook('zebra'), other)).text).toContain("I haven't kept anything")
    expect((await list()).answer.count).toBe(0)
    expect((await upload(long(2 ** 20))).answer.act).toBe('kept')
  })

  test("only one of two replicas gets a workspace's last room", async () => {
    const { store, upload, replica } = await openTwoReplicas()
    await store
      .use(storedDocuments)
      .save('W1', [documentRow({ place: 'C9', text: 'x'.repeat(WORKSPACE_LIMITS.bytes - 70) })])
    const other = { say: 'import this', files: [runbook('okapi', 'b.md')] }
    const replies = await Promise.all([upload(runbook('zebra')), replica.send(other)])
    expect(replies.map(({ answer }) => answer.act ?? answer.code).sort()).toEqual(['kept', 'over-limit'])
    expect((await replica.send(other, { workspace: 'W2' })).answer.act).toBe('kept')
  })

  test('an upload is published after a question, and only by a member of its channel', async () => {
    const { chat, upload, search, list } = await openTwoReplicas()
    const asked = await chat.press((await upload(runbook('zebra'))).tokenOf('Publish'))
    expect(asked.text).toContain('Everybody in this workspace')
    for (const who of [ELSEWHERE, { isRestricted: async () => true }]) await chat.press(asked.tokenOf('Yes'), who)
    expect(await search(ELSEWHERE)).not.toContain('zebra')

    const published = await chat.press(asked.tokenOf('Yes'))
    expect(await search(ELSEWHERE)).toContain('zebra')
    const remove = (await list(ELSEWHERE)).tokenOf('Remove 1. Restore a namespace')
    expect((await chat.press(remove, ELSEWHERE)).answer.code).toBe('not-yours')
    await chat.press(published.tokenOf('Undo'))
    expect(await search(ELSEWHERE)).not.toContain('zebra')
  })

  test('a review is published without an SLO, and replaced once it has changed and is logged', async () => {
    const { chat, publishReview, search, list } = await openTwoReplicas()
    await chat.say(REVIEW)
    await publishReview()
    await chat.say('/slo note lesson: watch the quota')
    const asked = await chat.say('/slo publish')
    await chat.say('/slo line cause 1: the okapi namespace filled up')
    expect((await chat.press(asked.tokenOf('Yes'))).text).toContain('has changed since I last asked')
    expect(await search(ELSEWHERE)).toContain('zebra')

    await chat.say('/slo set checkout 99.9 || log it || ^/slo review 1')
    await publishReview()
    expect((await list(ELSEWHERE)).answer.documents).toMatchObject([
      { date: '2026-11-19', title: 'checkout was down' },
    ])
    expect(await search(ELSEWHERE)).toContain('okapi')
  })

  test('what was published outlives its channel, without a person who has deleted their data', async () => {
    const { chat, store, upload, publishReview, search, dump } = await openTwoReplicas()
    await upload(runbook('okapi'))
    await chat.say(REVIEW)
    await publishReview()
    await store.places.remove('W1', 'C1')
    expect(await dump()).toContain(mention('U7'))
    await store.removePerson('W1', 'U7')

    expect(await search(ELSEWHERE)).toContain('zebra')
    expect(await dump()).not.toMatch(new RegExp(`okapi|${mention('U7')}`))
  })

  test("a direct message's uploads go with its person's data", async () => {
    const { chat, upload, dump } = await openTwoReplicas()
    await upload(runbook('zebra'))
    expect((await chat.send({ command: '/nines privacy delete' }, { isAlone: true })).text).toContain('1 document')
    expect(await dump()).not.toContain('zebra')
  })

  test.each([30, 30_000])('a log of %d lines is searched for, and not kept', async (length) => {
    const { chat, upload, dump } = await openTwoReplicas()
    await upload(runbook('zebra'), runbook('okapi', 'b.md'), runbook('llama', 'c.md'))
    const lines = Array.from({ length }, (_, nth) => `2026-11-19 14:02:11 INFO served request ${nth}`)
    const text = lines
      .with(9, '2026-11-19 14:02:11 ERROR velero lost zebra while signing in with password hunter')
      .join('\n')
    const { answer } = await chat.send({ say: 'seen this?', files: [{ name: 'message.txt', text }] })

    expect(answer).toHaveProperty('documents.0.path', 'restore.md')
    expect((await dump()).match(/.{0,200}(?:hunter|served)/)?.[0]).toBeUndefined()
  })
})
