// Writes the app's manifest from the list of commands, for Socket Mode or HTTP.

import type { Commands } from '../../src/core/command.ts'
import { menuName } from '../../src/core/grammar/command-line.ts'
import { typedNames } from '../../src/core/grammar/subcommand-names.ts'
import { MESSAGE_MENU } from '../../src/core/platform/message-menu.ts'

export const EVENTS_PATH = '/slack/events'
export const INSTALL_PATH = '/slack/install'
export const REDIRECT_PATH = '/slack/oauth_redirect'

/** The app works without these, with code blocks and pasted text in place of files. */
export const FILE_SCOPES: readonly string[] = ['files:read', 'files:write']
/** docs/install.md says what each is for. */
const SCOPES: readonly string[] = [
  'commands',
  'chat:write',
  'app_mentions:read',
  'im:history',
  'users:read',
  'channels:read',
  'groups:read',
  ...FILE_SCOPES,
]
/** Only for reading threads and channels. No event comes with them, except for watching. */
export const HISTORY_SCOPES: readonly string[] = ['channels:history', 'groups:history']
export const scopesOf = (readsThreads: boolean, watches: boolean): string[] => [
  ...SCOPES,
  ...(readsThreads ? HISTORY_SCOPES : []),
  ...(watches ? ['channels:join'] : []),
]
const EVENTS = [
  'app_mention',
  'message.im',
  'app_home_opened',
  'member_joined_channel',
  'channel_left',
  'group_left',
  'channel_deleted',
  'group_deleted',
  'channel_id_changed',
  'app_uninstalled',
]
const WATCH_EVENTS = ['message.channels', 'message.groups', 'channel_created', 'channel_rename']
/** Subscribed to only if there are many workspaces. */
const REMOVAL_EVENTS = ['tokens_revoked', 'team_access_revoked', 'team_access_granted']

/**
 * Builds the app's manifest. With a `publicUrl` it is for HTTP. `manyWorkspaces` lets any workspace or organisation install the app, and
 * turns on token rotation, which a single copied bot token can't have: it would expire after twelve hours.
 */
export function manifest(
  commands: Commands,
  prefix: string,
  publicUrl?: string,
  manyWorkspaces = false,
  readsThreads = false,
  watches = false,
) {
  const base = publicUrl?.replace(/\/+$/, '')
  const url = base === undefined ? undefined : `${base}${EVENTS_PATH}`
  return {
    _metadata: { major_version: 2, minor_version: 1 },
    display_information: {
      name: 'Nines',
      description: 'What an outage did to your error budget, and what the terms in a review mean',
      long_description:
        "Tell Nines about an outage in plain words, and it says in the thread what's left of your error budget, with its working shown. It also explains the terms of distributed systems, each with a worked number, the usual trap and the source, works out availability and alerts, and asks your team a quiz question every day. Nines works out every figure. If its operator adds a language model, that also answers questions and drafts postmortems, marked as its words. Messages to Nines are then sent to the model and kept for 30 days, and the operator can let it read the thread too, or the channels that a team tells it to watch.",
      background_color: '#1f2937',
    },
    features: {
      app_home: { home_tab_enabled: true, messages_tab_enabled: true, messages_tab_read_only_enabled: false },
      bot_user: { display_name: 'nines', always_online: true },
      slash_commands: commands.map((command) => ({
        command: `/${menuName(command.name, prefix)}`,
        description: command.about,
        usage_hint: usageHint(command),
        should_escape: true,
        ...(url !== undefined && { url }),
      })),
      shortcuts: MESSAGE_MENU.map(({ id, name, about }) => ({
        type: 'message',
        name,
        callback_id: id,
        description: about,
      })),
    },
    oauth_config: {
      ...(base !== undefined && { redirect_urls: [`${base}${REDIRECT_PATH}`] }),
      scopes: { bot: scopesOf(readsThreads, watches) },
    },
    settings: {
      event_subscriptions: {
        bot_events: [...EVENTS, ...(watches ? WATCH_EVENTS : []), ...(manyWorkspaces ? REMOVAL_EVENTS : [])],
        ...(url !== undefined && { request_url: url }),
      },
      interactivity: { is_enabled: true, ...(url !== undefined && { request_url: url }) },
      org_deploy_enabled: manyWorkspaces,
      socket_mode_enabled: url === undefined,
      token_rotation_enabled: manyWorkspaces,
    },
  }
}

/** The one short line that Slack shows beside a command: its first example, three other subcommands and "help", joined by " | ". */
function usageHint(command: Commands[number]): string {
  const examples = command.examples.map((line) => line.replace(/^\S+\s*/, ''))
  const example = examples.find((line) => line !== '' && line !== 'help') ?? ''
  const common = (command.usage ?? []).map((line) => line.split(' ')[1] ?? '')
  const names = typedNames(command).filter((name) => name !== command.usual && !example.startsWith(name))
  const others = new Set([...common.filter((word) => names.includes(word)), ...names])
  return [example, ...[...others].slice(0, 3), 'help'].join(' | ')
}

export const manifestText = (...settings: Parameters<typeof manifest>): string =>
  `${JSON.stringify(manifest(...settings), null, 2)}\n`

/** Opens Slack's "create an app" with the manifest filled in. Brackets and quotes are escaped too, or a terminal would end the link there. */
export function manifestLink(...settings: Parameters<typeof manifest>): string {
  const query = new URLSearchParams({ new_app: '1', manifest_json: JSON.stringify(manifest(...settings)) })
  return `https://api.slack.com/apps?${query.toString().replaceAll('+', '%20')}\n`
}
