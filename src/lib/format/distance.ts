// The edit distance between two words, for typos: optimal string alignment, in which a swap of neighbours counts one (Damerau 1964).

/** Distance between two words; `most + 1` as soon as it is certain to be above `most`. Lengths count UTF-16 units. */
export function distance(a: string, b: string, most: number): number {
  if (Math.abs(a.length - b.length) > most) return most + 1
  if (rows[0].length <= b.length) rows = rowsOf(b.length + 1)
  let [before, above, row] = rows
  for (let j = 0; j <= b.length; j++) above[j] = j
  for (let i = 1; i <= a.length; i++) {
    row[0] = i
    let least = i
    for (let j = 1; j <= b.length; j++) {
      const same = a.charCodeAt(i - 1) === b.charCodeAt(j - 1)
      let cost = Math.min((above[j] ?? 0) + 1, (row[j - 1] ?? 0) + 1, (above[j - 1] ?? 0) + (same ? 0 : 1))
      const isSwap =
        i > 1 && j > 1 && a.charCodeAt(i - 1) === b.charCodeAt(j - 2) && a.charCodeAt(i - 2) === b.charCodeAt(j - 1)
      if (isSwap) cost = Math.min(cost, (before[j - 2] ?? 0) + 1)
      row[j] = cost
      least = Math.min(least, cost)
    }
    if (least > most) return most + 1
    const spare = before
    before = above
    above = row
    row = spare
  }
  return above[b.length] ?? most + 1
}

const rowsOf = (length: number) => [new Int32Array(length), new Int32Array(length), new Int32Array(length)] as const
/** The last three rows of the table. They're reused, because one typo is compared with hundreds of words. */
let rows = rowsOf(64)
