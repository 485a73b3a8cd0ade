// Removes what watching has stored: a line whose words are deleted or edited away, and the findings of a watch that has ended.

import { isDeepStrictEqual } from 'node:util'
import { noteDeleted } from '../../../assistant/watching/left-out.ts'
import { type Call, sloCall, withArguments } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import type { ThreadMessage } from '../../../core/platform/history.ts'
import type { TalkEvent } from '../../../core/platform/watching.ts'
import { confirmation } from '../../../core/refusal.ts'
import { text } from '../../../core/reply.ts'
import { withStore } from '../../../core/with-store.ts'
import { hasMention } from '../../../format/mentions.ts'
import { plural } from '../../../format/numbers.ts'
import { maskSecrets } from '../../../format/secrets.ts'
import { freeText } from '../../../incidents/options.ts'
import { checkMember, placeKey } from '../../../slos/choose.ts'
import {
  erased,
  isReadLine,
  isUnsourcedTitle,
  type LineSource,
  restingOn,
  sourcesOf,
  withSources,
} from '../../../store/line-sources.ts'
import type { CursorRow, ReviewLine } from '../../../store/schema.ts'
import { FIELDS } from '../../../values/review/kinds.ts'
import type { Context } from '../../declarations/context.ts'
import type { Reply } from '../../declarations/reply.ts'
import { subcommand } from '../../declarations/subcommand.ts'
import { inTurn } from '../review/record/save.ts'
import { untilWritten } from '../slo/history.ts'
import { loadChannelList } from '../slo/pending/channel-list.ts'
import type { UnloggedOutage } from '../slo/pending/impact.ts'
import type { Team } from './channels.ts'
import { wordsFrom } from './line-words.ts'

type Message = Pick<TalkEvent, 'place' | 'thread' | 'at' | 'isWholeThread'>

function isSource({ place, thread, at, isWholeThread }: Message, source: LineSource): boolean {
  if ((source.place ?? place) !== place) return false
  return source.at === at || (isWholeThread === true && source.thread === thread)
}

/** The lines that rest on a message, unless a person has made them their own. */
async function loadLinesOf(message: Message, team: Team): Promise<ReviewLine[]> {
  const lines = await team.store.watches.linesFrom(team, message.isWholeThread ? undefined : message.at)
  return lines.filter(
    (line) => (line.removed || isReadLine(line)) && sourcesOf(line).some((source) => isSource(message, source)),
  )
}

/** @param revise returns a line's next revision, or undefined to leave it */
async function reviseLinesOf(message: Message, team: Team, revise: (line: ReviewLine) => ReviewLine | undefined) {
  const { reviews } = team.store
  async function titlesOf(line: ReviewLine): Promise<ReviewLine[]> {
    const { incidentPlace: place, incident: number } = line
    const all = await reviews.lines(line, place && number ? [{ place, number }] : [])
    return all.filter((each) => each.place === line.place && isUnsourcedTitle(each))
  }
  async function attempt(): Promise<true | undefined> {
    const revised = (await loadLinesOf(message, team)).flatMap((line) => revise(line) ?? [])
    if (revised.length === 0) return true
    const titles = await Promise.all(revised.filter(({ text }) => text === '').map(titlesOf))
    const once = new Map(titles.flat().map((title) => [title.id, erased(title)]))
    return (await reviews.commit({ lines: [...revised, ...once.values()] })) || undefined
  }
  await inTurn(team.workspace, () => untilWritten(attempt))
}

/** Takes a deleted message from the sources of a reading's lines, and keeps a reading that is under way from adding any. */
export async function forgetDeleted(message: Message, team: Team): Promise<void> {
  await noteDeleted(message.place, message.at, team)
  await reviseLinesOf(message, team, (line) =>
    restingOn(
      line,
      sourcesOf(line).filter((source) => !isSource(message, source)),
    ),
  )
}

/** An app's edit only updates an alert's state, and takes nothing back. */
const isEditable = (message: Message, source: LineSource): boolean => isSource(message, source) && hasMention(source.by)

function afterEdit(line: ReviewLine, message: Message, text: string): ReviewLine | undefined {
  if (line.removed) return undefined
  // Any word may have come from a source whose words weren't noted.
  const before = sourcesOf(line).map((source) => ({ words: wordsFrom(line.text, line), ...source }))
  const left = before.map((source) =>
    isEditable(message, source) ? { ...source, words: wordsFrom(text, line) } : source,
  )
  return isDeepStrictEqual(before, left) ? undefined : restingOn(withSources(line, before), left)
}

/**
 * Erases the lines whose words an edit has taken out. If its new text can't be had, none of the old one counts as left.
 * @param mayRead its channel is still watched
 */
export async function forgetEdited(message: Message, mayRead: boolean, team: Team): Promise<void> {
  const { place, thread, at } = message
  const sources = (await loadLinesOf(message, team)).flatMap(sourcesOf)
  if (!sources.some((source) => isEditable(message, source))) return
  const read = mayRead ? await team.channels.read(team.workspace, place, thread, at).catch(() => undefined) : undefined
  const { text = '' } = read?.messages.find((each) => each.at === at) ?? {}
  await reviseLinesOf(message, team, (line) => afterEdit(line, message, maskSecrets(text)))
}

/** The same for messages that a reading has fetched, since an edit's event may be lost, or come before its line is saved. */
export async function forgetEditedAmong(
  messages: readonly ThreadMessage[],
  cursor: CursorRow,
  team: Team,
): Promise<void> {
  for (const { at, text, editedAt = 0 } of messages) {
    const message = { place: cursor.source, thread: cursor.thread, at }
    if (editedAt > cursor.readUntil)
      await reviseLinesOf(message, team, (line) => afterEdit(line, message, maskSecrets(text)))
  }
}

export const ALL = 'all'

/** The list's rows that only come from these channels, separated by spaces. */
export async function findWatched(sources: string, context: Context): Promise<UnloggedOutage[]> {
  const isMeant = (source: string): boolean => sources === ALL || sources.split(' ').includes(source)
  return (await loadChannelList(context)).filter(
    ({ kind, watched, isElsewhere }) => kind !== 'unread' && watched?.every(isMeant) && !isElsewhere,
  )
}

export const AGREED = { count: optional(freeText, 'How many outages the person has agreed to delete') }

/** There's no Undo, so this throws a Refusal that asks for a yes, unless the call has one for that many. */
function confirmDeletion(count: number, call: Call): void {
  if (call.raw.count === `${count}`) return
  const question = `Should I delete ${plural(count, 'unconfirmed outage')}, and the lines that I found? That can't be undone. Whatever people have logged or changed stays.`
  throw confirmation(question, withArguments(call, { count: `${count}` }))
}

/** After a yes, deletes those of the list's rows that only readings have written, and resolves to how many reviews that were. */
export function deleteUntouched(findKeys: () => Promise<string[]>, call: Call, context: Context): Promise<number> {
  const here = placeKey(context.asker)
  return withStore(context, ({ reviews }) =>
    untilWritten(async () => {
      await reviews.lastId(here.workspace)
      const keys = [...new Set(await findKeys())].map((review) => ({
        ...here,
        review,
      }))
      const all = await Promise.all(
        keys.map(async (key) => ({ key, rows: await reviews.unlogged(key), lines: await reviews.lines(key, []) })),
      )
      const own = all.filter(
        ({ rows, lines }) =>
          rows.every(({ removed, outages }) => removed || outages.includes('"read":{')) &&
          lines.every((line) => line.removed || isReadLine(line) || (FIELDS.includes(line.kind) && !line.setBy)),
      )
      const count = own.filter(({ rows, lines }) => rows[0] ?? lines[0]).length
      confirmDeletion(count, call)
      const unlogged = own.flatMap(({ rows }) =>
        rows.map((row) => ({
          ...row,
          outages: '[]',
          history: '[]',
          removed: 1 as const,
          revision: row.revision + 1,
          readAt: row.revision,
        })),
      )
      const writes = {
        unlogged,
        lines: own.flatMap(({ lines }) => lines.map(erased)),
        unlisted: own.map(({ key }) => key),
      }
      return (await reviews.commit(writes)) ? count : undefined
    }),
  )
}

export const watchDelete = subcommand({
  about: 'Delete what a watch has found, as far as nobody has logged or changed it',
  hidden: 'plumbing',
  changes: true,
  options: { sources: needed(freeText, 'Its channels'), ...AGREED },
  async run({ sources }, context, raw): Promise<Reply> {
    await checkMember(context)
    const findKeys = async () => (await findWatched(sources, context)).map(({ key }) => key)
    const count = await deleteUntouched(findKeys, sloCall('watch-delete', raw), context)
    const words = `I've deleted ${plural(count, 'unconfirmed outage')}. Whatever people have logged or changed stays.`
    return { public: true, blocks: [text(words)], answer: { type: 'watch', watching: [] } as Reply['answer'] }
  },
})
