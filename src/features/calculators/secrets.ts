// Secrets: how long one takes to guess, and how long a leaked token can be used.

import { z } from 'zod'
import { needed, optional, otherwise } from '../../core/option.ts'
import { table } from '../../core/replies/blocks.ts'
import { bold, compact, text } from '../../core/reply.ts'
import { aboutText, durationText, numberText, plural, spanText } from '../../lib/format/numbers.ts'
import {
  add,
  compare,
  div,
  fromNumber,
  least,
  mul,
  type Ratio,
  ratio,
  sub,
  toNumber,
  ZERO,
} from '../../lib/math/rational.ts'
import { duration, rate, real, wholeNumber } from '../../values/amount.ts'
import { namedChoice } from '../../values/simple-kinds.ts'
import { askFor, refusal } from '../budgets/replies/calculation.ts'
import { calculator } from './calculator.ts'
import { roughRateText, roughText, withBounds } from './numbers.ts'

// Entropy: how many bits a random secret has, and how long guessing it takes. It holds only for secrets that a machine drew, because
// what people think up is guessed in the order people think.

/** Guesses per second of four attackers. Source: Wheeler, "zxcvbn", USENIX Security 2016, and its documentation. */
const ATTACKERS = {
  'online, with rate limits': 100 / 3600,
  'online, without limits': 10,
  'offline, slow hash': 1e4,
  'offline, fast hash': 1e10,
}

const EXAMPLE = '/calc entropy 12 characters alphanumeric at 1e10 guesses/s'
const YEAR = 365 * 86_400

/** The commonest first if one is written inside another: "letters and digits" before "digits". */
const ALPHABETS = [
  {
    name: 'alphanumeric',
    written: 'alpha-?numeric\\w*|letters (?:and|or|\\+|&) (?:digits|numbers)|base ?-?62|mixed case and digits',
    size: 62,
  },
  {
    name: 'lower-case and digits',
    written: 'lower-?\\s?case (?:letters )?(?:and|or) (?:digits|numbers)|base ?-?36',
    size: 36,
  },
  {
    name: 'mixed-case letters',
    written: 'upper-?\\s?(?:case)? and lower-?\\s?case(?: letters)?|mixed[- ]case(?: letters)?',
    size: 52,
  },
  {
    name: 'printable',
    written: 'printable(?: ascii)?|ascii|with symbols|all symbols|special characters|any (?:key|character)s?',
    size: 94,
  },
  { name: 'diceware', written: 'dice-?ware(?: words)?', size: 7776 },
  { name: 'bip39', written: 'bip ?-?39(?: words)?|seed words|mnemonic(?: words)?', size: 2048 },
  { name: 'base64', written: 'base ?-?64(?:url)?', size: 64 },
  { name: 'base32', written: 'base ?-?32|crockford', size: 32 },
  { name: 'hexadecimal', written: 'hex(?:adecimal)?', size: 16 },
  {
    name: 'lower-case letters',
    written: 'lower-?\\s?case(?: letters)?|letters|a-z(?!\\W*(?:and )?(?:a-z|0-9))(?<!(?:a-z|0-9).{0,5}a-z)',
    size: 26,
  },
  { name: 'digits', written: 'digits?(?: pin)?|numeric|pins?|numbers', size: 10 },
  { name: 'words', written: 'words?|word passphrase', size: 7776 },
]

export const entropy = calculator({
  name: 'entropy',
  about: 'Bits of a random secret and the time to guess it, from its length and alphabet',
  explains: 'authentication',
  options: {
    rate: optional(
      withBounds(rate({ name: 'rate of guesses', sample: '1e10 guesses/s', likely: ['10/s', '1e4/s', '1e10/s'] }), {
        least: '1e-9',
        most: '1e30',
        says: 'The rate of guesses must be above 0 and at most 10^30 a second.',
      }),
      'How fast somebody guesses: 1e10 guesses/s, 100/h',
    ),
    bits: optional(
      real({
        name: 'number of bits',
        sample: '128',
        most: '100000',
        before: 'bits(?! (?:in|of|for|does|do|has|have)(?!\\p{L}))',
        after: 'bits?',
        labelledOnly: true,
      }),
      'Bits of entropy, if you know them: 128 bits',
    ),
    size: optional(
      wholeNumber({
        name: 'size of the alphabet',
        sample: '62',
        least: 2,
        most: 1_000_000,
        before: 'alphabet(?: of)?|out of|from|size|symbols of|charset(?: of)?|list of',
        after: 'word ?list|(?:char(?:acter)?|symbol|letter) (?:alphabet|set)',
        labelledOnly: true,
      }),
      'How many characters or words there are to draw from, for any other alphabet: 5000',
    ),
    length: optional(
      wholeNumber({
        name: 'length',
        sample: '12',
        least: 1,
        most: 10_000,
        before: 'length|(?<!how )long',
        after:
          'char(?:acter)?s?|letters?|digits?|symbols?|words?|random|hex\\w*|alpha-?numeric|lower-?case|base ?-?\\d\\d|dice-?ware|bip ?-?39|printable|pin|code|long',
      }),
      'How many characters or words it has: 12',
    ),
    alphabet: otherwise(
      namedChoice('alphabet', ALPHABETS, EXAMPLE),
      'alphanumeric',
      'digits, hex, lower-case letters, alphanumeric, base64, printable, diceware',
    ),
  },
  asked: [
    'how long to guess a password of 12 characters alphanumeric at 1e10 guesses/s',
    'how many bits of entropy has a 16 character password',
    'how many bits has a random key of 22 characters',
    'password entropy',
    'how strong is a 6 digit pin',
    'time to brute force 8 lower case letters',
    'how long to crack a password',
    'entropy of 6 diceware words',
    'is a 32 hex character token strong enough',
    'bits of entropy of a random api key with 20 characters',
    'how long does brute force take for 64 bits at 1e12 guesses/s',
    'how many guesses for a 4 digit pin',
    'is a 6 digit code safe at 10 guesses/s',
  ],
  examples: [
    EXAMPLE,
    '/calc entropy 6 digits at 100 guesses/h',
    '/calc entropy 6 diceware words',
    '/calc entropy 64 bits 1e12 guesses/s',
  ],
  answer: {
    bits: z.number(),
    length: z.number().nullable(),
    alphabet: z.number().nullable(),
    guessesPerSecond: z.number().nullable(),
    log2Seconds: z.number().nullable(),
  },
  lacks: ({ length, bits }) => (length === undefined && bits === undefined ? ['length'] : []),
  run({ rate: perSecond, bits: statedBits, size, length, alphabet }) {
    if (!statedBits && !length)
      throw askFor('length', 'How many characters or words does the secret have?', ['8', '12', '16', '32'])
    if (statedBits && length)
      throw refusal('too-many', 'The bits follow from the length and the alphabet. Leave one of the two out.')
    const choices = size ?? alphabet.size
    const bits = statedBits ? toNumber(statedBits) : (length ?? 1) * Math.log2(choices)
    const bitsText = numberText(Number(bits.toFixed(1)), 4)
    const drawnFrom =
      size === undefined ? `${alphabet.name} (${numberText(choices)} choices each)` : `${numberText(choices)} choices`
    // Half of all guesses, on average. As a power of two the time never overflows.
    const log2Seconds = (speed: number): number => bits - 1 - Math.log2(speed)
    const attack = perSecond && { speed: roughRateText(toNumber(perSecond)), time: log2Seconds(toNumber(perSecond)) }
    return {
      blocks: [
        text(
          bold(`${statedBits ? '' : 'About '}${bitsText} bits of entropy`),
          length ? `: ${plural(length, 'random pick')} from ${drawnFrom}.` : '.',
          attack
            ? `\nGuessing it takes ${guessingTimeText(attack.time)} on average at ${attack.speed}.`
            : `\nThat takes about ${powerOfTwoText(bits - 1)} guesses on average.`,
        ),
        table({
          caption: 'Average time to guess it',
          head: ['attack', 'guesses', 'time'],
          rows: Object.entries(ATTACKERS).map(([name, speed]) => [
            name,
            roughRateText(speed),
            guessingTimeText(log2Seconds(speed)),
          ]),
        }),
      ],
      formula: [
        !statedBits && `bits = ${length} × log2(${numberText(choices)}) ≈ ${bitsText}`,
        attack
          ? `time = 2^(${bitsText} − 1) / ${attack.speed} ≈ ${guessingTimeText(attack.time)}`
          : `guesses = 2^(${bitsText} − 1)`,
      ],
      assumes: [
        'the secret is truly random, because one a person made up is guessed far sooner',
        'the attacker knows the alphabet and the length, and finds it halfway through',
        'the offline speeds are for a stolen hash',
      ],
      sources: ['zxcvbn', 'nist63b'],
      answer: {
        bits,
        length,
        alphabet: statedBits ? null : choices,
        guessesPerSecond: perSecond,
        log2Seconds: attack?.time,
      },
    }
  },
})

/** Formats 2^log2, even if no float can hold it: 10 gives "1,020", and 1000 gives "10^301". */
function powerOfTwoText(log2: number): string {
  if (log2 < 900) return roughText(2 ** log2)
  return `10^${numberText(Math.round(log2 * Math.LOG10E * Math.LN2))}`
}

/** Formats 2^log2Seconds seconds, which may be anything from nothing to longer than the world has lasted. */
function guessingTimeText(log2Seconds: number): string {
  const log2Years = log2Seconds - Math.log2(YEAR)
  if (log2Years >= Math.log2(100)) return `${powerOfTwoText(log2Years)} years`
  if (log2Years >= 0) return `${roughText(2 ** log2Years)} years`
  const seconds = 2 ** log2Seconds
  return seconds < 0.001 ? 'under a millisecond' : aboutText(fromNumber(Number(seconds.toPrecision(3))))
}

// How long a leaked token is of use to a thief: until it expires, or until somebody notices and its revocation has reached every
// place that checks it. A token that's checked without asking anybody can't be revoked, so it expires.

export const token = calculator({
  name: 'token',
  about: 'How long a leaked token can be used, from its lifetime, detection and revocation',
  explains: 'token-revocation',
  options: {
    lifetime: needed(
      withBounds(
        duration({
          name: 'lifetime',
          sample: '1h',
          likely: ['1h', '15m', '24h'],
          before:
            'life ?-?time|life|valid(?:ity)?|ttl|expir\\w*|lives?|lasts?|good for|tokens?(?: of)?|jwts?|sessions?|max age',
          after: 'life ?-?time|ttl|tokens?|access tokens?|jwts?|expiry|valid\\w*|sessions?|refresh|credentials?',
        }),
        {
          least: '0.001',
          most: '3153600000',
          says: 'The lifetime of a token must be above 0 and at most a hundred years.',
        },
      ),
      'How long a token is valid: 1h, 15m',
      "What's the token's lifetime?",
    ),
    detect: optional(
      duration({
        name: 'time to detect',
        sample: '10m',
        before:
          'detect\\w*|notic\\w*|discover\\w*|find out|found(?: out)?|spotted|spot|reported|alert\\w*|alarm|finds?',
        after: 'to (?:detect|notice|discover|find out|spot)|detection|until (?:we|somebody|someone) notices?',
      }),
      'From the leak until you notice: 10m (never by default)',
    ),
    revoke: optional(
      duration({
        name: 'time to revoke',
        sample: '5m',
        before: 'revo\\w*|block\\w*|propagat\\w*|invalidat\\w*|deny ?list\\w*|cach\\w*|killed?|kill|rotat\\w*|crl',
        after: 'to (?:revoke|block|propagate|invalidate|kill)|revocation|propagation|cache',
      }),
      'From then until every service refuses it: 5m',
    ),
  },
  asked: [
    'how long can a leaked token be used',
    'exposure of a stolen token with lifetime 1h',
    'leaked jwt valid for 15m, how long is it dangerous',
    'token lifetime 24h, leak noticed after 10m, revoked in 5m',
    'window of exposure of a leaked access token',
    'how much does revocation help with a token lifetime of 1h',
    'is a 1h access token short enough',
    'how long can a thief use a stolen session',
    'does revoking help if tokens live 15m and detection takes 2h',
    'worst case for a leaked token',
  ],
  examples: [
    '/calc token lifetime 1h detect 10m revoke 5m',
    '/calc token 15m',
    '/calc token lifetime=24h detect=2h revoke=1m',
  ],
  answer: {
    lifetimeSeconds: z.number(),
    worstSeconds: z.number(),
    expectedSeconds: z.number(),
    endedBy: z.enum(['expiry', 'revocation']),
  },
  run({ lifetime, detect, revoke }) {
    const revoked = detect ? add(detect, revoke ?? ZERO) : lifetime
    const worst = least(lifetime, revoked)
    const isRevokedFirst = compare(revoked, lifetime) < 0
    const endedBy: 'revocation' | 'expiry' = isRevokedFirst ? 'revocation' : 'expiry'
    // The mean of min(life left, D) for a leak at any moment of the life L alike: D - D^2 / 2L.
    const expected = sub(worst, div(mul(worst, worst), mul(ratio(2), lifetime)))
    const life = durationText(lifetime)
    const delays = compact([detect, revoke]).map(durationText).join(' + ')
    const toRevoke = revoke ? ` and ${spanText(revoke)} to revoke it` : ''
    const steps = detect && `${spanText(detect)} to notice${toRevoke}`
    return {
      blocks: [
        text(
          bold(`A leaked token works for up to ${spanText(worst)}`),
          isRevokedFirst ? `: ${steps}. Otherwise it would last ${spanText(lifetime)}.` : expiryText(steps, revoke),
        ),
        text(`On average it's about ${aboutText(expected)}, because it can leak at any point in its lifetime.`),
      ],
      formula: [
        detect
          ? `worst = min(lifetime, detect + revoke) = min(${life}, ${delays}) = ${durationText(worst)}`
          : `worst = lifetime = ${life}; average = lifetime / 2 = ${durationText(expected)}`,
      ],
      assumes: [
        detect ? 'every service checks for revocation, and not only the signature' : 'nobody notices the leak',
        revoke && !detect && 'the time to revoke does not count without a time to detect',
        'no refresh token leaks with it',
      ],
      sources: ['oauth-bcp'],
      answer: { lifetimeSeconds: lifetime, worstSeconds: worst, expectedSeconds: expected, endedBy },
    }
  },
})

/** Says why the token isn't stopped before it expires. `steps` is like "10 minutes to notice". */
function expiryText(steps: string | undefined, revoke: Ratio | undefined): string {
  if (steps) return `, until it expires. With ${steps}, you can't stop it sooner.`
  return revoke ? ', until it expires. Revoking only helps if you notice the leak.' : ', until it expires.'
}
