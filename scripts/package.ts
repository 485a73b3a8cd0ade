// Fills dist/ for a package: the bundled sources, and the caches that a first start would otherwise have to make.
// npm runs it through `prepare`, for `npm pack` and for an installation from a git URL.

import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, globSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { cacheName } from '../src/features/concepts/content/cache.ts'
import { checkedOutCommit } from '../src/lib/runtime/installation.ts'
import { CACHE, PACKAGED_CACHE, ROOT } from '../src/lib/runtime/paths.ts'
import { bundle, CAN_BUNDLE } from './bundle.ts'

const DIST = join(ROOT, 'dist')

/** For a git URL, npm names the commit. Its clone may have no .git, or a lock file that it has changed. */
const commit = (): string =>
  /#([\da-f]{7})[\da-f]*$/.exec(process.env.npm_package_resolved ?? '')?.[1] ?? checkedOutCommit()

/** Resolves to the hash of all that the package is made of. */
async function bundlePackage(): Promise<string> {
  const made = createHash('sha256')
  for (const name of globSync(['{src,adapters,content}/**/*.*', 'weights/*.bin', 'package-lock.json'], {
    cwd: ROOT,
  }).sort())
    made.update(`${name}\0${readFileSync(join(ROOT, name), 'utf8')}\0`)
  const hash = made.digest('hex')
  rmSync(DIST, { recursive: true, force: true })
  await bundle('src/main.ts', DIST, { PACKAGE_HASH: JSON.stringify(hash), PACKAGE_COMMIT: JSON.stringify(commit()) })
  return hash
}

/** A console for JSON lines reads and indexes all content, and leaves what it made of it in the cache of this checkout. */
function fillCaches(hash: string): void {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [join(DIST, 'main.js'), 'console', '--jsonl', '--store', ':memory:'],
    {
      // Away from the checkout's nines.env.
      cwd: DIST,
      env: { PATH: process.env.PATH },
      input: '/quiz practice',
      encoding: 'utf8',
    },
  )
  for (const name of ['library', 'questions']) {
    const file = cacheName(name, hash)
    if (!existsSync(join(CACHE, file))) throw new Error(`The ${name} was not read:\n${stdout}${stderr}`)
    cpSync(join(CACHE, file), join(PACKAGED_CACHE, file))
  }
}

if (CAN_BUNDLE) fillCaches(await bundlePackage())
