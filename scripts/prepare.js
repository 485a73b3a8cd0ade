// npm's `prepare` hook. It builds the package for `npm pack` and git URLs, and after `npm ci` it bundles the sources and indexes
// the library, so that a start is quick. This is JavaScript because it may run on a Node that can't read TypeScript.

import { spawnSync } from 'node:child_process'

const isPackage = Boolean(process.env.npm_package_resolved)

if (Number.parseInt(process.versions.node, 10) < 24) {
  console.error(`Nines needs Node 24 or later, and this is Node ${process.versions.node}.`)
  // A checkout can still be run by a newer Node, but a package would have no command in it.
  if (isPackage) process.exitCode = 1
} else if (isPackage) await import('./package.ts')
else {
  console.log('Indexing the library. This takes a few seconds.')
  // A failure mustn't fail the installation. The first start tries again and says what's wrong.
  spawnSync(process.execPath, ['scripts/bundle.ts'])
  // The flag is that of `npm start`, because Node keeps a compile cache for each set of flags.
  spawnSync(process.execPath, ['--max-semi-space-size=16', 'main.ts', 'console', '--jsonl'], {
    // Away from the checkout's nines.env.
    cwd: 'src',
    input: '/quiz practice',
  })
}
