// npm's `prepare` hook. It builds the package for `npm pack` and git URLs, and after `npm ci` it bundles the sources and indexes
// the library, so that a start is quick. This is JavaScript because it may run on a Node that can't read TypeScript.

import { spawnSync } from 'node:child_process'

const isPackage = Boolean(process.env.npm_package_resolved)

/** Runs Node, and reports a failure. That doesn't fail the installation, because these steps only make the first start quicker. */
function runStep(name, args, options = {}) {
  const { status, signal, error, stderr } = spawnSync(process.execPath, args, options)
  if (status === 0) return
  const reason = signal ?? (status === null ? error.message : `exit code ${status}`)
  console.error(`${name} failed (${reason}). To try again, run "npm run prepare".\n${stderr ?? ''}`)
}

if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`Nines needs Node 26 or later, and this is Node ${process.versions.node}.`)
  // A checkout can still be run by a newer Node, but a package would have no command in it.
  if (isPackage) process.exitCode = 1
} else if (isPackage) await import('./package.ts')
else {
  console.log('Indexing the library. This takes a few seconds.')
  runStep('Bundling the sources', ['scripts/bundle.ts'])
  // The flag is that of `npm start`, because Node keeps a compile cache for each set of flags.
  runStep('Indexing the library', ['--max-semi-space-size=16', 'main.ts', 'console', '--jsonl'], {
    // Away from the checkout's nines.env.
    cwd: 'src',
    input: '/quiz practice',
  })
}
