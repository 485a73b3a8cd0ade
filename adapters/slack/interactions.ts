// Reads what people do in Slack other than typing: buttons, a message's shortcuts, and forms. Pure.

import { z } from 'zod'
import type { Input } from '../../src/core/input.ts'
import { MESSAGE_MENU, type MenuItem } from '../../src/core/platform/message-menu.ts'
import type { Look } from '../../src/core/reply.ts'
import { mention } from '../../src/lib/format/mentions.ts'
import type { SlackBlock } from './blocks.ts'
import { BUTTON_ID } from './blocks.ts'
import { FORM_VIEW, inputState, inputText } from './forms.ts'
import { decodeMessage, messageUrl } from './markup.ts'
import {
  DIRECT,
  files,
  filesOf,
  isTeamId,
  type ReceivedInput,
  type Sender,
  senderOf,
  teamOf,
  type WithFiles,
} from './receive.ts'
import type { SlackMessage } from './render.ts'

/** The workspace stands beside the user, or in the user if an organisation has installed the app. Bolt reads the last two fields. */
const interaction = z
  .object({
    user: z.object({
      id: z.string(),
      username: z.string().optional(),
      name: z.string().optional(),
      team_id: z.string().optional(),
    }),
    team: z.object({ id: z.string(), domain: z.string().optional() }).nullish(),
    enterprise: z.object({}).nullish(),
    response_urls: z.array(z.object({})).optional(),
  })
  .refine(({ team, user }) => team?.id !== undefined || user.team_id !== undefined)

interface Interaction extends z.infer<typeof interaction> {
  readonly view?:
    | {
        readonly app_installed_team_id?: string | null | undefined
        readonly private_metadata?: z.infer<typeof metadata> | undefined
      }
    | undefined
}

const isDirectChannel = (id: string): boolean => id.startsWith('D')

/** Says who used a button, a shortcut or a form, and where. */
const senderOfInteraction = (
  { user, team, view }: Interaction,
  place: string,
  conversationId: string | undefined,
  now: Temporal.Instant,
): Sender => {
  const teamId =
    [view?.app_installed_team_id, view?.private_metadata?.team, team?.id].find(isTeamId) ?? user.team_id ?? ''
  return senderOf(teamId, user.id, place, now, {
    name: user.username ?? user.name ?? '',
    // A view that names no channel has the person's id as its place.
    direct: isDirectChannel(place) || place === user.id,
    ...(view && { canShare: false }),
    ...(conversationId && { conversation: { id: conversationId } }),
  })
}

/** A card or a question that everybody sees. */
export interface Source {
  readonly look: Look
  readonly ts: string
}

/** Slack doesn't say which workspace, channel and thread a modal was opened in, nor from which message, so the first line of its metadata does. */
export function openedIn<View extends { private_metadata?: string }>(
  { workspace, place, person, conversation }: Sender,
  view: View,
  source?: Source,
): View {
  const line = `#${place}@${teamOf(workspace)}${conversation ? `/${conversation.id}` : ''}${source ? ` ${source.look} ${source.ts}` : ''}`
  return place === person ? view : { ...view, private_metadata: `${line}\n${view.private_metadata ?? ''}` }
}

const sourceOf = (look: string | undefined, ts: string | undefined): Source | undefined =>
  (look === 'card' || look === 'question') && ts ? { look, ts } : undefined

const metadata = z.string().transform((text) => {
  const [line = '', place, team, conversation, look, ts] =
    /^#(\w+)(?:@(\w+))?(?:\/(\S+))?(?: (\w+) (\S+))?\n?/.exec(text) ?? []
  return { place, team, conversation, source: sourceOf(look, ts), tokens: text.slice(line.length) }
})

export const action = interaction.safeExtend({
  channel: z.object({ id: z.string() }).optional(),
  container: z.object({
    type: z.string(),
    is_ephemeral: z.boolean().optional(),
    thread_ts: z.string().optional(),
    channel_id: z.string().optional(),
    message_ts: z.string().optional(),
  }),
  view: z
    .object({
      id: z.string(),
      type: z.string(),
      app_installed_team_id: z.string().nullish(),
      private_metadata: metadata.optional(),
    })
    .optional(),
  message: z
    .object({
      thread_ts: z.string().optional(),
      text: z.string().catch(''),
      blocks: z.array(z.custom<SlackBlock>((block) => typeof block === 'object' && block !== null)).catch([]),
    })
    .optional(),
  // A button has its value itself, a menu that of the chosen option.
  actions: z
    .array(
      z.object({
        action_id: z.string().regex(BUTTON_ID),
        value: z.string().default(''),
        selected_option: z.object({ value: z.string() }).nullish(),
      }),
    )
    .min(1),
  trigger_id: z.string().default(''),
  response_url: z.string().default(''),
})

interface Used extends ReceivedInput {
  /** The thread of the message whose button or shortcut was used. */
  readonly thread: string | undefined
}

export interface ButtonPress extends Used {
  readonly input: Extract<Input, { readonly press: string }>
  readonly on: 'message' | 'modal' | 'home'
  readonly view: string | undefined
  readonly source: Source | undefined
  /** The message that the button stands on, unless it's ephemeral. */
  readonly pressed: SlackMessage | undefined
  /** On a modal: the tokens of the buttons that led to what it will show, this one last. */
  readonly trail: readonly string[]
}

/** Parses the payload of a pressed button or menu item: its token, who pressed it, and the message or view that it's on. */
export function readAction(payload: unknown, now: Temporal.Instant): ButtonPress {
  const it = action.parse(payload)
  const on = it.view === undefined ? 'message' : it.view.type === 'home' ? 'home' : 'modal'
  const place = it.channel?.id ?? it.container.channel_id ?? it.view?.private_metadata?.place ?? it.user.id
  const thread = it.message?.thread_ts ?? it.container.thread_ts
  const [pressed] = it.actions
  // Slack may not name the thread, so a modal's metadata or the button's id ("nines:card:0@thread") carries it.
  const carried = it.view?.private_metadata?.conversation ?? pressed?.action_id.split('@')[1]
  const conversation = thread ?? carried ?? (isDirectChannel(place) ? DIRECT : undefined)
  const token = pressed?.selected_option?.value ?? pressed?.value ?? ''
  const trail = on === 'modal' ? (it.view?.private_metadata?.tokens ?? '').split('\n').filter(Boolean) : []
  return {
    // Back has the token of the page before, and shortens the trail.
    trail: token === trail.at(-2) ? trail.slice(0, -1) : [...trail, token],
    input: { press: token, on: on === 'modal' || it.container.is_ephemeral === true ? 'private' : 'public' },
    asker: senderOfInteraction(it, place, conversation, now),
    on,
    thread,
    view: it.view?.id,
    source:
      it.view?.private_metadata?.source ??
      (it.message && sourceOf(pressed?.action_id.split(':')[1], it.container.message_ts)),
    pressed: it.message && { text: it.message.text, blocks: it.message.blocks },
    trigger: it.trigger_id,
    url: it.response_url,
  }
}

export const shortcut = interaction.safeExtend({
  type: z.literal('message_action'),
  callback_id: z
    .string()
    .transform((id) => MESSAGE_MENU.find((item) => item.id === id))
    .pipe(z.custom<MenuItem>(Boolean)),
  trigger_id: z.string(),
  message_ts: z.string().optional(),
  channel: z.object({ id: z.string() }),
  message: z.object({
    text: z.string().default(''),
    blocks: z.unknown().optional(),
    attachments: z.unknown().optional(),
    user: z.string().optional(),
    username: z.string().optional(),
    bot_id: z.string().nullish(),
    thread_ts: z.string().optional(),
  }),
  response_url: z.string(),
})

export function readShortcut(payload: unknown, now: Temporal.Instant): Used {
  const it = shortcut.parse(payload)
  const { callback_id: item, channel, message_ts } = it
  const conversation =
    it.message.thread_ts ?? (isDirectChannel(channel.id) ? DIRECT : item.inThread ? message_ts : undefined)
  return {
    trigger: it.trigger_id,
    url: it.response_url,
    input: item.input({
      text: decodeMessage(it.message),
      whole: decodeMessage(it.message, true),
      sent: Number(message_ts) * 1000,
      author: it.message.username ?? (it.message.user && mention(it.message.user)),
      link: message_ts && messageUrl(it.team?.domain, channel.id, message_ts, it.message.thread_ts),
    }),
    asker: senderOfInteraction(it, channel.id, conversation, now),
    thread: it.message.thread_ts,
  }
}

export const submission = interaction.safeExtend({
  type: z.literal('view_submission'),
  view: z.object({
    callback_id: z.literal(FORM_VIEW),
    app_installed_team_id: z.string().nullish(),
    private_metadata: metadata,
    title: z.object({ text: z.string() }),
    state: z.object({
      values: z.record(z.string(), z.record(z.string(), inputState.extend({ type: z.string().optional(), files }))),
    }),
  }),
})

export function readSubmission(
  payload: unknown,
  now: Temporal.Instant,
): { input: Extract<Input, { fill: string }>; asker: Sender; title: string; source: Source | undefined } & WithFiles {
  const it = submission.parse(payload)
  const { view } = it
  const inputs = Object.entries(view.state.values).map(([field, state]) => ({ field, ...Object.values(state)[0] }))
  const values = Object.fromEntries(
    inputs.filter(({ type }) => type !== 'file_input').map((input) => [input.field, inputText(input)]),
  )
  return {
    input: { fill: view.private_metadata.tokens, values },
    asker: senderOfInteraction(it, view.private_metadata.place ?? it.user.id, view.private_metadata.conversation, now),
    title: view.title.text,
    source: view.private_metadata.source,
    ...filesOf(inputs),
  }
}
