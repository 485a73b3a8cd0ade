// The token for alerts and the card of their outage, through Bolt and discord.js.

import { describe, expect, test } from 'vitest'
import { alert, group } from '../support/alerts.ts'
import { at, labelsOf, openCalendarTeam, setClock, type Team, textOf } from './calendar.ts'
import { PLATFORMS } from './channels.ts'

const NAME = '<!channel> @everyone <@U1> *zebra*'

/** Gets a token from the setup's button, and resolves to what sends an alert with it. */
async function connect(team: Team) {
  setClock('05-06 17:00')
  const shown = await team.press(await team.command('/nines setup'), 'Get a token for alerts')
  const token = /nines_pat_\w+/.exec(textOf(shown))?.[0]
  const { url } = await team.openPort()
  expect(shown.map(({ to }) => to)).toEqual(['asker'])
  return async (...alerts: readonly object[]) => {
    const init = {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body: JSON.stringify(group(...alerts)),
    }
    expect((await fetch(`${url}/v1/alerts`, init)).status).toBe(200)
    return team.tick(Temporal.Instant.fromEpochMilliseconds(at('05-06 17:01')))
  }
}

describe.each(PLATFORMS)('on %s', (platform) => {
  test('the card ends what people have logged, and takes the outage for that', async () => {
    await using team = await openCalendarTeam(platform)
    const fire = await connect(team)
    setClock('05-06 16:40')
    await team.ask('team', '/slo log checkout since 16:35')
    setClock('05-06 17:00')
    const card = (await fire(alert('16:36', '16:50'))).filter((each) => labelsOf([each]).includes('Same as #1'))

    expect(await team.gate()).toBe(409)
    expect(textOf(await team.press(card, 'End #1 at 16:50'))).toContain('Ended #1 on checkout: 15 minutes')
    expect(textOf(await team.press(card, 'Same as #1'))).toContain('#2 is part of #1')
    expect(await team.gate()).toBe(200)
  })

  test('the setup shows an ignored alert to the asker alone, and its name pings nobody', async () => {
    await using team = await openCalendarTeam(platform)
    const fire = await connect(team)
    await fire(alert('16:36', undefined, { labels: { alertname: NAME } }))
    const shown = await team.press(await team.command('/nines setup'), 'Show the alert')
    const made = await team.press(shown, 'New token for alerts')

    expect(shown).toMatchObject([{ to: 'asker', text: expect.stringContaining('zebra') }])
    expect(textOf(made)).toContain('POST /v1/alerts')
    const [payload] = team
      .payloads()
      .map((each) => JSON.stringify(each))
      .filter((each) => each.includes('zebra'))
    expect(payload).toMatch(
      platform === 'Slack' ? /&lt;!channel&gt;|"type":"text"/ : /"allowed_mentions":\{"parse":\[\]/,
    )
  })
})
