// What happens to a postmortem if its review is removed, or joined with another.

import type { Reader } from '../../record/reader.ts'
import { changed, deleted } from '../../record/rows.ts'
import type { Edit, Postmortem } from '../../store/record.ts'
import { isFromHere } from './kept.ts'

/** Drops the one that was written here. Another channel's goes once Undo has had its time. */
export async function droppedPostmortems(review: string, reader: Reader): Promise<Edit[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review })
  return rows.filter((row) => isFromHere(row, reader)).map((row) => deleted('postmortem', row))
}

const homeOf = ({ place, privateTo }: Postmortem): string => privateTo ?? place

/** A channel that has one for the review that stays keeps that. Otherwise its latest moves there. */
export async function movedPostmortems(from: readonly string[], to: string, reader: Reader): Promise<Edit[]> {
  const rows = await reader.queries.find('postmortem', { workspace: reader.workspace, review: [...from, to] })
  const latestFirst = rows.sort((a, b) => b.writtenAt - a.writtenAt)
  return [...Map.groupBy(latestFirst, homeOf).values()]
    .filter((ofHome) => ofHome.every(({ review }) => review !== to))
    .flatMap(([latest]) => (latest ? changed('postmortem', latest, { review: to }) : []))
}
