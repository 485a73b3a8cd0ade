// Finds the bundle that `npm ci` or the image's build has made of the sources. It loads in half the time of their thousand files.
//
// Its folder is named by a hash of all that went into it. So after any change there's no such folder, and the sources run as they are.

import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ROOT } from './paths.ts'

export const BUNDLES = `${ROOT}/.bundle`

/** The packages that every start loads. They go into a bundle too. */
export const BUNDLED = ['csv-parse', 'kysely', 'lru-cache', 'minisearch', 'p-limit', 'stemmer', 'ts-fsrs', 'zod']

const sourcesIn = (folder: string): string[] =>
  readdirSync(`${ROOT}/${folder}`, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`
    if (entry.isDirectory()) return sourcesIn(path)
    return entry.name.startsWith('.') ? [] : path
  })

/** The folder for a bundle of the sources as they are now. It reads them all, since a file can change and keep its time and size. */
export function bundleFolder(): string {
  // SHA-1 takes half the time of SHA-256, and whoever can write these files needs no collision.
  const hash = createHash('sha1')
  const versions = BUNDLED.map((name) => `node_modules/${name}/package.json`)
  for (const path of [...sourcesIn('src'), ...sourcesIn('adapters'), ...versions].sort())
    hash.update(`\0${path}\0`).update(readFileSync(`${ROOT}/${path}`))
  return join(BUNDLES, hash.digest('hex').slice(0, 32))
}

/** The URL of the bundled `cli/subcommands.ts`. Undefined if there's no bundle of these very sources. */
export function findBundle(): string | undefined {
  try {
    const file = existsSync(BUNDLES) && join(bundleFolder(), 'subcommands.js')
    return file && existsSync(file) ? pathToFileURL(file).href : undefined
  } catch {
    // If a file that can't be read matters, loading the sources will say so.
    return undefined
  }
}
