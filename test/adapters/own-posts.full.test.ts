// Which of Nines' own posts and label values come back from Slack or Discord to the model.

import { beforeAll, describe, expect, test } from 'vitest'
import { MARKS } from '../../src/assistant/model-words.ts'
import { podSamples, SHOP } from '../features/burns/pods.ts'
import { hasPrometheus, type PrometheusServer, startPrometheus } from '../support/prometheus.ts'
import { finds } from '../support/readings.ts'
import { PLATFORMS } from './channels.ts'
import { officeOnDiscord } from './discord/office.ts'
import { BOT as DISCORD_BOT, user } from './discord/world.ts'
import { officeOnSlack } from './slack/office.ts'
import { BOT as SLACK_BOT } from './slack/web-api.ts'
import { openWatchedTeam, textOf } from './watched-team.ts'
import { startModel } from './whole-bot.ts'

describe.each(PLATFORMS)('on %s', (platform) => {
  const OWN = platform === 'Slack' ? { user: SLACK_BOT } : { author: user(DISCORD_BOT) }
  const NOTICE = 'Ada has asked me to watch this channel.'

  async function open() {
    const team = await openWatchedTeam(platform)
    for (const line of ['/nines zone UTC', '/slo set checkout 99.9 30d', '/slo watch on'])
      await team.ask('team', line)
    team.setClock('05-01 10:30')
    await team.say('team', 'checkout was down from 10:00 to 10:10')
    team.model.reads(finds({ outages: ['10:00-10:10 100%'] }), '{}')
    await team.tickAt('05-01 10:50')
    team.setClock('05-01 15:00')
    return { ...team, lastRequest: (): string => team.model.requests.at(-1)?.join('\n') ?? '' }
  }

  test("the model sees the post that its thread stands under and a public draft, but not for outsiders' texts", async () => {
    await using team = await open()
    const thread = await team.say('team', NOTICE, undefined, OWN)
    team.setClock('05-01 15:10')
    await team.say('team', `We were down for 77 minutes.\n${MARKS.draft}`, thread, OWN)
    team.setClock('05-01 15:20')
    team.model.says({ text: 'It lasted 77 minutes.' })
    const answer = await team.ask('team', 'what does that mean', thread)

    expect(team.lastRequest()).toContain(NOTICE)
    expect(team.lastRequest()).toContain('We were down for 77 minutes.')
    // A model's earlier draft backs no figure.
    expect(textOf(answer)).toMatch(/couldn't check “77 minutes”/)

    team.model.says({ commands: ['/slo write for=customers incident=1'] }, { text: 'We are sorry.' })
    const seen = await team.ask('team', 'a client wants a note on the outage', thread)
    const offer = seen.findLast(({ buttons }) => buttons.some(({ label }) => label === 'Show me the draft'))
    if (offer) await team.press(offer, 'Show me the draft')
    expect(team.model.requests.length).toBeGreaterThan(1)
    expect(team.lastRequest()).not.toMatch(/asked me to watch|77 minutes/)
  })

  test("a reply that isn't kept doesn't come back from the platform", async () => {
    await using team = await open()
    const thread = await team.write('team', Date.now(), '@Nines what do the notes say')
    team.setClock('05-01 15:01')
    await team.say('team', 'They say zebrafish.', thread, OWN)
    team.setClock('05-01 15:10')
    await team.say('team', `It was the okapi.\n${MARKS.answer}`, thread, OWN)
    await team.say('team', 'A reminder: the alert is due.', thread, OWN)
    team.setClock('05-01 15:20')
    team.model.says({ text: 'The alert.' })
    await team.ask('team', 'what is due', thread)

    expect(team.lastRequest()).toContain('the alert is due')
    expect([...team.model.requests, ...team.model.readings].join()).not.toMatch(/zebrafish|okapi/)
  })

  test("saying which of two teams' SLOs of one name was down frees the other team", async () => {
    await using team = await openWatchedTeam(platform)
    team.setClock('05-01 14:00')
    await team.create('inc-today')
    await team.source.join?.(team.id, team.ids.new)
    const teams = ['team', 'incident'] as const
    for (const channel of teams) await team.ask(channel, '/slo set api 99.9 30d open')
    async function mayDeploy(): Promise<string[]> {
      const free = []
      for (const channel of teams) if (/^Yes/.test(textOf(await team.ask(channel, '/slo deploy')))) free.push(channel)
      return free
    }
    await team.ask('new', '/nines zone UTC')
    team.model.reads(finds({ outages: [{ slo: 'api', phases: '11:00-12:00 100%', from: 'api was' }] }))
    team.model.says({ text: 'Noted.' })
    const seen = await team.ask('new', 'api was down from 11:00 to 12:00', await team.say('new', 'good afternoon'))
    expect(await mayDeploy()).toEqual([])

    const labels = seen.flatMap(({ buttons }) => buttons.map(({ label }) => label))
    const label = labels.find((each) => each.includes('#outages')) ?? `one for #outages, among ${labels}`
    await team.press(seen.find(({ buttons }) => buttons.some((each) => each.label === label)) ?? seen[0], label)
    expect(await mayDeploy()).toEqual(['team'])
  })
})

describe.skipIf(!hasPrometheus)('a label value', () => {
  let server: PrometheusServer
  beforeAll(async () => {
    server = await startPrometheus([podSamples({ pod: 'quokka <!channel> @everyone' })])
    return server.stop
  })

  test.each([
    ['Slack', officeOnSlack],
    ['Discord', officeOnDiscord],
  ])('on %s mentions nobody, and reaches the model from no card, breakdown, graph or postmortem', async (_, open) => {
    const model = await startModel()
    const prometheus = { PROMETHEUS_URL: server.url, PROMETHEUS_WORKSPACES: model.env.NINES_MODEL_WORKSPACES }
    const office = await open({ ...model.env, ...prometheus, NINES_READ_THREADS: 'questions' })
    const say = async (line: string): Promise<string> =>
      (await office.say({ place: 'team', thread: 'outage', who: 'ada' }, line)).map(({ payload }) => payload).join()
    for (const line of ['/slo set shop 99 1d', `/slo connect name=shop ${SHOP}`, '/slo log shop 16:00-16:20 UTC'])
      await say(line)
    for (const line of ['review part=card', 'breakdown by=pod', 'graph', 'postmortem']) {
      const sent = await say(`/slo ${line}`)
      expect(sent, line).toContain('quokka')
      expect(sent, line).not.toMatch(/"type":"(?:broadcast|mrkdwn","text":"[^"]*<!channel>)|"parse":\["/)
    }

    model.says({ commands: ['/slo graph', '/slo breakdown by=pod', '/slo review 1'] }, { text: 'It was bad.' })
    expect(await say('how bad was it at its worst?')).toContain('It was bad.')
    const asked = [...model.requests]
    model.says({ text: 'We had an outage.' })
    for (const reader of ['postmortem', 'managers']) await say(`/slo write for=${reader}`)

    expect(model.requests.length).toBeGreaterThanOrEqual(2)
    expect([...asked, ...model.requests, ...model.readings].join()).not.toContain('quokka')
  })
})
