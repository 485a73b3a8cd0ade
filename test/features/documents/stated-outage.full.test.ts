// An uploaded postmortem is only logged after a Yes, and only gets one if nothing in it disputes its values.

import { describe, expect, test } from 'vitest'
import { openChat } from '../../support/channel.ts'

const FIELDS = 'Date: 2026-11-03\nStart: 08:00 UTC\nEnd: 08:40 UTC'
const postmortem = (top = FIELDS, rest = '', title = 'api outage'): string =>
  `# Postmortem: ${title}\n\n${top}\n\n${rest}\n\n## Root cause\n\nA certificate had expired.\n`

const ORDINARY = `# Postmortem: api outage

Date: 3 November 2026
Last reviewed: 2026-11-12
Duration: 40 minutes

## Summary

On Tuesday the api failed from 08:00 to 08:40 UTC. We used most of our 30 day error budget.

## Impact

30% of requests failed.

## Timeline (UTC)

- 07:55 release 4.2 goes out
- 08:00 errors start
- 08:10 Noor is paged
- 08:40 recovered

## Root cause

The disk was 100% full.

## Action items

- Add a disk alert (Noor) by 2026-12-01
`

async function openChannel() {
  const chat = openChat({ zone: async () => 'UTC' })
  await chat.say('/slo set api 99.9 30d')
  const upload = (text: string, say = 'import this') => chat.send({ say, files: [{ name: 'p.md', text }] })
  const log = async (text: string) => chat.press((await upload(text)).tokenOf('Yes'))
  return { chat, upload, log, spent: () => chat.spent('api') }
}

test.each(['import this', '/slo import', 'log this', "here's the write-up", ''])(
  'an ordinary one waits for one Yes after %j',
  async (say) => {
    const { chat, upload, spent } = await openChannel()

    const reply = await upload(ORDINARY, say)

    expect(reply.text).toContain('Should I log this on api: 40 minutes, 3 Nov 08:00 UTC, 30% of requests?')
    for (const source of ['Date: 3 November 2026', '08:00 errors start', '08:40 recovered', '30% of requests failed'])
      expect(reply.text).toContain(`“${source}”`)
    expect(reply.text).toContain("I didn't count “07:55 release 4.2 goes out” and “Last reviewed: 2026-11-12”")
    expect(await spent()).toBe(0)
    await chat.press(reply.tokenOf('Yes'))
    await chat.press(reply.tokenOf('Yes'))
    expect((await chat.say('/slo incidents all')).answer.incidents).toMatchObject([{ seconds: 2400, share: 0.3 }])
  },
)

test.each([
  ['when', postmortem(FIELDS.replace('11-03', '11-03 to 2026-11-05'))],
  ['when', postmortem(FIELDS.replace('2026-11-03', '1–3 November 2026'))],
  ['when', postmortem(FIELDS.replace('2026-11-03', 'Nov 3-5, 2026'))],
  ['when', postmortem(`${FIELDS} (+1)`)],
  ['when', postmortem(`${FIELDS} on Thursday`, '## Summary\nIt began on Sunday.')],
  ['when', postmortem(FIELDS, '## Summary\nThe outage went on for three days.')],
  ['when', postmortem(FIELDS, '## What went wrong\nLogins failed again at 15:00.')],
  ['when', postmortem(FIELDS.replace('Date', 'Last reviewed'))],
  [
    'when',
    postmortem(
      'Date: 2026-11-03',
      '## Summary\napi was down from 06:00 to 06:10 UTC and again from 18:00 to 18:15 UTC.',
    ),
  ],
  ['share', postmortem(FIELDS, '## Impact\nAt first 2% of users saw errors. From 08:10 nobody could log in.')],
  ['share', postmortem(FIELDS, '## Impact\nAt first 2% of users saw errors. Later the site was unreachable.')],
  ['share', postmortem(FIELDS, '## Impact\n10% of requests failed in the first five minutes.')],
  [
    'share',
    postmortem(FIELDS, '## Impact\n10% of requests failed.\n\n## What went wrong\nRetries took that to 60%.'),
  ],
  ['share', postmortem(FIELDS, '', 'partial outage of api')],
  ['share', postmortem(FIELDS, '## Summary\nWe had elevated errors.')],
  ['share', postmortem(FIELDS, '', 'api certificate')],
  ['when', postmortem(FIELDS, '## Summary\napi was down all weekend.')],
  ['when', postmortem(FIELDS, '## Summary\napi went down three times.')],
  ['when', ORDINARY.replace('- 08:40', '- Day 3, 08:40')],
  ['share', postmortem(FIELDS, '## Impact\nAt least 5% of requests failed.')],
  ['share', postmortem(FIELDS, '## Impact\nAbout 200 customers were affected.')],
  ['name', postmortem(`${FIELDS}\nEnvironment: staging`)],
  ['name', postmortem(`${FIELDS}\nCustomer impact: none`)],
  ['name', postmortem(FIELDS, '## Summary\nThe mailer was down, while api stayed up.', 'mailer outage')],
])('the field %s stays empty, and there is no Yes, for %j', async (field, text) => {
  const { chat, upload, spent } = await openChannel()

  const reply = await upload(text)

  expect(reply.labels, reply.text).not.toContain('Yes')
  const { form } = await chat.press(reply.tokenOf('Log as incident'))
  const asked = form?.fields.find(({ name }) => name === field)
  expect([asked?.name, asked?.value, asked?.optional]).toEqual([field, undefined, undefined])
  expect(await spent()).toBe(0)
})

describe('a pasted one', () => {
  const SHORT = '## Timeline (UTC)\n\n- 08:00 api went down\n- 08:10 api recovered'
  const LONG = SHORT.replace('08:10', '10:00')

  test.each([
    [postmortem('Date: 2026-11-03', SHORT), true],
    [postmortem('Date: 2026-11-03 to 2026-11-05', SHORT), false],
    [postmortem('Date: 2026-11-03\n\n## Impact\n2% of users saw errors.', LONG), true],
    [
      postmortem('Date: 2026-11-03\n\n## Impact\n2% of users saw errors. From 08:10 nobody could log in.', LONG),
      false,
    ],
  ])('only allows a deploy if nothing disputes its figures: %j', async (text, mayDeploy) => {
    const { chat } = await openChannel()

    expect((await chat.say(text)).text).toContain('unconfirmed')

    expect((await chat.say('/slo deploy')).text.startsWith('Yes')).toBe(mayDeploy)
  })
})

test('several at once are only kept', async () => {
  const { chat, spent } = await openChannel()
  const files = [ORDINARY, postmortem()].map((text, at) => ({ name: `${at}.md`, text }))

  expect((await chat.send({ say: 'import this', files })).text).toContain("I haven't logged an incident")
  expect(await spent()).toBe(0)
})

test('an action keeps the owner and the day below its heading or paragraph, and a struck-out one is closed', async () => {
  const { chat, log } = await openChannel()
  const headed = '### Fix the root cause\n**Owner:** Noor\n**Due:** 2026-12-01\n\n### Later\n- ~~Buy a bigger disk~~'

  await log(postmortem(FIELDS, `## Action items\n\nRenew it sooner\nOwner: Bo\n\n${headed}`))

  expect((await chat.say('/slo actions')).text).toMatch(
    /^2 open actions(?=.*Fix the root cause · Noor, due Tue 1 Dec)(?=.*Renew it sooner · Bo)/s,
  )
})

describe.each([
  ['uploaded again', (text: string) => ({ say: 'import this', files: [{ name: 'p.md', text }] })],
  ['pasted', (text: string) => ({ say: `use this as the postmortem for #1\n${text}` })],
])('a version that is %s', (_, message) => {
  test.each([
    [postmortem(FIELDS.replace('08:40', '10:00')), 120],
    [postmortem(FIELDS, '## Impact\nHalf of the users saw errors.'), 20],
  ])('offers its other figures: %j', async (text, minutes) => {
    const { chat, log, spent } = await openChannel()
    await log(postmortem())

    const reply = await chat.send(message(text))

    expect(reply.text).toContain('but #1 on api has 40 minutes')
    expect(await spent()).toBe(40)
    await chat.press(reply.tokenOf('Yes'))
    expect(await spent()).toBe(minutes)
  })

  test("names what doesn't match, if its times are unclear", async () => {
    const { chat, log } = await openChannel()
    await log(postmortem())

    const reply = await chat.send(message(postmortem(FIELDS, '## Summary\nThe outage went on for three days.')))

    expect(reply.text).toContain("“The outage went on for three days”, which doesn't match #1")
    expect((await chat.press(reply.tokenOf('Change #1…'))).form).toBeDefined()
  })

  test.each(['08:00-08:10', '08:00-08:40 30% of users', 'phases="3 Nov 08:00-08:40 30%; 3 Nov 09:00-09:10"', '40m'])(
    "has no question if it's the review's own text, for %s",
    async (figures) => {
      const { chat } = await openChannel()
      await chat.say(`/slo log api ${figures.startsWith('phases') ? '' : '3 Nov '}${figures}`)
      await chat.say('/slo note cause: a certificate had expired')
      const { markdown } = (await chat.say('/slo postmortem 1')).answer

      const reply = await chat.send(message(`${markdown}\nThanks to Noor.`))

      expect(reply.text).toContain('kept')
      expect(reply.text).not.toMatch(/Should I (?:change|log)/)
    },
  )
})

test.each(['(+1)', '+1', 'UTC (+1 day)'])('/slo log asks about %s after a time', async (offset) => {
  const { chat, spent } = await openChannel()

  expect((await chat.say(`/slo log api 3 Nov 10:00-10:20 ${offset}`)).text).toContain("I can't tell how “+1")
  expect(await spent()).toBe(0)
})
