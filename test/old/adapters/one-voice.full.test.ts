// A language model answers in a team's thread of Slack or Discord, through the real SDKs.

import { afterAll, expect, test } from 'vitest'
import type { ModelConfig } from '../../../src/assistant/config.ts'
import { readEnvironment } from '../../../src/cli/config.ts'
import { TALK } from '../../../src/cli/demo-team.ts'
import { commands } from '../../../src/features.ts'
import { openModel } from '../../../src/old/llm/model.ts'
import type { Seen } from '../../adapters/contract.ts'
import { calls, serveModel, wrote } from '../../support/model-server.ts'
import { finds } from '../support/readings.ts'
import { remembering } from '../../support/world.ts'
import { PLATFORMS } from '../../adapters/team.ts'

const model = await serveModel()
afterAll(model.close)
const config = { ...(readEnvironment(model.env).model as ModelConfig), workspaces: ['slack:*', 'discord:*'] }
const withModel = await openModel({ config, commands, store: remembering().store })

const YESTERDAY = Temporal.Now.zonedDateTimeISO('UTC').subtract({ days: 1 })
const FOUND = finds({ outages: [`${YESTERDAY.toPlainDate()} 14:05-14:41 33%`] })
const textOf = (seen: readonly Seen[]): string => seen.map(({ text }) => text).join('\n')
const labelsOf = (seen: Seen | undefined): string[] => seen?.buttons.map(({ label }) => label) ?? []
const withButton = (seen: readonly Seen[], label: string) => seen.find((each) => labelsOf(each).includes(label))

test.each(PLATFORMS)('on %s: a summary, a cost, Change, Log with its lines, and the postmortem', async (_, open) => {
  await using team = await open(true, withModel)
  await team.command('/nines zone UTC')
  await team.command('/slo set name:payments target:99.9')
  await team.talk(
    TALK.map(({ time, text }) => ['colleague', text, { at: YESTERDAY.withPlainTime(time).epochMilliseconds }]),
  )

  model.reads(FOUND)
  model.says(calls('slo catch-up'), wrote('A push broke charges.'))
  expect(textOf(await team.say('tldr pls'))).toMatch(
    /^A push broke charges\.[\s#-]+A language model wrote this answer\.$/,
  )

  model.says(calls('slo measure what=cost'), wrote('It took 28% of the budget.\n\n31.2 minutes are left.'))
  const [cost] = await team.say('what did that cost us?')
  const [log = '', change] = labelsOf(cost)
  expect(cost?.text).toMatch(/^It took 28% of the budget\.\s+31\.2 minutes are left\.[\s#-]+A language model wrote/)
  expect([log, change]).toEqual([expect.stringMatching(/^Log .*14:05–14:41, 33\.3%$/), 'Change'])
  expect(JSON.stringify(await team.press(cost, 'Change'))).toContain('14:05-14:41 UTC 1 of 3')

  model.reads(finds({ lines: [{ kind: 'cause', text: 'A push cut the timeout for the bank', from: 'timeout' }] }))
  const logged = await team.press(cost, log)
  expect(textOf(logged)).toMatch(/Logged #1.*36 minutes.*33\.3%.*A push cut the timeout for the bank/s)
  expect(logged.flatMap(labelsOf)).toContain('Undo')
  const later = team.screen().filter(({ text }) => !text.startsWith('A push broke'))
  for (const label of [log, 'Keep all', 'Choose']) expect(withButton(later, label)).toBeUndefined()

  model.says(calls('slo write for=postmortem'), wrote('# Card declines\n\nThat used 12 minutes.'))
  const draft = await team.say('write the postmortem')
  expect(model.requests.at(-1)?.join()).toContain('cause 1: A push cut the timeout for the bank')
  expect(await team.file()).toContain('That used 12 minutes.')
  expect(draft.flatMap(labelsOf)).toContain('Publish')
  expect(textOf(team.screen())).toContain('It took 28% of the budget.')
})
