// Encodes a call as a button's token, and decodes it again. A token is the call itself, at most 100 characters, so a button works
// after a restart, on every replica, years later.
//
//   1:concept.show?term=cap&part=more   make this call           1+concept.show?term=cap   show it to everybody here
//   1!budget.left?target=99.9           answer a question back, where the whole thread sees it
//   1*budget.left?target=99.9           open the call's values as a form
//   1-<person>                          take back what this person shared
//   1:~<hash>  1+~<hash>                a call that was too long for a token: it is kept in the store under its hash, while it is used
//   1!slo.start-over&<digest>           any call, with a digest of the values that it was shown for
//   1+budget.burn?target=99.7&^         any call whose values may be another channel's figures

import { createHash } from 'node:crypto'
import { Refusal } from '../lib/refusal.ts'
import { asCall, type Call } from './call.ts'
import { DIGEST_LENGTH } from './shown.ts'

/** The smallest limit of any platform, in UTF-16 units. */
export const LONGEST_TOKEN = 100

const MARKS = { call: ':', share: '+', answer: '!', edit: '*' } as const
type Act = keyof typeof MARKS

export type CallPress = {
  readonly act: Act
  readonly call: Call
  readonly isBorrowed?: boolean | undefined
}
export type Press = CallPress | { readonly act: 'take-back'; readonly person: string }

/** A press whose call is too long for a token, and is in the database under this hash. */
export interface StoredPress {
  readonly act: 'kept'
  readonly as: Act
  readonly hash: string
  readonly digest?: string | undefined
}

const DIGEST = new RegExp(`&([\\w-]{${DIGEST_LENGTH}})$`)

const BORROWED = '&^'

/** What follows the call in a token, such as "&^&a1B2c3" for borrowed figures and a digest. */
const suffix = ({ call: { digest }, isBorrowed }: CallPress): string =>
  [isBorrowed && BORROWED, digest && `&${digest}`].filter(Boolean).join('')

/** Whether a token's values may be another channel's figures. */
export const isBorrowed = (token: string): boolean => token.includes(BORROWED)

const encodeSign = (sign: string): string =>
  sign === ' ' ? '+' : `%${sign.charCodeAt(0).toString(16).padStart(2, '0')}`

const percentEncode = (text: string): string => text.replace(/[%&=?+\n ]/g, encodeSign)

const percentDecode = (text: string): string =>
  text
    .replaceAll('+', ' ')
    .replace(/%([0-9a-f]{2})/g, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)))

/** Encodes a press as a token. Returns undefined if the token would be too long. */
export function encodePress(press: Press): string | undefined {
  const token =
    press.act === 'take-back' ? `1-${percentEncode(press.person)}` : packCall(press.act, press.call) + suffix(press)
  return token.length <= LONGEST_TOKEN ? token : undefined
}

/** Writes a call such as "1:concept.show?term=cap&part=more". */
function packCall(act: Act, call: Call): string {
  const pairs = Object.entries(call.raw)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}=${percentEncode(value)}`)
  const query = pairs.length > 0 ? `?${pairs.join('&')}` : ''
  return `1${MARKS[act]}${call.command}.${call.form}${query}`
}

/** Encodes a call that's too long for a token. Returns a token with its hash, and the text to store under that hash. */
export function encodeStored(press: CallPress): { token: string; hash: string; text: string } {
  const text = packCall('call', press.call)
  const hash = createHash('sha256').update(text).digest('base64url').slice(0, HASH_LENGTH)
  return { token: `1${MARKS[press.act]}~${hash}${suffix(press)}`, hash, text }
}

/** Whether a token answers a question back. */
export const isAnswer = (token: string): boolean => token.startsWith(`1${MARKS.answer}`)

/** Whether a token shows an answer to everybody. */
export const isShare = (token: string): boolean => token.startsWith(`1${MARKS.share}`)

/** 132 bits: two calls never share a hash. */
const HASH_LENGTH = 22

export const badButton = (what = 'button'): Refusal =>
  new Refusal('bad-button', `I can't read this ${what}. Ask again to get a new one.`)

export const expiredButton = (): Refusal =>
  new Refusal('unknown-button', 'This button has expired. Ask again to get a new one.')

/** Decodes a token. Throws a Refusal if it's malformed, or comes from a later version of Nines. */
export function decodePress(token: string): Press | StoredPress {
  const digest = DIGEST.exec(token)?.[1]
  const parts = /^(\d+)([:+!*-])([\s\S]*)$/.exec(token.replace(DIGEST, '').replace(BORROWED, ''))
  if (!parts) throw badButton()
  const [, version, mark, body = ''] = parts
  if (version !== '1')
    throw new Refusal('other-version', 'This button is from another version of me. Ask again to get a new one.')
  if (mark === '-') return { act: 'take-back', person: percentDecode(body) }

  const act = (Object.keys(MARKS) as Act[]).find((name) => MARKS[name] === mark) ?? 'answer'
  const withDigest = digest && { digest }
  if (/^~[\w-]{22}$/.test(body)) return { act: 'kept', as: act, hash: body.slice(1), ...withDigest }
  return { act, call: { ...unpackCall(body), ...withDigest } }
}

/** Reads a call such as "concept.show?term=cap&part=more". */
function unpackCall(packed: string): Call {
  const match = /^([a-z][a-z0-9-]*)\.([a-z][a-z0-9-]*)(?:\?([\s\S]*))?$/.exec(packed)
  if (!match) throw badButton()
  const [, command = '', form = '', query = ''] = match
  const raw: Record<string, string> = {}
  for (const pair of query.split('&')) {
    const at = pair.indexOf('=')
    if (at > 0) raw[pair.slice(0, at)] = percentDecode(pair.slice(at + 1))
  }
  return asCall({ command, form, raw })
}
