// Reads whom an admin names as the workspace's approvers, such as "@Helen, @Raj" or "me".

import { isSurelyGuest } from '../../core/access/viewer.ts'
import { isAdmin } from '../../core/people.ts'
import { MENTION, mention, personOf } from '../../lib/format/mentions.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import type { ValueKind } from '../../values/kind.ts'
import { findPeople } from '../record/named-owners.ts'
import type { Reader } from '../record/reader.ts'

export const APPROVERS_EXAMPLE = '/slo policy approvers=me teams=all'

const MOST_APPROVERS = 10
const NOBODY = ['none', 'nobody', 'off']

export const approversKind: ValueKind<string> = {
  name: 'people',
  expects: 'people such as @Helen, me, or none',
  example: APPROVERS_EXAMPLE,
  question: 'Who should approve a change that gives budget back? Only an admin can name them.',
  likely: ['me'],
  mentions: true,
  takesWords: true,
  read: (given) => given,
}

const refusal = (message: string): Refusal => new Refusal('bad-name', message, APPROVERS_EXAMPLE, [], 'approvers')

async function readPerson(name: string, reader: Reader): Promise<string> {
  const { asker } = reader.context
  if (['me', 'myself'].includes(name.toLowerCase())) return asker.person
  const [only, other] = await findPeople(name, { place: reader.viewer.place }, reader)
  const person = personOf(name) ?? (other ? undefined : only?.id)
  if (person === undefined)
    throw refusal(
      `I can't tell which person ${quoted(name)} is, so I've changed nothing. Mention each approver with @.`,
    )
  if (await isSurelyGuest(asker, person)) throw refusal(`${mention(person)} isn't a full member, and so can't approve.`)
  return person
}

/** Their mentions, as a policy stores them. Throws a Refusal unless each name is one full member. */
export async function readApprovers(given: string, reader: Reader): Promise<string | null> {
  if (!(await isAdmin(reader.context.asker))) throw new Refusal('not-yours', 'Only an admin can name the approvers.')
  if (NOBODY.includes(given.toLowerCase())) return null
  const names = given
    .replace(MENTION, ',$&,')
    .split(/[,;&]|\band\b|\bor\b|(?=@)/)
    .map((name) => name.trim())
    .filter(Boolean)
  if (names.length === 0 || names.length > MOST_APPROVERS) throw refusal(`Name from 1 to ${MOST_APPROVERS} approvers.`)
  const people = await Promise.all(names.map((name) => readPerson(name, reader)))
  return [...new Set(people)].map(mention).join(' ')
}
