// What a mention is called on Discord.

import { ChannelFlagsBitField, ChannelType, type Client, type Guild, PermissionsBitField } from 'discord.js'
import { expect, test, vi } from 'vitest'
import { namesIn } from '../../../adapters/discord/people.ts'

const channel = (name: string, type: ChannelType, isOpen: boolean) => ({
  ...{ name, type, guild: { roles: {} }, flags: new ChannelFlagsBitField() },
  isVoiceBased: () => false,
  isThread: () => type === ChannelType.PrivateThread,
  permissionOverwrites: { cache: [] },
  permissionsFor: () => new PermissionsBitField(isOpen ? ['ViewChannel', 'ReadMessageHistory'] : []),
})

test("a private channel's name isn't shown, and a made-up id isn't looked up", async () => {
  const channels = [
    channel('ops', ChannelType.GuildText, true),
    channel('layoffs', ChannelType.GuildText, false),
    channel('salaries', ChannelType.PrivateThread, true),
  ]
  const fetch = vi.fn(async (id: string) => channels[Number(id)])
  const guild = { channels: { fetch }, members: { fetch } } as unknown as Guild
  const names = await namesIn({} as Client, guild, ['#0', '#1', '#2', '#', 'mia'])
  expect([...names]).toEqual([['#0', 'ops']])
  expect(fetch).toHaveBeenCalledTimes(3)
})
