// Writes learned weights as a file, with a digest of the lines and the code that they were learned from.

import { createHash } from 'node:crypto'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { LINES } from '../../src/english/models/weights.ts'
import { ROOT } from '../../src/runtime/paths.ts'
import { type Head, padded } from '../../src/runtime/weights.ts'
import type { Trained } from './train.ts'

export const SPEECH_LINES = join(LINES, 'speech/said.txt')
/** The files whose code makes features: the weights mean nothing beside others. */
const CODE = [
  ...['features', 'labels', 'speech', 'thread-features', 'tokens', 'word-classes'].map(
    (name) => `english/models/${name}.ts`,
  ),
  ...['lengths', 'numbers', 'rules', 'scan', 'times'].map((name) => `values/scan/${name}.ts`),
]

/** One for each voice. Those in `threads` hold whole threads, with an empty line after each. */
export const labelledFiles = (): string[] =>
  globSync('{,threads/}*.txt', { cwd: LINES })
    .sort()
    .map((name) => join(LINES, name))

/**
 * Hashes the labelled lines, and the code that makes features of them. It leaves out the sample of `training/asked` that training
 * borrows, so that a new term doesn't make the weights stale. Training again can therefore give other weights for the same digest.
 */
export function digest(): string {
  const hash = createHash('sha256')
  for (const path of [...labelledFiles(), SPEECH_LINES, ...CODE.map((name) => join(ROOT, 'src', name))])
    hash.update(
      readFileSync(path, 'utf8')
        .replaceAll('\r\n', '\n')
        .replace(/^import [^']*'.*\n|^\/\/.*\n/gm, ''),
    )
  return hash.digest('hex').slice(0, 16)
}

/** @param from the digest of what the models were learned from */
export function packWeights(
  models: readonly Trained[],
  judge: readonly number[],
  from: string,
  names?: readonly string[],
): Uint8Array {
  const parts = models.map(({ classes, weights, features, row }) => {
    const kept = features
      .toSorted((a, b) => a - b)
      .map((feature) => {
        const start = (row(feature) as number) * classes
        return { feature, own: Array.from(weights.subarray(start, start + classes)) }
      })
    const largest = kept.reduce((top, { own }) => own.reduce((max, each) => Math.max(max, Math.abs(each)), top), 0)
    return { classes, kept, scale: largest / 127 }
  })
  const head: Head = {
    digest: from,
    judge,
    ...(names && { names }),
    models: parts.map(({ classes, kept, scale }) => ({ classes, features: kept.length, scale })),
  }
  const text = new TextEncoder().encode(`${JSON.stringify(head)}\n`)
  const size = parts.reduce(
    (sum, { classes, kept }) => sum + padded(4 * kept.length) + padded(kept.length * classes),
    padded(text.length),
  )
  const file = new Uint8Array(size)
  file.set(text)
  let at = padded(text.length)
  for (const { classes, kept, scale } of parts) {
    new Uint32Array(file.buffer, at, kept.length).set(kept.map(({ feature }) => feature))
    at += padded(4 * kept.length)
    const rows = new Int8Array(file.buffer, at, kept.length * classes)
    for (const [row, { own }] of kept.entries())
      rows.set(
        own.map((each) => Math.round(each / scale)),
        row * classes,
      )
    at += padded(kept.length * classes)
  }
  return file
}
