// Finds the SLOs and the people that a text names, for the language model.

import type { Asker } from '../core/asker.ts'
import { mention, mentionsIn } from '../lib/format/mentions.ts'
import { within } from '../lib/runtime/timeout.ts'
import type { SloRow } from '../store/schema.ts'
import { mentionsIn as sloMentionsIn, slosCalled, withSharedNames } from '../values/slo-names.ts'
import { findExactly } from './check/said.ts'

/** Each word is compared with each name, so only the end of a long conversation is searched. */
const MOST_CHARACTERS = 20_000

/** The SLOs that a text names, the last one first. A name that several teams use means all of them. */
export function slosNamedIn(whole: string, slos: readonly SloRow[]): SloRow[] {
  const text = whole.slice(-MOST_CHARACTERS)
  const names = sloMentionsIn(text, withSharedNames(slos)).map(({ from, to }) => text.slice(from, to))
  return [...new Set(names.toReversed().flatMap((name) => slosCalled(name, slos)))]
}

const NAMES_TIMEOUT_MS = 1000

/**
 * Tells the model which of its numbered people a typed name may mean. "Give it to Mo" may get 'People: @2 may be "Mo"'.
 * Only names that somebody typed are sent.
 */
export async function peopleLines(text: string, { asker }: { readonly asker: Asker }): Promise<string[]> {
  const others = mentionsIn(text).filter((id) => id !== asker.person)
  const fetched = others.length > 0 ? asker.names?.(others) : undefined
  const names = fetched && (await within(NAMES_TIMEOUT_MS, fetched).catch(() => undefined))
  const typed = [[asker.person, asker.name] as const, ...(names ?? [])].flatMap(([id, name]) => {
    const [first = ''] = name.split(/[\s._]+/)
    const range = first.length > 1 ? findExactly(first, text.replace(/['’]s\b/g, '  ')) : undefined
    return range ? `${mention(id)} may be "${text.slice(range.from, range.to)}"` : []
  })
  return typed.length > 0 ? [`People: ${typed.join(', ')}`] : []
}
