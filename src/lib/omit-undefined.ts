// Leaves the undefined fields out of an object.

type Defined<T> = { [K in keyof T]: Exclude<T[K], undefined> }

/** With it, an object is the same when it comes back from JSON. */
export const omitUndefined = <T extends object>(object: T): Defined<T> =>
  Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as Defined<T>
