// Holds an open SLO if a guest tells of trouble with it by its name. They can't see it, so their reply says nothing of this.
// It also holds what somebody reports while the platform doesn't say who they are, since their report isn't saved then.

import { asFullMember, isGuest, isRoleUnknown } from '../../core/access/viewer.ts'
import type { Context } from '../../core/context.ts'
import type { Finding } from '../../features/incidents/findings/finding.ts'
import { holdEdits } from '../../features/incidents/hold-question.ts'
import { saveChange } from '../../features/record/change.ts'
import { countsOn } from '../../features/record/counts-on.ts'
import { namedUnseen } from '../../features/record/other-teams.ts'
import { incidentsOn, openReader, type Reader } from '../../features/record/reader.ts'
import type { Incident } from '../../store/record.ts'
import type { SloRow } from '../../store/schema.ts'
import { oneTeamsSlos } from '../../values/slo-names.ts'

function affectedIn(finding: Finding): Pick<Incident, 'slo' | 'service'> | undefined {
  if (finding.kind === 'outage') return finding.on
  if (finding.kind === 'figures') return finding.incident
  return finding.kind === 'trouble' ? { slo: finding.slo, service: finding.reading?.on.service ?? null } : undefined
}

/** Null stands for trouble that's on no SLO yet. If that's of a service with several, they're all meant. */
function troubledIds(findings: readonly Finding[], { slos }: Reader): (string | null)[] {
  const affected = findings.flatMap((finding) => affectedIn(finding) ?? [])
  const ofServices = affected.flatMap(({ service }) => (service ? oneTeamsSlos(service, slos) : []))
  return [...new Set([...affected.map(({ slo }) => slo), ...ofServices.map(({ id }) => id)])]
}

/** Those that the guest's own reading has left no trace on. */
async function untouched(slos: readonly SloRow[], member: Reader): Promise<SloRow[]> {
  const { queries, workspace, now } = member
  const [incidents, holds] = await Promise.all([incidentsOn(member, slos, 0, now), queries.holds(workspace, now)])
  const told = [...incidents.filter(({ toldAt }) => toldAt === now), ...holds.filter(({ since }) => since === now)]
  return slos.filter((slo) => !told.some((each) => countsOn(each, slo, member)))
}

type ReadFindings = (text: string, context: Context) => Promise<readonly Finding[]>

async function holdUnchecked(text: string, context: Context, readFindings: ReadFindings): Promise<void> {
  const asMember = { ...context, asker: asFullMember(context.asker) }
  const findings = await readFindings(text, asMember)
  const member = await openReader(asMember)
  const edits = troubledIds(findings, member).flatMap((slo) => holdEdits({ kind: 'trouble', slo }, member))
  if (edits.length > 0) await saveChange({ edits, summary: 'block deploys' }, member)
}

/** Reads the message as a member's, once it's answered. */
export async function holdUnseen(text: string, context: Context, readFindings: ReadFindings): Promise<void> {
  const { asker, library } = context
  if (asker.readOnly || library.asksMeaning(text)) return
  if (await isRoleUnknown(asker)) return holdUnchecked(text, context, readFindings)
  const named = !asker.direct && (await isGuest(asker)) ? namedUnseen(await openReader(context)) : []
  if (named.length === 0) return
  const asMember = { ...context, asker: asFullMember(asker), thread: {} }
  const findings = await readFindings(text, asMember)
  const member = await openReader(asMember)
  const troubled = troubledIds(findings, member)
  const slos = await untouched(
    named.filter(({ id }) => troubled.includes(id)),
    member,
  )
  const edits = slos.flatMap(({ id }) => holdEdits({ kind: 'trouble', slo: id }, member))
  if (edits.length > 0) await saveChange({ edits, summary: 'block deploys' }, member)
}
