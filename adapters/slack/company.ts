// Tells whether somebody is a guest, or from another company. A channel keeps a company's messages after it has stopped being shared.

import type { webApi } from '@slack/bolt'
import { teamOf, workspaceOf } from './receive.ts'

export type SlackUser = NonNullable<webApi.UsersInfoResponse['user']>

export interface Author {
  /** A webhook has none. */
  readonly person: string | undefined
  /** Slack leaves it out of some messages, such as those with a file. */
  readonly team: string | undefined
}

interface Company {
  readonly workspace: string
  /** In Enterprise Grid, all the organisation's workspaces are one company. */
  readonly enterpriseId: string | undefined
}

/** Somebody whom Slack doesn't know counts as a guest, and so do the people of a sister workspace in Enterprise Grid. */
export function isGuestUser(user: SlackUser | undefined, workspace: string): boolean {
  if (!user || user.is_restricted || user.is_ultra_restricted || user.is_stranger) return true
  if (!user.enterprise_user) return false
  // `team_id` only names one of their workspaces.
  const { teams } = user.enterprise_user
  return !(teams?.length ? teams : [user.team_id]).includes(teamOf(workspace))
}

/** @param fetchUser only called if the message doesn't settle it. Without a profile, any other workspace is another company. */
export async function isOfOtherCompany(
  { person, team }: Author,
  { workspace, enterpriseId }: Company,
  fetchUser: (person: string) => Promise<SlackUser | undefined>,
): Promise<boolean> {
  const isOwn = (id: string): boolean => workspaceOf(id) === workspace || id === enterpriseId
  if (team && isOwn(team)) return false
  if (team && !enterpriseId) return true
  const user = person ? await fetchUser(person) : undefined
  if (enterpriseId && user?.enterprise_user?.enterprise_id === enterpriseId) return false
  const theirs = team || user?.team_id
  return theirs ? !isOwn(theirs) : user?.is_stranger === true
}
