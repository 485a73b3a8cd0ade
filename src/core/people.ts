// Asks the platform about people: whether the asker may change what somebody else has set up, and the names behind mentions.

import { hasMention, mention, mentionsIn, mentionText, replaceMentions } from '../lib/format/mentions.ts'
import { Refusal } from '../lib/refusal.ts'
import { cachePerObject } from '../lib/runtime/recent.ts'
import { ifAnswered } from '../lib/runtime/timeout.ts'
import type { Asker } from './asker.ts'
import type { Reply } from './reply.ts'

/** Whether they manage the workspace. If the platform doesn't say, they don't. */
export const isAdmin = async (asker: Asker): Promise<boolean> =>
  asker.manager || (await ifAnswered(asker.manages?.())) === true

/**
 * Throws a Refusal unless the asker is the owner or manages the workspace. An owner who deleted their data is '', and then anybody may.
 * `did` follows the owner's name: "defined FOO".
 */
export async function checkOwner(asker: Asker, owner: string, did: string, example: string): Promise<void> {
  if (owner === '' || owner === asker.person || (await isAdmin(asker))) return
  const who = (await namesOf(asker, [owner])).has(owner) ? mention(owner) : 'Somebody else'
  throw new Refusal('not-yours', `${who} ${did}, so only they or an admin can change it.`, example)
}

/** Whether nobody else is known to be there. `direct` alone doesn't tell, since forms and JSON lines have it wherever they are. */
export const isDirectMessage = async ({ direct, isAlone, isDirect, place }: Asker): Promise<boolean | undefined> =>
  direct && (isAlone || ifAnswered(isDirect?.(place)))

/** People's names by their ids, as far as the platform tells them in time. */
export async function namesOf(asker: Asker, people: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const lookedUp = people.length > 0 ? await ifAnswered(asker.names?.(people)) : undefined
  const names = new Map<string, string>(asker.name === '' ? [] : [[asker.person, asker.name]])
  for (const [id, name] of lookedUp ?? []) names.set(id, name)
  return names
}

/** What the asker is called now. A press may come with a handle that they haven't used for years. */
export const nameOf = async (asker: Asker): Promise<string> =>
  (await namesOf(asker, [asker.person])).get(asker.person) ?? 'somebody'

const printedAt = cachePerObject((_now: Temporal.Instant) => new Map<string, Map<string, Set<string>>>())

/**
 * The people behind each name, such as "@Mia", that was printed for this input. It's keyed by `now`, which all copies of an asker share,
 * and by workspace, since a whole tick has one `now`.
 */
const printedFor = ({ now, workspace }: Asker): Map<string, Set<string>> =>
  printedAt(now).getOrInsert(workspace, new Map())

/**
 * Looks up who these texts mention, and gives a function that puts "@Mia" in place of each mention. The bot does that to every reply, so
 * only a text that has to be escaped or measured afterwards needs it.
 */
export async function loadMentionReplacer(asker: Asker, texts: readonly string[]): Promise<(text: string) => string> {
  const names = await namesOf(asker, mentionsIn(texts.join(' ')))
  const printed = printedFor(asker)
  return (text) =>
    replaceMentions(text, (id) => {
      const name = mentionText(id, names)
      if (name.startsWith('@')) printed.set(name, new Set(printed.get(name)).add(id))
      return name
    })
}

/**
 * Turns each "@Mia" that `loadMentionReplacer` has printed for this input back into a mention, also in escaped Markdown. A name that two
 * people share becomes "somebody".
 */
export function withoutPrintedNames(text: string, asker: Asker): string {
  const longestFirst = [...printedFor(asker)].sort(([a], [b]) => b.length - a.length)
  let restored = text
  for (const [name, [id = '', namesake]] of longestFirst) {
    // Markdown may have put a backslash before any letter.
    const letters = Array.from(name, (letter) => RegExp.escape(letter)).join('\\\\?')
    const wholeName = new RegExp(`${letters}(?![\\p{L}\\p{N}])`, 'gu')
    restored = restored.replace(wholeName, namesake ? 'somebody' : mention(id))
  }
  return restored
}

/** Whether a field of a reply comes back to the bot, and so has to keep its mentions: a button's call, or a picker's value. */
function keepsMentions(holder: object, key: string): boolean {
  if (key === 'value') return 'picks' in holder && holder.picks === 'person'
  return ['token', 'submit', 'open'].includes(key)
}

/** Whether any string in a value has a mention. Most replies have none, and looking is quicker than printing them as JSON. */
function holdsMention(value: unknown): boolean {
  if (typeof value === 'string') return hasMention(value)
  if (typeof value !== 'object' || value === null) return false
  return (Array.isArray(value) ? value : Object.values(value)).some(holdsMention)
}

/** Puts names in place of the mentions in a reply, just before it's sent. */
export async function withNames(
  reply: Reply,
  lookUpNames: (people: readonly string[]) => Promise<ReadonlyMap<string, string>>,
): Promise<Reply> {
  if (!holdsMention(reply)) return reply
  const whole = JSON.stringify(reply)
  const names = await lookUpNames(mentionsIn(whole))
  return JSON.parse(whole, function (this: object, key, value: unknown) {
    if (typeof value !== 'string' || keepsMentions(this, key)) return value
    return replaceMentions(value, (id) => mentionText(id, names))
  }) as Reply
}
