// A workspace with several channels and threads, for the tests of decisions. checkout's budget is 43.2 minutes, in #shop.

import type { Asker } from '../../../../src/core/asker.ts'
import type { Input } from '../../../../src/core/input.ts'
import { FRIDAY, openChat } from '../../../support/channel.ts'
import { withCheckedSuggestions } from '../../../support/suggestions.ts'
import { ADA_IN_W1, clockAt, openTeam, type Who } from '../../../support/team.ts'

export const GUEST: Partial<Asker> = { person: 'Gus', isRestricted: async (person = 'Gus') => person === 'Gus' }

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

export async function openDecidingTeam({ isOpen = false, home = 'shop' } = {}) {
  const usual: Who = {
    ...ADA_IN_W1,
    place: home,
    zone: async () => FRIDAY.zone,
    isRestricted: async (person) => person === 'Gus',
    isReadable: false,
  }
  // The platform says nothing of its channels, so an SLO is only open if it's saved that way.
  const posting = { channels: () => undefined }
  const team = await openTeam({}, { usual, posting, clock: clockAt(FRIDAY.now) })
  const bot = withCheckedSuggestions(team.bot)
  let threads = 0

  function thread(place = home, more: Partial<Asker> = {}) {
    const id = `T${threads++}`
    const channelReader = {
      isTopLevel: false,
      describe: async (other = place) => factsOf(other),
      read: async () => ({ messages: [] }),
    }
    const who = (): Partial<Asker> => ({
      ...team.askerOf({ place, thread: id }),
      thread: id,
      ...(!more.direct && !more.isPrivateThread && { channelReader }),
      ...more,
    })
    function usedBy(person: Partial<Asker>) {
      const send = (input: Input) => openChat({ ...who(), ...person }, bot).send(input)
      const press = (message: Message, start: string) => send({ press: tokenIn(message, start), on: 'public' })
      /** Presses a button, and sends its form if it opens one. */
      async function fill(message: Message, start: string, values: Record<string, string> = {}) {
        const pressed = await press(message, start)
        if (!pressed.form) return pressed
        const shown = Object.fromEntries(pressed.form.fields.map(({ name, value = '' }) => [name, value]))
        return send({ fill: pressed.form.submit, values: { ...shown, ...values } })
      }
      /** A member who types an exclusion means it, whatever it does to the result. */
      async function say(words: string) {
        const reply = await send({ say: words })
        return words.startsWith('/slo exclude') && reply.text.startsWith('Should I exclude')
          ? press(reply, 'Yes')
          : reply
      }
      return { say, press, fill }
    }
    return { ...usedBy({}), guest: usedBy(GUEST) }
  }
  /** Says something in a new thread. */
  const aside = (words: string, place = home, more: Partial<Asker> = {}) => thread(place, more).say(words)
  async function readGate(slo = 'checkout') {
    return (await team.gate(slo)) as {
      allowed: boolean
      reason: string
      spentSeconds: number
      unconfirmed?: { remainingSeconds: number; worstRemainingSeconds: number | null }
    }
  }
  await aside(`/slo set checkout 99.9 30d${isOpen ? ' shared=open' : ''}`)
  return {
    thread,
    aside,
    readGate,
    gate: async (slo?: string) => (await readGate(slo)).reason,
    /** The minutes of budget that logged incidents have spent. */
    logged: async () => (await readGate()).spentSeconds / 60,
    /** Lets time pass, and runs what is due by then. */
    wait: (hours: number) => team.wait(Math.round(hours * 60)),
  }
}

export type Team = Awaited<ReturnType<typeof openDecidingTeam>>
export type Thread = ReturnType<Team['thread']>
export const firstLine = ({ text }: { text: string }): string => text.split('\n')[0] ?? ''
