// Asks once about a forgotten incident: whether to log an unconfirmed one, and whether one that has been running for hours is over.
//
// An outage that was logged as "since 14:02" gets "Is checkout still down?" four hours later.

import { type RawBuilder, sql } from 'kysely'
import { sloCall } from '../../../core/call.ts'
import type { PostOutcome } from '../../../core/platform/adapter.ts'
import { type Block, bold, buttons, type Reply, text } from '../../../core/reply.ts'
import { anyReaderIn } from '../../../core/schedule/any-reader.ts'
import { postButton, type Sender } from '../../../core/schedule/jobs.ts'
import type { Incident } from '../../../store/record.ts'
import type { Ms } from '../../../store/schema.ts'
import { type Db, HAS_THE_APP } from '../../../store/table.ts'
import { DAY_MS, HOUR_MS } from '../../../values/time.ts'
import { figuresText, incidentName, lengthText } from '../../record/describe.ts'
import { decode, matching, TABLES, untyped } from '../../record/queries.ts'
import { openReader, type Reader, sloOf } from '../../record/reader.ts'
import { startOf } from '../../record/size.ts'
import { awaitsLogging, dismissButton, logButton } from '../../slos/unconfirmed.ts'
import { refOf } from '../find.ts'

/** The value of `remindAt` once we've asked whether an incident is over. */
const ASKED_IF_OVER = 0

const BATCH = 20

/** The queries for forgotten incidents. They read across all workspaces. */
function followUpQueries(db: Db) {
  const { name } = TABLES.incident
  async function find(condition: RawBuilder<boolean>): Promise<Incident[]> {
    const query = untyped(db).selectFrom(name).selectAll().where(condition).where(HAS_THE_APP)
    return decode('incident', await query.orderBy('toldAt').limit(BATCH).execute())
  }

  return {
    due: (now: Ms): Promise<Incident[]> => find(sql`remind_at > ${ASKED_IF_OVER} and remind_at <= ${now}`),
    /** The logged or planned ones that have been running since before then, and that nobody has been asked about. */
    runningSince: (time: Ms): Promise<Incident[]> =>
      find(sql`ends_at is null and starts_at < ${time} and is_removed = 0 and slo is not null
        and (counts = 'planned' or (counts = 'yes' and is_logged = 1))
        and (remind_at is null or remind_at <> ${ASKED_IF_OVER})`),
    /** Sets `remindAt`, unless it has changed since the incident was read. So only one replica gets true. */
    async swap({ workspace, id, remindAt }: Incident, next: Ms | null): Promise<boolean> {
      const update = untyped(db)
        .updateTable(name)
        .set({ remindAt: next })
        .where(matching({ workspace, id, remindAt }))
      return (await update.executeTakeFirst()).numUpdatedRows > 0n
    },
  }
}

const OLDEST_MS = 7 * DAY_MS
const LONG_RUNNING_MS = 4 * HOUR_MS
const MAKER = { button: postButton }

/**
 * Opens the record as anybody in a channel may see it, in the review's zone. Undefined if that channel mustn't hear of the incident's
 * SLO.
 */
async function readerIn(
  place: string,
  incident: Incident,
  sender: Sender,
  now: Temporal.Instant,
): Promise<Reader | undefined> {
  const opened = await openReader({
    asker: await anyReaderIn({ workspace: incident.workspace, place }, sender, now),
    store: async () => sender.store,
    thread: {},
    zones: { get: async () => undefined },
  })
  if (!sloOf(incident, opened)) return undefined
  const [review] = await opened.queries.find('review', { workspace: incident.workspace, id: incident.review })
  return { ...opened, clock: { now, zone: review?.zone ?? 'UTC' } }
}

const questionOf = (type: 'reminder' | 'still-down', ...blocks: readonly Block[]): Reply => ({
  look: 'question',
  blocks,
  answer: { type },
})

function loggingQuestion(incident: Incident, reader: Reader): Reply {
  const log = logButton(incident, { context: MAKER, now: reader.now })
  const facts = `${incidentName(incident, reader)} is still unconfirmed: ${figuresText(incident, reader.clock)}`
  const words = text(bold('Should I log this outage?'), ` ${facts}. I won't ask again.`)
  return questionOf('reminder', words, ...buttons([log, dismissButton(incident, MAKER)]))
}

/** Posts "Should I log this outage?" where it was reported, unless it's settled, too old, or that channel is muted. */
async function askToLog(incident: Incident, sender: Sender, now: Temporal.Instant): Promise<PostOutcome | undefined> {
  const { workspace, id, toldIn, thread, audience } = incident
  const isOld = now.epochMilliseconds - startOf(incident) > OLDEST_MS
  if (!awaitsLogging(incident) || audience === 'thread' || isOld) return undefined
  const reader = await readerIn(toldIn, incident, sender, now)
  if (!reader || (await reader.queries.find('muted', { workspace, place: toldIn })).length > 0) return undefined
  const reply = loggingQuestion(incident, reader)
  const postIn = (conversation: string): Promise<PostOutcome> =>
    sender.poster.post(workspace, toldIn, reply, `unconfirmed-${id}`, { thread: conversation, conversation })
  const posted = await postIn(thread ?? '')
  // A thread may have been locked or deleted since.
  return posted.outcome === 'refused' && thread !== null ? postIn('') : posted
}

function endQuestion(incident: Incident, reader: Reader): Reply {
  const name = sloOf(incident, reader)?.name
  const at = startOf(incident)
  const wording =
    incident.counts === 'planned'
      ? {
          asks: `Is the planned work on ${name} over?`,
          why: "I don't count that time, so tell me when it ended.",
          label: "It's over",
        }
      : { asks: `Is ${name} still down?`, why: "If it's over, tell me when it was back.", label: "It's back" }
  const facts = ` #${incident.number} has been running for ${lengthText(reader.now - at)}, since `
  const words = text(bold(wording.asks), facts, { kind: 'time', at }, `. ${wording.why}`)
  const end = postButton(wording.label, sloCall('log-form', { incident: refOf(incident), ends: 'yes' }))
  return questionOf('still-down', words, ...buttons([end]))
}

async function askIfOver(
  incident: Incident,
  sender: Sender,
  now: Temporal.Instant,
): Promise<PostOutcome | undefined> {
  const { workspace, place, id, isLogged, audience } = incident
  const reader = isLogged || audience !== 'thread' ? await readerIn(place, incident, sender, now) : undefined
  return reader && sender.poster.post(workspace, place, endQuestion(incident, reader), `still-down-${id}`)
}

/**
 * Asks whether to log each unconfirmed outage that's due, and whether each long-running one is over. Each incident is claimed in the
 * store first, so its question goes out at most once.
 */
export async function askAboutForgotten(sender: Sender, now: Temporal.Instant): Promise<void> {
  const queries = sender.store.use(followUpQueries)
  async function askOnce(incident: Incident, claimed: number | null, ask: typeof askToLog): Promise<void> {
    if (!(await queries.swap(incident, claimed))) return
    const posted = await ask(incident, sender, now).catch((error: unknown) =>
      sender.log('error', 'a reminder failed', error),
    )
    if (posted?.outcome === 'later') await queries.swap({ ...incident, remindAt: claimed }, incident.remindAt)
  }

  const ms = now.epochMilliseconds
  for (const incident of await queries.due(ms)) await askOnce(incident, null, askToLog)
  for (const incident of await queries.runningSince(ms - LONG_RUNNING_MS))
    await askOnce(incident, ASKED_IF_OVER, askIfOver)
}
