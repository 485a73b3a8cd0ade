// What was made of the content is used again as long as nothing that it was made of has changed, and can be done without.

import { mkdtempSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { serialize } from 'node:v8'
import { afterAll, describe, expect, test } from 'vitest'
import { type CacheOptions, cached } from '../../../../src/features/concepts/content/cache.ts'
import { ContentError } from '../../../../src/features/concepts/content/faults.ts'
import { readQuizFiles } from '../../../../src/features/concepts/content/files.ts'
import { loadQuestions } from '../../../../src/features/quiz/load-questions.ts'
import { openBank } from '../../../../src/features/quiz/questions.ts'
import { openQuizFiles } from '../../../../src/features/quiz/read-questions.ts'
import { CONTENT, library } from '../../../support/library.ts'

const folders: string[] = []
const newFolder = (): string => {
  const folder = mkdtempSync(join(tmpdir(), 'nines-cache-'))
  folders.push(folder)
  return folder
}
afterAll(() => {
  for (const folder of folders) rmSync(folder, { recursive: true, force: true })
})

/** Makes a list of the sources, and says how often it had to. */
function maker(caches: readonly string[], more: Partial<CacheOptions<string[]>> = {}) {
  let made = 0
  const read = (...sources: string[]): Promise<string[]> =>
    cached({
      kind: 'test',
      directories: [],
      files: () => sources.map((source, at) => ({ folder: 'concepts', id: `${at}`, path: 'anywhere.md', source })),
      code: [import.meta.dirname],
      caches,
      make: async () => {
        made++
        return sources
      },
      ...more,
    })
  return { read, made: () => made }
}

describe('the cache', () => {
  test('gives what was made before, for each content that was read lately', async () => {
    const { read, made } = maker([newFolder()])
    for (const sources of [['ours'], ['ours', 'a team’s'], ['ours'], ['ours', 'a team’s']])
      expect(await read(...sources)).toEqual(sources)

    expect(made()).toBe(2)
  })

  test('keeps a few and lets the oldest go', async () => {
    const folder = newFolder()
    const { read, made } = maker([folder])
    writeFileSync(join(folder, 'other-kind'), '')
    for (let at = 0; at < 10; at++) {
      await read(`${at}`)
      for (const name of readdirSync(folder)) {
        const { length } = readdirSync(folder)
        if (name.startsWith('test-') && length === at + 2) utimesSync(join(folder, name), at, at)
      }
    }
    await read('9')

    expect(made()).toBe(10)
    expect(readdirSync(folder)).toHaveLength(5)
    expect(readdirSync(folder)).toContain('other-kind')
  })

  test('is looked for where a package brings it, and written to the last folder alone', async () => {
    const [packaged, own] = [newFolder(), newFolder()]
    await maker([packaged]).read('ours')
    const { read, made } = maker([packaged, own])

    await read('ours')
    expect([made(), readdirSync(own)]).toEqual([0, []])
    await read('changed')
    expect([made(), readdirSync(own).length, readdirSync(packaged).length]).toEqual([1, 1, 1])
  })

  test('is made again where it is damaged or no longer right', async () => {
    const folder = newFolder()
    const { read, made } = maker([folder], { isValid: (kept) => kept[0] !== 'wrong' })
    await read('right')
    const file = join(folder, readdirSync(folder)[0] ?? '')
    for (const damage of [readFileSync(file).subarray(0, 5), '', serialize(['wrong'])]) {
      writeFileSync(file, damage)
      expect(await read('right')).toEqual(['right'])
    }

    expect(made()).toBe(4)
  })

  test('can be done without', async () => {
    const { read, made } = maker([join(import.meta.dirname, '../../../support/library.ts', 'no-folder')])

    expect([await read('ours'), await read('ours'), made()]).toEqual([['ours'], ['ours'], 2])
  })
})

describe('the cached questions', () => {
  test('are those of the files', async () => {
    const caches = [newFolder()]
    const read = await openQuizFiles([CONTENT], library, caches)
    const kept = await openQuizFiles([CONTENT], library, caches)

    expect(kept.questions).toEqual(read.questions)
    expect(kept.questions).toEqual(openBank(loadQuestions(readQuizFiles([CONTENT]), library), library).questions)
    expect(kept.byTopic('security')).toEqual(read.byTopic('security'))
  })

  test('are read again where an entry that they point at is gone, which says where', async () => {
    const caches = [newFolder()]
    await openQuizFiles([CONTENT], library, caches)
    const without = {
      entry: (id: string) => (id === 'availability' ? undefined : library.entry(id)),
      topic: library.topic,
    }

    await expect(openQuizFiles([CONTENT], without, caches)).rejects.toThrow(ContentError)
  })
})
