// A MiniSearch index of whole documents or incidents, which knows how rare a term is and about how much of the heap it takes.

import MiniSearch from 'minisearch'

/** A document or an incident, as the search sees it. */
export interface Searchable {
  readonly id: string
  readonly text: string
}

/** Measured sizes in bytes. MiniSearch makes three Maps for a new term, and an entry in one of them for each text that has it. */
const BYTES = { character: 2, term: 720, posting: 45, item: 1200 }

/** An item is indexed in one go, so these bound how long it blocks the event loop. BM25 gives next to nothing for more repeats. */
const MOST = { terms: 100_000, repeats: 30 }

/** Shortens a very long list of terms: it keeps 30 repeats of each, and 100,000 different ones. */
function withinLimits(terms: readonly string[]): readonly string[] {
  if (terms.length <= MOST.terms) return terms
  const counts = new Map<string, number>()
  return terms.filter((term) => {
    const count = counts.get(term) ?? 0
    if (count === MOST.repeats || (count === 0 && counts.size === MOST.terms)) return false
    counts.set(term, count + 1)
    return true
  })
}

export class SearchIndex<T extends Searchable> extends MiniSearch<{ id: string; terms: readonly string[] }> {
  readonly items = new Map<string, T>()
  /** An estimate, because the heap's own figure includes garbage. */
  bytes = 0
  characters = 0
  /** MiniSearch's tree knows these too, but takes several times as long to look a term up. */
  readonly #frequencies = new Map<string, number>()
  readonly #termsOf: (item: T) => readonly string[]

  constructor(termsOf: (item: T) => readonly string[]) {
    super({
      fields: ['terms'],
      // An item's terms pass through as a list, and only a query is a string.
      stringifyField: (terms) => terms,
      tokenize: (terms: string | string[]) => (typeof terms === 'string' ? terms.split(' ') : terms),
      processTerm: (term) => term,
    })
    this.#termsOf = (item) => withinLimits(termsOf(item))
  }

  /** How many items have the term. */
  frequency(term: string): number {
    return this.#frequencies.get(term) ?? 0
  }

  #count(terms: ReadonlySet<string>, change: 1 | -1): void {
    for (const term of terms) {
      const frequency = this.frequency(term) + change
      if (frequency > 0) this.#frequencies.set(term, frequency)
      else this.#frequencies.delete(term)
    }
  }

  /** What an item adds to the index, while it isn't in there. */
  #bytesOf({ text }: T, terms: ReadonlySet<string>): number {
    let bytes = BYTES.item + BYTES.character * text.length
    for (const term of terms) bytes += BYTES.posting + (this.#frequencies.has(term) ? 0 : BYTES.term)
    return bytes
  }

  /** Adds or replaces an item. Returns false if the index would grow past `mostBytes`, and then has no version of it. */
  put(item: T, mostBytes = Infinity): boolean {
    this.delete(item.id)
    const terms = this.#termsOf(item)
    const distinct = new Set(terms)
    const bytes = this.#bytesOf(item, distinct)
    if (this.bytes + bytes > mostBytes) return false
    this.add({ id: item.id, terms })
    this.#count(distinct, 1)
    this.items.set(item.id, item)
    this.bytes += bytes
    this.characters += item.text.length
    return true
  }

  delete(id: string): void {
    const item = this.items.get(id)
    if (!item) return
    const terms = this.#termsOf(item)
    // `discard` would be quicker, but leaves the terms in MiniSearch's scores until the next vacuum.
    this.remove({ id, terms })
    const distinct = new Set(terms)
    this.#count(distinct, -1)
    this.items.delete(id)
    this.bytes -= this.#bytesOf(item, distinct)
    this.characters -= item.text.length
  }
}
