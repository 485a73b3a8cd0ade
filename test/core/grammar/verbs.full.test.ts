import { DatabaseSync } from 'node:sqlite'
import { describe, expect, test } from 'vitest'
import { manifest } from '../../../adapters/slack/manifest.ts'
import { isAskable } from '../../../src/core/command.ts'
import { typedNames } from '../../../src/core/grammar/subcommand-names.ts'
import { commands } from '../../../src/features/index.ts'
import { openChat } from '../../support/channel.ts'
import { freshSqlite } from '../../support/stores.ts'
import { openBot, remembering } from '../../support/world.ts'

const SCENE = [
  '/slo set checkout 99.9 30d',
  '/slo log checkout yesterday 14:02-14:20',
  '/slo action Add a canary',
  '/slo policy Freeze below 25%',
  '/slo weekly mon 09:00',
  '/slo tracker https://github.com/acme/shop',
  '/quiz daily 09:00 Europe/Berlin weekdays',
].join(' || ')

const config = await freshSqlite()
const parts = remembering({ store: config })
await parts.store()
const bot = await openBot(parts)
let teams = 0

/** A channel with something of every kind, and a way to read all its rows but those of threads and buttons. */
async function withEveryKind() {
  const workspace = `team-${teams++}`
  const chat = openChat({ workspace, manager: true }, bot)
  await chat.say(`${SCENE} || ^/quiz`)
  function stored(): string {
    using database = new DatabaseSync(config.file, { timeout: 5000 })
    const tables = database
      .prepare("select t.name from sqlite_schema t, pragma_table_info(t.name) c where c.name = 'workspace'")
      .all()
      .filter(({ name }) => name !== 'threads' && name !== 'calls')
    return JSON.stringify(
      // A question back leaves a row that only its own thread sees.
      tables.map(({ name }) =>
        database
          .prepare(`select * from ${name} where workspace = ?`)
          .all(workspace)
          .filter(({ audience }) => audience !== 'thread'),
      ),
    )
  }
  return { ...chat, stored }
}

describe('help', () => {
  test.each(commands)(
    'on /$name and its subcommands is private, has examples and changes nothing',
    async (command) => {
      const team = await withEveryKind()
      const before = team.stored()
      for (const name of ['', ...typedNames(command)])
        for (const word of ['help', '--help', '-h', '?']) {
          const line = `/${command.name} ${name} ${word}`
          const { to, answer, text } = await team.send({ command: line })
          expect([line, to, answer]).toEqual([line, 'asker', { type: 'help' }])
          expect(text).toContain(`/${command.name}`)
          expect(text.match(/^- /gm)?.length).toBeLessThanOrEqual(8)
          if (name && name !== command.usual) expect(text).toContain(`${command.name} ${name}: `)
        }
      expect(team.stored()).toBe(before)
    },
  )

  test.each(commands.flatMap(({ usage = [] }) => usage))('shows %s, which works', async (line) => {
    const team = await withEveryKind()
    await team.agree('/concept add PDP = a page')
    if (line.includes(' answer ')) await team.say('/quiz now')
    if (line.includes(' end ')) await team.say('/slo log checkout since 16:50')
    expect((await team.agree(line)).answer.type).not.toBe('refusal')
  })

  test("is at the end of Slack's hints, and no verb becomes a command there", () => {
    const { slash_commands: all } = manifest(commands, '').features
    expect(all.map(({ usage_hint: hint }) => hint.split(' | ').at(-1))).toEqual(commands.map(() => 'help'))
  })

  test('can be had from a menu, in its notation', async () => {
    const chat = openChat({ notation: 'named' })
    const ask = async (command: string, form: string, raw: Record<string, string>) =>
      (await chat.send({ call: { command, form, raw } })).text
    expect(await ask('nines', 'help', {})).toContain('/nines help words:slo')
    expect(await ask('nines', 'help', { words: 'slo action' })).toContain('/slo line line:action 1 to:done')
    expect(await ask('concept', 'show', { term: 'help' })).toContain('/concept term:random')
  })

  test('has the prefix of renamed commands', async () => {
    const chat = openChat({}, await openBot({ prefix: 'sre-' }))
    expect((await chat.say('/sre-slo action help')).text).toContain('/sre-slo action done 1')
  })
})

describe('a verb', () => {
  test.each([
    ['/slo action done 1', /Closed #1, action 1/],
    ['/action 1 close', /Closed #1, action 1/],
    ['slo action #1 done 1', /Closed #1, action 1/],
    ['/slo action done 1 || /nines slo action reopen 1 || /slo action list', /1 open action/],
    ['/slo action add Write a runbook', /action 2: Write a runbook/],
    ['/slo action add a second canary', /action 2: add a second canary/],
    ['/slo action assign 1 to Mia', /action 1: Add a canary \(Mia/],
    ['/slo action due 1 Monday', /action 1.*due Mon 23 Nov/],
    ['/slo action due 1 30 Nov', /action 1.*due Mon 30 Nov/],
    ['/slo action link 1 OPS-412', /action 1.*OPS-412/],
    ['/slo action delete 1', /Dropped #1, action 1/],
    ['/slo action Delete 2 stale replicas', /action 2: Delete 2 stale replicas/],
    ['/slo action fix alerts', /action 2: fix alerts/],
    ['/slo log checkout 2h', /Logged #2/],
    ['/slo log checkout 7d', /Logged #2/],
    ['/slo action "done"', /action 2: done/],
    ['/slo incident declare checkout elevated 500s', /down since today 17:00.*“elevated 500s”/s],
    ['/slo incident new checkout "db is down"', /down since today 17:00.*“db is down”/s],
    ['/slo start checkout 16:50 || /incident resolve', /Ended #2.*10 minutes/],
    ['/incident note rolled back', /rolled back/],
    ['/incident edit 1 25m', /25 minutes.*It was 18 minutes/],
    ['/slo incident 1 details', /#1 on checkout.*18 minutes/],
    ['/slo incident 1 severity 2 || /slo incidents sev2', /#1/],
    ['/incident note bad deploy || ^/slo incident search deploy', /#1.*bad deploy/],
    ['/slo action assign 1 Mia || /slo action assigned to Mia', /Add a canary/],
    ['/slo history', /#1: 18 minutes/],
    ['/slo edit checkout 30%', /Corrected #1.*30% affected/],
    ['/slo set checkout target 99.5', /Changed: checkout is 99.5%/],
    ['/slo policy show', /^Your policy: Freeze below 25%/],
    ['/slo policy set Only fixes', /policy: Only fixes/],
    ['/slo policy Stop all deploys', /policy: Stop all deploys/],
    ['/slo policy "show"', /policy: show/],
    ['/slo policy text=help', /policy: help/],
    ['/slo policy off', /no policy of your own/],
    ['/slo policy remove || /slo undo', /Freeze below 25%/],
    ['/slo weekly remove || /slo weekly show', /I don't post/],
    ['/slo tracker set https://github.com/acme/web || /slo undo', /acme\/shop/],
    ['/slo set history 99 || /slo history', /432 minutes left.*99% over/],
    ['/slo set search 99 || /slo start search', /Logged #2 on search/],
    ['/slo set api 99 7d || /budget alerts api', /99% over 7 days/],
    ['/slo set api 99 7d || /budget api 10m', /90 minutes left/],
    ['/availability checkout with 5 dependencies', /99.98% for 99.9%/],
    ['/budget checkout 500 of 2M', /1,500.*leaves out the incidents/s],
    ['/incident declare sev1 checkout || /slo incidents sev1', /#2/],
    ['/concept status page', /^Status page/],
    ['/concept search cache', /^Cach/],
    ['/concept add PDP = product detail page || yes || /concept pdp', /PDP: product detail page/],
    ['/concept add list price = before discounts || yes || /concept list price', /before discounts/],
    ['/concept add PDP: a page || yes || /concept remove PDP', /removed PDP/],
    ['/quiz status', /09:00/],
    ['/quiz time 10:30', /10:30 Berlin time, weekdays/],
    ['/quiz kubernetes', /You can use.*practice/],
    ['/slo reprot', /Did you mean report/],
    ['/slo frobnicate', /\/slo help/],
    ['/slo how much is left?', /25 minutes left/],
  ])('does what it says: %s', { tags: 'guessing' }, async (lines, wanted) => {
    expect((await (await withEveryKind()).say(lines)).text).toMatch(wanted)
  })

  test.each([
    ['/slo action add 1 write runbook', /action 2: write runbook/],
    ['/slo action replace 2 disks', /action 2: replace 2 disks/],
    ['/slo incident 1 root cause expired cert', /cause 1: expired cert/],
    ['/slo incident assign 1 Mia', /Mia/],
    ['/slo incident 1 delete', /Removed/],
  ])('next to a number waits for a yes: %s', async (line, wanted) => {
    const team = await withEveryKind()
    const before = team.stored()
    await team.say(line)
    expect(team.stored()).toBe(before)
    expect((await team.agree(line)).text).toMatch(wanted)
    expect(team.stored()).not.toBe(before)
  })

  const VERBS =
    `list add done reopen assign due link remove start declare new end resolve close note edit cancel show set history undo
    search random status schedule time answer next stats score help`.split(/\s+/)
  /** All that a verb alone may change. */
  const WRITES = [
    ...['start', 'declare', 'new', 'reopen'].map((verb) => `/slo incident ${verb}`),
    ...['policy', 'weekly', 'tracker', 'reminders'].flatMap((name) => [`/slo ${name} remove`, `/slo ${name} cancel`]),
    ...['/slo remove', '/slo declare', '/slo reopen', '/slo edit reopen', '/slo weekly end', '/nines token new'],
  ]
  const STARTS = commands.flatMap(({ name, subcommands, groups = {} }) => {
    const typed = Object.entries(subcommands).flatMap(([each, subcommand]) => (isAskable(subcommand) ? each : []))
    // Any word is a reason to exclude.
    return ['', ...typed.filter((each) => each !== 'exclude'), ...Object.keys(groups)].map((each) =>
      `/${name} ${each}`.trim(),
    )
  })

  test.each([...STARTS, '/slo cause', '/slo todo'])('alone after %s is never stored', async (start) => {
    let team = await withEveryKind()
    let before = team.stored()
    for (const verb of VERBS) {
      await team.say(`^${start} ${verb}`)
      const after = team.stored()
      if (after === before) continue
      // The audit log has its own name for what was done.
      const count = (rows: string): number =>
        rows.replaceAll(`"act":"${verb}"`, '').split(new RegExp(`[" ]${verb}"[,}]`, 'i')).length
      expect.soft(WRITES).toContain(`${start} ${verb}`)
      expect.soft(count(after), verb).toBeLessThanOrEqual(count(before))
      team = await withEveryKind()
      before = team.stored()
    }
  })
})

test.each([
  ['/slo edit checkout 99.5', /checkout is 99.5%/],
  ['/slo edit checkout 99.5%', /checkout is 99.5%/],
  ['/slo cancel checkout', /Removed #1/],
  ['/slo incident remove 1', /Removed #1/],
  ['/slo incident start "the database is slow"', /Logged #2/],
  ['/slo checkout is down', /Logged #2/],
  ['/slo action escalate 1', /action 2: escalate 1/],
  ['/slo action remind owners', /action 2: remind owners/],
  ['/slo action sort by owner', /action 2: sort by owner/],
  ['/slo action export csv', /action 2: export csv/],
  ['/slo log checkout last 7d', /Logged #2 on checkout: 7 days/],
  ['/slo log for the past 24 hours', /Logged #2 on checkout: 1 day/],
  ['/slo incident log checkout 30d', /Logged #2 on checkout: 30 days/],
  ['/slo incident log checkout last 30d', /Logged #2 on checkout: 30 days/],
  ['/slo policy strict', /policy: strict/],
  ['/budget set api 99.5', /Saved: api/],
  ['/quiz 10:00', /10:00 Berlin time, weekdays/],
  ['/quiz dayly 08:15 UTC', /08:15 UTC/],
  ['/quiz until 1 Dec', /Paused/],
  ['/quiz delete', /stopped the daily question/],
  ['/quiz hide', /off the boards/],
])('%s changes nothing before its Yes', async (line, wanted) => {
  const team = await withEveryKind()
  const before = team.stored()
  const asked = await team.send({ command: line })

  expect(team.stored()).toBe(before)
  expect((await team.press(asked.tokenOf('Yes'))).text).toMatch(wanted)
  expect(team.stored()).not.toBe(before)
})

test.each(['search', 'find', 'history'])('an SLO called %s still narrows a list', async (name) => {
  const chat = openChat()
  await chat.say(`/slo set name=${name} target=99.9 window=30d || /slo log name=${name} when=yesterday 10:00-10:05`)
  await chat.say('/slo set checkout 99.9 30d || /slo log checkout yesterday 14:02-14:20')
  const named = await chat.say(`/slo incidents name=${name} period=30d`)

  expect(named.text).toContain('5 minutes')
  expect((await chat.say(`/slo incidents ${name} 30d`)).answer).toEqual(named.answer)
})

test.each(['checkout last 7d', 'past 48 hours', 'checkout last 2w'])('/slo log %s offers the list', async (rest) => {
  const team = await withEveryKind()
  const { tokenOf } = await team.say(`/slo log ${rest}`)
  expect((await team.send({ press: tokenOf('List the incidents'), on: 'private' })).text).toContain('#1')
})
