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

/** A binary search, since the file has them sorted. A Map of them would take megabytes, and block the process while it's built. */
function findRow(features: Uint32Array, feature: number): number | undefined {
  let from = 0
  let to = features.length
  while (from < to) {
    const middle = (from + to) >>> 1
    if ((features[middle] as number) < feature) from = middle + 1
    else to = middle
  }
  return features[from] === feature ? from : undefined
}

/** Reads the file that `packWeights` made. */
export function unpackModels(file: Uint8Array): Weights {
  const bytes = new Uint8Array(file).buffer
  const end = file.indexOf(10)
  const head = JSON.parse(new TextDecoder().decode(file.subarray(0, end))) as Head
  let at = alignedLength(end + 1)
  const models = head.models.map(({ classes, features, scale }) => {
    const sorted = new Uint32Array(bytes, at, features)
    at += alignedLength(4 * features)
    const weights = new Int8Array(bytes, at, features * classes)
    at += alignedLength(features * classes)
    return { classes, weights, scale, row: (feature: number) => findRow(sorted, feature >>> 0) }
  })
  return { head, models }
}

const opened = new Map<string, Weights>()

/** Each file is read once. */
export function openModels(path: string): Weights {
  const weights = opened.get(path) ?? unpackModels(readFileSync(path))
  opened.set(path, weights)
  return weights
}
