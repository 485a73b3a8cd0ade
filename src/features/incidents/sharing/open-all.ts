// /slo share all: lets an admin open the public channels that have stayed closed since the upgrade to 3.0.

import { reachBeyond } from '../../../core/access/rules.ts'
import { asWriter } from '../../../core/access/viewer.ts'
import { askToConfirm } from '../../../core/ask-first.ts'
import { digestOf } from '../../../core/buttons.ts'
import { homeCall, sloCall } from '../../../core/call.ts'
import { buttons, compact, text } from '../../../core/reply.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { ifAnswered } from '../../../lib/runtime/timeout.ts'
import type { Db, PlaceRow } from '../../../store/schema.ts'
import { table } from '../../../store/table.ts'
import { saveChange } from '../../record/change.ts'
import type { Turn } from '../../record/confirmation.ts'
import { changed } from '../../record/rows.ts'
import { checkDecider, checkMember } from '../../slos/choose.ts'
import type { SharingReply } from './channel.ts'
import { openFreshReader } from './choices.ts'
import { WHAT_OPENS } from './texts.ts'

const MOST_NAMED = 20

const placeQueries = (db: Db) => ({
  publicOnes: (workspace: string): Promise<PlaceRow[]> =>
    table(db, 'places').select({ workspace, visibility: 'public' }).orderBy('name').orderBy('place').execute(),
  oweNotice: ({ workspace, place }: PlaceRow): Promise<number> =>
    table(db, 'places').update({ workspace, place }, { owedNotice: 'opened' }),
})

async function checkAdmin(turn: Turn): Promise<void> {
  const { asker } = turn.context
  await checkMember(turn.context)
  await checkDecider(turn)
  if (!asker.manager && !(await ifAnswered(asker.manages?.())))
    throw new Refusal('not-yours', 'Only an admin can open all channels at once. Any member can open this one.')
}

function question(channels: readonly PlaceRow[], hasChanged: boolean): string {
  const rest = channels.length - MOST_NAMED
  const names = compact([...channels.slice(0, MOST_NAMED).map(({ name }) => `#${name}`), rest > 0 && `${rest} more`])
  return compact([
    hasChanged && 'The list has changed since I asked.',
    `Should I open ${listText(names)}?`,
    `Any full member could then read and change what I store there, from anywhere: ${WHAT_OPENS}.`,
    "Every channel could log incidents on their SLOs, also on those that aren't shared now. Only each channel can take that back.",
  ]).join(' ')
}

/** @param confirmed a digest of the channels that the question was about */
export async function openAll(confirmed: string | undefined, asked: Turn): Promise<SharingReply> {
  const { context, workspace, queries, store, viewer } = asked
  await checkAdmin(asked)
  const upgraded = await queries.find('sharing', { workspace, state: 'upgraded' })
  const rows = new Map(upgraded.map((row) => [row.place, row]))
  const turn = await openFreshReader(context, [...rows.keys()])
  const channels = (await store.use(placeQueries).publicOnes(workspace)).filter(({ place }) => rows.has(place))
  if (channels.length === 0)
    throw new Refusal(
      'changed-since',
      "I know of no public channel that's still closed from the upgrade. One that was closed on purpose has to open itself.",
    )
  const places = new Set(channels.map(({ place }) => place))
  const digest = digestOf([...places])
  if (confirmed !== digest) {
    reachBeyond(viewer)
    throw askToConfirm(
      question(channels, confirmed !== undefined),
      sloCall('share', { what: 'all', confirmed: digest }),
    )
  }
  const edits = upgraded.filter(({ place }) => places.has(place)).map((row) => changed('sharing', row, { state: null }))
  // The admin decides for channels that they aren't in.
  const writer = { ...turn, context: { ...context, asker: asWriter(context.asker) } }
  await saveChange({ edits, summary: 'open all public channels' }, writer)
  for (const channel of channels) await store.use(placeQueries).oweNotice(channel)
  const words = `I've opened ${plural(channels.length, 'public channel')}, and I'll tell each one that has SLOs.`
  const on = places.has(viewer.place) || turn.viewer.open.has(viewer.place)
  return {
    public: true,
    blocks: [text(words), ...buttons([context.button('Continue setup', homeCall('setup'))])],
    answer: { type: 'sharing', on },
  }
}
