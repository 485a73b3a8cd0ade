// What the source may not say. Biome checks its imports, by biome.imports.jsonc.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'

const ROOT = join(import.meta.dirname, '../..')

/** Each match in the files, with its file's name. */
function search(pattern: RegExp, files: string, exclude: readonly string[] = []): string[] {
  const names = globSync(files, { cwd: ROOT, exclude }).sort()
  expect(names).not.toEqual([])
  return names.flatMap((name) => {
    const matches = readFileSync(join(ROOT, name), 'utf8').match(pattern) ?? []
    return matches.map((match) => `${name}: ${match}`)
  })
}

const WIRING = ['src/cli/**', 'src/main.ts']

test('only the wiring and the adapters name a platform', () => {
  // One migration is about one platform's rows. "Ephemeral" is also Anthropic's word for its prompt cache.
  expect(search(/slack|discord|\bembeds?\b|mrkdwn|ephemeral/gi, 'src/**/*.ts', WIRING)).toEqual([
    'src/assistant/client.ts: ephemeral',
    'src/store/migrations/07-23-early-steps.ts: discord',
  ])
})

test('only the wiring and the settings read the clock or the environment', () => {
  const allowed = [...WIRING, 'src/lib/runtime/{config,paths}.ts']

  expect(search(/Temporal\.Now|Date\.now|new Date\(\)|process\.env/g, 'src/**/*.ts', allowed)).toEqual([])
})

test("no file reaches another's types in a way that Biome doesn't see as an import", () => {
  const unseen = /\bdeclare (?:module '\.|global\b)|\bimport\('\.[^']+'\)\.[A-Z]|\btypeof import\('\./g

  expect(search(unseen, '{src,adapters}/**/*.ts', WIRING)).toEqual([])
})
