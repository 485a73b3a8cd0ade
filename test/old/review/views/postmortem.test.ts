// The postmortem in the team's own words.

import { expect, test } from 'vitest'
import { openChat } from '../../../support/channel.ts'

async function postmortemAfter(...commands: readonly string[]): Promise<string> {
  const chat = openChat()
  await chat.say('/slo set api 99.9 30d')
  for (const command of commands) expect((await chat.say(`/slo ${command}`)).answer.type, command).not.toBe('refusal')
  return String((await chat.say('/slo postmortem')).answer.markdown)
}

test('has the phases, the severity, tickets and what was ruled out', async () => {
  const markdown = await postmortemAfter(
    'log api phases: 2026-11-16 19:02-23:20; 23:20-00:16 50%; 01:00-01:10',
    'edit severity="sev 1" lead=Mia',
    'note ruled out: a DDoS',
    'note guess: the new cache',
    'note cause: the certificate expired',
    'note action: monitor certificates',
    'line line="action 1" ticket=OPS-412',
  )
  expect(markdown).toMatchInlineSnapshot(`
    "# Postmortem: api was fully or partly down for 5 hours 24 minutes (the certificate expired)

    16 November 2026 · #1 on api · Severity: SEV1 · Lead: Mia · Berlin time

    ## Summary

    On 16 November 2026, api was down from 19:02 to 23:20 Berlin time (4 hours 18 minutes). Then api was partly down (50%) from 23:20 to 17 Nov 00:16 (56 minutes). On 17 November 2026, api was down from 01:00 to 01:10 (10 minutes). It took 685% of the error budget. Cause: the certificate expired. 1 action is open.

    ## Impact

    - Duration: 5 hours 24 minutes, in 3 phases.
    - SLO: 99.9% over 30 days. This took 685% of the budget (296 of 43.2 minutes), with each minute weighted by its share.
    - Error budget: 43.2 minutes left before, over budget by 252.8 minutes after.

    | From | To | Length | Affected |
    | --- | --- | --- | --- |
    | 16 Nov 19:02 | 16 Nov 23:20 | 4 hours 18 minutes | 100% |
    | 16 Nov 23:20 | 17 Nov 00:16 | 56 minutes | 50% |
    | 17 Nov 01:00 | 17 Nov 01:10 | 10 minutes | 100% |

    ## Detection

    - The SRE Workbook's burn rate alerts would have paged after 52 seconds.

    ## Causes

    **Root cause:** the certificate expired

    ## What was suspected

    - Ruled out: a DDoS
    - Guess: the new cache

    ## Timeline (Berlin time)

    - 16 Nov 19:02: api went down
    - 16 Nov 23:20: the impact changed to 50%
    - 17 Nov 00:16: api was back for a while
    - 17 Nov 01:00: api went down again
    - 17 Nov 01:10: api was back

    ## Actions

    | No. | Action | Owner | Due | Status | Ticket |
    | --- | --- | --- | --- | --- | --- |
    | 1 | monitor certificates |  |  | Open | OPS-412 |

    ## For customers

    On 16 November 2026, api was unavailable from 19:02 to 23:20 Berlin time (4 hours 18 minutes). Then some requests to api (50%) failed from 23:20 to 17 Nov 00:16 (56 minutes). On 17 November 2026, api was unavailable from 01:00 to 01:10 (10 minutes). Service has been restored. We're sorry for the disruption.

    ## Loose ends

    - Not recorded yet: when it was detected, the fix and lessons.
    - Action 1 has no owner.
    - Action 1 has no due day."
  `)
})

test('tells each event once', async () => {
  const markdown = await postmortemAfter(
    'log api 14:02-14:49',
    'note timeline: 14:31 rolled back the deploy',
    'note fix: Rolled back the deploy.',
    'note timeline: 14:20 restarted the pods',
    'note timeline: 14:20 Restarted the pods!',
    'note timeline: 14:25 restarted the pods',
    'note guess: ddos',
    'note ruled out: DDoS',
  )
  const body = markdown.slice(markdown.indexOf('## Impact'))
  expect(body.match(/ddos/gi)).toHaveLength(1)
  expect(body.match(/rolled back.*/gi)).toEqual(['Rolled back the deploy. (14:31)'])
  expect(body.match(/.*restarted.*/gi)).toEqual(['- 14:20: restarted the pods', '- 14:25: restarted the pods'])
})

test.each(['14:02', '14:02:20'])('says nothing of no time passing: a page at %s', async (time) => {
  const markdown = await postmortemAfter('log api 14:02-14:49', `note timeline: ${time} we got paged`)
  expect(markdown).toContain('Detected at 14:02')
  expect(markdown).not.toMatch(/\b0 (?:minutes|seconds)|after it started/)
})
