// Caches a function's results for the last few texts, because many readers and rules ask the same about one message.

/**
 * Callers share a result, so they mustn't change it. For so few texts a ring is quicker than a map, which would hash each one, and
 * what it drops is still young enough for the cheap kind of garbage collection.
 */
export function cacheRecent<Result>(compute: (text: string) => Result, max = 4): (text: string) => Result {
  const texts: string[] = []
  const results: Result[] = []
  let next = 0
  return (text) => {
    const at = texts.indexOf(text)
    if (at >= 0) return results[at] as Result
    const result = compute(text)
    texts[next] = text
    results[next] = result
    next = (next + 1) % max
    return result
  }
}

/** Calls `make` once for each object, and keeps the result for as long as the object lives. */
export function cachePerObject<K extends object, V>(make: (key: K) => V): (key: K) => V {
  const results = new WeakMap<K, V>()
  return (key) => results.getOrInsertComputed(key, make)
}
