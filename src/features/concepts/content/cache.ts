// Caches the parsed content between starts, so that a start with unchanged files skips reading, checking and indexing them.
//
// A cache file's name holds a hash of all that went into it: the files, the code that reads them, and the versions of the packages. So
// starts with different content folders don't overwrite each other's. Losing a cache costs a slower start, so no failure is reported.

import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { Deserializer, Serializer } from 'node:v8'
import { CONTENT, ROOT } from '../../../lib/runtime/paths.ts'
import type { ContentFile } from './files.ts'

/** A hash of all sources and of the content, which scripts/package.ts puts in here. */
declare const PACKAGE_HASH: string
const PACKAGED = typeof PACKAGE_HASH === 'undefined' ? undefined : PACKAGE_HASH

/** How many cache files of each kind are kept. The oldest are deleted. */
const MOST_KEPT = 4

interface CacheKey {
  /** What the file's name begins with. */
  readonly kind: string
  /** The content folders. */
  readonly directories: readonly string[]
  /** Reads what they hold of this kind. */
  files(): readonly ContentFile[]
  /** The folders whose code decides what is made of the files, from the package's folder. */
  readonly code: readonly string[]
  /** Folders in which it is looked for, in this order. It is written to the last. */
  readonly caches: readonly string[]
}

/** The cache file for the content as it is now. It holds plain data: strings, numbers, lists, typed arrays. */
export function openCache<T>(options: CacheKey) {
  const { kind, directories, code, caches } = options
  // In a package neither the code nor our own content can change, so neither is read.
  const isPackaged = PACKAGED !== undefined && directories.every((directory) => directory === CONTENT)
  const files = isPackaged ? undefined : options.files()
  const changeableCode = PACKAGED === undefined ? code : []
  const name = cacheName(kind, files ? fingerprint(files, changeableCode) : PACKAGED)
  return {
    files: () => files ?? options.files(),
    /** What each cache folder holds, read one at a time. */
    found: () => caches.values().flatMap((folder) => read<T>(join(folder, name))),
    save<M extends T>(value: M): M {
      write(caches.at(-1) ?? '', kind, name, value)
      return value
    },
  }
}

export interface CacheOptions<T> extends CacheKey {
  make(files: readonly ContentFile[]): Promise<T>
  /** Whether a cached value may still be used. */
  isValid?(kept: T): boolean
}

/** What `make` returns, or returned the last time for the same files. */
export async function cached<T>({ make, isValid = () => true, ...key }: CacheOptions<T>): Promise<T> {
  const { files, found, save } = openCache<T>(key)
  return found().find(isValid) ?? save(await make(files()))
}

export const cacheName = (kind: string, hash = ''): string => `${kind}-${hash.slice(0, 32)}`

/** A hash of all that a cached value depends on: the packages' versions, the code in these folders, and the content files. */
function fingerprint(files: readonly ContentFile[], code: readonly string[]): string {
  const hash = createHash('sha1').update(PACKAGED ?? readFileSync(join(ROOT, 'package.json')))
  for (const folder of code.map((path) => resolve(ROOT, path)))
    for (const entry of readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1)))
      if (entry.isFile()) hash.update(`${entry.name}\0${readFileSync(join(folder, entry.name), 'utf8')}\0`)
  // The faults of a team's files are cached too, and they name paths.
  for (const { folder, id, source, path, isTeams, problem } of files)
    hash.update(`${isTeams ? path : ''}\0${folder}/${id}\0${problem ?? source}\0`)
  return hash.digest('hex')
}

/** The value in a cache file as a list of one, or an empty list if it can't be read. */
function read<T>(file: string): T[] {
  try {
    // `v8.deserialize` would make typed arrays views of the file, which keeps all of it in memory.
    const reader = new Deserializer(readFileSync(file))
    reader.readHeader()
    return [reader.readValue() as T]
  } catch {
    return []
  }
}

/** Writes a cache file in one step, and deletes the oldest ones of its kind. */
function write(cache: string, kind: string, name: string, value: unknown): void {
  try {
    mkdirSync(cache, { recursive: true })
    // Whoever reads meanwhile finds all of it or nothing.
    const draft = join(cache, `${name}.${process.pid}`)
    const writer = new Serializer()
    writer.writeHeader()
    writer.writeValue(value)
    writeFileSync(draft, writer.releaseBuffer())
    renameSync(draft, join(cache, name))
    const kept = readdirSync(cache)
      .filter((other) => other.startsWith(`${kind}-`))
      .map((other) => ({ path: join(cache, other), at: statSync(join(cache, other)).mtimeMs }))
      .sort((a, b) => b.at - a.at)
    for (const { path } of kept.slice(MOST_KEPT)) rmSync(path, { force: true })
  } catch {
    // A read-only installation starts with what was made when it was built, or more slowly.
  }
}
