// Lets a call name an unconfirmed outage by its number, and an SLO by its former name.

import { type Call, withArguments } from '../../../declarations/call.ts'
import { findSubcommand, hasTrait } from '../../../declarations/command.ts'
import type { Context } from '../../../declarations/context.ts'
import { Refusal } from '../../../declarations/refusal.ts'
import { clockOf } from '../../../values/asker-zone.ts'
import { outageNumberIn } from '../../../values/pointer.ts'
import { findName, formerKeysOf, nameKey } from '../../../values/slo-names.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import { isSharedReview, outageText, referenceTo } from '../../slo/pending/impact.ts'
import { findNumbered } from '../../slo/pending/numbered.ts'
import { loadListed } from './channel.ts'

/** Gives a call that has an SLO's former name the present one, so that commands and old buttons keep working. `set` asks instead. */
async function withPresentName(call: Call, context: Context): Promise<Call> {
  const { name } = call.raw
  if (name === undefined || hasTrait(context.commands, call, 'savesSlo') || context.store.isEmpty?.()) return call
  const slo = findName(name, await loadSlos(context))
  return slo && formerKeysOf(slo).includes(nameKey(name)) ? withArguments(call, { name: slo.name }) : call
}

/** Rewrites a call's "U3" to the logged incident or the review that it stands for, and an old button's key to its row's. */
export async function withNumberResolved(given: Call, context: Context): Promise<Call> {
  const call = await withPresentName(given, context)
  const { incident, name, review } = call.raw
  if (review?.startsWith('reported/'))
    return withArguments(call, {
      review: await withStore(context, ({ outages }) => outages.keyFor(placeKey(context.asker), review)),
    })
  const number = outageNumberIn(incident)
  if (!number || hasTrait(context.commands, call, 'findsOutage')) return call
  const found = await findNumbered(number, name, context)
  const { options = {} } = findSubcommand(context.commands, call) ?? {}
  if ('incident' in found)
    return withArguments(call, {
      incident: `${found.incident.number}`,
      ...('name' in options && { name: found.slo.name }),
    })
  const { outage } = found
  if (outage.isElsewhere && !isSharedReview(outage))
    throw new Refusal(
      'not-here',
      `U${number} (${outageText(outage, await clockOf(context))}) was told in another channel. Log it to work on it here.`,
      `/slo log U${number}`,
    )
  const { incidents } = await loadListed(outage, context)
  const nth = 1 + incidents.findIndex(({ id }) => id === outage.part)
  const needsNth = 'nth' in options && nth > 0 && incidents.length > 1
  return withArguments(call, { incident: referenceTo(outage), ...(needsNth && { nth: `${nth}` }) })
}
