// Chooses the cases of a `*.sweep.test.ts`: a sample in the full tests, and all of them in the long ones.

export const THOROUGH = process.env.THOROUGH === '1'

/** Every `nth` item from the first on, or all of them. SEED picks another sample. */
export const sampleOf = <T>(items: readonly T[], nth: number): readonly T[] =>
  THOROUGH
    ? items
    : items.filter((_, at) => at % nth === (Number(process.env.SEED ?? 1) - 1) % Math.min(nth, items.length))

/** How many cases a slow property tries: a fifth, or all. */
export const runsOf = (all: number): number => (THOROUGH ? all : Math.ceil(all / 5))
