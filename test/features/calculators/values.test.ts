// Which option of a calculator gets which value of a sentence, and when the bot asks instead.

import { expect, test } from 'vitest'
import type { Subcommand } from '../../../src/core/command.ts'
import type { Context } from '../../../src/core/context.ts'
import { takeSpots } from '../../../src/core/grammar/spotted-values.ts'
import { calc } from '../../../src/features/calculators/command.ts'
import { checkUnusedNumbers } from '../../../src/sentences/guess/intents/subcommands.ts'

async function read(name: string, text: string) {
  const { options, call } = calc.subcommands[name as keyof typeof calc.subcommands] as Subcommand
  const { raw, quantities } = takeSpots(options, text, 'sentence')
  checkUnusedNumbers({ said: text, raw, over: quantities, options }, '')
  return {
    raw,
    reply: await call(raw, {
      asker: { now: Temporal.Instant.from('2026-11-22T09:00:00Z') },
      library: { concept: () => undefined },
      button: () => undefined,
    } as unknown as Context),
  }
}

test.each([
  ['retries', 'retries 6 layers 2', 'layers=2 retries=6'],
  ['retries', 'attempts=3 layers=4', 'attempts=3 layers=4'],
  ['backoff', '100ms cap 10s 6 retries', 'base=100ms cap=10s retries=6'],
  ['backoff', 'starts at 1s and triples', 'base=1s factor=3'],
  ['rto', 'timeline 2m detect 5m decide 35m restore', 'decide=5m detect=2m restore=35m'],
  ['connection-drain', 'drain 15s request 30s grace 5s delay', 'delay=5s grace=30s longest=15s'],
  ['drain', 'queue grows with 15/s in and 11/s out, 10k there', 'backlog=10k in=15/s out=11/s'],
  ['capacity', 'serve 260/s if a replica maxes at 70/s, no spares', 'each=70/s load=260/s spares=0'],
  ['breaker', '80/s through a breaker set to 20%', 'rate=80/s threshold=20%'],
  ['durability', '3 copies 2.2% 7h', 'afr=2.2% repair=7h replicas=3'],
  ['data-loss', 'twice daily backups', 'interval=12h'],
  ['littles-law', '6 builds a minute that take 9m', 'rate=6 builds a minute time=9m'],
  ['latency-slo', 'score 2s 3s 9s against our 8s objective', 'samples=2s 3s 9s threshold=8s'],
  ['incidents', 'under an hour with 50m 80m 25m?', 'list=50m;80m;25m'],
  ['majority', 'ten nodes, six on one side and four on the other', 'split=ten into six four'],
  ['nfrs', '99.99%, recovery in 2h, zero loss', 'availability=99.99% rpo=0s rto=2h'],
])('%s reads “%s”', async (name, text, values) => {
  const pairs = Object.entries((await read(name, text)).raw).map((pair) => pair.join('='))
  expect(pairs.sort().join(' ')).toBe(values)
})

test.each([
  ['drain', '18M records, read 50k/s, written 32k/s', 'the rate of arrival or the processing rate?'],
  ['amdahl', 'lock held 45% of the time, 4 threads', 'the serial share or the parallel share?'],
  ['backoff', 'would 10 retries from 100ms outlast a 60s failover', '“60s”'],
  ['transfer', 'will 700 GB fit in a 2h window at 1 Gbps', '“2h”'],
  ['retries', 'mobile retries 3 times, api retries 3 times', '“3”'],
  ['retries', 'every service in the chain retries 3 times', 'How many layers'],
  ['rto', 'five minutes to find out, ten to agree', '“ten”'],
  ['fan-out', 'are 63% slow with 100 calls at p99', '“63%”'],
  ['incidents', 'mttr 18m 42m 3h 7m', '“3h 7m”'],
  ['quorum', 'r=2 w=2, is that consistent', 'How many copies are there?'],
  ['majority', '8 voters, 4 in each room', 'how are they split?'],
  ['majority', 'our 7 node cluster split in two', 'how are they split?'],
])('%s asks about “%s”', async (name, text, question) => {
  await expect(read(name, text)).rejects.toThrow(question)
})

test('two timelines on one line are two incidents', async () => {
  const { reply } = await read('incidents', 'detected 22:40 resolved 23:15; detected 06:05 resolved 06:30')
  expect(JSON.stringify(reply.blocks[0])).toContain('2 incidents')
})
