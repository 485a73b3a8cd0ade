// Encrypts credentials for the database with AES-256-GCM. The key comes from the environment; its id is stored beside the text.
//
// Several keys allow key rotation without a restart of all replicas at once: the first encrypts, all decrypt. The additional data binds the
// text to its place, so that a row copied to another workspace can't be decrypted there.

import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto'

export interface Sealed {
  readonly keyId: string
  /** base64url of nonce (12 bytes), tag (16 bytes) and ciphertext. */
  readonly sealed: string
}

/** Decryption failed. The message says why, and holds neither the text nor a key. */
export class SealError extends Error {
  override readonly name = 'SealError'
}

export interface Seal {
  /** The id of the key that encrypts. */
  readonly keyId: string
  /** The ids of all keys, that one first. */
  readonly keyIds: readonly string[]
  /** Encrypts. `place` says where the text is stored; it can only be decrypted for the same place. */
  seal(text: string, place: string): Sealed
  /** Decrypts. Throws a SealError if the key is missing, or if the text belongs to another key or place or was changed. */
  open(sealed: Sealed, place: string): string
}

const CIPHER = 'aes-256-gcm'
const KEY_BYTES = 32
/** NIST SP 800-38D, 8.2.2: 96 random bits hold for 2^32 texts under one key. */
const NONCE_BYTES = 12
const TAG_BYTES = 16

/** Reads `new,old`: keys of 32 bytes, in hex or base64 (either alphabet). Undefined if any of them is invalid. */
export function readKeys(text: string): readonly Buffer[] | undefined {
  const keys = text.split(',').map((key) => parseKey(key.trim()))
  return keys.every((key) => key !== undefined) ? keys : undefined
}

function parseKey(text: string): Buffer | undefined {
  if (/^[0-9a-f]{64}$/i.test(text)) return Buffer.from(text, 'hex')
  // 32 bytes are 43 digits of base64, and one "=" where it is padded.
  if (!/^[\w+/-]{43}=?$/.test(text)) return undefined
  const key = Buffer.from(text, 'base64')
  return key.length === KEY_BYTES ? key : undefined
}

/** Identifies a key without revealing anything about it. */
const idOf = (key: Buffer): string => createHmac('sha256', key).update('nines key id').digest('hex').slice(0, 8)

/** `keys` are 32 bytes each, the one that encrypts first. Throws a RangeError if there is none. */
export function createSeal(keys: readonly Buffer[]): Seal {
  const known = new Map(keys.map((key) => [idOf(key), key]))
  const [first] = keys
  if (first === undefined) throw new RangeError('a seal needs a key')
  const keyId = idOf(first)
  const additionalData = (id: string, place: string): Buffer => Buffer.from(JSON.stringify(['nines', 1, id, place]))

  return {
    keyId,
    keyIds: [...known.keys()],

    seal(text, place) {
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv(CIPHER, first, nonce, { authTagLength: TAG_BYTES }).setAAD(
        additionalData(keyId, place),
      )
      const body = Buffer.concat([cipher.update(text, 'utf8'), cipher.final()])
      return { keyId, sealed: Buffer.concat([nonce, cipher.getAuthTag(), body]).toString('base64url') }
    },

    open({ keyId: id, sealed }, place) {
      const key = known.get(id)
      if (!key) throw new SealError(`${place} was encrypted with key ${id}, which is not at hand`)
      const bytes = Buffer.from(sealed, 'base64url')
      const nonce = bytes.subarray(0, NONCE_BYTES)
      const tag = bytes.subarray(NONCE_BYTES, NONCE_BYTES + TAG_BYTES)
      const body = bytes.subarray(NONCE_BYTES + TAG_BYTES)
      try {
        const decipher = createDecipheriv(CIPHER, key, nonce, { authTagLength: TAG_BYTES })
        decipher.setAAD(additionalData(id, place)).setAuthTag(tag)
        return Buffer.concat([decipher.update(body), decipher.final()]).toString('utf8')
      } catch {
        throw new SealError(
          `what is stored of ${place} was changed, or belongs elsewhere: it does not open with key ${id}`,
        )
      }
    },
  }
}
