// An outage's graph arrives through the real SDKs, by itself and with a postmortem.

import { describe, expect, test } from 'vitest'
import { ALWAYS_FAILING } from '../../adapters/failing-service.ts'
import { PLATFORMS, type Team } from '../../adapters/team.ts'

const pictures = async (team: Team): Promise<Buffer[]> =>
  (await team.uploads()).filter((data) => data.toString('latin1', 1, 4) === 'PNG')

describe.each(PLATFORMS)('on %s', (platform, open) => {
  test.each([
    ['say', 'show me a graph', 'peak of 20%'],
    ['command', platform === 'Discord' ? '/slo-more graph incident:1' : '/slo graph 1', 'peak of 20%'],
    ['say', '/slo postmortem 1', 'Postmortem for'],
  ] as const)('there is one picture with alt text, beside the text (%s %s)', async (how, asked, expected) => {
    await using team = await open(true, undefined, undefined, ALWAYS_FAILING)
    await team.say('/slo set checkout 99.9 3d')
    await team.say('/slo connect name:checkout errors:failed_total total:requests_total')
    await team.say('/slo log checkout yesterday 14:02-14:49 UTC')

    expect((await team[how](asked)).map(({ text }) => text).join()).toContain(expected)
    expect(await pictures(team)).toHaveLength(1)
    expect(JSON.stringify(team.payloads())).toMatch(/"(?:alt_txt|description)":"A graph of checkout[^"]*peak of 20%/)
  })
})
