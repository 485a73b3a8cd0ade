// Answers on Slack: in the thread of a mention, ephemeral for errors, and what happens if Slack refuses one.

import { describe, expect, test } from 'vitest'
import { watchPauses } from '../../support/pauses.ts'
import { mentioned, onSlack, type Running } from './run-bot.ts'
import { ZONE } from './web-api.ts'

const says = (slack: Running, text: string, more: Readonly<Record<string, unknown>> = {}) =>
  slack.event('app-mention', { text: mentioned(text), channel: slack.slack.api.channel, ...more })
const THREAD = '1795338000.000100'

describe.concurrent('a mention', () => {
  test(
    'in a channel is answered in a thread of its own',
    onSlack('http', async (slack) => {
      expect(await says(slack, 'quorum', { ts: THREAD })).toMatchObject([{ to: 'place', thread: THREAD }])
    }),
  )

  test(
    'in a thread is answered in that thread',
    onSlack('http', async (slack) => {
      const [card] = await says(slack, 'quorum', { thread_ts: THREAD })
      if (!card) throw new Error('no answer')
      const [more] = await slack.press(card, 'More', slack.slack.api.people.bob)

      expect(card).toMatchObject({ to: 'place', thread: THREAD })
      expect(more).toMatchObject({ to: 'asker', thread: THREAD })
    }),
  )

  test(
    'is shared from a private answer into the thread it was pressed in',
    onSlack('socket', async (slack) => {
      const [card] = await says(slack, 'quorum', { thread_ts: THREAD })
      const [more] = card ? await slack.press(card, 'More', slack.slack.api.people.ada) : []
      if (!more) throw new Error('no answer')

      const seen = await slack.press(more, 'Share', slack.slack.api.people.ada)

      expect(seen).toMatchObject([
        { to: 'place', how: 'posted', thread: THREAD },
        { to: 'asker', how: 'removed' },
      ])
    }),
  )

  test(
    'is never unfurled',
    onSlack('http', async (slack) => {
      await says(slack, 'quorum')

      expect(slack.slack.calls('chat.postMessage')).toMatchObject([
        { body: { unfurl_links: 'false', unfurl_media: 'false' } },
      ])
    }),
  )

  test(
    'that is quoted pings nobody, neither where it is shown nor where it is read aloud',
    onSlack('http', async (slack) => {
      const [seen] = await says(slack, '/nines zone <!channel>&<@U1>')
      const { text, blocks } = slack.slack.calls('chat.postEphemeral')[0]?.body ?? {}

      expect(seen?.text).toContain('<!channel>&<@U1>')
      expect(text).toContain('&lt;!channel&gt;&amp;&lt;@U1&gt;')
      expect(JSON.stringify(blocks)).not.toMatch(/"type":"(?:user|usergroup|broadcast|channel|mrkdwn)"/)
    }),
  )
})

describe.concurrent('an error in a mention', () => {
  test(
    'is shown to its author alone, and in the thread only where there is one already',
    onSlack('http', async (slack) => {
      const { ada } = slack.slack.api.people
      const [alone] = await says(slack, '/nines zone Mars/Olympus')
      const [inThread] = await says(slack, '/nines zone Mars/Olympus', { thread_ts: THREAD })

      expect(alone).toMatchObject({ to: 'asker' })
      expect(alone).not.toHaveProperty('thread')
      expect(inThread).toMatchObject({ to: 'asker', thread: THREAD })
      expect(slack.slack.calls('chat.postEphemeral')).toMatchObject([
        { body: { user: ada } },
        { body: { user: ada } },
      ])
    }),
  )

  test(
    'goes to the direct messages where Slack refuses to show it',
    onSlack('http', async (slack) => {
      slack.slack.api.next('chat.postEphemeral', { body: { ok: false, error: 'user_not_in_channel' } })
      const seen = await says(slack, '/nines zone Mars/Olympus')

      expect(seen).toHaveLength(1)
      expect(seen[0]).toMatchObject({ to: 'asker', text: expect.stringContaining('Mars/Olympus') })
      expect(slack.slack.calls('chat.postMessage')).toMatchObject([
        { body: { channel: slack.slack.api.people.ada }, answer: { channel: slack.slack.api.direct } },
      ])
    }),
  )
})

describe.concurrent('an answer that Slack turns away', () => {
  test.each([
    ['for coming too soon', { status: 429, headers: { 'retry-after': '1' }, body: {} }],
    ['because it fails', { status: 500, body: {} }],
  ])('%s comes a moment later, to all or to one', { tags: 'guessing' }, (_, answer) =>
    onSlack('http', async (slack) => {
      slack.slack.api.next('chat.postMessage', answer)
      slack.slack.api.next('chat.postEphemeral', answer)

      expect(await says(slack, 'quorum')).toMatchObject([{ to: 'place' }])
      expect(await says(slack, '/nines zone Mars/Olympus')).toMatchObject([{ to: 'asker' }])
      expect(slack.slack.calls('chat.postMessage')).toHaveLength(2)
      expect(slack.problems).toEqual([])
    })(),
  )

  test(
    'on the home tab comes a moment later, and so does the greeting',
    onSlack('http', async (slack) => {
      for (const method of ['views.publish', 'chat.postMessage'])
        slack.slack.api.next(method, { status: 429, headers: { 'retry-after': '1' }, body: {} })

      expect(await slack.event('app-home-opened', { channel: slack.slack.api.direct, view: undefined })).toHaveLength(
        2,
      )
    }),
  )

  test(
    'each time it is shared stays with the asker, who is told',
    onSlack('http', async (slack) => {
      const [card] = await slack.command('/concept quorum')
      if (!card) throw new Error('no answer')
      slack.slack.api.next('chat.postMessage', { body: { ok: false, error: 'not_in_channel' } })
      for (let tries = 0; tries < 4; tries++) slack.slack.nextResponse({ status: 500, body: {} })

      expect(await slack.press(card, 'Share', slack.slack.api.people.ada)).toMatchObject([
        { to: 'asker', text: expect.stringContaining('press Share again') },
      ])
    }),
  )

  test(
    'again and again is logged in the end',
    onSlack('http', async (slack) => {
      for (let tries = 0; tries < 4; tries++) slack.slack.api.next('chat.postMessage', { status: 500, body: {} })

      expect(await says(slack, 'quorum')).toEqual([])
      expect(slack.problems).toHaveLength(1)
    }),
  )

  test(
    'for its table comes with the table as text, to a mention and to a command',
    onSlack('http', async (slack) => {
      slack.slack.api.refuse('table')

      expect(await says(slack, '/availability 99.95')).toMatchObject([{ text: expect.stringMatching(/99\.95/) }])
      expect(await slack.command('/availability 99.95')).toMatchObject([{ text: expect.stringMatching(/month/) }])
      expect(slack.problems).toEqual([])
    }),
  )

  test(
    'whose button is pressed comes a moment later',
    onSlack('socket', async (slack) => {
      const [card] = await slack.command('/concept quorum')
      if (!card) throw new Error('no answer')
      slack.slack.nextResponse({ status: 429, headers: { 'retry-after': '1' }, body: {} })

      expect(await slack.press(card, 'Sources', slack.slack.api.people.ada)).toHaveLength(1)
    }),
  )
})

describe.concurrent('where the bot may not post', () => {
  test(
    'an answer is shown to its asker alone, and says why',
    onSlack('http', async (slack) => {
      slack.slack.api.next('chat.postMessage', { body: { ok: false, error: 'restricted_action' } })
      const [seen] = await says(slack, 'quorum')

      expect(seen).toMatchObject({
        to: 'asker',
        text: expect.stringMatching(/not allowed to post here[\s\S]*Quorum/),
      })
    }),
  )

  test(
    'a change is confirmed to the person who made it',
    onSlack('http', async (slack) => {
      const [saved] = await slack.command('/slo set checkout 99.9 30d')
      if (!saved) throw new Error('no answer')
      slack.slack.nextResponse({ status: 403, body: { ok: false, error: 'restricted_action' } })

      expect(await slack.press(saved, 'Undo', slack.slack.api.people.ada)).toMatchObject([
        { to: 'asker', text: expect.stringContaining('checkout') },
        { how: 'replaced', buttons: [] },
      ])
    }),
  )

  test(
    'whoever shares an answer is told, and keeps it',
    onSlack('http', async (slack) => {
      const [card] = await slack.command('/concept quorum')
      if (!card) throw new Error('no answer')
      slack.slack.api.next('chat.postMessage', { body: { ok: false, error: 'not_in_channel' } })
      slack.slack.nextResponse({ status: 403, body: { ok: false, error: 'restricted_action' } })

      expect(await slack.press(card, 'Share', slack.slack.api.people.ada)).toMatchObject([
        { to: 'asker', how: 'posted', text: "I'm not allowed to post here, so nothing was shared." },
      ])
    }),
  )
})

describe.concurrent('a form', () => {
  test(
    "saves for the channel it was opened in, and stays open if it can't be used",
    onSlack('http', async (slack) => {
      await slack.command('/slo set checkout 99.9 30d')
      const [logged] = await slack.command('/slo log checkout 12m')
      slack.slack.api.next('files.getUploadURLExternal', { body: { ok: false, error: 'missing_scope' } })
      const [exported] = await slack.command('/slo export csv')
      const [form] = await slack.command('/slo import')
      if (!logged || !exported || !form?.fields?.[0]) throw new Error('no answer')
      await slack.press(logged, 'Undo', slack.slack.api.people.ada)
      const csv = exported.text
        .split('\n')
        .filter((line) => /\S,\S/.test(line))
        .join('\n')

      expect(await slack.fill(form, { [form.fields[0]]: 'hello' })).toMatchObject([{ how: 'form' }])
      expect((await slack.command('/slo'))[0]?.text).not.toContain('31 minutes')
      await slack.fill(form, { [form.fields[0]]: csv })
      expect((await slack.command('/slo'))[0]?.text).toContain('31 minutes')
    }),
  )

  test(
    'that Slack fails to open is a button that opens it',
    onSlack('http', async (slack) => {
      slack.slack.api.next('views.open', { status: 500, body: {} })

      expect(await slack.command('/nines zone')).toMatchObject([{ buttons: [{ label: 'Set time zone' }] }])
    }),
  )

  test(
    'to define a term opens at the second try',
    onSlack('http', async (slack) => {
      const { ada } = slack.slack.api.people
      const [unknown] = await slack.command('/concept zorblax')
      slack.slack.api.next('views.open', { body: { ok: false, error: 'expired_trigger_id' } })
      const [instead] = unknown ? await slack.press(unknown, 'Define it', ada) : []
      if (!instead) throw new Error('no answer')

      expect(await slack.press(instead, 'Define a term', ada)).toMatchObject([{ how: 'form', fields: ['meaning'] }])
    }),
  )

  test(
    'to log an incident opens at the second try, with the values of the message',
    onSlack('http', async (slack) => {
      for (const name of ['search', 'checkout']) await slack.command(`/slo set ${name} 99.9 30d`)
      slack.slack.api.next('views.open', { body: { ok: false, error: 'expired_trigger_id' } })
      const message = { text: 'checkout 14:02-14:49 UTC, 30% of requests' }
      const [instead] = await slack.explain('', { callback_id: 'log_incident', message })
      if (!instead) throw new Error('no answer')
      const [form] = await slack.press(instead, 'Log as incident', slack.slack.api.people.ada)

      expect(form?.how).toBe('form')
      const filledIn = JSON.stringify(form?.handle)
      expect(filledIn).toMatch(/"initial_option":\{"text":\{[^}]*"checkout"/)
      expect(filledIn.match(/(?<=initial_value":")[^"]+/g)?.slice(0, 2)).toEqual([
        '2026-11-21 23:02 Asia/Tokyo for 47m',
        '30%',
      ])
    }),
  )

  test(
    'that comes too late to open is a button that opens it',
    onSlack('http', async (slack) => {
      slack.slack.api.next('views.open', { body: { ok: false, error: 'expired_trigger_id' } })
      const [instead] = await slack.command('/nines zone')
      if (!instead) throw new Error('no answer')
      const [form] = await slack.press(instead, 'Set time zone', slack.slack.api.people.ada)

      expect(instead).toMatchObject({ to: 'asker', how: 'posted' })
      expect(form).toMatchObject({ how: 'form', fields: ['zone'] })
      expect(slack.problems).toEqual([])
    }),
  )
})

describe.concurrent('a report', () => {
  test(
    'is taken without a correction, and not without the sentence that is wrong',
    onSlack('http', async (slack) => {
      const [card] = await slack.command('/concept quorum')
      const [sources] = card ? await slack.press(card, 'Sources', slack.slack.api.people.ada) : []
      const [form] = sources ? await slack.press(sources, 'Report', slack.slack.api.people.ada) : []
      if (!form) throw new Error('no form was opened')

      expect(slack.slack.calls('views.open')).toMatchObject([
        { body: { view: { blocks: [{}, { block_id: 'text', optional: false }, { optional: true }] } } },
      ])
      expect(await slack.fill(form, { text: 'A quorum is half', suggestion: '' })).toMatchObject([
        { how: 'replaced', text: expect.stringContaining('Thanks') },
      ])
    }),
  )
})

describe.concurrent('the time zone', () => {
  test(
    'of a profile fills in the form that asks for it',
    onSlack('http', async (slack) => {
      await slack.command('/nines zone')

      expect(JSON.stringify(slack.slack.calls('views.open')[0]?.body.view)).toContain(`"initial_value":"${ZONE}"`)
    }),
  )

  test(
    'is left open where a profile is too slow for the three seconds that Slack waits',
    onSlack('http', async (slack) => {
      const held = slack.slack.api.hold('users.info')
      const [form] = await slack.command('/nines zone')

      // It came while the profile was still waited for.
      expect(form).toMatchObject({ how: 'form', fields: ['zone'] })
      held.release()
    }),
  )

  test(
    'is kept for who has set it, and a mistake in the form is said in the form',
    onSlack('socket', async (slack) => {
      const [form] = await slack.command('/nines zone')
      if (!form) throw new Error('no form was opened')
      const [wrong] = await slack.fill(form, { zone: 'Mars/Olympus' })
      const [set] = await slack.fill(form, { zone: 'europe/berlin' })

      // Beside its field, in the form that stays as it was filled in.
      expect(wrong).toMatchObject({ how: 'form', fields: ['zone'], text: expect.stringContaining('Mars/Olympus') })
      expect(set?.text).toContain('Europe/Berlin')
    }),
  )
})

// It runs by itself, because its spy sees every pause of the process.
test(
  'an answer that Slack turns away comes no sooner than Slack asks, even if it then fails twice',
  onSlack('http', async (slack) => {
    slack.slack.api.next('chat.postMessage', { status: 429, headers: { 'retry-after': '2' }, body: {} })
    for (let tries = 0; tries < 2; tries++) slack.slack.api.next('chat.postMessage', { status: 500, body: {} })
    const pauses = watchPauses('platform/resend.ts')

    expect(await says(slack, 'quorum')).toHaveLength(1)
    expect(pauses()).toEqual([2000, 250, 500])
  }),
)
