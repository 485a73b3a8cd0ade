// `register` uploads the commands to Discord only if they have changed, and says what to do if Discord refuses.

import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { setDefaultInstall, uploadCommands } from '../../../adapters/discord/manifest.ts'
import type { Commands } from '../../../src/core/command.ts'
import { commands } from '../../../src/features/index.ts'
import { ConfigError } from '../../../src/lib/runtime/config.ts'
import { configFor } from './run-bot.ts'
import { type Discord, startDiscord } from './server.ts'
import { tinyCommands } from './tiny-bot.ts'

let discord: Discord
beforeEach(async () => {
  discord = await startDiscord()
})
afterEach(() => discord.stop())

const upload = (list: Commands = commands, prefix = '') => uploadCommands(configFor(discord), list, prefix)
const uploads = (): number => discord.requests.filter(({ method }) => method === 'PUT').length
const [first, ...others] = commands
if (!first) throw new Error('there are no commands')

describe('register', () => {
  test('prints the link that installs the bot, and makes its profile do the same', async () => {
    const { token, applicationId, apiUrl } = configFor(discord)
    const env = { DISCORD_TOKEN: token, DISCORD_APPLICATION_ID: applicationId, DISCORD_API_URL: apiUrl }
    const { stdout } = await promisify(execFile)(process.execPath, ['../../../src/main.ts', 'register'], {
      cwd: import.meta.dirname,
      env,
    })

    expect(stdout).toContain(
      `https://discord.com/oauth2/authorize?client_id=${applicationId}&scope=bot+applications.commands&permissions=274878024704`,
    )
    expect(await setDefaultInstall(configFor(discord))).toBeUndefined()
    expect(discord.requests.filter(({ method }) => method === 'PATCH').map(({ body }) => body)).toEqual([
      {
        integration_types_config: {
          0: { oauth2_install_params: { scopes: ['applications.commands', 'bot'], permissions: '274878024704' } },
          1: { oauth2_install_params: { scopes: ['applications.commands'], permissions: '0' } },
        },
      },
    ])
  })

  test('uploads once, and nothing while nothing changed', async () => {
    const said = [await upload(), await upload(), await upload()]

    expect(said).toEqual([
      `Uploaded ${commands.length + 5} commands to Discord.`,
      `Discord has these ${commands.length + 5} commands already: nothing uploaded.`,
      `Discord has these ${commands.length + 5} commands already: nothing uploaded.`,
    ])
    expect(uploads()).toBe(1)
  })

  test.each<[string, Commands, string]>([
    ['a description', [{ ...first, about: 'Something else' }, ...others], ''],
    [
      'a form of a command',
      [
        {
          ...first,
          subcommands: {
            ...first.subcommands,
            more: { ...first.subcommands.show, about: 'More', options: {} } as never,
          },
        },
        ...others,
      ],
      '',
    ],
    ['the list', others, ''],
    ['every command', tinyCommands, ''],
    ['the prefix', commands, 'ops-'],
  ])('uploads again when %s changed', async (_, changed, prefix) => {
    await upload()

    const said = await upload(changed, prefix)

    expect(said).toMatch(/^Uploaded/)
    expect(uploads()).toBe(2)
    expect(await upload(changed, prefix)).toMatch(/nothing uploaded/)
  })

  test('says what to do where the token is rejected', async () => {
    const uploading = uploadCommands(configFor(discord, 'x'.repeat(60)), commands, '')

    await expect(uploading).rejects.toThrow(ConfigError)
    await expect(uploading).rejects.toThrow(/^DISCORD_TOKEN: .*"Reset Token" on the "Bot" page/)
  })

  test('says what to do where the application is not the one of the token', async () => {
    const config = { ...configFor(discord), applicationId: '1180000000000009999' }

    const uploading = uploadCommands(config, commands, '')

    await expect(uploading).rejects.toThrow(ConfigError)
    await expect(uploading).rejects.toThrow(/^DISCORD_APPLICATION_ID: .*1180000000000009999.*"General Information"/)
  })

  test('says the same where there is no such application', async () => {
    discord.fail({
      method: 'GET',
      path: /^\/applications/,
      answer: { status: 404, body: { code: 10002, message: 'Unknown Application' } },
    })

    await expect(upload()).rejects.toThrow(/^DISCORD_APPLICATION_ID:/)
  })

  test('leaves a failure of Discord as it is', async () => {
    discord.fail({ method: 'GET', path: /^\/applications/, answer: { status: 500 }, times: 2 })

    await expect(upload()).rejects.not.toThrow(ConfigError)
    expect(uploads()).toBe(0)
  })
})
