// Reads what people do in Slack other than typing: buttons, a message's shortcuts, and forms. Pure.

import { z } from 'zod'
import type { Input } from '../../src/core/input.ts'
import { MESSAGE_MENU, type MenuItem } from '../../src/core/platform/message-menu.ts'
import type { Look } from '../../src/core/reply.ts'
import { mention } from '../../src/lib/format/mentions.ts'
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
import { BUTTON_ID, type SlackBlock } from './render/blocks.ts'
import { FORM_VIEW, inputState, type SlackMessage } from './render/render.ts'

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

const isDirectChannel = (id: string): boolean => id.startsWith('D')

/** Says who used a button, a shortcut or a form, and where. */
function senderOfInteraction(
  { user, team, view }: z.infer<typeof interaction> & { readonly view?: z.infer<typeof anyView> | undefined },
  place: string,
  conversationId: string | undefined,
  now: Temporal.Instant,
): Sender {
  const teamId = [view?.app_installed_team_id, view?.private_metadata?.team, team?.id].find(isTeamId)
  return senderOf(teamId ?? user.team_id ?? '', user.id, place, now, {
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

/**
 * Slack doesn't say which workspace, channel and thread a modal was opened in, nor from which message. So this puts that into the first
 * line of its metadata, as in "#C123@T456/1700000000.000100 card 1700000000.000200".
 */
export function openedIn<View extends { private_metadata?: string }>(
  { workspace, place, person, conversation }: Sender,
  view: View,
  source?: Source,
): View {
  if (place === person) return view
  const thread = conversation ? `/${conversation.id}` : ''
  const message = source ? ` ${source.look} ${source.ts}` : ''
  const line = `#${place}@${teamOf(workspace)}${thread}${message}`
  return { ...view, private_metadata: `${line}\n${view.private_metadata ?? ''}` }
}

/** The card or question that a button stands on, from its look and timestamp. Undefined for any other message. */
const sourceOf = (look: string | undefined, ts: string | undefined): Source | undefined =>
  (look === 'card' || look === 'question') && ts ? { look, ts } : undefined

/** Reads back the line that `openedIn` wrote. The lines after it are tokens. */
const metadata = z.string().transform((text) => {
  const [line = '', place, team, conversation, look, ts] =
    /^#(\w+)(?:@(\w+))?(?:\/(\S+))?(?: (\w+) (\S+))?\n?/.exec(text) ?? []
  return { place, team, conversation, source: sourceOf(look, ts), tokens: text.slice(line.length) }
})

const anyView = z.object({ app_installed_team_id: z.string().nullish(), private_metadata: metadata.optional() })

export const action = interaction.safeExtend({
  channel: z.object({ id: z.string() }).optional(),
  container: z.object({
    type: z.string(),
    is_ephemeral: z.boolean().optional(),
    thread_ts: z.string().optional(),
    channel_id: z.string().optional(),
    message_ts: z.string().optional(),
  }),
  view: anyView.extend({ id: z.string(), type: z.string() }).optional(),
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

function surfaceOf(view: { readonly type: string } | undefined): ButtonPress['on'] {
  if (!view) return 'message'
  return view.type === 'home' ? 'home' : 'modal'
}

/** Adds a token to a modal's trail. Back has the token of the page before, so "a\nb" and "a" give ["a"]. */
function trailAfter(tokens: string, token: string): string[] {
  const trail = tokens.split('\n').filter(Boolean)
  return token === trail.at(-2) ? trail.slice(0, -1) : [...trail, token]
}

/** Parses the payload of a pressed button or menu item: its token, who pressed it, and the message or view that it's on. */
export function readAction(payload: unknown, now: Temporal.Instant): ButtonPress {
  const press = action.parse(payload)
  const { view, message, container } = press
  const opened = view?.private_metadata
  const on = surfaceOf(view)
  // A modal has its channel in its metadata. The home tab has none, so its place is the person's id.
  const place = press.channel?.id ?? container.channel_id ?? opened?.place ?? press.user.id
  const thread = message?.thread_ts ?? container.thread_ts
  const [button] = press.actions
  // Slack may not name the thread, so a modal's metadata or the button's id ("nines:card:0@thread") carries it.
  const carriedThread = opened?.conversation ?? button?.action_id.split('@')[1]
  const conversation = thread ?? carriedThread ?? (isDirectChannel(place) ? DIRECT : undefined)
  const token = button?.selected_option?.value ?? button?.value ?? ''
  return {
    trail: on === 'modal' ? trailAfter(opened?.tokens ?? '', token) : [token],
    input: { press: token, on: on === 'modal' || container.is_ephemeral ? 'private' : 'public' },
    asker: senderOfInteraction(press, place, conversation, now),
    on,
    thread,
    view: view?.id,
    source: opened?.source ?? (message && sourceOf(button?.action_id.split(':')[1], container.message_ts)),
    pressed: message && { text: message.text, blocks: message.blocks },
    trigger: press.trigger_id,
    url: press.response_url,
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

/** Parses the payload of an item in a message's menu, such as "Explain terms". */
export function readShortcut(payload: unknown, now: Temporal.Instant): Used {
  const use = shortcut.parse(payload)
  const { callback_id: item, channel, message, message_ts: ts } = use
  const thread = message.thread_ts
  const newThread = item.inThread ? ts : undefined
  const conversation = thread ?? (isDirectChannel(channel.id) ? DIRECT : newThread)
  return {
    trigger: use.trigger_id,
    url: use.response_url,
    input: item.input({
      text: decodeMessage(message),
      whole: decodeMessage(message, true),
      sent: Number(ts) * 1000,
      author: message.username ?? (message.user && mention(message.user)),
      link: ts && messageUrl(use.team?.domain, channel.id, ts, thread),
    }),
    asker: senderOfInteraction(use, channel.id, conversation, now),
    thread,
  }
}

/** What was entered, as it would be typed. Ticked boxes become "a;b". */
function inputText(state: Partial<z.infer<typeof inputState>>): string {
  if (state.selected_user) return mention(state.selected_user)
  const ticked = state.selected_options?.map(({ value }) => value).join(';')
  return state.value ?? state.selected_date ?? state.selected_option?.value ?? ticked ?? ''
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

export interface Submission extends WithFiles {
  readonly input: Extract<Input, { fill: string }>
  readonly asker: Sender
  readonly title: string
  readonly source: Source | undefined
}

/** Parses the payload of a form that was sent. */
export function readSubmission(payload: unknown, now: Temporal.Instant): Submission {
  const form = submission.parse(payload)
  const { state, title, private_metadata: opened } = form.view
  const inputs = Object.entries(state.values).map(([field, elements]) => ({ field, ...Object.values(elements)[0] }))
  const typed = inputs.filter(({ type }) => type !== 'file_input')
  const values = Object.fromEntries(typed.map((input) => [input.field, inputText(input)]))
  return {
    input: { fill: opened.tokens, values },
    asker: senderOfInteraction(form, opened.place ?? form.user.id, opened.conversation, now),
    title: title.text,
    source: opened.source,
    ...filesOf(inputs),
  }
}
