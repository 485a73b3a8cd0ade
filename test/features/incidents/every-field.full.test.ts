// Each declared field of an incident works wherever an incident is written, shown, sent or deleted.

import { describe, expect, test } from 'vitest'
import { sloCall } from '../../../src/core/call.ts'
import { findSubcommand, type Subcommand } from '../../../src/core/command.ts'
import { planText } from '../../../src/core/replies/plan-text.ts'
import { formOf } from '../../../src/core/reply.ts'
import { basisOf } from '../../../src/features/incidents/postmortem/kept.ts'
import { commands } from '../../../src/features/index.ts'
import { loadReview, openReader, type ReadContext, type SeenReview } from '../../../src/features/record/reader.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { MASK } from '../../../src/lib/format/secrets.ts'
import { capitalized } from '../../../src/lib/format/text.ts'
import { FIELD_NAMES, type FieldKind, INCIDENT_FIELDS } from '../../../src/store/incident-fields.ts'
import { finding, phase } from '../../assistant/talking.ts'
import { openTeamWithModel, running } from '../../support/scripted-model.ts'
import { openTeam, type Team } from '../../support/team.ts'

const SAMPLES: Readonly<Record<FieldKind, readonly [value: string, other: string]>> = {
  words: ['Lisbon', 'Oslo'],
  person: ['Noor', 'Priya'],
  severity: ['SEV3', 'SEV4'],
}
const THREAD = { thread: 'T' }
const LOG = '/slo log checkout 14:02-14:12'

async function teamAfter(...lines: string[]): Promise<Team> {
  const team = await openTeam()
  await team.say('/slo set checkout 99.9 30d')
  for (const line of lines) await team.say(line, THREAD)
  return team
}

const listed = async (team: Team, filter = ''): Promise<Record<string, unknown>[]> =>
  (await team.say(`/slo incidents ${filter}`)).answer.incidents

const exported = async (team: Team): Promise<string> => (await team.say('/slo export csv')).answer.text

/** The incidents of a new team that has imported this file. */
async function imported(name: string, text: string, label = 'Import'): Promise<Record<string, unknown>[]> {
  const team = await teamAfter()
  const reply = await team.send({ say: 'import this', files: [{ name, text }] })
  if (reply.buttons.some((button) => button.label === label)) await team.press(reply, label)
  return listed(team)
}

describe.each(FIELD_NAMES)("an incident's %s", (name) => {
  const { kind, otherColumns = [], otherLabels = [] } = INCIDENT_FIELDS[name]
  const [value, other] = SAMPLES[kind]
  const given = `${name}=${value}`
  const withValue = (): Promise<Team> => teamAfter(`${LOG} ${given}`)

  test('is logged, corrected and cleared, each with a receipt and Undo', async () => {
    const team = await teamAfter()

    const logged = await team.say(`${LOG} ${given}`)
    expect(logged.text).toContain(`${capitalized(name)}: ${value}.`)
    expect(logged.answer[name]).toBe(value)
    expect((await team.say(`/slo edit 1 ${name}=${other}`)).text).toContain(`${capitalized(name)}: ${other}.`)
    const cleared = await team.say(`/slo edit 1 ${name}=none`)
    expect(cleared.text).toContain(`It has no ${name} now.`)
    expect((await listed(team))[0]).not.toHaveProperty(name)
    await team.press(cleared, 'Undo')
    expect(await listed(team)).toMatchObject([{ [name]: other }])
  })

  test('has its noun in a question', () => {
    const call = sloCall('edit', { [name]: value })

    expect(planText(call, findSubcommand(commands, call) as Subcommand)).toContain(`the ${name} “${value}”`)
  })

  test('is kept while the form is open', async () => {
    const team = await teamAfter()
    const form = formOf((await team.send({ call: sloCall('log-form', { [name]: value }) })).reply)

    await team.send({ fill: form?.submit ?? '', values: { name: 'checkout', when: '14:02-14:12' } })

    expect(await listed(team)).toMatchObject([{ [name]: value }])
  })

  test("isn't kept as a note without a question", async () => {
    const team = await teamAfter(LOG)

    const asked = await team.send({ call: sloCall('note', { text: `${name}: ${value}` }) }, THREAD)
    await team.press(asked, 'Yes')

    expect(await listed(team)).toMatchObject([{ [name]: value }])
  })

  test('is on the card, in the review and in the postmortem', async () => {
    const team = await teamAfter(`/slo log checkout when="since 16:50" ${given}`)
    await team.wait(1)

    expect([...team.posts, ...team.edits].at(-1)?.text).toContain(value)
    expect((await team.say('/slo review 1')).text).toContain(value)
    expect((await team.say('/slo postmortem 1')).answer.markdown).toContain(value)
  })

  test('is among the changes since the postmortem was written', async () => {
    const team = await withValue()
    await team.send({ say: 'use this as the postmortem:\n# Quokkas\n\nA migration jammed the queue.\n' }, THREAD)
    expect((await team.say('/slo postmortem 1')).text).not.toContain('#1 is now')

    await team.say(`/slo edit 1 ${name}=${other}`)

    expect((await team.say('/slo postmortem 1')).text).toMatch(new RegExp(`#1 is now: .*${other}`))
  })

  test('has its changes in the audit log', async () => {
    const team = await teamAfter(LOG, `/slo edit 1 ${given}`, `/slo edit 1 ${name}=none`)

    const { text } = await team.say('/slo audit')

    expect(text).toContain(`(${name} ${value})`)
    expect(text).toContain(`(${name} removed)`)
  })

  test('outlasts a join', async () => {
    const team = await teamAfter()
    for (const line of [LOG, `/slo log checkout 14:20-14:30 ${given}`, '/slo join 1, 2']) await team.say(line)

    expect(await listed(team)).toMatchObject([{ id: 1, [name]: value }])
  })

  test('filters the list, which says what it may have missed', async () => {
    const team = await teamAfter()
    await team.say(`${LOG} ${given}`)
    await team.say(`/slo log checkout 12:00-12:10 ${name}=${other}`)
    await team.say('/slo log checkout 10:00-10:10')

    const { text, answer } = await team.say(`/slo incidents ${given}`)

    expect(answer.incidents).toMatchObject([{ id: 1 }])
    expect(String(answer.filter[name])).toBe(value)
    expect(text).toContain(`1 has no ${name}.`)
    expect(await listed(team, `${name}=none`)).toMatchObject([{ id: 3 }])
  })

  test('comes back from an export, as CSV and as JSON', async () => {
    const team = await withValue()
    const json = JSON.stringify((await team.say('/slo incidents')).answer)

    expect(await imported('a.csv', await exported(team))).toMatchObject([{ [name]: value }])
    expect(await imported('a.json', json)).toMatchObject([{ [name]: value }])
  })

  test.each([name, ...otherColumns])("is read from the column “%s” of another tool's table", async (column) => {
    const table = `service,start,end,${column}\ncheckout,2027-05-04 10:00,2027-05-04 10:20,${value}`

    expect(await imported('a.csv', table)).toMatchObject([{ [name]: value }])
  })

  test.each([name, ...otherLabels])('is read from the label “%s” of a postmortem', async (label) => {
    const document = [
      '# Checkout outage',
      `${capitalized(label)}: ${value}`,
      '## Summary',
      'Checkout was down on 4 May 2027 from 10:00 to 10:20 UTC for all users.',
      '## Root cause',
      'The disk filled up.',
    ]

    expect(await imported('a.md', document.join('\n\n'), 'Yes')).toMatchObject([{ [name]: value }])
  })

  test('keeps no secret', async () => {
    const team = await teamAfter(LOG, `/slo edit 1 ${name}="https://a:Zq8rT2vLx9@b.example"`)

    const [incident] = await listed(team)

    expect(incident?.[name]).toContain(MASK)
    expect(incident?.[name]).not.toContain('Zq8rT2vLx9')
  })

  test('is named among what other channels see', async () => {
    const team = await teamAfter(LOG)

    const got = await team.say(`/slo edit 1 ${given}`, { direct: true, place: 'dm', manager: true })
    const { text } = got.text.includes(`as the ${name}`) ? await team.press(got, 'Yes') : got

    expect(text).toMatch(new RegExp(`can see the incident's .*${name}`))
  })

  test('is in what the assistant gets, and it sets one at once only if somebody has said it', async () => {
    const team = await openTeamWithModel()
    await team.say(`${LOG} ${given}`, THREAD)
    const edit = running(`/slo edit 1 ${name}=${other}`)

    const unsaid = await team.ask('please tidy up the review', edit)
    expect(unsaid.sent).toMatch(new RegExp(`#1 on checkout.*${value}`))
    expect(unsaid.sent).toMatch(new RegExp(`/slo edit [^·]* ${name}=`))
    expect(unsaid.text).toContain(`set the ${name} of #1 on checkout to ${other}`)
    expect(unsaid.labels).toEqual(['Yes'])
    expect((await team.ask(`make that ${other}, please`, edit)).labels).toContain('Undo')
  })

  test.each([
    ['keeps', value, value],
    ['drops', other, undefined],
  ])('a reading of talk %s the value %s', async (_, written, kept) => {
    const team = await openTeamWithModel()
    team.model.reads(finding('was down', { phases: [phase('14:02', '14:12')], [name]: written }))

    await team.ask(`checkout was down for everybody from 14:02 to 14:12, and the ${name} was ${value}`, [{}])

    expect(team.model.readings[0]?.[0]).toMatch(new RegExp(`a short title.* ${name}\\b`))
    expect((await team.say('/slo incidents')).answer.unconfirmed.map((each: never) => each[name])).toEqual([kept])
  })

  test('is shown to the next reading of talk', async () => {
    const team = await openTeamWithModel()
    await team.say(`${LOG} ${given}`, THREAD)

    await team.ask('checkout was down for a bit longer, I think', [{}])

    expect(team.model.readings[0]?.[1]).toContain(`"${name}":"${value}"`)
  })

  describe.runIf(kind === 'person')('as a mention', () => {
    test('becomes a name in files', async () => {
      const team = await teamAfter(`${LOG} ${name}=me`)

      for (const file of [await exported(team), (await team.say('/slo postmortem 1')).answer.markdown]) {
        expect(file).toContain('Mia')
        expect(file).not.toContain(mention('mia'))
      }
    })

    test("goes with that person's data", async () => {
      const team = await teamAfter(`${LOG} ${name}=me`)
      expect(await listed(team)).toMatchObject([{ [name]: expect.any(String) }])

      await team.say('/nines privacy delete')

      expect((await listed(team))[0]).not.toHaveProperty(name)
    })
  })
})

test.each([
  ['', 'sZ81ay'],
  ['severity=SEV2 lead=Noor note=dns', 'LRLCkV'],
])('a stored postmortem stays current, whichever fields are declared later: “%s”', async (values, digest) => {
  const team = await teamAfter(`${LOG} ${values}`)
  const zones = { get: async () => 'UTC' }
  const reader = await openReader<ReadContext>({
    asker: team.askerOf({}),
    store: team.parts.store,
    thread: {},
    zones,
  })
  const [incident] = await reader.queries.find('incident', { workspace: reader.workspace })
  const seen = (await loadReview(reader, incident?.review ?? '')) as SeenReview
  // An SLO's id is random.
  const withoutSlo = { ...seen, incidents: seen.incidents.map((each) => ({ ...each, slo: null })) }

  expect(Object.values(basisOf(withoutSlo, reader))).toEqual([['#1', digest]])
})
