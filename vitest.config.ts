import { globSync, readFileSync } from 'node:fs'
import { defineConfig } from 'vitest/config'
import type { Reporter } from 'vitest/node'
// The global setup runs in this process, and Node 24 has no Temporal.
import './src/runtime/temporal.ts'

const LONG = 'test/**/*.long.test.ts'
const filesWith = (text: string): string[] =>
  globSync('test/**/*.test.ts').filter((file) => readFileSync(file, 'utf8').includes(text))
const importing = (helper: string): string[] => filesWith(`support/${helper}`)

function filesAndSettings(mode: string) {
  // It also runs the files in full of which `npm test` only runs a sample.
  if (mode === 'long') return { include: [LONG, ...importing('sweeps.ts')], env: { THOROUGH: '1' } }
  if (mode === 'timed') return { include: importing('effort.ts'), env: { TIMED: '1' } }
  // A file that is skipped by its tag would still be loaded, and report each of its tests as skipped.
  const slow = mode === 'quick' ? filesWith('// @module-tag slow') : []
  return { include: ['test/**/*.test.ts'], exclude: [LONG, ...slow], env: { QUICK: mode === 'quick' ? '1' : '' } }
}

const PROGRESS_EVERY_MS = 15_000

/** Says every so often how many files are done, and which are running, so that a slow run can be told from one that hangs. */
function progress(): Reporter {
  const running = new Set<string>()
  let done = 0
  let timer: NodeJS.Timeout | undefined
  return {
    onTestRunStart(files) {
      done = 0
      const say = () => console.log(`${done} of ${files.length} files done. Running: ${[...running].join(', ')}`)
      timer = setInterval(say, PROGRESS_EVERY_MS).unref()
    },
    onTestModuleQueued: ({ relativeModuleId }) => void running.add(relativeModuleId),
    onTestModuleEnd({ relativeModuleId }) {
      running.delete(relativeModuleId)
      done++
    },
    onTestRunEnd: () => clearInterval(timer),
  }
}

export default defineConfig(({ mode }) => ({
  // Vitest adds the condition `development`, which selects the Markdown parser's slow debugging build. An option can only add more.
  plugins: [
    {
      name: 'no-development',
      configResolved({ ssr }) {
        ssr.resolve = { conditions: ['node'] }
      },
    },
  ],
  test: {
    ...filesAndSettings(mode),
    // `npm test` is the quick mode, and `npm run check` only skips what `npm run bench:limits` measures.
    tags: [
      { name: 'slow', ...(mode === 'quick' && { skip: true }) },
      { name: 'timed', ...(mode !== 'timed' && { skip: true }) },
    ],
    // Besides the progress, only failures with what they printed, and the totals.
    reporters: ['minimal', progress()],
    silent: 'passed-only',
    // With more room for young objects, the workers collect garbage less often. The reader's patterns run too often to interpret them first.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64', '--no-regexp-tier-up'],
    globalSetup: 'test/support/setup.ts',
    setupFiles: [
      'src/runtime/temporal.ts',
      'test/support/seed.ts',
      'test/support/no-faults.ts',
      'test/support/compile-cache.ts',
    ],
    // The files of a worker share what they import: reading the program and opening its library takes longer than most tests.
    isolate: false,
    // Node runs the sources as it does in production. Vite's transform and its wrapped imports cost a sixth more.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Three on two cores, since much of what the tests do is waiting.
    maxWorkers: 3,
    chaiConfig: { truncateThreshold: 200 },
    // Only a stop for what hangs. No test is about how fast this machine is.
    testTimeout: ['long', 'timed'].includes(mode) ? 900_000 : 120_000,
    hookTimeout: mode === 'long' ? 900_000 : 120_000,
    expect: { poll: { timeout: 100_000 } },
  },
}))
