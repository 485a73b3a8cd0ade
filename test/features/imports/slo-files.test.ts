// An import of SLOs keeps their services, takes what it can of the files that people send, and says what it leaves out.

import { expect, test } from 'vitest'
import { openTeam, type Team } from '../../support/team.ts'

const sloth = (...objectives: readonly (readonly [name: string, target: number])[]): string =>
  `version: prometheus/v1\nservice: orders\nslos:\n${objectives.map(([name, target]) => `  - name: ${name}\n    objective: ${target}\n`).join('')}`
const SLOTH = sloth(['availability', 99.9])

const openSlo = (name: string, displayName: string, service: string): string =>
  JSON.stringify({
    apiVersion: 'openslo/v1',
    kind: 'SLO',
    metadata: { name, displayName },
    spec: { service, objectives: [{ target: 0.999 }] },
  })

const pyrra = (labels: object, metric: string): string =>
  JSON.stringify({
    apiVersion: 'pyrra.dev/v1alpha1',
    kind: 'ServiceLevelObjective',
    metadata: { name: 'api-errors', labels },
    spec: { target: '99', window: '2w', indicator: { ratio: { total: { metric } } } },
  })

const upload = (team: Team, say: string, files: Readonly<Record<string, string>>) =>
  team.send({ say, files: Object.entries(files).map(([name, text]) => ({ name, text })) })

/** Each of the channel's SLOs as its name, its service, its target and its days. */
async function saved(team: Team): Promise<string[]> {
  const { slos = [] } = (await team.say('/slo')).answer
  const rows: { name: string; service?: string; target: number; windowSeconds: number }[] = slos
  return rows.map((slo) => `${slo.name} ${slo.service ?? '-'} ${slo.target} ${slo.windowSeconds / 86_400}`).sort()
}

async function imported(files: Readonly<Record<string, string>>, say = 'import this', given?: Team) {
  const team = given ?? (await openTeam())
  const preview = await upload(team, say, files)
  await team.press(preview, 'Import')
  return { preview: preview.text, slos: await saved(team) }
}

test.each([
  ['Sloth', SLOTH, 'orders-availability orders 0.999 30'],
  ['OpenSLO', openSlo('up', 'up', 'orders'), 'up orders 0.999 30'],
  ["Pyrra's label", pyrra({ 'pyrra.dev/service': 'orders' }, 'calls{service="x"}'), 'api-errors orders 0.99 14'],
  ["Pyrra's metric", pyrra({}, 'calls{job="web",service="orders"}'), 'api-errors orders 0.99 14'],
  ['no other label', pyrra({}, 'calls{grpc_service="Store",service=~"a|b"}'), 'api-errors - 0.99 14'],
  ['no label that is too long', pyrra({}, `calls{service="${'a'.repeat(70)}"}`), 'api-errors - 0.99 14'],
])('the service comes from %s', async (_, text, slo) => {
  expect((await imported({ 'slos.yaml': text })).slos).toEqual([slo])
})

test('importing a file again gives its saved SLOs their service', async () => {
  const team = await openTeam()
  await team.say('/slo set orders-availability 99.9 28d')

  expect((await imported({ 'slos.yaml': SLOTH }, 'import', team)).slos).toEqual([
    'orders-availability orders 0.999 28',
  ])
})

test('an export brings back each service as it was written, and adds none', async () => {
  const team = await openTeam()
  for (const slo of [
    'web-shop 99 service="Web Shop"',
    'Cart 99 service=orders',
    '"mail eu" 99',
    '商店 99',
    '商品 99',
  ])
    await team.say(`/slo set ${slo}`)
  const { text } = (await team.say('/slo export openslo')).answer

  expect((await imported({ 'slos.yaml': text })).slos).toEqual(await saved(team))
  expect((await upload(team, 'import this', { 'slos.yaml': text })).answer).toMatchObject({ added: 0, known: 5 })
})

test.each([
  [[openSlo('orders-availability', 'Availability', 'orders')], ['orders-availability orders 0.999 30']],
  [
    [openSlo('slo-a', 'Uptime', 'orders'), openSlo('slo-b', 'Uptime', 'search')],
    ['slo-a orders 0.999 30', 'slo-b search 0.999 30'],
  ],
])("a display name that doesn't tell SLOs apart gives way to the id", async (documents, slos) => {
  expect((await imported({ 'slos.yaml': documents.join('\n---\n') })).slos).toEqual(slos)
})

test("an SLO that was saved by its display name is still that file's, and no other service's", async () => {
  const team = await openTeam()
  await team.say('/slo set Availability 99')
  for (const service of ['orders', 'search'])
    await imported({ 'slos.yaml': openSlo(`${service}-availability`, 'Availability', service) }, 'import', team)

  expect(await saved(team)).toEqual(['Availability orders 0.999 30', 'search-availability search 0.999 30'])
})

test.each(['/slo import window=28d', '/slo import 4w', 'import this with a 28-day window'])(
  '"%s" sets the window',
  async (say) => {
    const { preview, slos } = await imported({ 'a.yaml': SLOTH, 'b.yaml': pyrra({}, 'calls') }, say)

    expect(slos).toEqual(['api-errors - 0.99 28', 'orders-availability orders 0.999 28'])
    expect(preview).toContain('The file has another window for api-errors')
  },
)

test.each(['import this. I will check it in 3 days', 'import our SLOs for the next 6 months'])(
  '"%s" sets no window',
  async (say) => {
    expect((await imported({ 'slos.yaml': pyrra({}, 'calls') }, say)).slos).toEqual(['api-errors - 0.99 14'])
  },
)

test.each([
  ['/slo import zone=Berlin', 'no option “zone”'],
  ['/slo import window=28d', 'only for a file of SLOs'],
])('"%s" is refused for incidents, and not ignored', async (say, why) => {
  const team = await openTeam()
  await team.say('/slo set orders 99.9')
  const { text } = await upload(team, say, { 'a.csv': 'service,start,end\norders,2027-05-03 10:00,2027-05-03 10:20' })

  expect(text).toContain(why)
})

test.each([
  ['service,target,window\norders,99.9%,28d\nsearch,0.99,', ['orders - 0.999 28', 'search - 0.99 30']],
  ['Service;SLO;Window (days)\norders;99,9;7', ['orders - 0.999 7']],
  ['| name | service | objective |\n|---|---|---|\n| cart | shop | 99 |', ['cart shop 0.99 30']],
  ['service,slo,target\na,uptime,99\nb,uptime,99', ['a-uptime a 0.99 30', 'b-uptime b 0.99 30']],
  ['service,sli,target\na,Uptime,99\nb,Latency p95,99', ['a-Uptime a 0.99 30', 'b-Latency p95 b 0.99 30']],
  ['Our SLOs,,\r\n,,\r\nname,service,target\r\ncart,shop,99', ['cart shop 0.99 30']],
  ['name,service,target\ncart,-,99', ['cart - 0.99 30']],
])('the table %j has SLOs', async (table, slos) => {
  expect((await imported({ 'slos.csv': table })).slos).toEqual(slos)
})

test("a table's other columns are named, and a bad target stops it", async () => {
  const team = await openTeam()
  const send = async (table: string) => (await upload(team, 'import this', { 'slos.csv': table })).text

  expect(await send('service,target,hours\norders,99.9,9-17')).toContain("I didn't read “hours”")
  expect(await send('service,target\norders,99.9\nsearch,soon')).toMatch(/^Line 3: I need a target/)
  expect(await send('service,target\norders,99.9\nsearch,2%')).toMatch(/^Line 3: I need a target/)
})

test.each([
  ['kustomization.yaml', 'kind: Kustomization\nresources:\n  - slos.yaml\n'],
  ['README.md', '# SLOs\n\nThese are the SLOs of our team.\n'],
])('%s beside an SLO file is left out by name', async (name, text) => {
  const { preview, slos } = await imported({ 'slos.yaml': SLOTH, [name]: text })

  expect(slos).toHaveLength(1)
  expect(preview).toContain(`I left out “${name}”`)
})

test('a target of 100% is left out with its reason', async () => {
  const { preview, slos } = await imported({ 'slos.yaml': sloth(['availability', 99.9], ['durability', 100]) })
  const alone = await upload(await openTeam(), 'import this', { 'slos.yaml': sloth(['durability', 100]) })

  expect(slos).toHaveLength(1)
  for (const text of [preview, alone.text]) expect(text).toMatch(/orders-durability, because .*100% leaves no error/)
})
