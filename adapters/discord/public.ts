// Decides whether everybody in a server can read a channel.

import { ChannelType, type GuildBasedChannel, PermissionFlagsBits } from 'discord.js'

export const TO_READ = [PermissionFlagsBits.ViewChannel, PermissionFlagsBits.ReadMessageHistory]

/** It is if @everyone may read it, and no role or member is denied that. A denial for the bot hides it from no person. */
export function isPublic(channel: GuildBasedChannel): boolean {
  if (channel.isThread())
    return channel.type !== ChannelType.PrivateThread && channel.parent !== null && isPublic(channel.parent)
  const keepsSomebodyOut = channel.permissionOverwrites.cache.some(
    ({ id, deny }) => id !== channel.client.user?.id && deny.any(TO_READ),
  )
  return !keepsSomebodyOut && channel.permissionsFor(channel.guild.roles.everyone).has(TO_READ)
}
