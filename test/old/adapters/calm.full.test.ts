// A review leaves a calm thread, through the real SDKs: few messages, no spent buttons, and nothing promised that doesn't happen.

import { describe, expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import type { Json } from '../../adapters/discord/check.ts'
import type { Held } from '../../adapters/discord/messages.ts'
import { ADA, CHANNEL, EVE, type Person, THREAD, THREADS } from '../../adapters/discord/world.ts'
import { payload } from '../../adapters/slack/payloads.ts'
import type { Handle as SlackHandle } from '../../adapters/slack/seen.ts'
import type { Handle } from '../../adapters/discord/driver.ts'
import * as people from '../../adapters/discord/people.ts'
import { mentioned } from '../../adapters/slack/run-bot.ts'
import { onDiscord, onSlack, PLATFORMS, type Team } from '../../adapters/team.ts'

const TODAY = Temporal.Now.plainDateISO('UTC')
const [YESTERDAY, DUE] = [TODAY.subtract({ days: 1 }), TODAY.add({ days: 3 })]
const MORNING = Temporal.Instant.from(`${DUE}T09:01Z`)
const timeline = (hour = 14): string =>
  `${YESTERDAY} UTC\n${hour}:02 checkout starts returning errors for everybody\n${hour}:10 on-call paged\n${hour}:49 checkout recovered`

const labelsOf = (seen: Seen | undefined): string[] => seen?.buttons.map(({ label }) => label) ?? []
const having = (all: readonly Seen[], label: string) => all.findLast((each) => labelsOf(each).includes(label))
const cardIn = (all: readonly Seen[]) => having(all, 'Edit')
const textOf = (all: readonly Seen[]): string => all.map(({ text }) => text).join('\n')
const posted = (all: readonly Seen[]): Seen[] => all.filter(({ to, how }) => to === 'place' && how === 'posted')

async function prepare({ command }: Team): Promise<void> {
  await command('/nines zone UTC')
  await command('/slo set name:checkout target:99.9')
}

/** Edits the title, the times or the share by the card's form. */
async function edit(team: Team, values: Record<string, string>): Promise<Seen[]> {
  const [shown] = await team.press(cardIn(team.screen()), 'Edit')
  const [form] = shown?.how === 'form' ? [shown] : await team.press(shown, 'Title, times and share')
  return team.fill(form, values)
}

describe.each(PLATFORMS)('on %s', (_, open) => {
  test('Done beside an action on the card ticks it off there', async () => {
    await using team = await open()
    await prepare(team)
    for (const said of [timeline(), 'action: add fencing', 'action: page sooner']) await team.say(said)

    expect(posted(await team.press(cardIn(team.screen()), 'Done'))).toEqual([])
    expect(cardIn(team.screen())?.text).toMatch(/1 action open[^\n]*\s+Action 2: page sooner/)
  })

  test('a small review takes at most 11 messages, and leaves at most 16 controls', async () => {
    await using team = await open()
    const { say, screen } = team
    const press = (label: string) => team.press(having(screen(), label), label)
    await prepare(team)
    const before = screen().length

    await say(timeline())
    await say('what did that cost us?')
    await press('Log it')
    await say('cause: a bad config push')
    await say(`action: add fencing, @colleague, by ${DUE}`)
    await say(`action: alert on config drift, db team, by ${DUE.add({ days: 7 })}`)
    await team.fill((await press('Add'))[0], { kind: 'action', text: 'write the runbook' })
    await edit(team, { title: 'Checkout failed' })
    for (const asked of ['catch me up', 'has this happened before?', 'write the postmortem']) await say(asked)
    await team.tick(MORNING)
    await press('Done')

    const thread = screen().slice(before)
    const labels = thread.flatMap(labelsOf)
    expect(thread.length).toBeLessThanOrEqual(11)
    expect(labels.length, labels.join(', ')).toBeLessThanOrEqual(16)
    expect(labels.filter((label) => ['Undo', 'Log it', 'Done'].includes(label))).toEqual(['Done', 'Done', 'Undo'])
    expect(cardIn(thread)?.text).toMatch(
      /^Checkout failed\n.*#1.*Action 3: write the runbook.*Last change: action 1, by @ada/is,
    )
    expect(JSON.stringify(cardIn(thread)?.handle)).toMatch(/"type":"header"|"accent_color":\d/)
    expect(thread.at(-1)?.text).toMatch(/^Action 1 is done.*Changed by ada/is)
    for (const part of ['Checkout failed', 'bad config push', 'write the runbook'])
      expect(await team.file()).toContain(part)
  })

  test('only a change to what was spent posts a line, and the card takes the last change back', async () => {
    await using team = await open()
    await prepare(team)
    await team.say(timeline())
    expect(posted(await edit(team, { title: 'Checkout failed' }))).toEqual([])
    const undone = await team.press(cardIn(team.screen()), 'Undo')
    expect(posted(undone)).toEqual([])
    expect(cardIn(undone)?.text).toMatch(/^checkout was down.*@ada took the last change back/is)

    const [line, ...more] = posted(await edit(team, { end: `${YESTERDAY} 14:55` }))
    expect([line?.text, more]).toEqual([expect.stringMatching(/53 minutes.*Changed by ada/is), []])
    const restored = await team.press(line, 'Undo')
    expect(textOf(posted(restored))).toMatch(/47 minutes.*Changed by ada/is)
    expect(labelsOf(restored.find(({ text }) => text.includes('53 minutes')))).toEqual([])
  })

  test('a question is replaced by its outcome, or loses its buttons to an answer in words', async () => {
    await using team = await open()
    await prepare(team)
    await team.say(timeline())
    const [asked] = await team.say('it was 3 hours')
    const answered = await team.press(asked, 'Yes')
    expect(posted(answered)).toEqual([])
    expect(answered[0]).toMatchObject({ how: 'replaced', text: expect.stringMatching(/3 hours.*Changed by ada/is) })

    await team.say('it was 20 minutes')
    expect(textOf(posted(await team.say('yes')))).toContain('20 minutes')
    expect(having(team.screen(), 'Yes')).toBeUndefined()
  })

  test('a button that opened a form goes once the form is saved', async () => {
    await using team = await open()
    await prepare(team)
    await team.say(timeline())
    const [receipt] = await team.say('action: add fencing')
    const [form] = await team.press(receipt, 'Set owner and due day')
    const id = /(?:owner|due)-(\d+)/.exec(JSON.stringify(form?.handle))?.[1]
    expect(posted(await team.fill(form, { [`owner-${id}`]: team.colleague.id, [`due-${id}`]: String(DUE) }))).toEqual(
      [],
    )
    expect(team.screen().at(-1)).toMatchObject({
      buttons: [],
      text: expect.stringMatching(/^Action 1: .*Changed by ada/is),
    })
  })

  test('an action in a thread without an outage is reminded, or the reply says that it is not', async () => {
    await using team = await open()
    await prepare(team)
    expect(textOf(await team.say(`action: add fencing, @colleague, by ${DUE}`))).not.toMatch(/reminder/)
    expect(textOf(await team.say(`action: page sooner, by ${DUE}`))).toContain(
      'no reminder of action 2 until it has an owner',
    )
    expect(textOf(await team.tick(MORNING))).toBe(`<@${team.colleague.id}>, action 1 is due today: add fencing`)
    await team.say('/slo reminders off')
    expect(textOf(await team.say(`action: tidy up, @colleague, by ${DUE}`))).toContain('Reminders are off')
  })

  test("an action for an incident without a card is reminded in the channel, and isn't the last change of another card", async () => {
    await using team = await open()
    await prepare(team)
    const csv = `service,start,minutes\ncheckout,${TODAY.subtract({ days: 9 })}T10:00:00Z,5`
    await team.press((await team.say(`/slo import ${csv}`))[0], 'Import')
    await team.say(timeline())
    await team.say(`/slo note #1 action: add fencing, @colleague, by ${DUE}`)
    expect(cardIn(team.screen())?.text).not.toContain('action 1')
    const [reminder] = await team.tick(MORNING)
    expect([reminder?.text, reminder?.thread]).toEqual([expect.stringContaining('action 1 is due today'), undefined])
    expect(textOf(await team.pressInChannel(reminder, 'Done'))).toContain('Action 1 is done')
  })

  test("the card's Undo takes back logging, and the paste that began the review", async () => {
    await using team = await open()
    await prepare(team)
    const press = (label: string) => team.press(cardIn(team.screen()), label)
    await team.say(timeline())
    expect(textOf(await press('Undo'))).toContain('This review was removed')
    await team.say(timeline())
    await press('Log it')
    expect(cardIn(await press('Undo'))?.text).toMatch(/unconfirmed.*47 minutes/s)
  })

  test('a full form still names its zone', async () => {
    await using team = await open()
    await prepare(team)
    expect((await team.press(cardIn(await team.say(timeline())), 'Add'))[0]?.text).toContain('Times are in UTC')
  })

  test('an address is a whole link, labelled by itself', async () => {
    await using team = await open()
    await prepare(team)
    await team.say(timeline())
    const url = 'https://wiki.example.com/api_latency_(p99)?a=1&b=*2'
    const [receipt] = await team.say(
      `cause: see ${url}, https://bank.example@evil.example and ![p](https://evil.example/p.png)`,
    )
    const sent = JSON.stringify(receipt?.handle)
    expect(
      [`{"type":"link","url":"${url}","text":"${url}"}`, `<${url}>`].filter((each) => sent.includes(each)),
    ).toHaveLength(1)
    expect(sent).not.toMatch(/"url":"https:\/\/bank|<https:\/\/bank|"text":"p"|[^\\]\[p\]\(https/)
    await team.say('write the postmortem')
    expect(await team.file()).not.toMatch(/(?<!\\)!\[/)
  })

  test("a deleted card isn't posted again for another incident", async () => {
    await using team = await open()
    await prepare(team)
    await team.remove(cardIn(await team.command(`/slo log when:${YESTERDAY} 14:02-14:49`)))
    const cards = posted(await team.command(`/slo log when:${TODAY.subtract({ days: 5 })} 10:00-10:10`)).filter(
      (each) => labelsOf(each).includes('Edit'),
    )
    expect(cards.map(({ text }) => /#\d/.exec(text)?.[0])).toEqual(['#2'])
    expect(labelsOf(cards[0])).not.toContain('Catch up')
  })

  test('help that everybody sees keeps its button once a review is started', async () => {
    await using team = await open()
    await prepare(team)
    const [help] = await team.say('/nines help')
    const [form] = await team.press(help, 'Start a review')
    expect(cardIn(await team.fill(form, { when: `${YESTERDAY} 14:02-14:49` }))?.text).toContain('47 minutes')
    expect(having(team.screen(), 'Start a review')?.text).toBe(help?.text)
    expect(textOf(await team.press(help, 'Start a review'))).toContain('a review here already')
  })

  test('help starts a review by a form, and its card goes on with it', async () => {
    await using team = await open()
    await prepare(team)
    const { pressInChannel: press } = team
    const start = async (when: string) => {
      const [form] = await press((await team.command('/nines help'))[0], 'Start a review')
      return team.fill(form, { when })
    }
    const [card, ...more] = posted(await start(`${YESTERDAY} 14:02-14:49`))
    expect([card?.text, more]).toEqual([expect.stringMatching(/^checkout was down.*47 minutes/s), []])
    await team.fill((await press(card, 'Add'))[0], { kind: 'cause', text: 'a bad config push' })
    await edit({ ...team, press }, { end: `${YESTERDAY} 14:55` })
    expect(cardIn(await press(cardIn(team.screen()), 'Log it'))?.text).toMatch(/#1.*53 minutes.*bad config push/s)
    expect(textOf(posted(await start(`${YESTERDAY} 18:00-18:10`)))).not.toContain('config push')
  })
})

test("on Discord the postmortem's button goes once its form is saved, and the file stays", async () => {
  await using team = await onDiscord()
  await prepare(team)
  await team.say(timeline())
  const [postmortem] = await team.say('write the postmortem')
  const [form] = await team.press(postmortem, "Fill in what's missing")
  const [amended] = await team.fill(form, { cause: 'a bad config push' })
  const buttons = [{ label: expect.stringMatching(/^Log .*14:02–14:49, 100%$/) }, { label: 'Change' }]
  expect(amended).toMatchObject({ how: 'replaced', buttons, text: expect.stringContaining('Cause: ') })
  expect(String((amended?.handle as Handle | undefined)?.message?.uploads[0]?.data)).toContain('on-call paged')
})

describe('in a plain Discord channel', () => {
  const BOB: Person = { id: '1180000000000000404', username: 'bob', global_name: null }
  async function open() {
    const team = await onDiscord()
    await prepare(team)
    const mention = (text: string, by: Person) => team.send('MESSAGE_CREATE', people.mention(text, by, CHANNEL))
    return { ...team, mention }
  }

  test("everybody's mentions join the one review that goes on, and name it", async () => {
    await using team = await open()
    await team.mention(timeline(), ADA)
    for (const [text, by] of [
      ['cause: a bad config push', EVE],
      ['action: add fencing', BOB],
      ['fix: rolled back', ADA],
    ] as const)
      expect((await team.mention(text, by))[0]?.text).toContain("That's for the review “checkout was down")
    const stranger = { ...BOB, id: '1180000000000000405' }
    expect(textOf(await team.mention('what is a quorum?', stranger))).not.toContain('for the review')
    await team.mention('write the postmortem', stranger)
    for (const part of ['47 minutes', 'bad config push', 'add fencing', 'rolled back'])
      expect(await team.file()).toContain(part)
  })

  test.each([
    ['log it', true],
    ['undo', true],
    ['it ended at 14:55', true],
    ['what did that cost us?', true],
    ['rto vs rpo', false],
    ['/slo set search 99.5', false],
    [timeline(10), false],
  ])("somebody else's %j joins it: %s", async (text, joins) => {
    await using team = await open()
    await team.mention(timeline(), ADA)
    expect(textOf(await team.mention(text, EVE)).includes("That's for the review")).toBe(joins)
  })

  test('with two reviews it asks, and a reply to a card needs no question', async () => {
    await using team = await open()
    const first = cardIn(await team.command(`/slo log when:${YESTERDAY} 10:00-10:10`))
    await team.mention(timeline(), EVE)
    const [asked, ...changed] = await team.mention('cause: a bad config push', BOB)
    expect([asked?.text, changed]).toEqual(['Which review is that for?', []])
    const picked = await team.press(asked, labelsOf(asked).find((label) => label.includes('14:02')) ?? '')
    expect(posted(picked)).toEqual([])
    expect(cardIn(picked)?.text).toMatch(/47 minutes.*bad config push/s)

    const replied = await team.send(
      'MESSAGE_CREATE',
      people.reply('cause: a full disk', ((first as Seen).handle as Handle).message as Held),
    )
    expect(cardIn(replied)).toMatchObject({ how: 'replaced', text: expect.stringMatching(/#1.*full disk/s) })
  })

  test('a review that has been quiet for two hours is left alone', async () => {
    await using team = await open()
    await team.mention(timeline(), ADA)
    const { reviewCards } = await team.store()
    for (const card of await reviewCards.latest(`discord:${THREADS[THREAD]?.guild_id}`, 1))
      await reviewCards.change(card, { at: card.at - 2 * 3_600_000, dueAt: card.at })
    const text = textOf(await team.mention('cause: a bad config push', EVE))
    expect(text).toContain('Cause: a bad config push')
    expect(text).not.toMatch(/for the review|47 minutes/)
  })
})

test("on Discord an archived thread's card catches up when it wakes, and a locked one's reminder goes to the channel", async () => {
  await using team = await onDiscord()
  const refusal = (code: number) => ({ status: 400, body: { message: 'No', code } })
  await prepare(team)
  for (const said of [timeline(), 'log it', `action: add fencing, @colleague, by ${DUE}`]) await team.say(said)

  team.fail({ method: 'PATCH', path: new RegExp(`^/channels/${THREAD}/`), answer: refusal(50083), times: 9 })
  expect(cardIn(await team.command('/slo note text:cause: a bad config push'))).toBeUndefined()
  team.heal()
  expect(cardIn(await team.send('THREAD_UPDATE', THREADS[THREAD] as Json))?.text).toContain('bad config push')

  team.fail({ method: 'POST', path: new RegExp(`^/channels/${THREAD}/messages`), answer: refusal(160005) })
  const [reminder] = await team.tick(MORNING)
  expect([reminder?.text, reminder?.thread]).toEqual([expect.stringContaining('action 1 is due today'), undefined])
})

describe('on Slack', () => {
  test('a group message gets its reminder without a scope for its members', async () => {
    await using team = await onSlack()
    const { api } = team.running.slack
    for (const method of ['conversations.members', 'conversations.info'])
      for (let times = 0; times < 20; times++)
        api.next(method, { body: { ok: false, error: 'missing_scope', needed: 'mpim:read' } })
    await prepare(team)
    await team.say(timeline())
    await team.press(cardIn(team.screen()), 'Log it')
    expect(textOf(await team.say(`action: add fencing, @colleague, by ${DUE}`))).not.toMatch(/reminder/)
    await team.say('write the postmortem')
    expect(await team.file()).toContain('add fencing')
    expect(textOf(await team.tick(MORNING))).toBe(`<@${team.colleague.id}>, action 1 is due today: add fencing`)
  })

  test("a form doesn't overwrite the answer that has replaced its question meanwhile", async () => {
    await using team = await onSlack()
    await prepare(team)
    await team.say(timeline())
    await team.say('log it')
    const [asked] = await team.say('actually it was closer to 45% of requests')
    const [form] = await team.press(asked, 'Fill it in')
    await team.press(asked, 'Yes')
    await team.fill(form, { share: '50%' })
    expect(textOf(team.screen())).toMatch(/Share 100% → 45%.*Share 45% of requests → 50%/s)
  })

  test("an answer is posted if its question can't be replaced", async () => {
    await using team = await onSlack()
    await prepare(team)
    await team.say(timeline())
    const [asked] = await team.say('it was 3 hours')
    team.running.slack.nextResponse({ status: 404, body: { ok: false, error: 'expired_url' } })
    expect(textOf(posted(await team.press(asked, 'Yes')))).toMatch(/3 hours.*Changed by ada/is)
  })

  test("the home tab opens with one's own actions, and the budgets and reviews of one's channels", async () => {
    await using team = await onSlack()
    const { api } = team.running.slack
    await prepare(team)
    for (const said of [timeline(), "action: I'll add fencing", 'action: page sooner, @colleague']) await team.say(said)
    const home = async () =>
      (await team.running.event('app-home-opened', { tab: 'home', channel: api.direct, view: {} }))[0]?.text
    expect(await home()).toMatch(
      /^Your open actions\nYou have 1 open action.\nadd fencing\nYour teams' budgets\n#incidents: checkout is over budget.*\nRecent reviews\ncheckout was down \(.*\) · Open\n/s,
    )

    for (let times = 0; times < 3; times++) api.next('conversations.members', { body: { ok: true, members: [] } })
    expect(await home()).not.toMatch(/fencing|checkout was down|#incidents/)
  })

  test('Done on the home tab takes its action off the tab', async () => {
    await using team = await onSlack()
    const { api } = team.running.slack
    await prepare(team)
    for (const said of [timeline(), "action: I'll add fencing", "action: I'll page sooner"]) await team.say(said)
    const [home] = await team.running.event('app-home-opened', { tab: 'home', channel: api.direct, view: {} })

    expect(textOf(await team.pressInChannel(home, 'Done'))).toContain('Your open actions\nYou have 1 open action.')
  })

  test('a form that was opened on the home tab updates the tab', async () => {
    await using team = await onSlack()
    const { slack } = team.running
    const [home] = await team.running.event('app-home-opened', { tab: 'home', channel: slack.api.direct, view: {} })
    const [form] = await team.pressInChannel(home, 'Start a review')
    await team.fill(form, { service: 'search', when: `${YESTERDAY} 14:02-14:49`, target: '99.9' })

    expect(slack.calls('views.publish')).toHaveLength(2)
  })

  test('a review that starts on the home tab gets its card in the direct messages', async () => {
    await using team = await onSlack()
    const { api } = team.running.slack
    const [home] = await team.running.event('app-home-opened', { tab: 'home', channel: api.direct, view: {} })
    const [form] = await team.pressInChannel(home, 'Start a review')
    const card = cardIn(await team.fill(form, { service: 'search', when: `${YESTERDAY} 14:02-14:49`, target: '99.9' }))
    expect(card?.text).toMatch(/^search was down.*109%/s)
    expect(((card as Seen).handle as SlackHandle).origin.channel).toBe(api.direct)
  })

  test('a button in a message of an earlier version works, and names whoever pressed as they are called now', async () => {
    await using team = await onSlack()
    const { running } = team
    const { api } = running.slack
    await prepare(team)
    await team.command(`/slo log ${YESTERDAY} 14:02-14:49`)
    const button = { type: 'button', action_id: 'nines:0', value: '1:slo.undo?incident=1&revision=1' }
    const press = payload('block-actions-public', {
      user: { id: api.people.bob, username: 'robert.2019', name: 'robert.2019' },
      channel: { id: api.channel },
      response_url: running.slack.responseUrl({ person: api.people.bob }),
      actions: [button],
    })
    const seen = await running.after(async () => void (await running.delivery.interaction(press)))
    expect(seen[0]?.text).toMatch(/^Removed #1.*Changed by bob\.$/s)
  })

  test("somebody from another company isn't shown a form or a question that would refuse them", async () => {
    await using team = await onSlack()
    const { running } = team
    const { api } = running.slack
    await prepare(team)
    const card = cardIn(await team.say(timeline())) as Seen
    const { origin, ts, blocks } = card.handle as SlackHandle
    api.next('conversations.info', { body: { ok: true, channel: { is_ext_shared: true } } })
    const press = payload('block-actions-public', {
      user: { id: api.people.bob, team_id: 'T9' },
      channel: { id: api.channel },
      message: { ts, thread_ts: origin.thread, blocks },
      response_url: running.slack.responseUrl(origin),
      actions: [{ action_id: 'nines:0', value: card.buttons[0]?.token }],
    })
    const pressed = await running.after(async () => void (await running.delivery.interaction(press)))
    const event = { text: mentioned('it was 3 hours'), channel: api.channel, thread_ts: origin.thread, user_team: 'T9' }
    const said = await running.event('app-mention', event, { is_ext_shared_channel: true })
    for (const seen of [pressed, said])
      expect(seen).toMatchObject([{ to: 'asker', buttons: [], text: expect.stringContaining('Only people from') }])
  })
})
