// Reads a file of learned weights.

import { readFileSync } from 'node:fs'
import type { LinearModel } from '../math/regression.ts'

export interface Head {
  /** Of the feature vectors, labels and settings that it was learned from. */
  readonly digest: string
  readonly judge: readonly number[]
  /** Of the classes, if the code has no list of them. */
  readonly names?: readonly string[]
  readonly models: readonly { readonly classes: number; readonly features: number; readonly scale: number }[]
}

export const alignedLength = (length: number): number => Math.ceil(length / 8) * 8

interface Weights {
  readonly head: Head
  readonly models: readonly LinearModel[]
}

/**
 * Features are sorted hashes, so a feature's value tells about where its row is. A Map of them would take megabytes, and block the
 * process while it's built.
 */
function createRowFinder(features: Uint32Array): LinearModel['row'] {
  // For each value of the first bits, the first row that has it or a larger one. About four rows share a value.
  const shift = Math.min(31, Math.clz32(features.length) + 2)
  const starts = new Uint32Array(2 ** (32 - shift) + 1)
  for (let bits = 0, row = 0; bits < starts.length; bits++) {
    while (row < features.length && (features[row] as number) >>> shift < bits) row++
    starts[bits] = row
  }
  return (feature) => {
    const bits = feature >>> shift
    for (let row = starts[bits] as number; row < (starts[bits + 1] as number); row++)
      if (features[row] === feature >>> 0) return row
    return undefined
  }
}

/** Reads the file that `packWeights` made. */
export function unpackModels(file: Uint8Array): Weights {
  // A small file shares its buffer with others, so only that is copied.
  const bytes = (file.byteOffset === 0 ? file : new Uint8Array(file)).buffer
  const end = file.indexOf(10)
  const head = JSON.parse(new TextDecoder().decode(file.subarray(0, end))) as Head
  let at = alignedLength(end + 1)
  const models = head.models.map(({ classes, features, scale }) => {
    const sorted = new Uint32Array(bytes, at, features)
    at += alignedLength(4 * features)
    const weights = new Int8Array(bytes, at, features * classes)
    at += alignedLength(features * classes)
    return { classes, weights, scale, row: createRowFinder(sorted) }
  })
  return { head, models }
}

const opened = new Map<string, Weights>()

/** Each file is read once. */
export const openModels = (path: string): Weights =>
  opened.getOrInsertComputed(path, () => unpackModels(readFileSync(path)))
