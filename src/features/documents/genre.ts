// Tells a postmortem from a runbook.

import { hasAnyOf } from '../../lib/format/phrases.ts'
import { cachePerObject } from '../../lib/runtime/recent.ts'
import type { Document } from './document.ts'
import { retirementOf } from './retired.ts'

const namesIncident = hasAnyOf(
  'postmortem, postmortems, post mortem, post mortems, incident, incidents, outage, outages, rca, inc, pir, retro, reviews',
)
const namesRunbook = hasAnyOf(
  'runbook, runbooks, playbook, playbooks, how to, howto, guide, process, policy, checklist',
)
const tellsOfIncident = hasAnyOf('timeline, root cause, what happened, what went wrong, lessons learned, key events')
const hasIncidentPart = hasAnyOf('summary, cause, impact, resolution')

const isOverview = hasAnyOf('index, readme')

/** A heading, or a label at the start of a line. */
const HEADINGS = /^#+ .{1,60}|^[-* ]{0,6}[\p{L} ]{1,30}\*{0,2}(?::|\*\*$)/gmu
/** A postmortem shows what it is by then. */
const READ = 20_000

/** A date isn't enough, since runbooks and meeting notes have one too. */
export const isPostmortem = cachePerObject((document: Document): boolean => {
  const { path, title, date, text, review, incident } = document
  const headings = (text.slice(0, READ).match(HEADINGS) ?? []).join('\n')
  const names = `${path} ${title}`
  const isNamed = namesIncident(names)
  const hasParts =
    tellsOfIncident(headings) || (headings.split('\n').filter(hasIncidentPart).length > 1 && !namesRunbook(names))
  const isDatedName = date !== undefined && /20\d\d/.test(names)
  const isOne = date
    ? hasParts || (isNamed && (isDatedName || !namesRunbook(names)))
    : isNamed && hasParts && !namesRunbook(names)
  const isIndex = !isDatedName && isOverview(path.split('/').at(-1) ?? '')
  return Boolean(review ?? incident) || (isOne && !isIndex && retirementOf(document) !== 'template')
})

/** A team has other templates too, such as one for runbooks. */
export function isPostmortemTemplate({ path, title, text }: Document): boolean {
  const names = `${path.split('/').at(-1)} ${title}`
  const headings = (text.slice(0, READ).match(HEADINGS) ?? []).join('\n')
  return (
    /template/i.test(names) &&
    (tellsOfIncident(headings) || (namesIncident(`${path} ${title}`) && !namesRunbook(names)))
  )
}
