// A question that names another service isn't answered from the thread's incident.

import { expect, test } from 'vitest'
import { openTeam } from '../support/team.ts'

const THREAD = { thread: 't' }

test.for(['what incidents did checkout have?', '/slo review 1'])(
  'after “%s”',
  { tags: 'guessing' },
  async (first) => {
    const team = await openTeam()
    for (const name of ['checkout', 'api']) await team.say(`/slo set ${name} 99.9 30d`)
    await team.say('/slo log checkout 2027-05-04 10:00-10:26')
    async function followUp(question: string): Promise<string> {
      await team.say(first, THREAD)
      return (await team.say(question, THREAD)).text
    }

    expect(await followUp('how is api doing?')).toContain('nothing spent')
    expect(await followUp('how is billing doing?')).toContain('no SLO called “billing”')
    expect(await followUp('how is checkout doing?')).toContain('26 spent')
  },
)
