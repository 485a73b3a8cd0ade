// Gives property tests one seed, so that a run is the same everywhere. SEED=7 npm test tries other cases.

import * as fc from 'fast-check'

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) })

/** Any code point but a surrogate. fast-check's own `binary` unit takes two seconds to set up. */
export const anyCharacter = fc
  .oneof(fc.nat(0xd7ff), fc.integer({ min: 0xe000, max: 0x10ffff }))
  .map((point) => String.fromCodePoint(point))

/** ASCII, other scripts, emoji and a combining accent. The `grapheme` unit is as slow as `binary`. */
export const printableCharacter = fc.oneof(
  fc.string({ minLength: 1, maxLength: 1 }),
  fc.constantFrom(...'éßЖעع中한€…😀𠜎', 'e\u0301'),
)
