// Remembers the channels whose change couldn't be saved, and holds their deploys for a day once the database is back.
//
// Beside a SQLite file, each also gets an empty file, which needs no room on a full disk and outlasts a restart. Otherwise only this
// process knows of them until then.

import { readdirSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { OPEN, sharingOf } from '../../core/access/rules.ts'
import { type Asker, placeOf } from '../../core/asker.ts'
import type { StoreConfig } from '../../store/config.ts'
import { placeStates } from '../../store/queries/place-states.ts'
import type { InPlace, Ms } from '../../store/schema.ts'
import type { OpenStore } from '../../store/store.ts'
import { holdForDay } from '../record/holds.ts'
import { recordQueries } from '../record/queries.ts'

export interface LostMessages {
  note(asker: Asker): void
  /** Saves the Holds for each channel that has lost one, in one workspace or in all. Rejects if the database still can't. */
  saveHolds(now: Temporal.Instant, workspace?: string): Promise<void>
}

/** A channel as one text, such as "T1+C2", which is safe as the end of a file's name. */
const keyOf = ({ workspace, place }: InPlace): string => [workspace, place].map(encodeURIComponent).join('+')

function channelOf(key: string): InPlace {
  const [workspace = '', place = ''] = key.split('+').map(decodeURIComponent)
  return { workspace, place }
}

/** The disk may be read-only or the folder missing, and memory has to do then. */
function tryOnDisk<T>(act: () => T): T | undefined {
  try {
    return act()
  } catch {
    return undefined
  }
}

/** Lists, adds and removes the empty marker files beside the database's, one for each channel that has lost a message. */
function filesBeside(file: string) {
  const folder = dirname(file)
  const prefix = `${basename(file)}-unsaved-`
  const keysIn = (names: readonly string[]): string[] =>
    names.filter((name) => name.startsWith(prefix)).map((name) => keyOf(channelOf(name.slice(prefix.length))))
  return {
    keys: () => tryOnDisk(() => keysIn(readdirSync(folder))),
    add: (key: string) => tryOnDisk(() => writeFileSync(join(folder, prefix + key), '', { mode: 0o600 })),
    remove: (key: string) => tryOnDisk(() => rmSync(join(folder, prefix + key))),
  }
}

/** Holds deploys for a day in these channels, and on every open SLO: the lost message may have been about any, and a pipeline only asks its own channel. */
async function holdFor(channels: readonly InPlace[], workspace: string, store: OpenStore, now: Ms): Promise<void> {
  const opened = await store()
  const [slos, openPlaces] = await Promise.all([
    opened.use(recordQueries).find('slo', { workspace, removed: 0 }),
    opened.use(placeStates).open(workspace),
  ])
  const open = slos.filter((slo) => sharingOf(slo, openPlaces) === OPEN)
  const ofOthers = open.filter((slo) => channels.every(({ place }) => place !== slo.place))
  for (const { place, id } of ofOthers) await holdForDay({ workspace, place, slo: id }, 'unsaved', store, now)
  for (const channel of channels) await holdForDay(channel, 'unsaved', store, now)
}

export function createLostMessages(store: OpenStore, config?: StoreConfig): LostMessages {
  const files = config?.engine === 'sqlite' && config.file !== ':memory:' ? filesBeside(config.file) : undefined
  const lost = new Set(files?.keys())
  let saving: Promise<unknown> = Promise.resolve()

  async function save(now: Ms, only: string | undefined): Promise<void> {
    for (const [workspace, channels] of Map.groupBy([...lost].map(channelOf), (each) => each.workspace)) {
      if (only !== undefined && only !== workspace) continue
      await holdFor(channels, workspace, store, now)
      for (const key of channels.map(keyOf)) {
        lost.delete(key)
        files?.remove(key)
      }
    }
  }

  return {
    note(asker) {
      const key = keyOf({ workspace: asker.workspace, place: placeOf(asker) })
      lost.add(key)
      files?.add(key)
    },
    async saveHolds(now, workspace) {
      if (lost.size === 0) return
      // One at a time, or each would save the same Holds.
      const saved = saving.then(() => save(now.epochMilliseconds, workspace))
      saving = saved.catch(() => {})
      await saved
    },
  }
}
