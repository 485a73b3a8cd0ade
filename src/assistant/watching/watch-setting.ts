// How the findings of a watched channel are saved: one review for an outage, with an incident for each team's SLO.

import { isIncidentChannel } from '../../core/platform/history.ts'
import type { FoundLine } from '../../incidents/findings/finding.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { slosForReading } from '../../slos/choose.ts'
import { sourcesOf } from '../../store/line-sources.ts'
import type { Incident, Line, Origin } from '../../store/record.ts'
import type { Ms, SloRow } from '../../store/schema.ts'
import type { Found, Messages } from '../talk/keep-reading.ts'
import { distinctRows, loadTalkRecord, type TalkRecord } from '../talk/load-record.ts'
import type { Said } from '../talk/reading/items.ts'
import type { Setting } from '../talk/setting.ts'
import { isWordedFrom } from '../talk/wording.ts'
import type { Watchers } from './fetch.ts'
import { deletedKey, loadLeftOut } from './left-out.ts'
import type { RecordTeam } from './open-team.ts'

const ownSlos = ({ slos, viewer }: Reader): SloRow[] =>
  slosForReading(
    slos.filter(({ place }) => place === viewer.place),
    viewer.place,
  )

/** Two teams may each have an "api", and the model has to tell them apart. */
function withDistinctNames(slos: readonly SloRow[]): SloRow[] {
  return slos.map((slo) => {
    const nth = slos.filter(({ name }) => name === slo.name).indexOf(slo)
    return nth > 0 ? { ...slo, name: `${slo.name} ${nth + 1}` } : slo
  })
}

/** With several teams, the model only gets their figures, and the lines that came from this channel. */
function joined(records: readonly TalkRecord[], source: string): TalkRecord {
  if (records.length === 1) return records[0] as TalkRecord
  const isFromHere = (line: Line): boolean =>
    (line.place === source || line.sharedWith === source) && sourcesOf(line).some(({ place }) => place === source)
  // What one team has told in private of another's SLO doesn't count there, so no finding may be taken for it.
  const ownIncidents = ({ incidents, slos }: TalkRecord): Incident[] =>
    incidents.filter(({ slo }) => slo === null || slos.some(({ id }) => id === slo))
  const incidents = distinctRows(records.flatMap(ownIncidents))
  return {
    slos: withDistinctNames(records.flatMap(({ slos }) => slos)),
    incidents: incidents.sort((a, b) => a.startsAt - b.startsAt),
    suggestions: distinctRows(records.flatMap(({ suggestions }) => suggestions)),
    lines: distinctRows(records.flatMap(({ lines }) => lines)).filter(isFromHere),
    entries: records.flatMap(({ entries }) => entries),
  }
}

/** The conversation that an asker has where this message stands. */
export function conversationOf(message: Said | undefined, watchers: Watchers): string | null {
  const { team, watch } = watchers.find((each) => each.watch.source === message?.in?.source) ?? watchers[0]
  if (isIncidentChannel(watch.name)) return `channel/${watch.source}`
  return message?.in?.thread ? team.channels.conversationOf(watch.source, message.in.thread) : null
}

/** A reading of the past has one team with several channels. */
export const teamsIn = (watchers: Watchers): RecordTeam[] => [...new Set(watchers.map(({ team }) => team))]

/** The first of an outage's own messages that stands in a thread, or else the first. */
export function homeMessage(sources: readonly Said[]): Said | undefined {
  const own = sources.filter(({ isContext }) => !isContext)
  return own.find((each) => each.in?.thread) ?? own[0] ?? sources[0]
}

export interface WatchSetting extends Setting {
  /** It saves for all the teams. */
  readonly reader: Reader
}

export async function loadWatchSetting(
  watchers: Watchers,
  { earlier, fresh }: Messages,
  reviews: readonly string[],
): Promise<WatchSetting> {
  const [{ team, watch }] = watchers
  const teams = teamsIn(watchers)
  const since = Math.min(...fresh.map(({ at }) => at))
  const readers = await Promise.all(teams.map(({ context }) => openReader(context)))
  const records = await Promise.all(readers.map((each) => loadTalkRecord(each, { since, reviews }, ownSlos(each))))
  const record = joined(records, watch.source)
  const reader = { ...(readers[0] as Reader), slos: record.slos }
  const leftOut = await loadLeftOut(team)
  // Only a team's own channel can be a private one.
  const home = teams.length === 1 ? await team.channels.describe(team.workspace, team.place) : undefined
  const isPrivate = (source: string): boolean =>
    teams.length === 1 && source === team.place && home?.isPrivate !== false
  const sourceOf = (message: Said | undefined): string => message?.in?.source ?? watch.source

  function originsOf(slo: SloRow | undefined, sources: readonly Said[]): Origin[] {
    const toldAt: Ms = Math.min(team.now, Math.max(since, ...sources.map(({ at }) => at)))
    const source = sourceOf(homeMessage(sources))
    const thread = conversationOf(homeMessage(sources), watchers)
    const told = { toldBy: 'member', author: '', toldAt } as const
    if (slo) return [{ ...told, toldIn: source, thread, audience: isPrivate(source) ? 'place' : 'public' }]
    return teams.map(({ place }) => ({
      ...told,
      toldIn: place,
      thread: place === source ? thread : null,
      audience: 'place',
    }))
  }

  /** A watched channel sees a line if all of it comes from there. With one team, the model has seen more than that. */
  function placeLine(
    { text, owner, ticket }: Pick<Line, 'text'> & Partial<Line>,
    sources: readonly Said[],
  ): Partial<Line> {
    const source = sourceOf(sources[0])
    const there = [...earlier, ...fresh].filter((each) => sourceOf(each) === source)
    const isWorded = teams.length > 1 || isWordedFrom(`${text} ${owner ?? ''} ${ticket ?? ''}`, there)
    return { sharedWith: isWorded && sources.every((each) => sourceOf(each) === source) ? source : null }
  }

  return {
    reader,
    record,
    clock: reader.clock,
    revisesLines: true,
    isFresh: (message) => fresh.some(({ at }) => at === message.at),
    isDirect: () => false,
    keepsWords: (_, sources) => !sources.some((each) => leftOut.has(deletedKey(sourceOf(each), each.at, team))),
    originsOf,
    placeLine,
    reviewOf({ id, sources }) {
      const first = homeMessage(sources)
      return {
        review: id,
        begins: { place: sourceOf(first), thread: conversationOf(first, watchers), link: first?.link ?? null },
      }
    },
  }
}

/** The teams whose SLOs each review is on, with what these findings add. */
function teamsByReview({ findings }: Found, { record }: Setting): Map<string | undefined, string[]> {
  const homeOf = (id: string | null, toldIn = ''): string => record.slos.find((slo) => slo.id === id)?.place ?? toldIn
  const hits = [
    ...record.incidents.map(({ review, slo, toldIn }) => ({ review, team: homeOf(slo, toldIn) })),
    ...findings.flatMap((each) =>
      each.kind === 'outage' ? { review: each.review, team: homeOf(each.on.slo, each.origin?.toldIn) } : [],
    ),
  ]
  const groups = Map.groupBy(hits, ({ review }): string | undefined => review)
  return new Map([...groups].map(([review, all]) => [review, [...new Set(all.map(({ team }) => team))]]))
}

/** A line belongs to each watching team that its outage has hit, also if that only turns out later. */
export function withTeams(found: Found, setting: Setting, watchers: Watchers): Found {
  const byReview = teamsByReview(found, setting)
  const hitBy = (review: string | undefined): string[] =>
    teamsIn(watchers)
      .map(({ place }) => place)
      .filter((place) => byReview.get(review)?.includes(place))
  function placed(line: FoundLine): FoundLine[] {
    const [place] = hitBy(line.review)
    if (place === undefined) return []
    const { sharedWith = null } = line.values
    return [
      {
        ...line,
        values: { ...line.values, place, sharedWith: sharedWith === place ? null : sharedWith },
      },
    ]
  }
  const findings = found.findings.flatMap((each) => (each.kind === 'line' && !each.known ? placed(each) : each))
  return { ...found, findings }
}
