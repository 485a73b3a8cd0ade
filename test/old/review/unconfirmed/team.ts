// A workspace with several channels and threads, for the tests of unconfirmed outages. checkout's budget is 43.2 minutes, in #shop.

import { onTestFinished } from 'vitest'
import { sloCall } from '../../../../src/core/call.ts'
import type { Input } from '../../../../src/core/input.ts'
import type { Poster, PostOutcome } from '../../../../src/core/platform/adapter.ts'
import type { Recent, ThreadMessage } from '../../../../src/core/platform/history.ts'
import { buttonsOf } from '../../../../src/core/replies/layout.ts'
import { plainReply } from '../../../../src/core/replies/plain-text.ts'
import type { Asker } from '../../../../src/core/asker.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { calls, openModelBot, type Script, serveModel, wrote } from '../../../support/model-server.ts'
import { type FoundOutage, finds } from '../../support/readings.ts'
import { direct, freshSqlite, rowsIn } from '../../../support/stores.ts'
import { asker, emptyStore, openBot, remembering } from '../../../support/world.ts'
import { said } from '../../thread-answers/thread.ts'

/** Test files share this module, so none of them may close it. */
export const model = await serveModel()

/** An hour's outage, which spends the budget. The animals are there to be searched for. */
export const HOUR = `14:02 Ana checkout is down since 14:00, 100% of requests are failing
  14:24 Mia root cause is the okapi push, it set the timeout to 300ms
  15:00 Raj checkout recovered at 15:00
  15:05 Raj I'll add a zebra alert by Monday`
export const ITS_PHASES = '14:00-15:00 100%'
export const GUEST: Partial<Asker> = { person: 'Gus', isRestricted: async (person = 'Gus') => person === 'Gus' }

export const ITS_LINES = finds({
  lines: [
    { kind: 'cause', from: 'okapi' },
    { kind: 'action', from: 'zebra' },
  ],
})

interface Message {
  readonly text: string
  readonly labels: string[]
  tokenOf(label: string): string
}

function tokenIn({ text, labels, tokenOf }: Message, start: string): string {
  const label = labels.find((each) => each.startsWith(start))
  if (!label) throw new Error(`No “${start}” among [${labels.join(' | ')}] under: ${text}`)
  return tokenOf(label)
}

/** A channel's id is its name, which also says whether it's private, or shared with another company. */
const factsOf = (name: string) => ({ name, isPrivate: name.includes('private'), isShared: name.includes('partner') })

export async function openTeam({ hasModel = true, isOpen = false, home = 'shop' } = {}) {
  model.reads()
  const config = process.env.MIGRATED_STORE ? emptyStore() : await freshSqlite()
  const posts: (Message & { type: string; place: string; thread: string | undefined })[] = []
  const failures: PostOutcome[] = []
  const poster: Poster = {
    edit: async (_, reference) => ({ outcome: 'posted', reference }),
    async post(_, place, reply, key, within) {
      const failure = failures.shift()
      if (failure) return failure
      const all = buttonsOf(reply)
      const tokenOf = (label: string) => all.find((each) => each.label === label)?.token ?? ''
      const labels = all.map(({ label }) => label)
      posts.push({ text: plainReply(reply), labels, tokenOf, type: reply.answer.type, place, thread: within?.thread })
      return { outcome: 'posted', reference: key }
    },
  }
  async function openReplica() {
    const parts = {
      ...remembering({ store: config, poster }),
      overhears: true,
      readsThreads: true,
      readsChannels: true,
    }
    onTestFinished(parts.close)
    const { bot } = await openModelBot({ ...model.env, NINES_MODEL_CONTEXT: '32000' }, {}, parts)
    return { parts, withModel: bot, plain: await openBot(parts) }
  }
  const first = await openReplica()
  const talks = new Map<string, { messages: ThreadMessage[]; missing?: NonNullable<Recent['missing']> }>()
  let { now } = FRIDAY

  function thread(lines = '', place = home, more: Partial<Asker> = {}) {
    const id = `T${talks.size}`
    const talk = talks.set(id, { messages: lines ? said(lines) : [] }).get(id) ?? { messages: [] }
    const read = async () => structuredClone(talk)
    const channelReader = {
      isTopLevel: false,
      describe: async (other = place) => factsOf(other),
      mayWriteIn: async (other: string) => !other.includes('locked'),
      readThread: async (other: string) => talks.get(other) ?? { messages: [] },
      read,
    }
    const who = (): Partial<Asker> => ({
      ...{ workspace: 'W1', place, now, thread: id, conversation: { id }, isRestricted: async (it) => it === 'Gus' },
      link: async () => `https://chat.example/${id}`,
      ...(!more.direct && !more.isPrivateThread && { channelReader }),
      ...(lines && { recent: read, history: read, parent: async () => talk.messages[0] }),
      ...more,
    })
    function through(bot: typeof first.plain, person: Partial<Asker> = {}) {
      const send = (input: Input) => openChat({ ...who(), ...person }, bot).send(input)
      function say(words: string, ...script: Script[]) {
        model.says(...script)
        return send({ say: words })
      }
      function press(message: Message, start: string, script: Script = finds({})) {
        model.reads(script)
        return send({ press: tokenIn(message, start), on: 'public' })
      }
      /** Presses a button, and sends its form if it opens one. */
      async function fill(message: Message, start: string, values: Record<string, string> = {}, script?: Script) {
        const pressed = await press(message, start, script)
        if (!pressed.form) return pressed
        const shown = Object.fromEntries(pressed.form.fields.map(({ name, value = '' }) => [name, value]))
        return send({ fill: pressed.form.submit, values: { ...shown, ...values } })
      }
      return {
        say,
        press,
        fill,
        log: (message: Message) => fill(message, 'Log', {}, ITS_LINES),
        /** Asks for the cost, and the model finds these outages. */
        count(...outages: (FoundOutage | string)[]) {
          model.reads(finds({ outages: outages[0] ? outages : [ITS_PHASES] }))
          return say('what did this cost?', calls('slo ask'), wrote('That much.'))
        },
      }
    }
    const usual = hasModel ? first.withModel : first.plain
    return {
      ...through(usual),
      ...{ id, talk, through },
      plain: through(first.plain),
      guest: through(usual, GUEST),
      add: (later: string) => talk.messages.push(...said(later)),
    }
  }
  /** Says something in a new thread, with no model. */
  const aside = (words: string, place = home, more: Partial<Asker> = {}) => thread('', place, more).plain.say(words)
  async function readGate(slo = 'checkout') {
    const { answer } = await first.plain.read(
      sloCall('gate', { slo }),
      asker({ place: home, now, zone: async () => FRIDAY.zone }),
    )
    return answer as unknown as {
      reason: string
      spentSeconds: number
      unconfirmed?: { remainingSeconds: number; worstRemainingSeconds: number | null }
    }
  }
  await aside(`/slo set checkout 99.9 30d${isOpen ? ' shared=open' : ''}`)
  return {
    ...{ thread, aside, posts, failures, openReplica, config, parts: first.parts },
    readGate,
    gate: async (slo?: string) => (await readGate(slo)).reason,
    /** The minutes of budget that logged incidents have spent. */
    logged: async () => (await readGate()).spentSeconds / 60,
    reminders: () => posts.filter(({ text }) => text.includes('Should I log')),
    /** Lets time pass, and runs what is due by then. */
    async wait(hours: number, replicas = [first]) {
      now = now.add({ minutes: Math.round(hours * 60) })
      await Promise.all(replicas.map(({ parts }) => parts.tick(now)))
    },
    async dump() {
      const tables = Object.keys(await rowsIn(config))
      return JSON.stringify(await Promise.all(tables.map((table) => direct(config, `select * from ${table}`))))
    },
  }
}

export type Team = Awaited<ReturnType<typeof openTeam>>
export type Thread = ReturnType<Team['thread']>
export const TO_MONDAY_AT_NINE = 64
export const firstLine = ({ text }: { text: string }): string => text.split('\n')[0] ?? ''
