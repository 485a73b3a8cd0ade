// An outage stays with its SLO and counts in that SLO's channel, whatever happens to names.

import { describe, expect, test } from 'vitest'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import { openThreadedCompany } from './company.ts'

const HOUR = 'was down today 14:00-15:00'
const RIVALS = [
  ['api', 'red'],
  ['api', 'green'],
] as const

describe.each(['third', 'third/t', 'amber'])('after %s has saved an SLO of the same name', (place) => {
  test.each(['log it', '/slo note cause: the disk was full'])(
    '"%s" leaves the outage where it was',
    async (words) => {
      const company = await openThreadedCompany({ slos: [['api', 'red']] })
      await company.say('third/t', `api ${HOUR}`)
      await company.save(place, 'api')
      await company.say('third/t', words)

      const channel = place.replace('/t', '')
      expect(await company.mayDeploy('red', channel)).toEqual([channel])
    },
  )
})

test("Undo reaches the other channel's incident after this one has taken the SLO's name", async () => {
  const company = await openThreadedCompany({ slos: [['api', 'red']] })
  const logged = await company.say('third', '/slo log api today 14:00-15:00')
  await company.save('third', 'api')
  await company.say('third', '/slo log api today 10:00-11:00')
  await company.press(logged, /^Undo/)

  expect(await company.mayDeploy('red', 'third')).toEqual(['red'])
})

describe('between two other SLOs of one name', () => {
  test('it asks, and the outage holds nobody until the answer', { tags: 'guessing' }, async () => {
    const company = await openThreadedCompany({ slos: [...RIVALS, ['login', 'blue']] })
    const question = await company.say('third', `api ${HOUR}`)
    expect(await company.mayDeploy('red', 'green', 'blue')).toEqual(['red', 'green', 'blue'])

    await company.press(question, /green/)
    expect(await company.mayDeploy('red', 'green', 'blue')).toEqual(['red', 'blue'])
  })

  test.each(['/slo deploy api', '/slo log api today 14:00-15:00', 'can we deploy api?'])(
    '"%s" asks',
    { tags: 'guessing' },
    async (words) => {
      const company = await openThreadedCompany({ slos: RIVALS })

      expect(await company.ask('third', words)).toMatch(/api \(#green\).*api \(#red\)/s)
    },
  )

  test("a private channel's name stays out of the question", async () => {
    const company = await openThreadedCompany({ slos: RIVALS })
    await company.alter('green', { isPrivate: true })

    expect(JSON.stringify(await company.say('third', `api ${HOUR}`))).not.toContain('green')
  })

  test("a channel's own wins", async () => {
    const company = await openThreadedCompany({ slos: RIVALS })
    await company.say('green', `api ${HOUR}`)

    expect(await company.mayDeploy('red', 'green')).toEqual(['red'])
  })
})

test('OpenSLO under a former name changes the renamed SLO', async () => {
  const company = await openThreadedCompany({ slos: [['search', 'green']] })
  const file = (await company.say('green', '/slo export openslo')).blocks.find((block) => block.kind === 'file')
  await company.say('green', '/slo rename search discovery')
  const files = [{ name: 'slos.yaml', text: file?.text.replace('0.999', '0.9995') ?? '' }]
  await company.press(await company.send('green', { say: '/slo import', files }), /^(Import|Yes)/)

  expect((await company.say('green', '/slo search')).answer).toMatchObject({ name: 'discovery', target: 0.9995 })
})

test('an import takes rows under both the former name and the new one', async () => {
  const company = await openThreadedCompany({ slos: [['search', 'green']] })
  await company.say('green', '/slo rename search discovery')
  const text =
    'service,start,end\nsearch,2027-05-02 10:00,2027-05-02 10:05\ndiscovery,2027-05-03 10:00,2027-05-03 10:07\n'
  await company.press(
    await company.send('green', { say: '/slo import', files: [{ name: 'outages.csv', text }] }),
    /^Import/,
  )

  expect((await company.say('green', '/slo discovery')).answer).toMatchObject({ spentSeconds: 720 })
})

test("an SLO's channel is told of a change by the name that the SLO has there", async () => {
  const company = await openThreadedCompany({ slos: RIVALS })
  await company.say('third', '/slo log api/2 today 10:00-10:05')
  const told = () => company.team.posts.filter(({ place }) => place !== 'third').map(({ reply }) => plainReply(reply))

  await expect.poll(told).toEqual([expect.stringMatching(/Logged #1 on api:/)])
})

test.each(['/slo line line=alert to=done', '/slo action done alert', '/slo action due alert 20 May'])(
  'an unconfirmed outage keeps its SLO if another thread says %s',
  async (change) => {
    const company = await openThreadedCompany({
      slos: [
        ['payments', 'red'],
        ['checkout', 'red'],
      ],
    })
    for (const words of [`payments ${HOUR}`, '/slo note action: add an alert']) await company.say('red/a', words)
    await company.press(await company.say('red/b', change), /^Undo/)

    expect(await company.ask('red', '/slo deploy payments')).toMatch(/^That depends on #1/)
    expect(await company.ask('red', '/slo deploy checkout')).toMatch(/^Yes/)
  },
)

test('Undo ends an override, although its entry only has an id', async () => {
  const company = await openThreadedCompany()
  await company.say('red', '/slo log checkout today 10:00-11:00')
  const opened = await company.say('red', '/slo override checkout 4h reason="a fix"')
  expect(await company.mayDeploy('red')).toEqual(['red'])
  await company.press(opened, /^Undo/)

  expect(await company.mayDeploy('red')).toEqual([])
})
