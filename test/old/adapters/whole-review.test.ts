// One review through the real SDKs: from an alert, by way of Add to review, to a postmortem that arrives as a file.

import { expect, test } from 'vitest'
import type { Seen } from '../../adapters/contract.ts'
import { components, type Json } from '../../adapters/discord/check.ts'
import { textOf } from '../../adapters/discord/seen.ts'
import { ADA, THREAD } from '../../adapters/discord/world.ts'
import { escaped } from '../../adapters/slack/payloads.ts'
import type { Handle } from '../../adapters/slack/seen.ts'
import { BOT_TOKEN, type Fields } from '../../adapters/slack/web-api.ts'
import * as people from '../../adapters/discord/people.ts'
import { after, running } from '../../adapters/discord/run-bot.ts'
import { mentioned, run } from '../../adapters/slack/run-bot.ts'

/** A thread. Each action resolves to what everybody there sees of it. */
interface Thread extends AsyncDisposable {
  say(text: string): Promise<string>
  /** Uses an item of the menu of a message that was sent at this time, and submits its form as it's filled in. */
  menu(item: 'Log as incident' | 'Add to review', text: string, sent: number): Promise<string>
  /** The text of the last file that the bot sent. */
  file(): Promise<string>
}

const YESTERDAY = Temporal.Now.plainDateISO('UTC').subtract({ days: 1 })
const at = (time: string): number => Date.parse(`${YESTERDAY}T${time}Z`)

async function onSlack(): Promise<Thread> {
  const slack = await run('socket')
  const stamp = (ms: number): string => `${ms / 1000}.000000`
  const thread_ts = stamp(at('14:02'))
  const shown = (seen: readonly Seen[]): string =>
    seen.flatMap(({ to, thread, text }) => (to === 'place' && thread === thread_ts ? text : [])).join('\n')
  return {
    say: (text) =>
      slack.event('app-mention', { text: mentioned(text), channel: slack.slack.api.channel, thread_ts }).then(shown),
    async menu(item, text, sent) {
      const [form] = (await slack.explain('', {
        callback_id: item === 'Add to review' ? 'add_to_review' : 'log_incident',
        message_ts: stamp(sent),
        message: {
          user: slack.slack.api.people.ada,
          text: escaped(text),
          thread_ts: stamp(sent) === thread_ts ? undefined : thread_ts,
        },
      })) as [Seen]
      const values = (form.handle as Handle).blocks.flatMap(({ block_id, element }) =>
        element
          ? [
              [
                block_id,
                (element as Fields).initial_value ?? ((element as Fields).initial_option as Fields)?.value ?? '',
              ],
            ]
          : [],
      )
      return shown(await slack.fill(form, Object.fromEntries(values)))
    },
    async file() {
      const files = slack.slack.calls('files.completeUploadExternal').at(-1)?.answer.files as [{ url_private: string }]
      return (await fetch(files[0].url_private, { headers: { authorization: `Bearer ${BOT_TOKEN}` } })).text()
    },
    async [Symbol.asyncDispose]() {
      await slack.stop()
      expect(slack.problems).toEqual([])
    },
  }
}

const heldBy = ({ value, options = [] }: Json) => value ?? (options as Json[]).find((each) => each.default)?.value ?? ''

const DISCORD_EPOCH = Date.UTC(2015, 0)

async function onDiscord(): Promise<Thread> {
  const program = await running()
  const { effects } = program.discord
  const shown = async (event: string, data: Json): Promise<string> =>
    (await after(program, event, data))
      .flatMap((each) => (!each.ephemeral && each.channelId === THREAD ? textOf(each.data) : []))
      .join('\n')
  const { channel, channel_id } = people.command('/slo show', ADA, THREAD)
  return {
    say: (text) => shown('MESSAGE_CREATE', people.mention(text, ADA, THREAD)),
    async menu(name, text, sent) {
      const asked = people.explain(text)
      const data = asked.data as { resolved: { messages: Record<string, Json> } }
      // The id of a message holds its time.
      const id = String(BigInt(sent - DISCORD_EPOCH) << 22n)
      const resolved = { messages: { [id]: { ...Object.values(data.resolved.messages)[0], id, channel_id } } }
      await shown('INTERACTION_CREATE', {
        ...asked,
        channel,
        channel_id,
        data: { ...data, name, target_id: id, resolved },
      })
      const { form } = effects.at(-1) as { form: Json }
      const values = components(form.components).flatMap(({ component }) =>
        component ? [[(component as Json).custom_id, heldBy(component as Json)]] : [],
      )
      return shown('INTERACTION_CREATE', {
        ...people.fill(form, Object.fromEntries(values), undefined),
        channel,
        channel_id,
      })
    },
    file: async () => String(effects.flatMap((each) => ('message' in each ? each.message.uploads : [])).at(-1)?.data),
    [Symbol.asyncDispose]: program[Symbol.asyncDispose],
  }
}

test.each([
  ['Slack', onSlack],
  ['Discord', onDiscord],
])('a review on %s', async (_, open) => {
  await using thread = await open()
  const { say, menu } = thread
  await say('/nines zone UTC')
  await say('/slo set checkout 99.9 30d')

  expect(await menu('Log as incident', '[FIRING:1] HighErrorRate checkout', at('14:02'))).toContain('Logged #1')
  expect(await menu('Log as incident', '[RESOLVED] HighErrorRate checkout', at('14:49'))).toContain('47 minutes')
  expect(await menu('Add to review', 'rolling back the release', at('14:30'))).toContain('14:30')
  expect(await menu('Add to review', 'root cause: two primaries took writes', at('15:10'))).toContain(
    'Cause: two primaries took writes',
  )
  expect(await say('what is a split brain?')).toMatch(/split.brain/i)
  expect(await say('what did that cost us?')).toMatch(/over budget by 4 minutes/i)
  expect(await say('action item: add fencing, db team, by Friday')).toContain('Action 1: add fencing (db team')
  expect(await say('it actually ended at 14:55')).toContain('53 minutes')
  await say('write the postmortem')

  const postmortem = await thread.file()
  for (const part of [
    /53 minutes/,
    /14:30.*@\w+: rolling back the release.*https:/,
    /two primaries took writes/i,
    /add fencing/i,
  ])
    expect(postmortem).toMatch(part)
})
