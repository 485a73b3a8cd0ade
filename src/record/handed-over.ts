// Keeps a review that a channel has handed to its teams in step: later lines follow, while both ends are as they were.

import { hasOtherCompany } from '../core/access/viewer.ts'
import { sourcesOf } from '../store/line-sources.ts'
import type { Edit, Line } from '../store/record.ts'
import { teamsColumn } from '../store/record-rows.ts'
import { hasNewWords, isPublicNow } from './passing-on.ts'
import { isHandedOver, type Reader, teamsOf } from './reader.ts'

/** Whether its channel has written it in the open. What a watch has found elsewhere isn't that channel's to give. */
export const mayBeHandedOver = (line: Line): boolean =>
  line.privateTo === null &&
  line.kind !== 'unsorted' &&
  (!line.teams || isHandedOver(line)) &&
  sourcesOf(line).every(({ place }) => !place || place === line.place)

export const receiversOf = (line: Line): string[] =>
  isHandedOver(line) ? teamsOf(line).filter((team) => team !== line.place) : []

/** The `teams` of a line that these channels get. */
export const handedTo = (teams: readonly string[], { place }: Line): string | null =>
  teams.length > 0 ? teamsColumn([place, ...new Set(teams)]) : null

/** Who gets a new line. Nobody does while an earlier one has stayed behind, so an Undo also ends it for later lines. */
function followersOf(line: Line, stored: readonly Line[]): string[] {
  const earlier = stored.filter(
    (each) => each.review === line.review && each.place === line.place && mayBeHandedOver(each),
  )
  return earlier.every(isHandedOver) ? [...new Set(earlier.flatMap(receiversOf))] : []
}

/** Those of these channels that may get new words from here now. */
async function openAmong(teams: readonly string[], reader: Reader): Promise<string[]> {
  if (teams.length === 0) return []
  const { asker } = reader.context
  if (!(await isPublicNow(reader)) || (await hasOtherCompany(asker))) return []
  const isClosed = await Promise.all(teams.map((team) => hasOtherCompany(asker, team)))
  return teams.filter((_, at) => !isClosed[at])
}

/** A new line goes where the earlier ones went. It stays here, and a corrected one leaves a team, if either channel has other readers now. */
export async function withHandOver(edits: readonly Edit[], reader: Reader): Promise<readonly Edit[]> {
  const { queries, workspace, viewer } = reader
  const worded = edits.flatMap((edit) =>
    edit.kind === 'line' && edit.after && mayBeHandedOver(edit.after) && hasNewWords(edit)
      ? { edit, line: edit.after }
      : [],
  )
  const own = worded.filter(({ edit, line }) => !edit.before || line.place === viewer.place)
  const begun = new Set(edits.flatMap((edit) => (edit.kind === 'review' && !edit.before ? (edit.after?.id ?? []) : [])))
  const review = [
    ...new Set(own.flatMap(({ edit, line }) => (edit.before || begun.has(line.review) ? [] : line.review))),
  ]
  const stored =
    review.length > 0 ? await queries.find('line', { workspace, review, place: viewer.place, isRemoved: false }) : []
  const wanted = own.map(({ edit, line }) => ({
    edit,
    line,
    teams: edit.before ? receiversOf(line) : followersOf(line, stored),
  }))
  const open = await openAmong([...new Set(wanted.flatMap(({ teams }) => teams))], reader)
  const checked = new Map<Edit, Edit>()
  for (const { edit, line, teams } of wanted) {
    const allowed = teams.filter((team) => open.includes(team))
    if (line.teams || allowed.length > 0)
      checked.set(edit, { ...edit, after: { ...line, teams: handedTo(allowed, line) } })
  }
  return edits.map((edit) => checked.get(edit) ?? edit)
}
