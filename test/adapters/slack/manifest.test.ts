// The app manifest lists every command, stays within Slack's limits, and asks for no scope that isn't used.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { HISTORY_SCOPES, manifest, manifestText } from '../../../adapters/slack/manifest.ts'
import { LIMITS as SLACK } from '../../../adapters/slack/render/limits.ts'
import { commands } from '../../../src/features/index.ts'
import { coreConfig, readConfig } from '../../../src/lib/runtime/config.ts'
import { openBot } from '../../support/world.ts'
import { onSlack } from './run-bot.ts'

/** From docs.slack.dev/reference/app-manifest. */
const LIMITS = {
  ...SLACK,
  name: 35,
  description: 140,
  longDescriptionLeast: 174,
  longDescription: 4000,
  botName: 80,
  commands: 50,
  commandName: 32, // with the slash
  usageHint: 1000,
  shortcuts: 10,
  shortcutName: 24,
  shortcutDescription: 150,
  callbackId: 255,
  scopes: 255,
  events: 100,
}

const LONGEST_PREFIX = 'abcdefghijklmno-'
const URL = 'https://nines.example.org'

describe.each([
  ['for Socket Mode', undefined, false],
  ['for HTTP', URL, false],
  ['for many workspaces', URL, true],
] as const)('the manifest %s', (_, url, many) => {
  const made = manifest(commands, LONGEST_PREFIX, url, many)
  const { display_information: display, features, oauth_config: oauth, settings } = made

  test('is within the documented limits, with the longest prefix too', () => {
    expect(readConfig({ COMMAND_PREFIX: LONGEST_PREFIX }, { core: coreConfig }).core.prefix).toBe(LONGEST_PREFIX)
    expect(display.name.length).toBeLessThanOrEqual(LIMITS.name)
    expect(display.description.length).toBeLessThanOrEqual(LIMITS.description)
    expect(display.long_description.length).toBeGreaterThanOrEqual(LIMITS.longDescriptionLeast)
    expect(display.long_description.length).toBeLessThanOrEqual(LIMITS.longDescription)
    expect(display.background_color).toMatch(/^#[0-9a-f]{6}$/)
    expect(features.bot_user.display_name).toMatch(new RegExp(`^[a-z0-9._-]{1,${LIMITS.botName}}$`))
    expect(features.slash_commands.length).toBeLessThanOrEqual(LIMITS.commands)
    for (const { command, description, usage_hint } of features.slash_commands) {
      expect(command).toMatch(new RegExp(`^/[a-z0-9-]{1,${LIMITS.commandName - 1}}$`))
      expect(description.length).toBeLessThanOrEqual(LIMITS.commandDescription)
      expect(usage_hint.length).toBeLessThanOrEqual(LIMITS.usageHint)
    }
    expect(features.shortcuts.length).toBeLessThanOrEqual(LIMITS.shortcuts)
    for (const { name, callback_id, description } of features.shortcuts) {
      expect(name.length).toBeLessThanOrEqual(LIMITS.shortcutName)
      expect(callback_id.length).toBeLessThanOrEqual(LIMITS.callbackId)
      expect(description.length).toBeLessThanOrEqual(LIMITS.shortcutDescription)
    }
    expect(oauth.scopes.bot.length).toBeLessThanOrEqual(LIMITS.scopes)
    expect(settings.event_subscriptions.bot_events.length).toBeLessThanOrEqual(LIMITS.events)
  })

  test('names every command once, with its prefix', () => {
    expect(features.slash_commands.map(({ command }) => command)).toEqual(
      commands.map(({ name }) => `/${LONGEST_PREFIX}${name}`),
    )
  })

  test('has Slack escape what is typed, and open the messages tab for writing', () => {
    expect(features.slash_commands.every(({ should_escape }) => should_escape)).toBe(true)
    expect(features.app_home).toEqual({
      home_tab_enabled: true,
      messages_tab_enabled: true,
      messages_tab_read_only_enabled: false,
    })
  })

  test('asks for no scope without a reason that people can read', () => {
    const docs = readFileSync(join(import.meta.dirname, '../../../docs/install.md'), 'utf8')
    const table = docs.split('\n\n').find((each) => each.startsWith("| The app's scope")) ?? ''
    const explained = table
      .split('\n')
      .flatMap((line) => (/^\| `/.test(line) ? ((line.split('|')[1] ?? '').match(/[\w:]+/g) ?? []) : []))

    expect(explained).toEqual([...oauth.scopes.bot, ...HISTORY_SCOPES, 'channels:join'])
  })

  test('reads no history but that of direct messages with the bot', () => {
    expect(oauth.scopes.bot.filter((scope) => scope.endsWith(':history'))).toEqual(['im:history'])
  })

  test('is told of what the adapter listens to, and of no other messages', () => {
    expect(settings.event_subscriptions.bot_events).toEqual([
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
      ...(many ? ['tokens_revoked', 'team_access_revoked', 'team_access_granted'] : []),
    ])
  })

  test('is JSON that reads back as it was made', () => {
    expect(JSON.parse(manifestText(commands, LONGEST_PREFIX, url, many))).toEqual(JSON.parse(JSON.stringify(made)))
  })
})

test('the manifest for Socket Mode has no address', () => {
  expect(manifest(commands, '').settings.socket_mode_enabled).toBe(true)
  expect(manifestText(commands, '')).not.toContain('http')
})

test('the manifest for HTTP has one address for everything', () => {
  const { features, settings } = manifest(commands, '', `${URL}/`)
  const there = `${URL}/slack/events`

  expect(settings.socket_mode_enabled).toBe(false)
  expect(settings.event_subscriptions.request_url).toBe(there)
  expect(settings.interactivity.request_url).toBe(there)
  expect(features.slash_commands.map(({ url }) => url)).toEqual(commands.map(() => there))
})

test('the manifest for HTTP names the way back of an installation', () => {
  for (const many of [false, true])
    expect(manifest(commands, '', `${URL}/`, many).oauth_config).toMatchObject({
      redirect_urls: [`${URL}/slack/oauth_redirect`],
    })
  expect(manifest(commands, '').oauth_config).not.toHaveProperty('redirect_urls')
})

test('only the manifest for many workspaces lets organisations install the app, and has tokens end', () => {
  const { settings } = manifest(commands, '', URL, true)

  expect(settings).toMatchObject({
    org_deploy_enabled: true,
    token_rotation_enabled: true,
    socket_mode_enabled: false,
  })
  for (const url of [undefined, URL])
    expect(manifest(commands, '', url).settings).toMatchObject({
      org_deploy_enabled: false,
      token_rotation_enabled: false,
    })
})

test(
  'a prefix shows wherever a command is named, and works',
  onSlack(
    'http',
    async (slack) => {
      const [help] = await slack.command('/ops-nines commands')
      const [error] = await slack.command('/ops-nines zone Mars/Olympus')
      const [card] = await slack.command('/ops-concept quorum')

      for (const { name } of commands) expect(help?.text).toContain(`/ops-${name}`)
      for (const each of [help, error]) expect(each?.text).not.toMatch(/\/(?!ops-)(?:concept|nines)\b/)
      expect(error?.text).toContain('/ops-nines')
      expect(card?.buttons.map(({ label }) => label)).toContain('More')
    },
    () => openBot({ prefix: 'ops-' }),
  ),
)

test('only watching asks for the messages of channels, and to join them', () => {
  const [reading, watching] = [false, true].map((watches) =>
    JSON.stringify(manifest(commands, '', URL, true, true, watches)),
  )

  for (const each of ['message.channels', 'message.groups', 'channel_created', 'channel_rename', 'channels:join']) {
    expect(watching).toContain(each)
    expect(reading).not.toContain(each)
  }
})
