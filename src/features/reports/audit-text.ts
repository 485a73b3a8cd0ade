// Words the entries of the audit log.

import { PRIVATE } from '../../core/access/rules.ts'
import { compact } from '../../core/reply.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { capitalized, listText, withStop } from '../../lib/format/text.ts'
import { differingFields } from '../../store/incident-fields.ts'
import type { AuditEntry, Edit, Incident } from '../../store/record.ts'
import type { PolicyRow, SloRow } from '../../store/schema.ts'
import { dayText } from '../../values/time.ts'
import { timeText } from '../../values/time-text.ts'
import { approversOf } from '../record/approvers.ts'
import { figuresText } from '../record/describe.ts'
import { isWorkspacesPolicy } from '../record/permissions.ts'
import type { Reader } from '../record/reader.ts'
import { spanText } from '../slos/freeze/freezes.ts'
import { parseSchedule } from '../slos/hours/schedule.ts'
import { scheduleText } from '../slos/hours/text.ts'
import { windowAsTyped } from '../slos/objective.ts'
import type { AuditRow } from './audit-log.ts'

const INCIDENT_VERBS: Readonly<Record<string, string>> = {
  report: 'reported',
  log: 'logged',
  edit: 'changed',
  remove: 'removed',
  restore: 'brought back',
  exclude: 'excluded',
  include: 'stopped excluding',
  // Only entries from before 4.0 have these two.
  'go-ahead': 'let deploys go ahead despite',
  hold: 'blocked deploys again for',
  waive: 'waived the postmortem for',
  unwaive: 'stopped waiving the postmortem for',
}

const sloName = (id: string | null, { slos }: Reader): string => slos.find((slo) => slo.id === id)?.name ?? ''

function incidentEditText(before: Incident, after: Incident, reader: Reader): string {
  const old = figuresText(before, reader.clock)
  const now = figuresText(after, reader.clock)
  return compact([
    old !== now && `${old} → ${now}`,
    before.slo !== after.slo &&
      `moved from ${sloName(before.slo, reader) || (before.slo ? 'another SLO' : 'no SLO')}`,
    ...differingFields(before, after).map((name) => `${name} ${after[name] ?? 'removed'}`),
    before.note !== after.note && 'its note',
  ]).join('; ')
}

function incidentText(entry: AuditEntry, { before, after }: Edit<'incident'>, reader: Reader): string {
  const row = after ?? before
  const service = sloName(entry.slo, reader) || row?.service
  // Up to 1.14, a whole import had one entry.
  if (!row && entry.act === 'import') return `imported incidents${service ? ` on ${service}` : ''}`
  if (!row && entry.act === 'unimport') return 'removed imported incidents'
  const name = `${entry.number ? `#${entry.number}` : 'an outage'}${service ? ` on ${service}` : ''}`
  if (entry.purpose === 'last-sign')
    return after?.mayBeOn && !before?.mayBeOn
      ? `took up ${name} in an incident channel`
      : `said that ${name} is still down`
  const isEdit = entry.act === 'edit' && before && after
  const details = isEdit ? incidentEditText(before, after, reader) : row && figuresText(row, reader.clock)
  return `${INCIDENT_VERBS[entry.act] ?? 'changed'} ${name}${details ? ` (${details})` : ''}`
}

const objectiveText = (slo: SloRow): string =>
  compact([`${slo.target}%`, windowAsTyped(slo).replace('this', 'calendar'), slo.traffic]).join(', ')

function laterTargetText({ scheduled }: SloRow, { clock }: Reader): string {
  if (!scheduled) return 'no later target'
  const { target, since } = JSON.parse(scheduled) as { target: string; since: number }
  return `${target}% from ${dayText(since, clock)}`
}

/** Spells out an SLO's new hours, since an approver has to see what would count. */
function hoursText(slo: SloRow, { at }: AuditEntry): string {
  const schedule = parseSchedule(slo.schedule)
  return `its hours, to ${schedule ? scheduleText(schedule, at, Infinity) : 'all time'}`
}

/** An SLO's name at the time of a change, with its channel if another team has an SLO by that name. */
function nameThen({ id, name }: SloRow, reader: Reader): string {
  const shown = sloName(id, reader)
  return shown.startsWith(`${name} (#`) ? shown : name
}

function sloText(entry: AuditEntry, { before, after }: Edit<'slo'>, reader: Reader): string {
  if (!after) return `changed ${sloName(entry.slo, reader) || 'an SLO'}`
  if (after.removed) return `removed the SLO ${nameThen(after, reader)}`
  if (!before || before.removed)
    return `saved ${after.name} (${objectiveText(after)}${after.service ? `, service ${after.service}` : ''})`
  if (before.name !== after.name) return `renamed ${before.name} to ${after.name}`
  const differs = (field: keyof SloRow): boolean => (before[field] ?? null) !== (after[field] ?? null)
  const details = compact([
    objectiveText(before) !== objectiveText(after) && `${objectiveText(before)} → ${objectiveText(after)}`,
    differs('service') && `service ${after.service ?? 'removed'}`,
    differs('scheduled') && laterTargetText(after, reader),
    differs('schedule') && hoursText(after, entry),
    differs('zone') && 'its time zone',
    // `shared` is a number that counts up from PRIVATE, in the order of these words.
    differs('shared') && ['private', 'open if its channel is', 'shared', 'open'][after.shared - PRIVATE],
    differs('indicator') && (after.indicator ? 'what measures it' : 'disconnected from Prometheus'),
  ]).join('; ')
  return `changed ${nameThen(after, reader)}${details && ` (${details})`}`
}

function watchText({ act, purpose, channel: own = 'this channel' }: AuditRow): string {
  const channel = purpose === 'other-channel' ? 'another channel' : own
  return act === 'watch' ? `had me watch ${channel}` : `stopped the watch of ${channel}`
}

/** Such as "opened #checkout". An entry from before 3.0 has no rows, and was only about the channel's reviews. */
function sharingText({ act, before, after, channel = 'this channel' }: AuditRow): string {
  if (act === 'guests') return `changed what I post beside guests in ${channel}`
  if (before || after) return `${act === 'share' ? 'opened' : 'closed'} ${channel}`
  return `${act === 'share' ? 'shared' : 'stopped sharing'} the reviews of ${channel}`
}

const minimumText = (policy: PolicyRow | null): string => (policy?.minimum ? `${policy.minimum}%` : 'none')

/** Such as " (minimum 10% → 20%)". It leaves out the policy's words, which have readers of their own. */
function policyDetails({ before, after }: Edit<'policy'>): string {
  const hasOtherApprovers = (before?.approvers ?? null) !== (after?.approvers ?? null)
  const details = compact([
    minimumText(before) !== minimumText(after) && `minimum ${minimumText(before)} → ${minimumText(after)}`,
    hasOtherApprovers && `approvers ${listText(approversOf(after ?? {})) || 'none'}`,
  ])
  return details.length > 0 ? ` (${details.join('; ')})` : ''
}

function settingText(entry: AuditRow): string {
  const edit = entry as Edit
  const verb = entry.before && !entry.after ? 'removed' : 'set'
  const details = edit.kind === 'policy' ? policyDetails(edit) : ''
  if (isWorkspacesPolicy(edit)) return `${verb} the workspace's policy${details}`
  return `${verb} the ${entry.kind}${entry.channel ? ` of ${entry.channel}` : ''}${details}`
}

function overrideText({ after }: Edit<'override'>, slo: string, { clock }: Reader): string {
  if (!after) return `opened the gate for ${slo}`
  const freezesBackAt = Object.values(after.passes ?? {})
  const firstBackAt = Math.min(...freezesBackAt)
  const despite = ` (despite a freeze${firstBackAt < after.until ? `, which is back ${timeText(firstBackAt, clock)}` : ''})`
  return `opened the gate for ${slo} until ${timeText(after.until, clock)}${freezesBackAt.length > 0 ? despite : ''}`
}

function freezeText({ at }: AuditEntry, { before, after }: Edit<'freeze'>, whom: string, { clock }: Reader): string {
  if (after) return `froze deploys for ${whom} ${spanText(after, at, clock)}`
  if (!before) return `ended the freeze for ${whom}`
  const span = before.since > at || before.until !== null ? ` (${spanText(before, at, clock)})` : ''
  return `${before.since > at ? 'cancelled' : 'ended'} the freeze for ${whom}${span}`
}

/** What an entry did, such as "excluded #3 on checkout (47 minutes, yesterday 14:02)". It has no note or entry. */
export function auditEntryText(entry: AuditRow, reader: Reader): string {
  if (entry.kind === 'watch') return watchText(entry)
  const edit = entry as Edit
  const slo = sloName(entry.slo, reader)
  switch (edit.kind) {
    case 'incident':
      return incidentText(entry, edit, reader)
    case 'slo':
      return sloText(entry, edit, reader)
    case 'override':
      if (entry.act === 'end-override') return `ended the override for ${slo}`
      return overrideText(edit, slo, reader)
    case 'freeze':
      return freezeText(entry, edit, slo || 'all teams', reader)
    case 'news':
      if (entry.act === 'settle') return 'answered a report of other figures'
      return `reported other figures for an incident${edit.after ? ` (${figuresText(edit.after, reader.clock)})` : ''}`
    case 'hold':
      if (entry.act !== 'hold') return 'cleared a possible outage'
      return `${entry.purpose === 'reading' ? 'noted' : 'reported'} a possible outage`
    case 'sharing':
      return sharingText(entry)
    default:
      return settingText(entry)
  }
}

function whoText({ person, purpose }: AuditEntry): string {
  if (person) return mention(person)
  if (purpose === 'alert') return 'An alert'
  return purpose === 'reading' ? 'I' : 'Somebody'
}

const MOST_NAMED = 3

/** Says who made the entries of one change, who approved that, and why. */
export function changeSentence(entries: readonly AuditRow[], reader: Reader): string {
  const { reason, undoes, purpose, approver } = entries[0] as AuditEntry
  const named = entries.slice(0, MOST_NAMED).map((entry) => entry.words ?? auditEntryText(entry, reader))
  const more = entries.length > MOST_NAMED && `made ${plural(entries.length - MOST_NAMED, 'more change')}`
  const byImport = purpose === 'import' ? ' by an import' : ''
  const how = undoes ? ' with Undo' : byImport
  const approved = approver === null ? '' : `, and ${mention(approver)} approved that`
  const sentence = `${whoText(entries[0] as AuditEntry)} ${listText(compact([...new Set(named), more]))}${how}${approved}.`
  return reason ? `${sentence} Reason: ${withStop(reason)}` : sentence
}

/** A change as a line of the log: its time, and then who did what. */
export const changeText = (entries: readonly AuditRow[], reader: Reader): string =>
  `${capitalized(timeText((entries[0] as AuditEntry).at, reader.clock))}: ${changeSentence(entries, reader)}`
