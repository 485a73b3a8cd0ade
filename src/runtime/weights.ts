// Reads a file of learned weights.

import { readFileSync } from 'node:fs'
import type { Model } from '../math/regression.ts'
import { cacheRecent } from './recent.ts'

export interface Head {
  /** `digest()` of the lines and the code that it was learned from. */
  readonly digest: string
  readonly judge: readonly number[]
  /** Of the classes, if the code has no list of them. */
  readonly names?: readonly string[]
  readonly models: readonly { readonly classes: number; readonly features: number; readonly scale: number }[]
}

export const padded = (length: number): number => Math.ceil(length / 8) * 8

/** Reads the file that `packWeights` made. */
export function unpackModels(file: Uint8Array): { readonly head: Head; readonly models: readonly Model[] } {
  const bytes = new Uint8Array(file).buffer
  const end = file.indexOf(10)
  const head = JSON.parse(new TextDecoder().decode(file.subarray(0, end))) as Head
  let at = padded(end + 1)
  const models = head.models.map(({ classes, features, scale }) => {
    // Signed, because a Map holds those without a box for each.
    const rows = new Map(Array.from(new Int32Array(bytes, at, features), (feature, row) => [feature, row]))
    at += padded(4 * features)
    const weights = new Int8Array(bytes, at, features * classes)
    at += padded(features * classes)
    return { classes, weights, scale, row: (feature: number) => rows.get(feature | 0) }
  })
  return { head, models }
}

/** Each file is read once. */
export const openModels = cacheRecent((path) => unpackModels(readFileSync(path)))
