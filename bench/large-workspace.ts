// How long answers take in a very large Slack workspace, at Slack's rate limits: after a start, later, and after an idle hour.

import { setTimeout as pause } from 'node:timers/promises'
import { commandIn, GENERAL, mentionIn, startLargeSlack } from './large-slack.ts'
import { median, type Row, table } from './rows.ts'
import { createSender } from './signed.ts'
import { startBot } from './soak-bot.ts'

const MENTIONS = 25
const MINUTE_MS = 60_000
const HOME = 'C101'
/** All but the last two need another channel's SLO, so Nines has to know who reads along. */
const QUESTIONS = [
  'can we deploy checkout?',
  'how much budget does checkout have left?',
  'search was down for 2 minutes yesterday',
  'what is a quorum?',
  'how much downtime does 99.95% allow in 30 days?',
]

const delayOf = (method: string): number => (method.endsWith('.list') ? 300 : 100)
const secondsText = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

/** Resolves to undefined if nothing is found in time. */
async function until<T>(find: () => T | undefined | false, ms: number): Promise<T | undefined> {
  const deadline = performance.now() + ms
  while (!find() && performance.now() < deadline) await pause(50)
  return find() || undefined
}

async function openWorkspace() {
  const slack = await startLargeSlack(delayOf)
  const bot = await startBot({ apis: { slack: slack.apiUrl }, onProblem: console.error })
  let skipped = 0
  const now = (): number => Date.now() + skipped
  const sender = createSender(now)

  async function mention(place: string, words: string) {
    const [began, ts] = [performance.now(), (now() / 1000).toFixed(6)]
    await sender.send(bot.port, mentionIn(place, ts, words), 'application/json')
    const answer = await until(
      () =>
        slack.calls.find(
          ({ method, fields, at }) => at > began && method.startsWith('chat.post') && fields.channel === place,
        ),
      20_000,
    )
    const isInThread = answer?.method === 'chat.postMessage' && answer.fields.thread_ts === ts
    return { ms: (answer?.at ?? Infinity) - began, isInThread }
  }

  /** Resolves to the milliseconds until its reply, which comes by the response URL if it's late. */
  async function command(line: string): Promise<number> {
    const began = performance.now()
    if ((await sender.send(bot.port, commandIn(HOME, line, slack.apiUrl))) !== '') return performance.now() - began
    const late = await until(() => slack.calls.find(({ method, at }) => method === 'respond' && at > began), 20_000)
    return (late?.at ?? Infinity) - began
  }

  return {
    slack,
    mention,
    command,
    async skipAhead(ms: number): Promise<void> {
      await bot.skipAhead(ms)
      skipped += ms
      slack.resetLimits()
    },
    async close(): Promise<void> {
      sender.close()
      await bot.stop().finally(slack.close)
    },
  }
}

type Workspace = Awaited<ReturnType<typeof openWorkspace>>

/** One mention a second, each in another channel. */
async function burst(when: string, firstChannel: number, { slack, mention }: Workspace): Promise<Row> {
  const before = slack.calls.length
  const asking = Array.from({ length: MENTIONS }, async (_, nth) => {
    await pause(nth * 1000)
    // The questions shift, so that each meets channels of several sizes.
    return mention(`C${firstChannel + nth}`, QUESTIONS[(nth + Math.floor(nth / 5)) % QUESTIONS.length] ?? '')
  })
  const answers = await Promise.all(asking)
  const times = answers.map(({ ms }) => ms)
  const calls = slack.calls.slice(before)
  const counts = ['conversations.info', 'conversations.members', 'users.info'].map(
    (name) => `${calls.filter(({ method }) => method === name).length} ${name}`,
  )
  const inThread = answers.filter(({ isInThread }) => isInThread).length
  return {
    what: `${MENTIONS} mentions ${when}`,
    ours: `${inThread} in the thread, median ${secondsText(median(times))}, slowest ${secondsText(Math.max(...times))}`,
    note: counts.join(', '),
  }
}

export async function benchLargeWorkspace(): Promise<readonly Row[]> {
  const workspace = await openWorkspace()
  const { slack, command, mention, skipAhead } = workspace
  const setup = async (when: string): Promise<Row> => ({
    what: `/nines setup ${when}`,
    ours: secondsText(await command('/nines setup')),
  })
  const rows: Row[] = []
  try {
    for (const name of ['checkout', 'search']) await command(`/slo set ${name} 99.9 30d`)
    rows.push(await burst('while the people are being listed', 1, workspace), await setup('at first'))
    await until(() => slack.hasListed('users.list') && slack.hasListed('conversations.list'), 3 * MINUTE_MS)
    await skipAhead(MINUTE_MS)
    rows.push(await burst('afterwards', 31, workspace), await setup('with its list of channels'))
    await skipAhead(60 * MINUTE_MS)
    rows.push(await burst('after an idle hour', 61, workspace), await setup('after an idle hour'))
    slack.resetLimits()
    const { ms, isInThread } = await mention(GENERAL, 'can we deploy checkout?')
    rows.push({
      what: 'a mention in a channel of 24,500',
      ours: `${secondsText(ms)}${isInThread ? '' : ', not in the thread'}`,
    })
  } finally {
    await workspace.close()
  }
  console.log(table(rows))
  return rows
}
