// Typed lines that people guess without reading the help get the answer they meant, or a question back.

import { expect, test } from 'vitest'
import { plainReply } from '../../../src/core/replies/plain-text.ts'
import type { Reply } from '../../../src/core/reply.ts'
import { asker, openBot } from '../../support/world.ts'

const bot = await openBot()
const typed = async (command: string): Promise<Reply> => (await bot.answer({ command }, asker())).reply

/** A line as the manual writes it, and guesses that mean the same. Without a command, a guess has that of the line. */
const GUESSES: Record<string, string[]> = {
  '/budget 99.95 28d': ['99.95 --days 28', '-t 99.95 -w 28d'],
  '/budget 99.9 22m': ['99.9 downtime_minutes=22', '99.9 00:22:00', '/calc error budget 99.9 22m'],
  '/budget 99.9 25% for 40m': [
    '99.9 25% errors for 40m',
    '99.9 40m 75% up',
    '99.9 40m availability=75%',
    '99.9 40m@25%',
    '99.9 40m*0.25',
    '99.9 a quarter of requests failed for 40m',
  ],
  '/budget 99.9 25% for 20m; 30m': ['99.9 20m at 25% 30m'],
  '/budget 99.9 30m': ['99.9 10m x3', '99.9 3 * 10 min'],
  '/budget target=99.9 attained=99.94': ['remaining target 99.9 actual 99.94'],
  '/budget 99.9 500 of 2M': ['99.9 500 of 2M, are we ok', '99.9 used up 500 of 2M'],
  '/budget rate 10x 30d': ['burn 10x 30d', 'burn rate=10 window=30d', '/calc burn rate 10x 30d'],
  '/availability 95 || 95': [
    'parallel 95 95',
    '95 95 parallel',
    'ha 95 95',
    '95 // 95',
    '95 with fallback 95',
    'any of 95 95',
    '/calc parallel 95 95',
  ],
  '/availability 99 > 98.5': ['serial 99 98.5', '99 x 98.5', '0.99*0.985', 'serial(99,98.5)'],
  '/availability api 99 > db 98.5': ['api=99 db=98.5'],
  '/availability 99.5 > 99 > 99.9': ['99.5 * 99 * 99.9', '99.5 × 99 × 99.9', '3 services 99.5 99 99.9'],
  '/availability 99.9 > (99 || 99)': ['serial(99.9, parallel(99, 99))', '99.9 + parallel 99 99'],
  '/availability 99.9 x5 need 5': ['99.9^5', 'chain 99.9 x5'],
  '/availability 280 of 10000': ['9720/10000'],
  '/availability mtbf=500h mttr=2h': ['mttr 2h mtbf 500h', '/calc mtbf 500h mttr 2h'],
  '/calc data-loss interval=6h rpo=1h': ['rpo 1h backup every 6h'],
  '/calc rto detect=5m restore=20m rto=30m': ['rto 30m detect 5m restore 20m', 'rto 5m restore 20m target 30m'],
  '/calc retries retries=2 layers=4': ['retries 2 layers 4', 'retries=2 layers=4'],
  '/calc quorum n=7': ['majority 7 nodes', 'raft 7'],
  '/calc drain 90k in=200/s out=500/s': ['drain 90k -500/s +200/s', 'drain 90k 500/s out 200/s'],
  '/calc connection-drain longest=20s grace=30s': [
    'connection-drain 30s grace 20s',
    'connection-drain 20s longest 30s',
  ],
  '/calc capacity load=6000rps each=400rps': ['capacity 6000rps load 400rps', 'capacity 400rps/pod 6000rps'],
  '/calc rto detect=5m rto=15m': ['rto 5m rto 15m'],
  '/calc nfrs 99.9% rto=5m window=12h': ['nfrs 99.9% over 12h, rto 5m'],
  '/calc majority 7 into 4 3': ['majority nodes=7 split=4,3', 'majority 4,3', 'majority split=4,3 nodes=7'],
  '/budget burn 99.9 2% errors 60% used': ['burn target=99.9 errors=2% left=40%'],
  '/budget target=99.9 used="20m left"': ['99.9 20m left', '99.9 remaining=20m'],
  '/budget 99.9 70% used': ['99.9 left=30%'],
  '/budget 99.9 1d 5m': ['99.9 24h 5m'],
  '/budget rate 6x for 3h': ['3h at 6x', '6x 3h', 'rate 6 3h', 'burn rate 6 over 3 hours'],
  '/availability dependencies target=99.9 count=8': ['deps 99.9 8'],
}

test.each(Object.entries(GUESSES))('guesses get the answer of %s', async (line, guesses) => {
  const { answer } = await typed(line)
  expect(answer?.type).not.toBe('refusal')
  for (const guess of guesses)
    expect((await typed(guess.startsWith('/') ? guess : `${line.split(' ')[0]} ${guess}`)).answer, guess).toEqual(
      answer,
    )
})

test.each([
  ['/budget 99.9 1999500/2000000', 'succeed or fail?'],
  ['/availability 700 of 1000', 'succeed or fail?'],
  ['/availability 9720 of 10000 failed', '2.8% succeeded'],
  ['/availability uptime 719h total 720h', '1 hour down'],
  ['/budget 99.9 1h at 50', '“50”'],
  ['/budget 99.9 01:22:00', 'a length or a time of day'],
  ['/calc 95% parallel 8 workers', 'times as fast'],
  ['/calc capacity 400rps 6000rps', 'Which one do you mean?'],
  ['/calc amdahl 16 10%', 'Which one do you mean?'],
  ['/calc backoff 10s 100ms', 'Which one do you mean?'],
  ['/calc backoff 10s, 100ms', 'Which one do you mean?'],
  ['/budget 99.9 so far 99.93', 'Which one do you mean?'],
  ['/availability repair 2h 500h', 'you mean?'],
  ['/calc who owns the 99.9 slo', "can't tell you who or why"],
  ['/calc rename the 99.9 slo', 'not sure I read that right'],
  ['/availability redundancy 99.99 99.5', 'Which one do you mean?'],
  ['/availability 99.9 vs 99.99', '99.99% allows'],
  ['/budget 99.9 vs 99.95', '99.95% allows'],
  ['/calc 43.2 * 3', 'plain arithmetic'],
  ['/calc 30*24*60', 'plain arithmetic'],
  ['/calc (43.2m - 12 minutes) / 2', 'plain arithmetic'],
  ['/calc 99.9 * 99.5', 'in series'],
  ['/availability compose 99.9 x 3', 'in parallel'],
  ['/calc 99.9 x3', 'in parallel'],
  ['/calc gossip 7', 'not sure I read that right'],
  ['/budget paged 99.9 for 10m', 'What share of requests failed?'],
  ['/budget 99.9 40m #25', 'I ignored “#25”'],
])('nothing is assumed in silence: %s', { tags: 'guessing' }, async (line, says) => {
  expect(plainReply(await typed(line))).toContain(says)
})

test.each([
  ['/budget burn 99.9 2% 1h', 'It lasted 1 hour', '/budget 99.9 2% for 1h'],
  ['/availability 99.9 45m', 'It was down 45 minutes', '/budget 99.9 45m'],
  ['/calc backoff 10s 100ms 3', 'Base 100ms, cap 10s', '/calc backoff 100ms 10s 3'],
  ['/calc 99.95 x 6', 'All 6 are needed', '/availability 99.95 x6 need 6'],
  ['/calc 6 * 99.95%', 'One is enough', '/availability 99.95 x6'],
  ['/calc 99.9 x 3', 'All 3 are needed', '/availability 99.9 x3 need 3'],
  ['/calc backoff 1m 30s', 'Base 30s, cap 1m', '/calc backoff 30s cap 1m'],
])('%s offers its other reading', async (line, label, meant) => {
  const offered = (await typed(line)).blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
  const press = offered.find((button) => button.label === label)?.token ?? ''
  expect((await bot.answer({ press, on: 'private' }, asker())).reply.answer).toEqual((await typed(meant)).answer)
})
