// Bundles the sources. `npm ci` and the image's build run this file for a quick start, and package.ts bundles a package in the same way.

import { existsSync, globSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BUNDLED, BUNDLES, bundleFolder } from '../src/lib/runtime/bundle.ts'
import { ROOT } from '../src/lib/runtime/paths.ts'

/** Without the development packages there's nothing to bundle with. */
export const CAN_BUNDLE = existsSync(join(ROOT, 'node_modules/rolldown'))

/** These run in a thread or a process of their own. */
const WORKERS = [
  'src/cli/heap-trial.ts',
  'src/features/concepts/library-worker.ts',
  'src/features/documents/converter.ts',
  'src/core/pictures/chart-worker.ts',
]

const isBundled = (id: string): boolean => BUNDLED.some((name) => id === name || id.startsWith(`${name}/`))

/** Nearly every subcommand loads these, with all that they import. */
const USUAL = ['src/cli/open.ts', 'src/store/store.ts'].map((path) => join(ROOT, path))

/** @param define the code to put in place of each name */
export async function bundle(
  entry: string,
  dir: string,
  define: Readonly<Record<string, string>> = {},
): Promise<void> {
  const { build } = await import('rolldown')
  // Each file costs time to load. So each entry is built on its own, and all that it imports at once goes into one file.
  for (const path of [entry, ...WORKERS])
    await build({
      input: join(ROOT, path),
      preserveEntrySignatures: 'allow-extension',
      checks: { ineffectiveDynamicImport: false },
      platform: 'node',
      external: (id) => /^[@a-z]/.test(id) && !isBundled(id),
      transform: { define },
      output: {
        dir,
        entryFileNames: '[name].js',
        chunkFileNames: '[name]-[hash].js',
        comments: false,
        codeSplitting: {
          groups: [
            { name: 'start', tags: ['$initial'], priority: 1 },
            { name: 'bot', test: (id) => USUAL.includes(id) },
          ],
        },
      },
    })
  const notices = BUNDLED.flatMap((name) =>
    globSync(`node_modules/${name}/[Ll][Ii][Cc][Ee][Nn][CcSs][Ee]*`, { cwd: ROOT }).map(
      (path) => `${name}\n\n${readFileSync(join(ROOT, path), 'utf8')}`,
    ),
  )
  writeFileSync(join(dir, 'licences.txt'), notices.join('\n\n'))
}

/** A bot that still runs on an earlier bundle may load more of it at any time, so the last few stay. */
const MOST_KEPT = 4

async function bundleCheckout(): Promise<void> {
  const folder = bundleFolder()
  if (existsSync(folder)) return
  const draft = `${folder}.${process.pid}`
  try {
    await bundle('src/cli/subcommands.ts', draft)
    // Somebody may have saved a file meanwhile.
    if (bundleFolder() === folder) renameSync(draft, folder)
  } finally {
    rmSync(draft, { recursive: true, force: true })
  }
  const newestFirst = globSync('*', { cwd: BUNDLES })
    .map((name) => join(BUNDLES, name))
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs)
  for (const old of newestFirst.slice(MOST_KEPT)) rmSync(old, { recursive: true })
}

if (import.meta.main && CAN_BUNDLE) await bundleCheckout()
