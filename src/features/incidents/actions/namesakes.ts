// Says in a confirmation that an owner's name fits several people, and offers the choice.

import { asAnyReader, isConfined } from '../../../core/access/viewer.ts'
import { sloCall } from '../../../core/call.ts'
import type { Person } from '../../../core/platform/people.ts'
import type { Button } from '../../../core/reply.ts'
import { mention } from '../../../lib/format/mentions.ts'
import { ownerField, ownersOf } from '../../../lib/format/owners.ts'
import { cut } from '../../../lib/format/text.ts'
import { quoted } from '../../../lib/refusal.ts'
import type { Entry } from '../../../store/record.ts'
import type { Turn } from '../../record/confirmation.ts'
import { findPeople } from '../../record/named-owners.ts'
import { actionCall, entryRef } from '../entries/names.ts'

/** Undo is the third button. With more people, the action's form has a picker. */
const MOST_OFFERED = 2
const LONGEST_LABEL = 70

interface Unclear {
  readonly action: Entry
  readonly name: string
  readonly people: readonly Person[]
}

interface Choice {
  readonly question: string
  readonly buttons: readonly (Button | undefined)[]
}

async function findUnclear(actions: readonly Entry[], turn: Turn): Promise<Unclear[]> {
  const all = actions.flatMap((action) =>
    ownersOf(action).map(async (name) => ({ action, name, people: await findPeople(name, action, turn) })),
  )
  return (await Promise.all(all)).filter(({ people }) => people.length > 1)
}

/** Their full name, and what else tells them apart if somebody has the same. */
function labelOf({ id, names }: Person, people: readonly Person[]): string {
  const [full = ''] = names
  const isShared = people.some((other) => other.id !== id && other.names[0] === full)
  return cut(isShared ? `${full} (${names.slice(1).at(-1) ?? id})` : full, LONGEST_LABEL)
}

async function buttonsFor({ action, name, people }: Unclear, { context }: Turn): Promise<Choice['buttons']> {
  // Guests and other companies don't get to know who else works here.
  if (people.length > MOST_OFFERED || isConfined(await asAnyReader(context)))
    return [context.button('Pick the person', actionCall(action))]
  return people.map((person) => {
    const owner = ownerField(ownersOf(action).map((each) => (each === name ? mention(person.id) : each))) ?? ''
    return context.button(labelOf(person, people), sloCall('line', { line: entryRef(action), owner }))
  })
}

/** Undefined if no name of these entries fits several people. The buttons are for the first that does. */
export async function askWhichPerson(entries: readonly Entry[], turn: Turn): Promise<Choice | undefined> {
  const open = entries.filter(({ kind, isDone }) => kind === 'action' && !isDone)
  const [first, ...others] = await findUnclear(open, turn)
  if (!first) return undefined
  const which = entries.length > 1 ? ` for action ${first.action.number}` : ''
  const rest = [...new Set(others.map(({ action, name }) => `${quoted(name)} in action ${action.number}`))]
  const more = rest.length > 0 ? ` The same goes for ${rest.join(', ')}.` : ''
  return {
    question: `${quoted(first.name)} fits several people, so I can't ping them until you pick one${which}.${more}`,
    buttons: await buttonsFor(first, turn),
  }
}
