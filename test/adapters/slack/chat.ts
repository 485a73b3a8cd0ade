// A chat on the local Slack, through Bolt over HTTP.

import { onTestFinished } from 'vitest'
import { createSlackAdapter } from '../../../adapters/slack/app.ts'
import type { Parts } from '../../../src/cli/parts.ts'
import { MESSAGE_MENU } from '../../../src/core/platform/message-menu.ts'
import { type Chat, startBot, tokenOf } from '../../support/chat.ts'
import type { Seen } from '../contract.ts'
import { byHttp, SIGNING_SECRET } from './deliver.ts'
import { escaped, payload, stamp } from './payloads.ts'
import { type Handle, see } from './seen.ts'
import { type Origin, type Slack, startSlack } from './server.ts'
import { BOT, BOT_TOKEN, type Fields } from './web-api.ts'

export interface SlackChat extends Chat {
  readonly slack: Slack
  readonly parts: Parts
  /** `event` and `envelope` replace fields of the recorded payload. */
  mention(text: string, event?: Fields, envelope?: Fields): Promise<Seen[]>
  openHome(): Promise<Seen[]>
}

export async function chatOnSlack(env: NodeJS.ProcessEnv = {}): Promise<SlackChat> {
  const slack = await startSlack()
  onTestFinished(slack.close)
  const { people, channel, trigger } = slack.api
  const mode = { kind: 'http', signingSecret: SIGNING_SECRET } as const
  const config = { apiUrl: slack.apiUrl, botToken: BOT_TOKEN, mode }
  const { adapter, parts } = await startBot('slack', { NINES_DOCS_WORKSPACES: 'T0001', ...env }, (options) =>
    createSlackAdapter({ ...options, config, host: '127.0.0.1', port: 0 }),
  )
  const delivery = byHttp(adapter.port)
  const thread = stamp()
  const privately: Origin = { person: people.ada, channel, ephemeral: true }

  let shown = 0
  async function news(): Promise<Seen[]> {
    await adapter.idle()
    const sent = slack.sent.slice(shown)
    shown += sent.length
    return sent.flatMap((each) => see(each, people.ada))
  }

  /** Slack shows what an acknowledgement carries too. */
  async function request(kind: 'command' | 'interaction', origin: Origin, name: string, fields: Fields) {
    const means = { trigger_id: await trigger(origin.person, origin.view), response_url: slack.responseUrl(origin) }
    slack.sent.push({ via: 'ack', origin, body: await delivery[kind](payload(name, { ...means, ...fields })) })
    return news()
  }

  async function notify(name: string, event: Fields, envelope?: Fields) {
    await delivery.event(
      payload(name, { event_id: `Ev${stamp()}`, ...envelope, event: { user: people.ada, ...event } }),
    )
    return news()
  }

  return {
    slack,
    parts,
    command(path, ...values) {
      const [command, ...words] = path.split(' ')
      const text = escaped([...words, ...values].join(' '))
      return request('command', privately, 'slash-command', {
        command,
        text,
        user_id: people.ada,
        channel_id: channel,
      })
    },
    mention(words, event, envelope) {
      const message = { text: `<@${BOT}> ${escaped(words)}`, channel, ts: stamp(), thread_ts: thread }
      return notify('app-mention', { ...message, ...event }, envelope)
    },
    press(on, label, who = 'ada') {
      const { origin, ts, blocks } = on.handle as Handle
      const value = tokenOf(on, label)
      const elements = blocks.flatMap((block) => (block.elements ?? []) as Fields[])
      const chosen = { ...elements.find(({ type }) => type === 'static_select'), selected_option: { value } }
      const name = origin.ephemeral ? 'block-actions-ephemeral' : 'block-actions-public'
      return request('interaction', { ...origin, ts, person: people[who] }, name, {
        user: { id: people[who], username: who, name: who },
        channel: { id: channel },
        container: { channel_id: channel, message_ts: ts, thread_ts: origin.thread },
        message: origin.ephemeral ? undefined : { ts, thread_ts: origin.thread, blocks },
        actions: [
          { ...(elements.find((each) => each.value === value) ?? chosen), block_id: 'row', action_ts: stamp() },
        ],
      })
    },
    fill(form, typed) {
      const { origin, view } = form.handle as Handle
      const values: Record<string, unknown> = { zone: undefined }
      for (const [name, value] of Object.entries(typed)) values[name] = { value: { type: 'plain_text_input', value } }
      const fields = { user: { id: people.ada }, view: { ...view, id: origin.view, state: { values } } }
      return request('interaction', origin, 'view-submission', fields)
    },
    menu: (item, text) =>
      request('interaction', privately, 'message-shortcut', {
        callback_id: MESSAGE_MENU.find(({ name }) => name === item)?.id,
        user: { id: people.ada },
        channel: { id: channel },
        message: { text: escaped(text) },
      }),
    openHome: () => notify('app-home-opened', { channel: slack.api.direct }),
    tick: (now) => parts.tick(now).then(news),
  }
}
