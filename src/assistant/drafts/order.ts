// Works out what an order for a draft means: its kind, its reader, and the review that it's about.

import { type Call, type Raw, sloCall } from '../../core/call.ts'
import type { Context } from '../../core/context.ts'
import { findReview } from '../../features/incidents/find.ts'
import { type View, viewOf } from '../../features/incidents/views/view.ts'
import { namesPostmortem } from '../../features/incidents/views/write.ts'
import type { Turn } from '../../features/record/confirmation.ts'
import { openReader, threadReview } from '../../features/record/reader.ts'
import { Refusal } from '../../lib/refusal.ts'
import { readPeriod } from '../../values/asked-period.ts'
import { periodIn } from '../../values/period.ts'
import { isCopied } from '../commands/at-once.ts'
import type { Subject } from '../material/material.ts'
import { CUSTOMERS, isForCustomers, namesOnlyOutsiders, POSTMORTEM, wantsStory } from './readers.ts'
import type { DraftKind } from './tasks.ts'

export function kindFor(readers: string): DraftKind {
  if (namesPostmortem(readers)) return 'postmortem'
  if (wantsStory(readers)) return 'blog'
  return isForCustomers(readers) ? 'outsiders' : 'insiders'
}

export const PURPOSES: Readonly<Record<DraftKind, Subject['purpose']>> = {
  postmortem: 'postmortem',
  insiders: 'insiders',
  blog: 'outsiders',
  outsiders: 'outsiders',
}
export const isLong = (kind: DraftKind): boolean => kind === 'postmortem' || kind === 'blog'

/** The review that a draft is about. In a conversation, a short text may be about something else than the latest incident. */
export async function findSubject(raw: Raw, kind: DraftKind, reader: Turn): Promise<View<Turn> | undefined> {
  const { incident, name, period, wish } = raw
  if (period) return undefined
  const mayBeAboutMessages = !incident && !name && !isLong(kind) && wish && reader.context.isInWords
  const seen = mayBeAboutMessages
    ? await threadReview(reader)
    : await findReview({ incident, name }, sloCall('write', raw), reader).catch((error: unknown) => {
        if (error instanceof Refusal && error.code === 'no-incident' && !incident && wish) return undefined
        throw error
      })
  return seen && viewOf(seen, reader)
}

/** The assistant has seen internals, so no word of its own goes into a draft for outsiders. The asker's message is the wish. */
export function orderOf({ raw: { for: picked = 'team', incident, name, period, act } }: Call, message: string): Raw {
  // Planted text could make the model pick a reader inside, to get internals into a text that goes out.
  const readers = kindFor(picked) === 'insiders' && namesOnlyOutsiders(message) ? CUSTOMERS : picked
  const kind = kindFor(readers)
  const usual = kind === 'blog' ? 'blog' : CUSTOMERS
  const isInside = PURPOSES[kind] !== 'outsiders'
  // A period's report has its budgets, so only the asker can order that for outsiders.
  const wanted = isInside ? period : period && periodIn(message)?.period
  const isKept = isInside || readers === 'vendor' || isCopied(readers, message)
  const named = isKept ? readers : usual
  const isAfresh = act === 'afresh' && kind === 'postmortem' && !period
  const which = { incident, name, period: wanted, act: isAfresh ? act : undefined }
  return sloCall('write', { for: kind === 'postmortem' ? POSTMORTEM : named, ...which, wish: message }).raw
}

/** Why the assistant's order would fail. Undefined if it wouldn't, or if people would get a question with buttons. */
export async function faultOf(call: Call, message: string, context: Context): Promise<Refusal | undefined> {
  const raw = orderOf(call, message)
  const reader = await openReader({ ...context, isInWords: true })
  try {
    if (raw.period) await readPeriod(raw.period, context, reader.clock.zone)
    if (raw.incident || raw.name) await findSubject(raw, kindFor(raw.for ?? ''), reader)
    return undefined
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    return error.choices.length > 0 ? undefined : error
  }
}
