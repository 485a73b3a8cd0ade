// Loads the policies that bind an SLO, which are its team's and the workspace's, and words them for whoever may read them.

import { mayRead } from '../../core/access/rules.ts'
import type { Viewer } from '../../core/access/viewer.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { PolicyRow, SloRow } from '../../store/schema.ts'
import type { Reader } from '../record/reader.ts'

export type Policy = Pick<PolicyRow, 'text' | 'minimum'> & Partial<Pick<PolicyRow, 'place' | 'setIn' | 'approvers'>>

export const NO_POLICY: Policy = { text: null, minimum: null }

export interface Policies {
  /** The team's. */
  readonly policy: Policy
  readonly workspacePolicy?: Policy | undefined
}

/** Takes one query. */
export async function loadPolicies(slos: readonly SloRow[], reader: Reader): Promise<(slo: SloRow) => Policies> {
  const places = new Set([WORKSPACE, ...slos.map(({ place }) => place)])
  const all = await reader.queries.policies(reader.workspace, [...places])
  const policyOf = (place: string): Policy | undefined => all.find((each) => each.place === place)
  return ({ place }) => ({ policy: policyOf(place) ?? { ...NO_POLICY, place }, workspacePolicy: policyOf(WORKSPACE) })
}

/** The one with the higher minimum, or else the team's. */
export const stricter = ({ policy, workspacePolicy }: Policies): Policy =>
  workspacePolicy && (workspacePolicy.minimum ?? -1) > (policy.minimum ?? -1) ? workspacePolicy : policy

/** Those that only people can apply, because they have words and no minimum. */
export const onlyInWords = ({ policy, workspacePolicy = NO_POLICY }: Policies): Policy[] =>
  [policy, workspacePolicy].filter(({ text, minimum }) => text !== null && minimum === null)

/** Such as "Your policy", to begin a sentence. */
export function policyName({ place }: Policy, viewer: Viewer): string {
  if (place === WORKSPACE) return "The workspace's policy"
  return place === undefined || place === viewer.place ? 'Your policy' : "Its team's policy"
}

/** Quotes its words. Undefined if it has none, or they were written where the viewer can't read. */
export function quotedPolicy(policy: Policy, viewer: Viewer): string | undefined {
  const place = policy.setIn ?? policy.place ?? viewer.place
  const isReadable = policy.text !== null && (place === viewer.place || mayRead(viewer, { place }))
  return isReadable ? `${policyName(policy, viewer)}: ${policy.text}` : undefined
}

/** The same for a policy that has words, which are never taken for absent. */
export const policyWords = (policy: Policy, viewer: Viewer): string =>
  quotedPolicy(policy, viewer) ?? `${policyName(policy, viewer)} has words that I can't show here.`
