// Asks 3.0 or a later version what each viewer of a random workspace gets, for upgrade-doubts.long.test.ts.

import type { Asker } from '../../src/core/asker.ts'
import type { StoreConfig } from '../../src/store/config.ts'
import type { Incident } from '../../src/store/record.ts'
import { askerAt, PLACES, posterWith, type Seat, SLOS, TEAMS } from './office.ts'

export const ASKED_AT = Date.parse('2027-05-06T18:00Z')
export const THREADS = ['one', 'two']

type Readers = typeof import('../../src/features/record/reader.ts')

/** Opens a store with the code in a folder. */
export async function openOffice(root: string, store: StoreConfig) {
  const { open }: typeof import('../../src/cli/open.ts') = await import(`${root}/src/cli/open.ts`)
  const { readEnvironment }: typeof import('../../src/cli/config.ts') = await import(`${root}/src/cli/config.ts`)
  const readers: Readers = await import(`${root}/src/features/record/reader.ts`)
  const { bot, parts } = await open({ ...readEnvironment({}), store }, { poster: posterWith() })
  const readerFor = (asker: Asker) =>
    readers.openReader({ asker, store: parts.store, thread: {}, zones: { get: async () => 'UTC' } })
  return { bot, parts, readers, readerFor }
}

export type Office = Awaited<ReturnType<typeof openOffice>>

/** Each step has an impact of its own, such as 12.37%, by which its figures are found in rows and in words. */
export const marked = (percent: number): string => `${percent}37/10000`

export const marksIn = (rows: unknown): number[] => [
  ...new Set([...JSON.stringify(rows).matchAll(/(\d+)(?:37\/10000|\.37%)/g)].map(([, percent]) => Number(percent))),
]

export interface View {
  readonly seat: Seat
  readonly incidents: readonly string[]
  /** Those in incidents, in their other figures and in lines. */
  readonly marks: readonly number[]
  /** The numbers of the changes in the audit log. */
  readonly changes: readonly number[]
}

export interface Gate {
  readonly verdict: string
  readonly remainingSeconds: number
  readonly unconfirmed?: { readonly worstRemainingSeconds: number | null }
  readonly incidents: readonly { readonly running?: true }[]
}

export interface Survey {
  readonly views: readonly View[]
  /** In the order of `SLOS`, each in its own channel. */
  readonly gates: readonly Gate[]
}

async function viewFrom(seat: Seat, { bot, readers, readerFor }: Office): Promise<View> {
  const asker = askerAt(seat, ASKED_AT)
  const reader = await readerFor(asker)
  const incidents: Incident[] = await readers.findIncidents(reader, {})
  const { badNewsFor, suggestionsFor = badNewsFor } = readers as Readers & { suggestionsFor?: Readers['badNewsFor'] }
  const { findEntries, findLines = findEntries } = readers as Readers & { findLines?: Readers['findEntries'] }
  const rows = [incidents, await suggestionsFor(reader, incidents), await findLines(reader, {})]
  const { answer } = await bot.read({ command: 'slo', form: 'audit', raw: {} }, asker)
  const { entries = [] } = answer as { entries?: { id: number }[] }
  return {
    seat,
    incidents: incidents.map(({ id }) => id),
    marks: marksIn(rows),
    changes: entries.map(({ id }) => id),
  }
}

export async function surveyOf(workspace: string, office: Office): Promise<Survey> {
  const views: View[] = []
  for (const place of PLACES)
    for (const thread of THREADS)
      for (const isGuest of [false, true]) views.push(await viewFrom({ workspace, place, thread, isGuest }, office))
  const gates: Gate[] = []
  for (const name of SLOS) {
    const asker = askerAt({ workspace, place: TEAMS[name], thread: 'new' }, ASKED_AT)
    gates.push((await office.bot.answer({ command: `/slo deploy ${name}` }, asker)).reply.answer as never)
  }
  return { views, gates }
}
