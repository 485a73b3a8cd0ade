// /slo actions lists or exports a channel's actions, and /slo my-actions the asker's own.
//
// This folder follows up on actions, the entries with an owner and a due day. "/slo actions overdue for Mia" gets its actions from
// load.ts and its rows from render.ts. A row's Done calls change.ts, tracker.ts links to tickets, and reminders/ pings the owners.

import { mayRead } from '../../../core/access/rules.ts'
import { seesPublished } from '../../../core/access/viewer.ts'
import { type Call, type Raw, sloCall } from '../../../core/call.ts'
import { takeWord } from '../../../core/grammar/saved-names.ts'
import { firstWord } from '../../../core/grammar/tokenize.ts'
import { type Args, optional } from '../../../core/option.ts'
import { type Button, caveat, compact, type Reply, ranked, smallText, text, withParts } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { hasMention, mention } from '../../../lib/format/mentions.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { listText } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import { keywords } from '../../../lib/search/terms.ts'
import type { Entry } from '../../../store/record.ts'
import type { SloRow } from '../../../store/schema.ts'
import { due, dueDay } from '../../../values/due-day.ts'
import type { UnnamedWords } from '../../../values/kind.ts'
import { count, yesOrNo } from '../../../values/simple-kinds.ts'
import { findName } from '../../../values/slo-names.ts'
import type { Turn } from '../../record/confirmation.ts'
import { kindOfLabel } from '../../record/entry-kinds.ts'
import { actionsElsewhereText } from '../../record/gaps.ts'
import { openReader, type SeenReview, threadReview } from '../../record/reader.ts'
import { sloMeant, usualSlos } from '../../slos/choose.ts'
import { oneOf, TEAMS } from '../../slos/options.ts'
import { hasContent, isOverdue, namesNoIncident } from '../entries/describe.ts'
import { hasWords } from '../entries/find.ts'
import { findReview, refOf, WHICH } from '../find.ts'
import { freeText } from '../options.ts'
import { ENDED_WORDS, incidentFirst, nameAndIncident } from '../typed.ts'
import { loadHistory } from './history.ts'
import {
  type Actions,
  byDueDay,
  cannotCheckChannels,
  loadActions,
  loadActionsApart,
  loadActionsOn,
  loadOwnActions,
  othersFor,
  ownedBy,
} from './load.ts'
import { owners } from './parse/action.ts'
import { type ActionsAnswer, actionsAnswer, actionsFile, answerOf, listReply, pageOf } from './render.ts'
import { askForTracker, loadTicketLinks, loadTracker } from './tracker.ts'

/** Parses the unnamed values of /slo actions, such as "overdue for Mia as csv". */
export function readActionList(typed: UnnamedWords): Call {
  const [tickets, others] = takeWord(typed, ['tickets'])
  const [, words] = takeWord(takeWord(others, ['open'])[1], ['for', 'of'])
  if (/^(?:mine|me)$/i.test(words.text)) return sloCall('my-actions')
  const [format = '', as = tickets] = /(?:\bas )?\b(csv|checklist)\b/i.exec(words.text) ?? []
  const [overdueWord = ''] = /\boverdue\b/i.exec(words.text) ?? []
  const text = words.text.replace(format, '').replace(overdueWord, '').trim()
  // "done" asks for finished actions, unless an SLO is called that.
  if (['done', ...ENDED_WORDS].includes(text) && !findName(text, words.saved))
    throw new Refusal(
      'left-over',
      "I only list open actions. A review's CSV has those that are done too.",
      '/slo actions csv',
    )
  const which: Raw = text === 'all' ? { incident: text } : nameAndIncident({ ...words, text })
  const isNoSlo = which.name ? !findName(which.name, words.saved) : text.startsWith('@')
  // Words that are neither an incident's number nor a saved SLO are taken for an owner, such as "Mia".
  const isPerson = hasMention(text) || (!/\d/.test(text) && isNoSlo)
  return sloCall('actions', { ...(isPerson ? { owner: text } : which), as, overdue: overdueWord && 'yes' })
}

/** "/slo action" and "/slo todo #2" list actions, since they have no text to add. */
function bareActionLabel(line: string): string | undefined {
  const [word, after] = firstWord(line)
  const { incident, rest } = incidentFirst(after)
  if (rest !== '' || kindOfLabel(word.replace(/:$/, '')) !== 'action') return undefined
  return incident ? `#${incident}` : ''
}

const PAGE = optional(count('page', 1, 10_000, '/slo actions page=2'), 'Which page of a long list')

export const OPTIONS = {
  as: optional(
    oneOf('format', ['csv', 'checklist', 'tickets']),
    'To export them, or for links that create their tickets',
  ),
  ...WHICH,
  overdue: optional(yesOrNo, "Only those past their due day, from all the channel's reviews"),
  owner: optional(owners, "Only this person's"),
  due: optional(due, 'Only those that are due by this day'),
  page: PAGE,
  about: optional(freeText, 'Only those with these words, from all reviews'),
  ...TEAMS,
}
type Asked = Args<typeof OPTIONS>

/** The one review that the list is about, if it's about one. */
async function reviewMeant(asked: Asked, call: Call, turn: Turn): Promise<SeenReview | undefined> {
  if (asked.incident === 'all' || namesNoIncident(asked)) return undefined
  if (asked.incident !== undefined) return findReview(asked, call, turn)
  const isWide =
    asked.overdue === 'yes' ||
    [asked.name, asked.about, asked.teams, asked.owner, asked.due].some((filter) => filter !== undefined)
  const seen = isWide ? undefined : await threadReview(turn)
  // A direct chat goes on for years, so its last review isn't all that it's about.
  return seen && hasContent(seen) && !turn.context.asker.direct ? seen : undefined
}

function slosCovered({ name, teams }: Asked, seen: SeenReview | undefined, turn: Turn): readonly SloRow[] {
  if (seen) return turn.slos.filter(({ id }) => seen.incidents.some(({ slo }) => slo === id))
  if (name !== undefined) return [sloMeant(name, turn)]
  return teams ? turn.slos : usualSlos(turn.slos, turn.viewer.place)
}

const isForAsker = ({ owner }: Asked, { context }: Turn): boolean => owner === mention(context.asker.person)

/** Loads the actions of the review or the SLOs. Only an export has those that are done. */
function loadCovered(
  asked: Asked,
  seen: SeenReview | undefined,
  slos: readonly SloRow[],
  turn: Turn,
): Promise<Actions> {
  const state = asked.as === 'csv' || asked.as === 'checklist' ? {} : { isDone: false }
  if (seen) return loadActions(turn, { review: seen.review.id, ...state })
  if (namesNoIncident(asked)) return loadActionsApart(turn, state)
  if (asked.name !== undefined) return loadActionsOn(slos, 'none', state, turn)
  return loadActionsOn(slos, asked.teams ? 'all' : othersFor(slos, turn), state, turn)
}

async function applyFilters({ actions }: Actions, asked: Asked, turn: Turn): Promise<Entry[]> {
  const lastDay = asked.due === undefined ? undefined : dueDay(asked.due, turn.clock)
  const { about = '' } = asked
  const words = keywords(about)
  // "Noor's item" names its owner.
  const isAbout = ({ text, owner }: Entry): boolean =>
    words.length > 0 ? hasWords(`${text} ${owner ?? ''}`, words) : text.toLowerCase().includes(about.toLowerCase())
  function isDue(action: Entry): boolean {
    if (lastDay === undefined) return true
    return lastDay === null ? action.due === null : action.due !== null && action.due <= lastDay
  }
  const fits = actions
    .filter((action) => isDue(action) && isAbout(action))
    .filter((action) => asked.overdue !== 'yes' || isOverdue(action, turn))
    .filter(({ ticket }) => asked.as !== 'tickets' || ticket === null)
  return asked.owner === undefined ? fits : ownedBy(asked.owner, fits, turn)
}

interface Listed extends Actions {
  /** The one review that it's about, if any. */
  readonly seen: SeenReview | undefined
  readonly slos: readonly SloRow[]
}

/** The actions that the list with these options has. */
export async function findListed(asked: Asked, call: Call, turn: Turn): Promise<Listed> {
  const seen = await reviewMeant(asked, call, turn)
  const slos = slosCovered(asked, seen, turn)
  const all = await loadCovered(asked, seen, slos, turn)
  return { ...all, actions: await applyFilters(all, asked, turn), seen, slos }
}

/**
 * **Remind the owners**, for a member's list with overdue actions. It names the review, since its thread may have gone on to another
 * one by the time of a press.
 */
function remindButton({ actions, seen }: Listed, { page: _, as, ...filter }: Raw, turn: Turn): Button | undefined {
  const hasOwnersToRemind = actions.some((action) => action.owner !== null && isOverdue(action, turn))
  if (as !== undefined || !hasOwnersToRemind || turn.viewer.role !== 'member') return undefined
  const [incident] = seen?.incidents ?? []
  const pinned = incident && { incident: refOf(incident) }
  return turn.context.button('Remind the owners', sloCall('remind', { ...filter, ...pinned }))
}

const emptyList = (words: string): Reply<ActionsAnswer> => ({ blocks: [text(words)], answer: answerOf([]) })

/** Such as "This team has no overdue actions for Mia." */
async function noActionsReply(
  asked: Asked,
  listed: Listed,
  hasUnseen: boolean,
  turn: Turn,
): Promise<Reply<ActionsAnswer>> {
  const scope = await emptyScope(asked, listed, turn)
  const what = compact([
    asked.overdue === 'yes' ? 'overdue actions' : 'open actions',
    asked.owner === '' ? 'without an owner' : asked.owner && `for ${asked.owner}`,
    namesNoIncident(asked) && 'without an incident',
    asked.about && `about ${quoted(asked.about)}`,
    asked.due && 'with such a due day',
    asked.as === 'tickets' && 'without a ticket',
  ]).join(' ')
  if (hasUnseen) return emptyList(`I can see no ${what}.`)
  return emptyList(scope ? `${scope} has no ${what}.` : `There are no ${what}.`)
}

/** A file, or one page of the list. One review's actions keep their order, and any others go by their due day. */
async function actionsReply(
  { as, page = 1 }: Asked,
  listed: Listed,
  call: Call,
  turn: Turn,
): Promise<Reply<ActionsAnswer>> {
  const actions = listed.seen ? listed.actions : listed.actions.toSorted(byDueDay)
  const shown = { actions, incidents: listed.incidents, history: await loadHistory(actions, turn) }
  const answer = answerOf(actions, shown.history)
  if (as === 'csv' || as === 'checklist')
    return {
      blocks: [text(`That's ${plural(actions.length, 'action')}.`), await actionsFile(as, shown, turn)],
      answer,
    }
  const tracker = await loadTracker(turn)
  if (as === 'tickets' && !tracker) return { blocks: [askForTracker(turn)], answer }
  const links = tracker && (await loadTicketLinks(tracker, { ...shown, actions: pageOf(actions, page) }, turn))
  return listReply(shown, { page, call, links }, turn)
}

/** The subject for "… has no open actions", such as "This team". Undefined if the list can't be taken for a wider one. */
async function emptyScope(asked: Asked, { seen, slos }: Listed, turn: Turn): Promise<string | undefined> {
  if (seen) return 'This review'
  if (asked.name !== undefined || asked.teams || namesNoIncident(asked)) return undefined
  if (slos.length < turn.slos.length) return 'This team'
  if (othersFor(slos, turn) !== 'own') return undefined
  // Even a workspace's only team doesn't list other channels' actions that have no incident.
  const { actions } = await loadActionsApart(turn, { isDone: false })
  return actions.some(({ place }) => place !== turn.viewer.place) ? 'This team' : undefined
}

/** The list with these options, and caveats on the actions that can't be shown here. */
async function listFor(asked: Asked, call: Call, turn: Turn): Promise<Reply<ActionsAnswer>> {
  const listed = await findListed(asked, call, turn)
  const unseen = listed.slos.filter(({ place }) => !mayRead(turn.viewer, { place })).map(({ name }) => name)
  const elsewhere = await actionsElsewhereText(listed.slos, turn, listed.seen?.review.id)
  const hasUnseen = unseen.length > 0 || elsewhere !== '' || isForAsker(asked, turn)
  const list =
    listed.actions.length > 0
      ? await actionsReply(asked, listed, call, turn)
      : await noActionsReply(asked, listed, hasUnseen, turn)
  const remind = !isForAsker(asked, turn) && remindButton(listed, call.raw, turn)
  const reply = withParts(list, caveat(elsewhere), ranked('first', remind))
  if (unseen.length === 0) return reply
  const why = `I can't show the actions of ${listText(unseen)} here, because those reviews aren't shared with you.`
  const how = (await seesPublished(turn.context.asker)) ? ' A team can share its own with /slo share reviews.' : ''
  return withParts({ ...reply, answer: { ...reply.answer, unseen } }, caveat(`${why}${how}`))
}

export const listActions = subcommand({
  about: 'Who owns which action, and when it is due',
  assistant: { kind: 'read', usage: '[owner=] [teams=all]' },
  options: OPTIONS,
  example: '/slo actions csv',
  job: 'Follow up',
  unnamed: readActionList,
  implied: bareActionLabel,
  answers: [actionsAnswer],
  async run(asked, context, raw): Promise<Reply<ActionsAnswer>> {
    const turn = await openReader(context)
    const call = sloCall('actions', raw)
    if (!isForAsker(asked, turn)) return listFor(asked, call, turn)
    // A person's work isn't one team's. Others may read this list, so it has nothing from private places.
    const isNarrowed = asked.name !== undefined || asked.incident !== undefined
    return withParts(
      await listFor(isNarrowed ? asked : { ...asked, teams: 'all' }, call, turn),
      caveat('Any from other private channels are only in /slo actions mine.'),
      ranked('first', context.button('All my actions', sloCall('my-actions'))),
    )
  },
})

/**
 * Says why the asker's own list may lack some actions, if it may. Somebody who only reads this channel mustn't be told that they have
 * none anywhere.
 */
async function ownCaveat(turn: Turn): Promise<string | undefined> {
  if (turn.viewer.role !== 'member') return "Other channels may have more, which I can't show here."
  const isBlind = await cannotCheckChannels(turn)
  return isBlind ? "I can't check which private channels you're in, so some may be missing." : undefined
}

/** It's the same whether or not such a channel has an action. */
const OWN_SCOPE = "That covers a private channel only if I can check that you're in it."

async function ownReply(page: number, turn: Turn): Promise<Reply<ActionsAnswer>> {
  const mine = await loadOwnActions(turn, { isDone: false })
  const gapWarning = await ownCaveat(turn)
  const scope = gapWarning ?? (!turn.context.asker.isAlone && OWN_SCOPE)
  const shown = { ...mine, actions: mine.actions.toSorted(byDueDay), history: await loadHistory(mine.actions, turn) }
  const { blocks, answer } =
    mine.actions.length > 0
      ? listReply(shown, { page, call: sloCall('my-actions') }, turn)
      : emptyList(gapWarning ? 'I can see no open actions of yours.' : 'You have no open actions.')
  return {
    private: true,
    blocks: [...blocks, ...smallText(scope)],
    answer: { ...answer, ...(gapWarning && { partial: true }) },
  }
}

export const myActions = subcommand({
  about: "The asker's own open actions, from all channels that they are in",
  hidden: 'askable',
  options: {},
  plumbing: { page: PAGE },
  run: async ({ page = 1 }, context): Promise<Reply> => ownReply(page, await openReader(context)),
})
