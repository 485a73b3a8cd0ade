// Keeps a postmortem up to date that was so before the upgrade. It knows each incident and line by a digest. It's all pure.

import { hash } from 'node:crypto'
import type { Incident } from '../ranges.ts'
import type { Postmortem } from '../record.ts'
import { toSeen } from './figures.ts'
import type { AddedLine } from './notes.ts'

const DIGEST_LENGTH = 6

const digestOf = (values: readonly unknown[]): string =>
  hash('sha256', JSON.stringify(values), 'base64url').slice(0, DIGEST_LENGTH)

function incidentDigest({ failed, counts, slo, severity, lead, note, isLogged }: Incident, phases: unknown): string {
  return digestOf([phases, failed, counts, slo, [severity, lead && `led by ${lead}`, !isLogged && 'unconfirmed', note]])
}

function digestAfter(digest: string, incident: Incident | undefined): string {
  // Its writer may not have seen the note.
  const versions = incident ? [incident, { ...incident, note: '' }] : []
  const known = versions.find((each) => incidentDigest(each, each.phases) === digest)
  return known ? incidentDigest(known, toSeen(known).phases) : digest
}

/** @param added the lines that the upgrade has given its review */
export function basisAfter(
  basis: Postmortem['basis'],
  incidents: ReadonlyMap<string, Incident>,
  added: readonly AddedLine[] = [],
): Postmortem['basis'] {
  const known = Object.entries(basis).map(([id, [name, digest]]) => [
    id,
    [name, digestAfter(digest, incidents.get(id))],
  ])
  const notes = added
    .filter(({ kind }) => kind === 'note')
    .map(({ id, kind, number, text }) => [
      id,
      [`Note ${number}`, digestOf([kind, text, null, false, null, null, null])],
    ])
  return Object.fromEntries([...known, ...notes])
}
