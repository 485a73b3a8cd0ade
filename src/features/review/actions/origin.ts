// Names the outage that an action came from, for lists that mix several reviews.

import type { Context } from '../../../declarations/context.ts'
import { quoted } from '../../../declarations/refusal.ts'
import { compact } from '../../../declarations/reply.ts'
import type { Clock } from '../../../declarations/values.ts'
import type { ReviewLine } from '../../../store/schema.ts'
import { loadSlos, placeKey, withStore } from '../../slo/command-context.ts'
import { dayText } from '../../slo/incident-time.ts'
import { loadUnloggedHistory } from '../record/channel.ts'
import { isShown } from '../record/load.ts'

const LONGEST_TITLE = 80

const titleIn = (lines: readonly ReviewLine[]): string | undefined => lines.find(({ kind }) => kind === 'title')?.text

function originText(title: string | undefined, facts: readonly string[]): string {
  const when = compact(facts).join(', ')
  return title ? `From ${quoted(title, LONGEST_TITLE)} (${when})` : `From the outage (${when})`
}

async function loggedOrigin(
  place: string,
  number: number,
  clock: Clock,
  context: Context,
): Promise<string | undefined> {
  const { asker } = context
  const incident = await withStore(context, ({ slos }) => slos.incident(asker.workspace, place, number))
  const slo = (await loadSlos(context)).find((each) => each.id === incident?.slo)
  if (!incident || !slo) return undefined
  const lines = await withStore(context, ({ reviews }) => reviews.lines({ ...placeKey(asker), review: '' }, [incident]))
  const title = titleIn(lines.filter((line) => isShown(line, asker))) ?? incident.note
  return originText(title, [slo.name, dayText(incident.startsAt, clock)])
}

/** For each action, such as "From “Logins fail” (shop, 3 Nov, unconfirmed)". Undefined if this channel can't see its outage. */
export async function loadOrigins(
  actions: readonly ReviewLine[],
  clock: Clock,
  context: Context,
): Promise<(string | undefined)[]> {
  const unlogged = actions.some(({ incident }) => incident === null)
    ? await loadUnloggedHistory(context, undefined, true)
    : []
  const places = (await loadSlos(context)).map(({ place }) => place)
  async function originOf({ incident, incidentPlace, review }: ReviewLine): Promise<string | undefined> {
    if (incident && incidentPlace && places.includes(incidentPlace))
      return loggedOrigin(incidentPlace, incident, clock, context)
    const outage = unlogged.findLast((each) => each.review === review)
    if (!outage) return undefined
    const state = outage.isDismissed ? 'not counted' : 'unconfirmed'
    return originText(titleIn(outage.lines), [outage.name, dayText(outage.startsAt, clock), state])
  }
  return Promise.all(actions.map(originOf))
}
