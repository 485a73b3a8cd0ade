// Teams whose people talk in channels and threads, with a model that finds what a test tells it to.

import type { ThreadMessage } from '../../src/core/platform/history.ts'
import type { ChannelSource } from '../../src/core/platform/watching.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import { openTeamWithModel } from '../support/scripted-model.ts'
import { GUEST, type Who } from '../support/team.ts'

export const phase = (start: string, end: string, share = '100%') => ({
  start: `2027-05-06 ${start}`,
  end: `2027-05-06 ${end}`,
  share,
})

/** The numbers of a request's new messages that have these words. */
export function messagesWith(words: string, request: string): number[] {
  const fresh = request.split('\nNEW\n').at(-1) ?? ''
  return [...fresh.matchAll(/^\[(\d+)\].*/gm)].flatMap(([line, nth]) => (line.includes(words) ? Number(nth) : []))
}

/** A reading that finds this outage and these lines in the new messages with these words, and nothing in others. */
export const finding =
  (words: string, outage: object, ...lines: object[]) =>
  (request: string): object => {
    const from = messagesWith(words, request)
    if (from.length === 0) return {}
    return {
      about: 'o1',
      outages: [{ id: 'o1', slo: 'checkout', state: 'real', from, ...outage }],
      lines: lines.map((line, nth) => ({ id: `l${90 + nth}`, outage: 'o1', state: 'open', from, ...line })),
    }
  }

type Posted = ThreadMessage & { readonly place: string; readonly thread: string }

export async function openTalkingTeam(
  setting: 'questions' | 'channels' | 'watch',
  env: NodeJS.ProcessEnv = {},
  { isPrivate = false, channels: more = {} as Partial<ChannelSource> } = {},
) {
  let messages: Posted[] = []
  const inRoom = (place: string, thread: string): Posted[] =>
    messages.filter((each) => each.place === place && each.thread === thread)
  const channels: Partial<ChannelSource> = {
    describe: async (_, id) => ({ id, name: id, isPrivate }),
    lookUp: async (_, given) => ({ place: given.slice(1), name: given.slice(1), isIn: true }),
    read: async (_, place, thread, from) => ({ messages: inRoom(place, thread).filter(({ at }) => at >= from) }),
    activity: async (_, place) =>
      messages.filter((each) => each.place === place).map(({ thread, at }) => ({ thread, lastAt: at })),
    isGuest: async (_, person) => person === GUEST.person,
    conversationOf: (_, thread) => thread,
    threadBelow: (reference) => `below-${reference}`,
    ...more,
  }
  const team = await openTeamWithModel({ NINES_READ_THREADS: setting, ...env }, { channels })

  async function note({ place, thread, at }: Posted, change: 'new' | 'deleted'): Promise<void> {
    const { watching } = team.bot
    if (watching?.wasWatched('acme', place))
      await watching.noteActivity({ workspace: 'acme', place, thread, at, change }, team.askerOf({}).now)
  }

  /** Somebody in a thread that Nines may read. */
  function inThread(thread = 'T', place = 'team'): Who {
    const read = async () => ({ messages: inRoom(place, thread) })
    const channelReader = {
      isTopLevel: false,
      describe: async () => ({ name: place, isPrivate }),
      readThread: async (id: string) => ({ messages: inRoom(place, id) }),
      read: async () => ({ messages: [] }),
    }
    return { place, thread, recent: read, history: read, channelReader }
  }

  return {
    ...team,
    inThread,
    /** Somebody writes this without mentioning Nines. */
    async talk(
      text: string,
      {
        place = 'team',
        thread = 'T',
        person = 'ben',
        ...more
      }: Partial<Posted> & { person?: string | undefined } = {},
    ): Promise<Posted> {
      await team.wait(0.1)
      const message = {
        place,
        thread,
        text,
        author: mention(person),
        at: team.askerOf({}).now.epochMilliseconds,
        ...more,
      }
      messages.push(message)
      await note(message, 'new')
      return message
    },
    async remove(message: Posted): Promise<void> {
      messages = messages.filter((each) => each !== message)
      await note(message, 'deleted')
      await team.bot.forgetMessages?.({ workspace: 'acme', place: message.place }, ['id'], team.askerOf({}).now, [
        message.at,
      ])
    },
    askThere: (words: string, who: Who = inThread()) => team.ask(words, [{ text: 'Noted.' }], who),
    isOpen: async (slo?: string, who?: Who): Promise<boolean> => (await team.gate(slo, who)).allowed,
    /** The numbers that the list has, logged or not. */
    incidents: async () => [...new Set((await team.say('/slo incidents all')).text.match(/#\d+/g))],
  }
}
