// Reads the exports of every platform, since a file from one may be sent on another.

import { readDiscordExport } from '../../adapters/discord/export.ts'
import { readSlackExport } from '../../adapters/slack/markup.ts'
import { objectsIn } from '../assistant/messages/transcript.ts'
import type { ExportReader } from '../core/platform/history.ts'

export const readExport: ExportReader = (text) => {
  const objects = objectsIn(text)
  return objects ? readSlackExport(objects) : readDiscordExport(text)
}
