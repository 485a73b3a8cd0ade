// Reads Slack's commands and messages: what was asked, by whom, and where. Pure.

import { z } from 'zod'
import { type Asker, INSIDER } from '../../src/core/asker.ts'
import type { Input } from '../../src/core/input.ts'
import { stripAddressing } from '../../src/core/platform/formatting.ts'
import type { ChatMessage } from '../../src/core/platform/respond.ts'
import { decode, decodeByAuthor, decodeEnclosed, decodeFormatted, hasPicture } from './markup.ts'

/** Who sent a payload, as far as it says. lookups/ adds the rest. */
export type Sender = Omit<Asker, 'zone' | 'manages' | 'names' | 'barred' | 'isIn' | 'canOpen'>

/** Direct messages outside of threads are one conversation. */
export const DIRECT = 'direct'

/** The thread that a conversation is held in. It may not have a reply yet. */
export const threadOf = ({ conversation }: Sender): string | undefined =>
  conversation?.id === DIRECT ? undefined : conversation?.id

export const workspaceOf = (team: string): string => `slack:${team}`
export const isSlackWorkspace = (workspace: string): boolean => workspace.startsWith('slack:')
/** Where a workspace's id belongs, Enterprise Grid may give the organisation's, which begins with E (bolt-js#1720). */
export const isTeamId = (id: string | null | undefined): id is string => Boolean(id) && !id?.startsWith('E')
export const teamOf = (workspace: string): string => workspace.replace('slack:', '')

/** Slackbot, and the user that Slack's own notices come from. Neither is marked as a bot. */
export const isSystemUser = (id: string): boolean => id === 'USLACKBOT' || id === 'USLACK'

const assumeSo = async (): Promise<boolean> => true
/** Until it has been looked up, strangers may be asking or reading along. */
const UNKNOWN = { ...INSIDER, hasOutsiders: assumeSo, isRestricted: assumeSo }

/** Builds a sender from Slack's ids, with cautious defaults for anything that `details` leaves out. */
export const senderOf = (
  team: string,
  person: string,
  place: string,
  now: Temporal.Instant,
  details: Partial<Sender>,
): Sender => ({
  workspace: workspaceOf(team),
  person,
  name: '',
  place,
  direct: false,
  manager: false,
  now,
  ...UNKNOWN,
  ...details,
})

export const command = z.object({
  command: z.string(),
  text: z.string().default(''),
  team_id: z.string(),
  user_id: z.string(),
  user_name: z.string().default(''),
  channel_id: z.string(),
  channel_name: z.string().default(''),
  trigger_id: z.string().default(''),
  response_url: z.string(),
})

export interface ReceivedInput {
  readonly input: Input
  readonly asker: Sender
  /** With it a modal can be opened for 3 s. */
  readonly trigger: string
  /** It takes messages for 30 minutes. */
  readonly url: string
}

/** Parses a slash command's payload into the typed line, its sender, and the means to answer it. */
export function readCommand(payload: unknown, now: Temporal.Instant): ReceivedInput {
  const from = command.parse(payload)
  const direct = from.channel_name === 'directmessage'
  return {
    trigger: from.trigger_id,
    url: from.response_url,
    input: { command: `${from.command} ${decode(from.text, true)}` },
    asker: senderOf(from.team_id, from.user_id, from.channel_id, now, { name: from.user_name, direct }),
  }
}

const file = z.object({
  id: z.string(),
  name: z.string().nullish(),
  size: z.number().nullish(),
  mimetype: z.string().nullish(),
  url_private: z.string().nullish(),
  url_private_download: z.string().nullish(),
})
export type SlackFile = z.infer<typeof file>
export const files = z.array(file).nullish()
/** A forwarded message brings its own. */
const forwardedFiles = z.array(z.object({ files })).catch([])

export interface WithFiles {
  readonly files?: readonly SlackFile[]
}
/** Collects the files of a message's parts or a form's inputs. Without any, the result has no `files`. */
export function filesOf(parts: readonly { readonly files?: z.infer<typeof files> }[]): WithFiles {
  const all = parts.flatMap((part) => part.files ?? [])
  return all.length > 0 ? { files: all } : {}
}

const message = z.object({
  type: z.enum(['app_mention', 'message']),
  subtype: z.string().optional(),
  channel_type: z.string().optional(),
  bot_id: z.string().optional(),
  user: z.string(),
  text: z.string().default(''),
  ts: z.string(),
  thread_ts: z.string().optional(),
  channel: z.string(),
  blocks: z.unknown().optional(),
  attachments: z.unknown().optional(),
  files,
  edited: z.object({ ts: z.string() }).optional(),
})

/** An edited mention comes as a mention again. An edited direct message comes inside this event, and so does one that got a link preview. */
const changed = z
  .object({
    channel: z.string(),
    channel_type: z.string(),
    message: z.looseObject({ text: z.string(), edited: z.looseObject({}) }),
    previous_message: z.object({ text: z.string() }),
  })
  .refine((event) => event.message.text !== event.previous_message.text)
  .transform(({ channel, channel_type, message: inner }) => ({ ...inner, channel, channel_type }))

/** The workspace of an event: the one that installed the app. In a shared channel `team_id` may be that of the other side. */
export const eventTeam = z
  .object({
    team_id: z.string(),
    context_team_id: z.string().nullish(),
    authorizations: z.array(z.object({ team_id: z.string().nullish() })).nullish(),
  })
  .transform(
    ({ team_id, context_team_id, authorizations }) =>
      [context_team_id, authorizations?.[0]?.team_id].find(isTeamId) ?? team_id,
  )

export const eventWorkspace = (body: unknown): string => workspaceOf(eventTeam.safeParse(body).data ?? '')

interface ReceivedMessage extends ChatMessage, WithFiles {
  readonly asker: Sender
  readonly ts: string
  readonly hasPicture?: true
  /** The thread that the answer goes to. It may be a new one. */
  readonly replyThread: string | undefined
  /** The thread that the message was posted in, if any. */
  readonly currentThread: string | undefined
}

const aboutMessage = z.object({ channel: z.string() })

const deletion = z.union([
  aboutMessage.extend({ subtype: z.literal('message_deleted'), deleted_ts: z.string() }),
  // A deleted message that has replies is changed to a tombstone, which heads their thread.
  aboutMessage
    .extend({ message: z.object({ subtype: z.literal('tombstone'), ts: z.string() }) })
    .transform((event) => ({ ...event, deleted_ts: event.message.ts })),
])

/**
 * Reads which message was deleted, or gives undefined for any other event. Slack only tells us of a deletion in a channel if the app has
 * the events for `watch`.
 */
export function readDeletion(
  event: unknown,
  body: unknown,
): { workspace: string; place: string; ts: string } | undefined {
  const { data } = deletion.safeParse(event)
  const team = data && eventTeam.safeParse(body).data
  if (!data || team === undefined) return undefined
  return { workspace: workspaceOf(team), place: data.channel, ts: data.deleted_ts }
}

const author = z.object({ user: z.string(), bot_id: z.string(), subtype: z.string().exactOptional() })

/** The author of a message that came through an app. That may still be a person. */
export const readAppAuthor = (event: unknown): z.infer<typeof author> | undefined =>
  author.safeParse(changed.safeParse(event).data ?? event).data

/** A join isn't a question. A message with a file, or one that is also sent to the channel, may be. */
const ASKING_SUBTYPES = [undefined, 'file_share', 'thread_broadcast']

/** A mention or a direct message; undefined if it isn't from a person to the bot. */
export function readMessage(
  event: unknown,
  body: unknown,
  botUser: string | undefined,
  now: Temporal.Instant,
  isKnownPerson = false,
): ReceivedMessage | undefined {
  // An edit's event wraps the message, so that's unwrapped first.
  const posted = message.safeParse(changed.safeParse(event).data ?? event).data
  const team = eventTeam.safeParse(body).data
  if (!posted || team === undefined) return undefined
  const { user, channel, ts, thread_ts, edited } = posted
  const direct = posted.channel_type === 'im'
  const isToBot = direct || posted.type === 'app_mention'
  const isFromApp = (posted.bot_id !== undefined && !isKnownPerson) || user === botUser || isSystemUser(user)
  if (!isToBot || isFromApp || !ASKING_SUBTYPES.includes(posted.subtype)) return undefined
  const botMention = new RegExp(`<@${botUser}(?:\\|[^>]*)?>`, 'g')
  const text = botUser === undefined ? posted.text : posted.text.replaceAll(botMention, ' ')
  const { forwarded } = decodeByAuthor(posted, false)
  // In direct messages an answer doesn't start a thread.
  const replyThread = direct ? thread_ts : (thread_ts ?? ts)
  const conversation = { id: replyThread ?? DIRECT }
  return {
    input: { say: `${stripAddressing(decodeFormatted(text, true))}\n${decodeEnclosed(posted)}`.trim() },
    asker: senderOf(team, user, channel, now, { direct, conversation, ...(forwarded && { forwarded }) }),
    ts,
    ...(hasPicture(posted) && { hasPicture: true }),
    replyThread,
    currentThread: thread_ts,
    ...filesOf([posted, ...forwardedFiles.parse(posted.attachments ?? [])]),
    key: `${team}/${channel}/${ts}`,
    ...(edited && { editedAfter: Math.round((Number(edited.ts) - Number(ts)) * 1000) }),
  }
}
