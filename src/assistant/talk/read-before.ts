// Reads the talk that a command's outcome depends on: what a watch hasn't read yet, and a thread's lines when its outage is logged.

import { isMember } from '../../core/access/checks.ts'
import { placeOf } from '../../core/asker.ts'
import type { Call } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { isBlank } from '../../core/platform/history.ts'
import { unlessRefused } from '../../core/refusal.ts'
import { findingEdits } from '../../incidents/findings/save.ts'
import { openReader, type Reader, threadReview } from '../../record/reader.ts'
import { editsOf } from '../../record/receipt.ts'
import { slosMeant } from '../../slos/meant.ts'
import type { Edit, Entry } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { askModel, toFindings } from './keep-reading.ts'
import { isReadings, shownRecord, type TalkRecord } from './load-record.ts'
import { toSaid } from './reading/read.ts'
import { loadThreadSetting, openThreadReader, type Rules } from './thread-setting.ts'

/** The subcommands of /slo that give a verdict, a budget or a list. */
const DEPEND_ON_TALK = ['deploy', 'freeze', 'gate', 'show', 'incidents', 'list', 'similar', 'report', 'since-last']
const LOGGING = ['confirm', 'send-form']
const LONGEST_WAIT_SECONDS = 120

/** Reads the asker's channel, and those whose unread talk holds these SLOs. */
export async function readWatched(
  slos: readonly SloRow[],
  waitMs: number,
  { talkReader: talk, asker }: Context,
): Promise<void> {
  const here = { workspace: asker.workspace, place: placeOf(asker) }
  await talk?.watcher.catchUp(here, slos, asker.now.epochMilliseconds, waitMs)
}

/** Logging changes no figure, so this takes only the words. */
const ONLY_WORDS: Rules = { isFresh: () => false, isDirect: () => false, keepsWords: () => true }

const isLogged = (row: Entry['before']): boolean => row !== null && 'isLogged' in row && row.isLogged

/** A line that somebody has dropped is never found again, but one that only went with the Undo of a Log is. */
async function withoutUndone(record: TalkRecord, { queries, workspace }: Reader): Promise<TalkRecord> {
  const change = record.entries.flatMap(({ change, undoes, before, after }) =>
    undoes !== null && isLogged(before) && !isLogged(after) ? change : [],
  )
  const undone = await queries.find('entry', { workspace, change, kind: 'line' })
  const ids = new Set(undone.map(({ after }) => after && 'id' in after && after.id))
  return { ...record, lines: record.lines.filter(({ id, isRemoved }) => !isRemoved || !ids.has(id)) }
}

/** Until somebody presses Log, an unwatched thread leaves only figures. If the model fails, the outage is logged without lines. */
async function readThreadLines(context: Context): Promise<Edit<'line'>[]> {
  const { asker, model, overhears, talkReader } = context
  if (!model || !overhears || !asker.recent || !(await isMember(asker))) return []
  const turn = await openThreadReader(context)
  const own = await threadReview(turn)
  if (!own?.incidents.some(isReadings) || talkReader?.watcher.watchedSince(turn.viewer)) return []
  const messages = (await asker.recent()).messages.filter((each) => !isBlank(each))
  const fresh = await toSaid(messages, context)
  const since = fresh[0]?.at
  if (since === undefined) return []
  const review = own.review.id
  const shown = shownRecord((await loadThreadSetting(turn, since, ONLY_WORDS)).record, turn.clock, review)
  const read = await askModel(shown, { earlier: [], fresh }, { model, wantsLines: true }, turn)
  if (!read) return []
  const setting = await loadThreadSetting(turn, since, ONLY_WORDS)
  const { findings } = toFindings(read, { ...setting, record: await withoutUndone(setting.record, turn) }, { review })
  const lines = findings.filter((each) => each.kind === 'line' && each.review === review)
  return editsOf('line', { edits: await findingEdits(lines, turn, { isReading: true }) })
}

export async function readBefore({ command, form, raw }: Call, context: Context): Promise<Context> {
  if (command !== 'slo') return context
  if (LOGGING.includes(form)) return { ...context, threadLines: await readThreadLines(context) }
  if (!DEPEND_ON_TALK.includes(form) || !context.talkReader?.watcher.isOn) return context
  const reader = await openReader(context)
  const slos = unlessRefused(() => slosMeant(raw.name ?? raw.slo, reader)) ?? []
  const seconds = Math.min(Number(raw.wait), LONGEST_WAIT_SECONDS)
  await readWatched(slos, seconds > 0 ? 1000 * seconds : context.talkReader.verdictWaitsMs, context)
  return context
}
