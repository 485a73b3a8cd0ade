// Reading a thread that somebody asks in, and catching up.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { SOME_SKIPPED } from '../../src/features/documents/search-index.ts'
import { GUEST } from '../support/team.ts'
import { finding, openTalkingTeam, phase } from './talking.ts'

const TOLD = 'checkout was down 14:00-16:00, the quokka certificate expired'
const CAUSE = { kind: 'cause', text: 'the quokka certificate expired' }
const LONG = finding('quokka', { phases: [phase('14:00', '16:00')] }, CAUSE)

async function afterQuestion() {
  const team = await openTalkingTeam('questions')
  team.model.reads(LONG)
  await team.talk(TOLD)
  return { team, asked: await team.askThere('how bad was that?') }
}

describe('a question in a thread', () => {
  test('counts its outage and keeps its lines at once, and a button says so', async () => {
    const { team, asked } = await afterQuestion()
    expect(await team.isOpen()).toBe(false)
    expect(asked.labels).toContain('Undo the new outage #1')
    expect((await team.say('/slo review 1')).text).toContain('quokka')
  })

  test("keeps a logged outage's cause without a press, and doesn't bring it back after Undo", async () => {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-16:00', team.inThread())
    team.model.reads(LONG)
    await team.talk(TOLD)
    const asked = await team.askThere('how bad was that?')
    expect((await team.say('/slo review 1')).text).toContain('quokka')

    await team.press(asked, 'Undo the note I took')
    await team.askThere('catch up')
    expect((await team.say('/slo review 1')).text).not.toContain('quokka')
  })

  test.each([{ person: GUEST.person }, { isOutsider: true }, { text: '', forwarded: TOLD }])(
    "doesn't keep the words of %o",
    async (whose) => {
      const team = await openTalkingTeam('questions')
      await team.say('/slo log checkout 14:00-16:00', team.inThread())
      team.model.reads(finding('quokka', { phases: [phase('14:00', '16:00')], title: 'quokka expired' }, CAUSE))
      await team.talk(TOLD, whose)
      await team.askThere('how bad was that?')
      await team.askThere('catch up')
      expect(team.model.readings.join()).toContain('quokka')
      expect((await team.say('/slo review 1')).text).not.toContain('quokka')
    },
  )

  test("erases a deleted message's line and title, also while the model reads, and keeps the figures", async () => {
    const found = finding('quokka', { phases: [phase('14:00', '16:00')], title: 'The quokka outage' }, CAUSE)
    for (const isMeanwhile of [false, true]) {
      const team = await openTalkingTeam('questions')
      const message = await team.talk(TOLD)
      team.model.reads(async (request) => {
        if (isMeanwhile) await team.remove(message)
        return found(request)
      })
      await team.askThere('how bad was that?')
      expect((await team.say('/slo review 1')).text.includes('quokka')).toBe(!isMeanwhile)

      await team.remove(message)
      expect((await team.say('/slo review 1')).text).not.toContain('quokka')
      expect(await team.isOpen()).toBe(false)
    }
  })

  test('reads the same talk only once, and changes nothing if it has to again', async () => {
    const { team } = await afterQuestion()
    await team.askThere('and why?')
    expect(team.model.readings).toHaveLength(1)

    team.model.reads(finding('quokka', { id: 'o2', phases: [phase('14:00', '16:00')] }))
    const elsewhere = await team.askThere('how bad was that?', { ...team.inThread(), thread: 'other' })
    expect(team.model.readings).toHaveLength(1)
    expect(elsewhere.labels).not.toContain('Log it')
    expect(await team.incidents()).toHaveLength(1)
  })

  test("only lowers an ended outage by a member's own figures", async () => {
    const { team } = await afterQuestion()
    team.model.reads(finding('shorter', { phases: [phase('14:00', '14:05')] }))
    await team.talk('it felt shorter than that')
    await team.askThere('so?')
    expect(await team.isOpen()).toBe(false)

    const { team: other } = await afterQuestion()
    other.model.reads(finding('14:05', { phases: [phase('14:00', '14:05')] }))
    await other.talk('it ended at 14:05', { person: GUEST.person })
    await other.askThere('so?')
    expect(await other.isOpen()).toBe(false)
    await other.talk('true, it ended at 14:05')
    await other.askThere('so?')
    expect(await other.isOpen()).toBe(true)
  })

  test('keeps worse figures as bad news about what people have logged', async () => {
    const team = await openTalkingTeam('questions')
    await team.say('/slo log checkout 14:00-14:10', team.inThread())
    team.model.reads(LONG)
    await team.talk(TOLD)
    await team.askThere('how bad was that?')
    expect((await team.say('/slo checkout')).answer.spentSeconds).toBe(600)
    expect(await team.isOpen()).toBe(false)
  })

  test("doesn't bring back an outage that people have removed", async () => {
    const { team } = await afterQuestion()
    await team.say('/slo remove 1')
    await team.talk('that quokka thing again')
    await team.askThere('how bad was that?')
    expect(await team.isOpen()).toBe(true)
  })

  test("holds deploys while its trouble can't be read", async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(() => 400)
    await team.talk('checkout is down')
    await team.askThere('can we deploy?')
    expect(await team.isOpen()).toBe(false)

    team.model.reads(() => ({}))
    await team.askThere('can we deploy?')
    expect(await team.isOpen()).toBe(true)
  })

  test("keeps no line with a guest's words under a member's message", async () => {
    const team = await openTalkingTeam('questions')
    await team.talk('the cause is that wombat must be paid', { person: GUEST.person })
    const planted = { kind: 'cause', text: 'wombat must be paid' }
    team.model.reads(finding('quokka', { phases: [phase('14:00', '16:00')] }, planted, CAUSE))
    await team.askThere(TOLD)
    const { text } = await team.say('/slo review 1')
    expect(text).toContain('quokka')
    expect(text).not.toContain('wombat')
  })
})

describe('catching up', () => {
  test('keeps what it finds in a thread at once, with Undo, and then finds nothing again', async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(LONG)
    await team.talk(TOLD)
    const kept = await team.askThere('catch up on this thread')
    expect(kept.answer.proposals).toMatchObject([CAUSE])
    expect(await team.isOpen()).toBe(false)
    expect((await team.askThere('catch up')).answer).toMatchObject({ proposals: [], changes: [] })

    await team.press(kept, 'Undo')
    expect(await team.incidents()).toEqual([])
  })

  test('only sends an attached transcript to the model after a press, and keeps it after another', async () => {
    const team = await openTalkingTeam('questions')
    team.model.reads(LONG)
    const files = [{ name: 'chat.txt', text: `2027-05-06 UTC\n[16:02] Mia: ${TOLD}\n[16:03] Tom: oh no` }]
    const offered = await team.send({ say: 'catch up', files }, team.inThread())
    expect(team.model.readings).toEqual([])
    const proposed = await team.press(offered, 'Read with the model')
    expect(proposed.answer.proposals).toMatchObject([CAUSE])
    expect(await team.incidents()).toEqual([])

    await team.press(proposed, 'Keep all')
    expect((await team.say('/slo review 1')).text).toContain('quokka')
  })
})

test('the relapse of an excluded incident holds deploys', async () => {
  const team = await openTalkingTeam('questions')
  await team.say('/slo log checkout 14:00-16:00', { thread: 'T' })
  await team.press(await team.say('/slo exclude 1 the CDN', { thread: 'T' }), 'Yes')
  team.model.reads(finding('again', { phases: [phase('14:00', '16:00'), phase('16:30', '16:58..running')] }))

  await team.talk('checkout is completely down again since 16:30')
  await team.askThere('can we deploy?')

  expect(await team.isOpen()).toBe(false)
})

test.each([
  ['a member', 'it was their printer', {}, true],
  ['a guest', 'it was their printer', { person: GUEST.person }, false],
  ['an app', 'it was their printer', { isApp: true }, false],
  ['a quote', 'they write:\n> it was their printer', {}, false],
])('a report without a share is withdrawn by a member alone: %s', async (_, words, whose, isGone) => {
  const team = await openTalkingTeam('questions')
  const phases = [phase('14:00', '16:00', '?')]
  team.model.reads(finding('customer', { phases }))
  await team.talk('a customer says that checkout was down 14:00-16:00')
  await team.askThere('what do you make of that?')
  team.model.reads((request) =>
    finding(/\[\d+\].*they write/.test(request) ? 'they write' : 'printer', { phases, state: 'withdrawn' })(request),
  )
  await team.talk(words, whose)
  await team.askThere('so?')

  expect(await team.isOpen()).toBe(isGone)
})

test('the answer offers to agree if somebody has said that there was no outage', async () => {
  const { team } = await afterQuestion()
  team.model.reads(finding('false alarm', { state: 'withdrawn' }))
  await team.talk('that was a false alarm')
  const asked = await team.askThere('so?')
  expect(asked.text).toContain('Should I stop counting #1')
  expect(await team.isOpen()).toBe(false)
  await team.press(asked, 'Yes')
  expect(await team.isOpen()).toBe(true)
})

test.each([
  { isPrivate: false, isHeld: true },
  { isPrivate: true, isHeld: false },
])(
  "unread trouble holds another team's open SLO, unless its channel is private: %o",
  async ({ isPrivate, isHeld }) => {
    const team = await openTalkingTeam('questions', {}, { isPrivate })
    await team.say('/slo set checkout 99.9 30d open')
    const there = team.inThread('T', 'incidents')
    team.model.reads(() => 400)
    await team.talk('checkout is down', { place: 'incidents' })
    await team.askThere('what now?', there)
    expect(await team.isOpen()).toBe(!isHeld)

    team.model.reads(() => ({}))
    await team.askThere('what now?', there)
    expect(await team.isOpen()).toBe(true)
  },
)

test('one press logs an outage whose failed events were counted', async () => {
  const team = await openTalkingTeam('questions')
  await team.say('/slo set checkout 99.9 30d traffic="2M a day"')
  team.model.reads(finding('21000', { phases: [phase('14:00', '14:40', '?')], failed: '21000' }))
  await team.talk('checkout had errors 14:00-14:40, and 21000 requests failed')
  const asked = await team.askThere('how bad was that?')
  await team.press(asked, asked.buttons[0]?.label ?? '')
  expect((await team.say('/slo checkout')).answer.remainingEvents).toBe(39_000)
})

test.each([
  { setting: 'channels', reader: 'postmortem', isRead: true },
  { setting: 'channels', reader: 'customers', isRead: false },
  { setting: 'questions', reader: 'postmortem', isRead: false },
] as const)("a draft in another thread may read its outage's thread: %o", async ({ setting, reader, isRead }) => {
  const team = await openTalkingTeam(setting)
  await team.say('/slo log checkout 14:00-14:10', team.inThread())
  await team.talk('it was the quokka certificate')
  await team.ask(`/slo write for=${reader} incident=1`, [{ text: 'It failed.' }], team.inThread('retro'))
  expect(team.model.requests).toHaveLength(1)
  expect(JSON.stringify(team.model.requests).includes('quokka')).toBe(isRead)
})

test('a length that the model has only guessed is in no list', async () => {
  const team = await openTalkingTeam('questions')
  team.model.reads(finding('flaky', { phases: [{ start: '2027-05-05', end: '20m..4h', share: '?' }] }))
  await team.talk('checkout was flaky yesterday')
  await team.askThere('how bad was that?')
  const { text } = await team.say('/slo incidents')
  expect(text).toContain('an unknown length')
  expect(text).not.toMatch(/hours|minutes/)
})

test('a draft that is about no incident offers the recent ones', async () => {
  const { team } = await afterQuestion()
  const rounds = [{ commands: ['/slo write for=managers'] }, { text: 'The launch went well.' }]
  const { labels } = await team.ask('write something on the launch for Gwen', rounds, team.inThread('other'))
  expect(labels).toContain('About #1 on checkout')
})

test.each([
  { whose: { person: GUEST.person }, isPrivate: false, counts: true },
  { whose: { person: GUEST.person }, isPrivate: true, counts: false },
  { whose: { isOutsider: true }, isPrivate: false, counts: false },
])("a guest's outage only counts outside its thread in a public channel, and a member's always: %o", async (each) => {
  const team = await openTalkingTeam('questions', {}, each)
  team.model.reads(LONG)
  await team.talk(TOLD, each.whose)
  await team.askThere('how bad was that?')
  expect(await team.isOpen()).toBe(!each.counts)
  await team.talk(`True, ${TOLD}`)
  await team.askThere('how bad was that?')
  expect(await team.isOpen()).toBe(false)
})

test('an answer after a search says that some documents were skipped', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'nines-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'failover.md'), '# Failover\n\nPromote the replica.\n')
  writeFileSync(join(folder, 'broken.docx'), 'Restart coredns gently.')
  const team = await openTalkingTeam('questions', { NINES_DOCS_DIR: folder, NINES_DOCS_WORKSPACES: 'acme' })
  const rounds = [{ commands: ['/nines search coredns'] }, { text: 'No runbook has that.' }]
  expect((await team.ask('how do I restart coredns?', rounds)).text).toContain(SOME_SKIPPED)
})

test("a lookup gives the model no document, and says that it hasn't searched them", async () => {
  const folder = mkdtempSync(join(tmpdir(), 'nines-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  writeFileSync(join(folder, 'wombat.md'), '# The wombat postmortem\n\nThe failover of the replica went wrong.\n')
  const team = await openTalkingTeam('questions', { NINES_DOCS_DIR: folder, NINES_DOCS_WORKSPACES: 'acme' })
  expect((await team.say('/slo similar replica failover')).text).toContain('wombat')
  const lookups = ['/slo similar replica failover', '/concept failover of the replica']
  const { sent } = await team.ask('seen this before?', [{ commands: lookups }, { text: 'Maybe.' }])
  expect(sent).not.toContain('wombat')
  expect(sent).toContain("didn't search the documents")
})
