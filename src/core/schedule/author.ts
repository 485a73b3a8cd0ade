// Looks up what the person who has set a schedule may see by now. A post shows no more than that.

import type { WeeklyRow } from '../../store/schema.ts'
import type { Asker } from '../asker.ts'
import type { Poster, Role } from '../platform/adapter.ts'

/** `forgotten` is somebody who has deleted their data. With `unknown`, the platform didn't answer. */
export type AuthorRole = Role | 'forgotten' | 'unknown'

export interface Author {
  /** Nobody in particular, in the schedule's channel, with no more than the author and all its readers may see. */
  readonly asker: Asker
  /** Asks the platform, but only once. */
  role(): Promise<AuthorRole>
  /** Why the post couldn't have what only members may see. Undefined if it could, as far as its author goes. */
  whyRestricted(): Promise<string | undefined>
}

const WHY_NO_MEMBER: Partial<Record<AuthorRole, string>> = {
  other: "whoever set it up isn't a full member of this workspace",
  forgotten: "I don't know who set it up",
  unknown: "I couldn't check whether whoever set it up is still a member",
}

export function authorOf(schedule: WeeklyRow, poster: Poster, reader: Asker): Author {
  const { workspace, setBy } = schedule
  let found: Promise<AuthorRole> | undefined
  const lookUp = async (): Promise<AuthorRole> =>
    setBy === '' ? 'forgotten' : ((await poster.roleOf?.(workspace, setBy)) ?? 'manager')
  function role(): Promise<AuthorRole> {
    found ??= lookUp().catch(() => 'unknown')
    return found
  }
  return {
    asker: { ...reader, isRestricted: async () => (await role()) in WHY_NO_MEMBER },
    role,
    whyRestricted: async () => WHY_NO_MEMBER[await role()],
  }
}
