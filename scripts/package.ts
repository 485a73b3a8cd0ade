// Fills dist/ for a package: the bundled sources, and the caches that a first start would otherwise have to make.
// npm runs it through `prepare`, for `npm pack` and for an installation from a git URL.

import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { cpSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { cacheName } from '../src/content/cache.ts'
import { CACHE, PACKAGED_CACHE, ROOT } from '../src/runtime/paths.ts'
import { checkedOutCommit } from '../src/runtime/version.ts'

const DIST = join(ROOT, 'dist')

/** What every start loads: a few files of ours load in half the time of the hundreds that they are made of. */
const BUNDLED = ['kysely', 'lru-cache', 'minisearch', 'stemmer', 'ts-fsrs', 'zod']

const isBundled = (id: string): boolean => BUNDLED.some((name) => id === name || id.startsWith(`${name}/`))

/** For a git URL, npm names the commit. Its clone may have no .git, or a lock file that it has changed. */
const commit = (): string =>
  /#([\da-f]{7})[\da-f]*$/.exec(process.env.npm_package_resolved ?? '')?.[1] ?? checkedOutCommit()

/** Resolves to the hash of all that the package is made of. */
async function bundle(): Promise<string> {
  const { build } = await import('rolldown')
  const made = createHash('sha256')
  for (const name of globSync(['{src,adapters,content,training}/**/*.*', 'package-lock.json'], { cwd: ROOT }).sort())
    made.update(`${name}\0${readFileSync(join(ROOT, name), 'utf8')}\0`)
  const hash = made.digest('hex')
  rmSync(DIST, { recursive: true, force: true })
  await build({
    input: {
      main: join(ROOT, 'src/main.ts'),
      'heap-trial': join(ROOT, 'src/cli/heap-trial.ts'),
      'library-worker': join(ROOT, 'src/features/concepts/library-worker.ts'),
      converter: join(ROOT, 'src/features/documents/converter.ts'),
      'chart-worker': join(ROOT, 'src/replies/chart-worker.ts'),
    },
    platform: 'node',
    external: (id) => /^[@a-z]/.test(id) && !isBundled(id),
    transform: { define: { PACKAGE_HASH: JSON.stringify(hash), PACKAGE_COMMIT: JSON.stringify(commit()) } },
    output: { dir: DIST, entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
  })
  const notices = BUNDLED.flatMap((name) =>
    globSync(`node_modules/${name}/[Ll][Ii][Cc][Ee][Nn][CcSs][Ee]*`, { cwd: ROOT }).map(
      (path) => `${name}\n\n${readFileSync(join(ROOT, path), 'utf8')}`,
    ),
  )
  writeFileSync(join(DIST, 'licences.txt'), notices.join('\n\n'))
  return hash
}

/** A console for JSON lines reads and indexes all content, and leaves what it made of it in the cache of this checkout. */
function fillCaches(hash: string): void {
  const { stdout, stderr } = spawnSync(
    process.execPath,
    [join(DIST, 'main.js'), 'console', '--jsonl', '--store', ':memory:'],
    {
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

// Without the development packages there is nothing to bundle with, nor a package to make.
if (existsSync(join(ROOT, 'node_modules/rolldown'))) fillCaches(await bundle())
