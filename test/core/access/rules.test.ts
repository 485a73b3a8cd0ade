// The table of docs/privacy.md, row by row, and that no other file decides by an adapter's flags.

import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { mayChange, maySee, OPEN, type Thing } from '../../../src/core/access/rules.ts'
import type { Viewer } from '../../../src/core/access/viewer.ts'

const member = (place: string, more: Partial<Viewer> = {}): Viewer => ({
  ...{ workspace: 'W1', place, thread: 't', role: 'member', readers: 'company', mayWrite: true },
  ...more,
})
const sharing = new Map([['team', { unconfirmed: new Set(['r']), withheld: ['secret'] }]])

/** In the order of the rows' letters below. */
const VIEWERS = [
  member('team'),
  member('team', { role: 'guest' }),
  member('team', { role: 'outsider', readers: 'other-companies' }),
  member('team', { isPrivate: true, thread: 'private' }),
  member('other'),
  member('other', { role: 'guest' }),
  member('other', { readers: 'other-companies' }),
  member('other', { role: 'outsider', readers: 'other-companies' }),
  member('other', { sharing }),
]

const slo = (shared: 0 | 1 | 2) => ({ place: 'team', shared })
const line = { place: 'team', kind: 'cause', review: 'r', incidentPlace: 'team' } as const
const document = { place: 'team', privateTo: null, isPublished: 0 } as const
const from = (place: string): string => JSON.stringify({ from: [{ place, at: 1, by: '' }] })

/**
 * For each row's first words: things, what each viewer sees of them (review, figures or nothing), and who may change them.
 * The team's channel has a member, a guest, another company's user and a private thread. Another channel has a member, a guest, a member
 * beside another company, that company's user, and a member who reads shared reviews.
 */
const TABLE: Record<string, readonly (readonly [Thing, string, string])[]> = {
  'An SLO and its incidents': [
    [{ slo: slo(0) }, 'rrrf -----', 'xxxx -----'],
    [{ slo: slo(1) }, 'rrrf fff-r', 'xxxx -----'],
    [{ incidentsOn: slo(1) }, 'rrrf fff-r', 'xxxx -----'],
    [{ incidentsOn: slo(OPEN) }, 'rrrf fff-r', 'xxxx xxx-x'],
  ],
  "A review's lines": [
    [{ line: { ...line, incidentPlace: 'other' } }, 'rrr- -----', 'xxx- -----'],
    [{ line: { ...line, privateTo: 'private' } }, '---r -----', '---x -----'],
    [{ line: { ...line, place: 'other', sharedWith: 'team' } }, 'rrr- rrrrr', '---- xxxxx'],
  ],
  // It has a line's readers at most. test/incidents/postmortem/ has what its sources take away from that.
  'A kept postmortem': [
    [{ line: { place: 'team', privateTo: null } }, 'rrr- -----', 'xxx- -----'],
    [{ line: { place: 'team', privateTo: 'private' } }, '---r -----', '---x -----'],
  ],
  'The same, if its channel': [
    [{ line }, 'rrr- ----r', 'xxx- -----'],
    [{ line: { ...line, incidentPlace: null } }, 'rrr- ----r', 'xxx- -----'],
    [{ line: { ...line, incidentPlace: null, review: 'of an SLO that is not shared' } }, 'rrr- -----', 'xxx- -----'],
    [{ line: { ...line, kind: 'facts' } }, 'rrr- -----', 'xxx- -----'],
    [{ line: { ...line, reading: from('incidents') } }, 'rrr- ----r', 'xxx- -----'],
    [{ line: { ...line, reading: from('secret') } }, 'rrr- -----', 'xxx- -----'],
    [{ line: { ...line, place: 'third', sharedWith: 'team' } }, 'rrr- -----', '---- -----'],
    [{ outage: { listedIn: 'team', slo: slo(1) } }, 'rrr- ----r', 'x--- -----'],
  ],
  'An unconfirmed outage': [
    [{ outage: { listedIn: 'team', slo: slo(0), isKnownOutside: true } }, 'rrr- -----', 'x--- -----'],
    [{ outage: { listedIn: 'team', slo: { place: 'third', shared: 1 } } }, 'rr-- -----', 'x--- -----'],
  ],
  "Its figures, if it's on an open SLO": [
    [{ outage: { listedIn: 'team', slo: slo(OPEN), isKnownOutside: true } }, 'rrr- fff-r', 'x--- -----'],
  ],
  "The same, if it was told in the SLO's own private": [
    [{ outage: { listedIn: 'team', slo: slo(OPEN) } }, 'rrr- ----r', 'x--- -----'],
  ],
  "A measured SLO's label values": [
    [{ seriesOf: slo(0) }, 'r--- -----', '---- -----'],
    [{ seriesOf: slo(1) }, 'r--- ----r', '---- -----'],
  ],
  'Who has made a decision': [[{ decisionsOf: 'team' }, 'rrrf fffff', 'x--- -----']],
  'Which channels a team watches': [[{ watchesOf: 'team' }, 'rrff fffff', 'x--- -----']],
  "Your team's terms": [['workspace', 'rr-r rrr-r', 'x--x x-x-x']],
  'An uploaded document': [[{ document }, 'rrr- -----', 'xxx- -----']],
  'A published review': [
    [{ document: { ...document, isPublished: 1 } }, 'rrrr r---r', 'xxx- -----'],
    ['published', 'r--r r---r', 'x--x x-x-x'],
  ],
}
/** A channel's name only decides whose list gets a row, and a token's holder is a member of its channel. */
const NO_RULE = ['Its figures and link, in a public channel', 'All that a public thread']

const spaced = (letters: readonly string[]): string => `${letters.slice(0, 4).join('')} ${letters.slice(4).join('')}`

test.each(Object.entries(TABLE))('%s', (_, cases) => {
  for (const [thing, sees, changes] of cases) {
    const sights = VIEWERS.map((viewer) => ({ review: 'r', figures: 'f', nothing: '-' })[maySee(viewer, thing)])
    const rights = VIEWERS.map((viewer) => (mayChange(viewer, thing) ? 'x' : '-'))

    expect([spaced(sights), spaced(rights)], JSON.stringify(thing)).toEqual([sees, changes])
  }
})

test('each row of the manual has its cases', () => {
  const [, section = ''] = readFileSync('docs/privacy.md', 'utf8').split('## Who can see what')
  const rows =
    section
      .split('\n## ')[0]
      ?.match(/^\| .+? \|/gm)
      ?.slice(1) ?? []
  const starts = [...Object.keys(TABLE), ...NO_RULE]

  expect(rows.filter((row) => !starts.some((start) => row.startsWith(`| ${start}`)))).toEqual([])
  expect(rows).toHaveLength(starts.length)
})

test("somebody whom the platform hasn't been asked about is a stranger", () => {
  for (const unknown of [{ role: 'unknown' }, { readers: 'unknown' }] as const)
    expect(maySee(member('team', unknown), 'published')).toBe('nothing')
  expect(mayChange(member('team', { role: 'unknown' }), 'workspace')).toBe(false)
  expect(mayChange(member('team', { mayWrite: false }), 'workspace')).toBe(false)
})

test("only the viewer reads an asker's flags", () => {
  const flag = '(?:isOutsider|isPrivateThread|isRestricted|hasOutsiders)'
  const reads = new RegExp(
    `\\b(?:asker|reader|nobody)\\??\\.${flag}\\b|\\b${flag}\\b[^{}]*\\}(?: = (?:\\w+\\.)?asker\\b|: Asker\\b)|\\bisPrivateThread\\b|\\.isRestricted\\b`,
  )
  const files = globSync('src/**/*.ts').filter((file) => reads.test(readFileSync(file, 'utf8')))

  expect(files).toEqual(['src/core/access/viewer.ts'])
})
