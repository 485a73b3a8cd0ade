import { describe, expect, test } from 'vitest'
import { formOf } from '../../../src/core/reply.ts'
import { mention } from '../../../src/lib/format/mentions.ts'
import { ADMIN } from '../../support/company.ts'
import { GUEST, type Team } from '../../support/team.ts'
import { BEN, HELEN, heardIn, insist, NAME_HELEN, openWithPolicy, SECRET } from './company.ts'

const POLICY = '/slo policy min=10 teams=all'
const SPEND = '/slo log checkout 09:00-11:00'
const OPENING = [
  '/slo exclude 1 the CDN',
  '/slo remove 1',
  '/slo edit 1 planned=yes',
  '/slo edit 1 share=1%',
  '/slo edit 1 end=09:05',
  '/slo set checkout 99',
  '/slo set checkout maintenance="Thu 09:00-11:00"',
]

async function withSpentBudget(lines: readonly string[], withGuests: readonly string[] = []): Promise<Team> {
  const team = await openWithPolicy(lines, withGuests)
  await team.say(SPEND)
  return team
}

const pressIn = (team: Team, post: ReturnType<typeof heardIn>[number] | undefined, label: string, who = HELEN) =>
  team.press({ buttons: post?.buttons ?? [], text: post?.text ?? '' }, label, who)

describe("the policy's channel", () => {
  test.each(OPENING)('hears of %s once, and can take it back', async (line) => {
    const team = await withSpentBudget([POLICY])
    await insist(team, line, BEN)
    const heard = heardIn(team, 'leads')

    expect(await team.gate()).toMatchObject({ allowed: true })
    expect(heard.map(({ text }) => text)).toEqual([
      expect.stringMatching(/^@Ben .* enough budget to deploy checkout\.$/),
    ])
    expect((await team.say('/slo audit only=decisions')).answer.entries).toMatchObject([{ person: 'ben' }])

    await pressIn(team, heard[0], 'Undo')
    expect(await team.gate()).toMatchObject({ verdict: 'no' })
    expect(heardIn(team, 'team').map(({ text }) => text)).toEqual([expect.stringMatching(/^@Helen .* with Undo\.$/)])
  })

  test.each([
    '/slo exclude 1',
    '/slo set checkout 99.8',
    '/slo set checkout 99 from=2027-07-01',
    '/slo set checkout window=7d',
    '/slo set checkout hours="mon-fri 09:00-17:00"',
    '/slo set checkout traffic="2M a day"',
    '/slo set checkout private',
    '/slo share off',
    '/slo forget checkout',
    '/slo policy min=20',
  ])('hears of %s even while enough is left', async (line) => {
    const team = await openWithPolicy([POLICY])
    for (const each of ['/slo log checkout 09:00-09:05', '/slo policy min=30']) await team.say(each)
    await insist(team, line, BEN)

    expect(heardIn(team, 'leads')).toMatchObject([{ buttons: [{ label: 'Undo' }] }])
  })

  test.each([
    '/slo edit 1 end=10:55',
    '/slo edit 1 end=12:00',
    '/slo edit 1 severity=SEV3',
    '/slo set checkout 99.95',
    '/slo rename checkout pay',
    '/slo policy min=30',
    '/slo log checkout 12:00-13:00 planned',
  ])("doesn't hear of %s", async (line) => {
    const team = await withSpentBudget([POLICY])
    expect((await insist(team, line, BEN)).buttons[0]?.label).toBe('Undo')

    expect(heardIn(team, 'leads')).toEqual([])
  })

  test('hears if a past month turns from missed to met', async () => {
    const team = await openWithPolicy([POLICY])
    await team.say('/slo log checkout 2027-03-10 09:00-11:00')
    await insist(team, '/slo edit 1 share=1%', BEN)

    expect(heardIn(team, 'leads')[0]?.text).toContain('turns “missed” into “met” for checkout in March 2027')
  })

  test("hears of Don't count it, which needs a reason if the budget was spent, but not of a harmless false alarm", async () => {
    const team = await openWithPolicy([POLICY])
    await team.say('/slo tell name=checkout when=08:00-08:05 share=100%', { thread: 'a' })
    await team.press(await team.say('/slo review card', { thread: 'a' }), "Don't count it")
    await team.say('/slo tell name=checkout when=10:00-10:50 share=100%', { thread: 'b' })
    const asked = await team.press(await team.say('/slo deploy'), "Don't count it")
    expect(await team.gate()).toMatchObject({ allowed: false })

    await team.send({ fill: formOf(asked.reply)?.submit ?? '', values: { reason: 'it was staging' } })
    expect(await team.gate()).toMatchObject({ allowed: true })
    expect(heardIn(team, 'leads').map(({ text }) => text)).toEqual([
      expect.stringMatching(/Mia excluded #2 .* it was staging/),
    ])
  })

  test("gets no closed channel's reason, and nothing of a private SLO", async () => {
    const team = await openWithPolicy([POLICY])
    await team.say('/slo set vault 99.9 30d open', SECRET)
    await team.say('/slo set okapi 99.9 30d', SECRET)
    for (const [at, name] of ['vault', 'okapi'].entries()) {
      await team.say(`/slo log ${name} 10:00-10:40`, SECRET)
      await team.say(`/slo exclude ${at + 1} the zebra`, SECRET)
    }

    const heard = heardIn(team, 'leads').map(({ text }) => text)
    expect(heard).toEqual([expect.stringMatching(/^Somebody excluded #1 on vault/)])
    expect(heard.join()).not.toContain('zebra')
  })

  test("is the only other channel whose members may take a team's decision back", async () => {
    const team = await withSpentBudget([POLICY])
    await insist(team, '/slo set checkout 99', BEN)
    const [notice] = heardIn(team, 'leads')
    for (const who of [
      { ...HELEN, place: 'find' },
      { ...GUEST, place: 'leads' },
    ])
      await pressIn(team, notice, 'Undo', who)

    expect(await team.gate()).toMatchObject({ allowed: true })
  })
})

describe('with approvers', () => {
  test.each(OPENING)('%s waits for one of them, and the audit log has both names', async (line) => {
    const team = await withSpentBudget([POLICY, NAME_HELEN])
    const waiting = await insist(team, line, BEN)
    const [request] = heardIn(team, 'leads')

    expect(waiting).toMatchObject({ to: 'place', answer: { code: 'approval' } })
    expect(request?.text).toMatch(/^This change needs approval: @Ben .* until @Helen or an admin approves it\.$/)
    await team.press(waiting, 'Approve', BEN)
    await pressIn(team, request, 'Approve', { ...BEN, place: 'leads' })
    expect(await team.gate()).toMatchObject({ verdict: 'no' })

    await pressIn(team, request, 'Approve')
    expect(await team.gate()).toMatchObject({ allowed: true })
    expect(heardIn(team, 'team').map(({ text }) => text)).toEqual([expect.stringContaining('@Helen approved that')])
    expect((await team.say('/slo audit only=decisions')).answer.entries).toMatchObject([
      { person: 'ben', approver: 'helen' },
    ])
    expect((await pressIn(team, request, 'Approve')).text).toContain('already')
  })

  test("an approver's own change needs none, and an admin approves in the team's channel", async () => {
    const team = await withSpentBudget([NAME_HELEN])
    await team.press(await insist(team, '/slo exclude 1', { ...HELEN, place: 'team' }), 'Undo', BEN)
    expect(await team.gate()).toMatchObject({ verdict: 'no' })

    await team.press(await insist(team, '/slo remove 1', { person: 'raj' }), 'Approve', { ...ADMIN, place: 'team' })
    expect(await team.gate()).toMatchObject({ allowed: true })
  })

  test('a declined change is gone, its team hears that, and a stranger declines nothing', async () => {
    const team = await withSpentBudget([NAME_HELEN])
    await insist(team, '/slo remove 1', BEN)
    const [request] = heardIn(team, 'leads')
    expect((await pressIn(team, request, 'Decline', { place: 'leads' })).answer.code).toBe('not-yours')
    await pressIn(team, request, 'Decline')
    await pressIn(team, request, 'Approve')

    expect(await team.gate()).toMatchObject({ verdict: 'no' })
    expect(heardIn(team, 'team').map(({ text }) => text)).toEqual([expect.stringMatching(/^@Helen has declined/)])
  })

  test('Approve changes nothing once the outage has changed', async () => {
    const team = await withSpentBudget([NAME_HELEN])
    await insist(team, '/slo exclude 1', BEN)
    await team.say('/slo edit 1 end=12:00')

    expect((await pressIn(team, heardIn(team, 'leads')[0], 'Approve')).answer.code).toBe('changed-since')
    expect(await team.gate()).toMatchObject({ verdict: 'no' })
  })

  test("a guest's change needs a member, and then an approver", async () => {
    const team = await withSpentBudget([NAME_HELEN])
    const waiting = await team.press(await team.say('/slo remove 1', GUEST), 'Yes', BEN)

    expect(waiting.answer.code).toBe('approval')
  })

  test.each([
    ['an override', [SPEND], '/slo override checkout 1h the fix'],
    ['ending an outage within the last hour', ['/slo log checkout since 17:00'], '/slo end checkout 17:20'],
    [
      'logging an unconfirmed outage',
      ['/slo tell name=checkout when=09:00-11:00'],
      '/slo log checkout 09:00-11:00 1%',
    ],
    ['dismissing one', ['/slo tell name=checkout when=09:00-11:00 share=100%'], '/slo exclude 1 staging'],
  ])('%s is announced, but never waits', async (_, before, line) => {
    const team = await openWithPolicy([POLICY, NAME_HELEN])
    for (const each of before) await team.say(each, { thread: 'a' })
    await insist(team, line, BEN)

    expect(await team.gate()).toMatchObject({ allowed: true })
    expect(heardIn(team, 'leads')).toMatchObject([{ buttons: [{ label: 'Undo' }] }])
  })

  test('ending an outage at an earlier time waits', async () => {
    const team = await openWithPolicy([NAME_HELEN])
    await team.say('/slo log checkout since 16:40')

    expect((await insist(team, '/slo end checkout 16:45', BEN)).answer.code).toBe('approval')
  })

  test.each([
    [59, '/slo edit 1 end=09:05', true],
    [59, '/slo remove 1', true],
    [59, '/slo edit 1 planned=yes', true],
    [59, '/slo exclude 1 the CDN', false],
    [61, '/slo edit 1 end=09:05', false],
  ])("%d minutes after logging it, its author's %s opens the gate: %s", async (minutes, line, allowed) => {
    const team = await withSpentBudget([NAME_HELEN])
    await team.wait(minutes)
    await insist(team, line)

    expect(await team.gate()).toMatchObject({ allowed })
  })

  test.each([
    ['touching it first', ['/slo edit 1 end=11:01', '/slo edit 1 end=09:05']],
    ['a join', ['/slo log checkout 08:50-08:55', '/slo join 1, 2', '/slo edit last 08:50-08:55']],
    ['an outage that hides the turn', ['/slo log checkout 12:00-14:00', '/slo remove 1', '/slo remove 2']],
    [
      'an outage that is still running',
      ['/slo log checkout since 17:05', '/slo remove 1', '/slo end checkout 17:06'],
    ],
    ['a new SLO by the old name', ['/slo rename checkout old', '/slo set checkout 99.9 new=yes']],
    ['making it private', ['/slo set checkout private', '/slo exclude 1']],
    ['closing the channel', ['/slo share off', '/slo exclude 1']],
    ['dropping the approvers', ['/slo policy approvers=none teams=all', '/slo exclude 1']],
  ])('nobody gets round them by %s', async (_, lines) => {
    const team = await withSpentBudget([NAME_HELEN])
    for (const line of lines) await insist(team, line, BEN)

    expect(await team.gate('checkout')).toMatchObject({ verdict: 'no' })
  })

  test('nobody gets round them by raising the minimum for a moment', async () => {
    const team = await openWithPolicy([POLICY, NAME_HELEN])
    await team.say('/slo log checkout 09:00-09:40')
    for (const line of ['/slo policy min=100', '/slo edit 1 end=09:05']) await insist(team, line, BEN)

    expect((await insist(team, '/slo policy min=none', BEN)).text).toMatch(/needs approval.*enough budget/)
    expect(await team.gate()).toMatchObject({ verdict: 'no' })
  })

  test('a minimum that was raised by mistake comes down at once', async () => {
    const team = await openWithPolicy([POLICY, NAME_HELEN])
    await team.say('/slo log checkout 09:00-09:20')
    for (const line of ['/slo policy min=90', '/slo policy min=9']) await insist(team, line, BEN)

    expect(await team.gate()).toMatchObject({ allowed: true })
  })

  test("a request says which team's SLO it means", async () => {
    const team = await openWithPolicy([NAME_HELEN])
    await team.say('/slo set checkout 99.9 new=yes', { place: 'shop' })
    await insist(team, '/slo set checkout 99', BEN)

    expect(heardIn(team, 'leads')[0]?.text).toContain('changed checkout (#team)')
  })

  test("withdrawing a closed channel's request doesn't name its author", async () => {
    const team = await openWithPolicy([NAME_HELEN])
    await team.say('/slo set vault 99.9 30d open', SECRET)
    const ben = { ...SECRET, ...BEN }
    await team.press(await insist(team, '/slo set vault 99', ben), 'Decline', ben)

    expect(heardIn(team, 'leads').at(-1)?.text).toMatch(/^Its author has withdrawn/)
  })

  test("a private SLO's changes stay its team's", async () => {
    const team = await openWithPolicy([NAME_HELEN])
    for (const line of ['/slo set okapi 99.9', '/slo log okapi 09:00-11:00']) await team.say(line, SECRET)
    await insist(team, '/slo exclude 1', { ...SECRET, ...BEN })

    expect(await team.gate('okapi', SECRET)).toMatchObject({ allowed: true })
    expect(heardIn(team, 'leads')).toEqual([])
  })

  test('beside guests, the request names nothing until a member asks to see it', async () => {
    const team = await withSpentBudget([NAME_HELEN], ['leads'])
    await insist(team, '/slo exclude 1 the zebra', BEN)
    const [request] = heardIn(team, 'leads')
    const toGuest = await pressIn(team, request, 'Show it to me', { ...GUEST, place: 'leads' })
    const shown = await pressIn(team, request, 'Show it to me', { ...HELEN, hasGuests: async () => true })

    expect(`${request?.text} ${toGuest.text}`).not.toMatch(/checkout|zebra|Ben/)
    expect(shown).toMatchObject({ to: 'asker', text: expect.stringContaining('the zebra') })
    await team.press(shown, 'Approve', HELEN)
    expect(await team.gate()).toMatchObject({ allowed: true })
  })

  test('a change still waits for an admin once the last approver has deleted their data', async () => {
    const team = await withSpentBudget([NAME_HELEN])
    await (await team.parts.store()).removePerson('acme', 'helen')

    expect((await insist(team, '/slo exclude 1', BEN)).text).toContain('until an admin approves it')
  })
})

describe('naming approvers', () => {
  test.each([
    [NAME_HELEN, HELEN],
    [`/slo policy approvers=${mention('gus')} teams=all`, ADMIN],
    [`/slo policy approvers=${mention('#leads')} teams=all`, ADMIN],
    ['/slo policy approvers=leads teams=all', ADMIN],
    ['/slo policy approvers=me', ADMIN],
    [NAME_HELEN, { ...ADMIN, place: 'dm', direct: true }],
  ])('%s is refused for %j', async (line, who) => {
    const team = await openWithPolicy()

    expect((await team.say(line, who)).answer.type).toBe('refusal')
    expect((await team.say('/slo policy teams=all', ADMIN)).text).toContain('has no policy')
  })

  test('they keep their channel and the minimum, and a new minimum keeps them', async () => {
    const team = await withSpentBudget([POLICY, `/slo policy approvers=me, ${mention('helen')} teams=all`])
    const changed = await team.say('/slo policy min=20 teams=all', { ...ADMIN, place: 'find' })
    await insist(team, '/slo exclude 1', BEN)

    expect(changed.answer).toMatchObject({ minRatio: 0.2, approvers: ['ada', 'helen'] })
    expect(heardIn(team, 'leads')).toHaveLength(1)
  })

  test('the reply says which channel is asked', async () => {
    const team = await openWithPolicy()

    expect((await team.say('/slo policy Be careful. min=10 teams=all', ADMIN)).text).toContain('in this channel')
    expect((await team.say(NAME_HELEN, { ...ADMIN, place: 'find' })).text).toContain('in the channel that has set')
  })

  test("a policy's words are only shown, and its reply says so", async () => {
    const saved = await (await openWithPolicy()).say(
      '/slo policy Only leads can exclude outages. min=10 teams=all',
      ADMIN,
    )

    expect(saved.text).toContain("I only show those words, and don't enforce them. Every team needs 10%")
  })
})
