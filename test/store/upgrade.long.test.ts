// Random workspaces that 2.0 has built keep the upgrade's promises. It needs the repository's history, to check out that release.

import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { checkOut } from '../../bench/beside.ts'
import { ROOT } from '../../src/lib/runtime/paths.ts'
import { direct, ENGINES } from '../support/stores.ts'
import type { Order, Survey } from './upgrade-office.ts'

const RELEASES = { '2.0.0': '3220f4415', '2.0.1': 'dbaa7f610' }
const FIRST_SEED = Number(process.env.SEED ?? 1)
const WORKSPACES = 6

async function survey(order: Order): Promise<Survey> {
  const args = [join(import.meta.dirname, 'upgrade-office.ts'), JSON.stringify(order)]
  return JSON.parse((await promisify(execFile)(process.execPath, args)).stdout)
}

const isGuest = (viewer: string) => viewer.startsWith('guest')
const isPublic = (viewer: string) => !/^(x-|dm|thread-|guest)/.test(viewer)

const markersInPublic = ({ markers }: Survey[string]): string[] =>
  Object.entries(markers).flatMap(([viewer, all]) => (isPublic(viewer) ? all : []))

function brokenPromises(then: Survey[string], now: Survey[string]): string[] {
  const inPublic = markersInPublic(then)
  const inPublicNow = markersInPublic(now)
  const ofViewers = Object.entries(then.markers).flatMap(([viewer, had]) => {
    const has = now.markers[viewer] ?? []
    const allowed = isGuest(viewer) ? had : [...had, ...inPublic]
    // A postmortem only reached other teams while its channel was public, and can still be read there.
    const stillThere = inPublicNow.filter((each) => each.startsWith('markpostmortem'))
    const kept = isGuest(viewer) ? had : [...has, ...stillThere]
    return [
      ...has.filter((each) => !allowed.includes(each)).map((each) => `${viewer} gains ${each}`),
      ...had.filter((each) => !kept.includes(each)).map((each) => `${viewer} loses ${each}`),
    ]
  })
  const ofGates = Object.entries(then.gates).flatMap(([slo, old]) => {
    const { verdict = 'yes', worst = null } = now.gates[slo] ?? {}
    // Since 4.0, only logged incidents give a No.
    const isLaxer = verdict !== old.verdict && (verdict === 'yes' || (old.verdict === 'no' && old.isSpentByLogged))
    const isBetter = worst !== null && worst > (old.worst ?? -Infinity)
    return isLaxer || isBetter ? `${slo} goes from ${JSON.stringify(old)} to ${verdict}, ${worst}` : []
  })
  return [...ofViewers, ...ofGates]
}

/** No sharing of 2.0 has covered an upload, or the reason for an override. */
const widenings = (then: Survey[string], now: Survey[string]): string[] =>
  Object.entries(now.markers).flatMap(([viewer, has]) =>
    has.filter((each) => /^mark(upload|override)/.test(each) && !then.markers[viewer]?.includes(each)),
  )

const OPEN_SHARERS = `update sharing set state = null
  where (workspace, place) in (select workspace, place from changes where kind = 'sharing')`

describe.each(ENGINES)('in $name', ({ fresh }) => {
  test.for(Object.entries(RELEASES))(
    'after %s, nobody gains a word, or loses one once the channels that shared are opened, and no worst case gets better',
    async ([, commit]) => {
      const seeds = Array.from({ length: WORKSPACES }, (_, at) => FIRST_SEED * 100 + at)
      const store = await fresh()
      const then = await survey({ root: checkOut(commit), store, seeds, fills: true })
      const closed = await survey({ root: ROOT, store, seeds, fills: false })
      await direct(store, OPEN_SHARERS)
      const now = await survey({ root: ROOT, store, seeds, fills: false })
      const seen = Object.values(then).flatMap(({ markers }) => Object.values(markers).flat())

      for (const kind of ['log', 'line', 'postmortem', 'upload', 'override', 'talk'])
        expect(seen.join(), kind).toContain(`mark${kind}`)
      expect(Object.entries(then).flatMap(([name, old]) => widenings(old, closed[name] as Survey[string]))).toEqual(
        [],
      )
      expect(
        Object.entries(then).flatMap(([name, old]) =>
          brokenPromises(old, now[name] as Survey[string]).map((each) => `${name}: ${each}`),
        ),
      ).toEqual([])
    },
  )
})
