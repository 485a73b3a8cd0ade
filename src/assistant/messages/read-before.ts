// Has a watch read its unread talk before a command whose outcome depends on that.

import { placeOf } from '../../core/asker.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { openReader } from '../../features/record/reader.ts'
import { slosMeant } from '../../features/slos/choose.ts'
import { unlessRefused } from '../../lib/refusal.ts'
import type { SloRow } from '../../store/schema.ts'

/** The subcommands of /slo that give a verdict, a budget, a list or a draft. */
const DEPEND_ON_MESSAGES = [
  'deploy',
  'freeze',
  'needs-freeze',
  'gate',
  'show',
  'incidents',
  'list',
  'similar',
  'report',
  'since-last',
  'write',
]
const LONGEST_WAIT_SECONDS = 120

/** Reads the asker's channel, and those whose unread messages hold these SLOs. */
export async function readWatched(
  slos: readonly SloRow[],
  waitMs: number,
  { messageReader, asker }: Context,
): Promise<void> {
  const here = { workspace: asker.workspace, place: placeOf(asker) }
  await messageReader?.watcher.catchUp(here, slos, asker.now.epochMilliseconds, waitMs)
}

export async function readBefore({ command, form, raw }: Call, context: Context): Promise<void> {
  if (command !== 'slo' || !DEPEND_ON_MESSAGES.includes(form) || !context.messageReader?.watcher.isOn) return
  const reader = await openReader(context)
  const slos = unlessRefused(() => slosMeant(raw.name ?? raw.slo, reader)) ?? []
  const seconds = Math.min(Number(raw.wait), LONGEST_WAIT_SECONDS)
  await readWatched(slos, seconds > 0 ? 1000 * seconds : context.messageReader.verdictWaitsMs, context)
}
