// Binary search over whole numbers.

/** The first number from `least` to `most` that holds, if all after it hold too. Null if none does. */
export function firstThat(least: number, most: number, holds: (n: number) => boolean): number | null {
  if (least > most || !holds(most)) return null
  let low = least
  let high = most
  while (low < high) {
    const middle = (low + high) >> 1
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return low
}
