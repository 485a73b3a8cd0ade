// The same team on Slack, Discord or the console, with a scripted model and a clock that stands still.

import { PassThrough, Readable } from 'node:stream'
import { json } from 'node:stream/consumers'
import { vi } from 'vitest'
import { answerJsonLines } from '../../../../adapters/console/json-lines.ts'
import { createOutbox } from '../../../../adapters/console/send.ts'
import { readEnvironment } from '../../../../src/cli/config.ts'
import { type BlockOf, buttonsIn, formOf } from '../../../../src/core/reply.ts'
import { open } from '../../../../src/cli/open.ts'
import type { Reply } from '../../../../src/core/reply.ts'
import type { Seen } from '../../../adapters/contract.ts'
import { serveModel } from '../../../support/model-server.ts'
import { emptyStore } from '../../../support/world.ts'
import type { PLATFORMS, Workspace } from '../../../adapters/channels.ts'
import { openWatchedTeam } from '../../../adapters/watched-team.ts'

export interface Door extends AsyncDisposable, Pick<Workspace, 'say' | 'ask' | 'command' | 'pick' | 'press' | 'fill'> {
  readonly model: Awaited<ReturnType<typeof serveModel>>
  /** Sets the clock to a time in 2027, such as "05-03 14:30", and runs every job. */
  tickAt(time: string): Promise<Seen[]>
  /** Makes the channel 'new', with the bot in it. */
  addChannel(): Promise<void>
  /** The bot's last reply, before an adapter has rendered it. */
  lastReply(): Reply
}

const START = '05-01 09:00'
const PAST_DAYS = 30
const instantOf = (time: string): Temporal.Instant => Temporal.Instant.from(`2027-${time}Z`)

export async function openPlatform(platform: (typeof PLATFORMS)[number]): Promise<Door> {
  const team = await openWatchedTeam(platform, PAST_DAYS)
  const clock = vi.spyOn(Temporal.Now, 'instant').mockReturnValue(instantOf(START))
  return {
    ...team,
    tickAt(time) {
      clock.mockReturnValue(instantOf(time))
      return team.tickAt(time)
    },
    async addChannel() {
      await team.create('leads')
      await team.source.join?.(team.id, team.ids.new)
    },
    lastReply: () => team.outcomes.at(-1)?.reply as Reply,
    async [Symbol.asyncDispose]() {
      await team[Symbol.asyncDispose]()
      team.model.close()
      vi.restoreAllMocks()
      vi.useRealTimers()
    },
  }
}

interface Where {
  readonly place?: string | undefined
  readonly thread?: string | undefined
}
type Printed = Where & {
  readonly ref?: string
  readonly reply: Reply
  readonly answer: Reply['answer']
  readonly text: string
}
type Handle = { readonly where: Where; readonly ref: string | undefined; readonly form: BlockOf<'form'> | undefined }

function seenOf({ reply, text, ref, place = 'team', thread }: Printed): Seen {
  const form = formOf(reply)
  const handle: Handle = { where: { place, thread }, ref, form }
  return { to: 'place', how: form ? 'form' : 'posted', text, buttons: reply.blocks.flatMap(buttonsIn), handle }
}

export async function openConsole(): Promise<Door> {
  const [model, outbox] = [await serveModel(), createOutbox()]
  const { poster } = outbox
  const env = { NINES_READ_THREADS: 'watch', NINES_READ_PAST_DAYS: `${PAST_DAYS}`, NINES_MODEL_CONTEXT: '32000' }
  const config = { ...readEnvironment({ ...model.env, ...env }), store: emptyStore() }
  const { bot, parts } = await open(config, { poster, cards: { poster, settleMs: 0 } })
  await parts.store()
  const messages = new Map<string, Where & { text: string; sent: number }>()
  const posted: Printed[] = []
  let now = instantOf(START)
  let last: Reply
  let ids = 0

  async function send(line: object, { place = 'team', thread }: Where = {}, answer = bot.answer): Promise<Seen[]> {
    const whole = {
      now,
      direct: false,
      person: 'ada',
      name: 'ada',
      zone: 'UTC',
      place: place.replace('incident', 'outages'),
      thread,
      ...line,
    }
    const output = new PassThrough()
    const printing = json(output)
    const input = Readable.from([JSON.stringify(whole)])
    await answerJsonLines({ ...bot, answer }, input, output, { outbox, tick: parts.tick })
    output.end()
    const printed = (await printing) as Printed & { posts?: Printed[]; edits?: Printed[]; error?: Error }
    const { reply, posts = [], edits = [], error } = printed
    if (error) throw new Error(error.message)
    if (reply) last = { ...reply, answer: printed.answer }
    posted.push(...posts)
    // An edit doesn't say where its message is.
    const edited = edits.map((edit) => ({ ...posted.find(({ ref }) => ref === edit.ref), ...edit }))
    return [...(reply ? [{ ...printed, place, thread }] : []), ...posts, ...edited].map(seenOf)
  }

  return {
    model,
    addChannel: async () => {},
    lastReply: () => last,
    tickAt(time) {
      now = instantOf(time)
      return send({ tick: true })
    },
    async say(place, text, thread) {
      const id = `m${ids++}`
      messages.set(id, { place, thread: thread ?? id, text, sent: now.epochMilliseconds })
      await send({ overhear: text, person: 'bob', name: 'bob' }, { place, thread })
      return id
    },
    ask: (place, say, thread = `m${ids++}`) => send({ say }, { place, thread }),
    command: (say) => send({ say }),
    // The console has no menus, so the item's input takes the place of a line's.
    pick(item, id) {
      const { text = '', sent = 0, ...where } = messages.get(id) ?? {}
      const input = item.input({ text, whole: text, sent, author: undefined, link: undefined })
      return send({ say: '' }, where, (_, asker) => bot.answer(input, asker))
    },
    press(on, label) {
      const { buttons, handle } = on as Seen
      return send({ press: buttons.find((each) => each.label === label)?.token }, (handle as Handle).where)
    },
    fill(on, changes) {
      const { where, form } = (on as Seen).handle as Handle
      const values = Object.fromEntries(form?.fields.map(({ name, value = '' }) => [name, value]) ?? [])
      return send({ fill: { token: form?.submit, values: { ...values, ...changes } } }, where)
    },
    async [Symbol.asyncDispose]() {
      model.close()
      await parts.close()
    },
  }
}
