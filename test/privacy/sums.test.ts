// A sum that takes a figure from another channel's SLO isn't shown to another company, and nor is what follows from it.

import { expect, test } from 'vitest'
import { openTeam, type Who } from '../support/team.ts'

const CONNECT: Who = { place: 'connect', thread: 'sums', hasOutsiders: async () => true }

const UNNAMED = ['2% errors, when do we run out?', 'which burn rate alerts should we set?', '/budget alerts']
const LINES = ['/availability payroll > db 99.9', '/budget burn payroll 2%', '/budget alerts payroll', '/slo payroll']

test.each(LINES.flatMap((line) => [[line, true] as const, [line, false] as const]))(
  '%s goes to its asker alone (the channel has an SLO: %s)',
  async (line, hasOwn) => {
    const team = await openTeam()
    await team.say('/slo set payroll 99.613 30d open')
    if (hasOwn) await team.say('/slo set portal 99.9 30d', CONNECT)
    const first = await team.send({ say: line }, CONNECT)
    expect(first).toMatchObject({ to: 'asker', text: expect.stringContaining('99.613') })
    if (!line.startsWith('/slo')) expect(first.buttons).toEqual([])

    for (const say of ['and at 3%?', 'what if db is 99.5?', 'how much downtime is that?', ...UNNAMED]) {
      const { to, text } = await team.send({ say }, CONNECT)
      if (to === 'place') expect(text, say).not.toMatch(/99\.[56]13|0\.387/)
    }
    expect((await team.send({ say: '/availability web 99.9 > db 99.9' }, CONNECT)).to).toBe('place')
  },
)
