// A replica that logs incidents and adds lessons to the first one until it's killed. It prints each reply as a line of JSON.

import { readEnvironment } from '../../src/cli/config.ts'
import { open } from '../../src/cli/open.ts'
import { warmUp } from '../../src/cli/start-stop.ts'
import { INSIDER } from '../../src/core/asker.ts'
import { plainReply } from '../../src/core/replies/plain-text.ts'

export interface Written {
  /** The incident's note, or the lesson. */
  readonly words: string
  readonly reply: string
}

const life = Number(process.argv[2])
const now = Temporal.Instant.from('2027-05-06T17:00Z')
const asker = {
  ...INSIDER,
  workspace: 'acme',
  place: 'team',
  person: 'mia',
  name: 'Mia',
  direct: false,
  manager: false,
}
const { bot, library } = await open(readEnvironment())
// A server warms up too. On a busy machine, one command's first run would use up the other's time.
const FIRST = ['/slo set checkout 99.9 30d', '/slo log checkout 2026-11-20 14:02 for 1m', '/slo note lesson: test it']
await warmUp(FIRST, library, new AbortController().signal)

/** @param command it ends with the name of the option that takes the words */
async function write(command: string, words: string): Promise<void> {
  const { reply } = await bot.answer({ command: `${command}="${words}"` }, { ...asker, now, zone: async () => 'UTC' })
  console.log(JSON.stringify({ words, reply: plainReply(reply) } satisfies Written))
}

for (let nth = 1; ; nth++) {
  // Each life has a week of its own, so no incident is taken for another.
  const start = now.subtract({ hours: 24 * 7 * life, minutes: 5 * nth }).toString({ smallestUnit: 'minute' })
  await Promise.all([
    write(`/slo log name=checkout when="${start} for 1m" note`, `outage ${life}x${nth}`),
    write('/slo note incident=1 kind=lesson text', `lesson ${life}x${nth}`),
  ])
}
