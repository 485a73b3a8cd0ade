// /slo policy: what a team or the whole workspace does when a budget runs low, and the share of each budget that a deploy needs.

import { z } from 'zod'
import { type Call, type Choice, type Raw, sloCall } from '../../core/call.ts'
import type { Overwrite } from '../../core/command.ts'
import { beginsWithName, savedName } from '../../core/grammar/saved-names.ts'
import { beginsWithOption } from '../../core/grammar/subcommand-values.ts'
import { firstWord, labelsIn } from '../../core/grammar/tokenize.ts'
import { optional } from '../../core/option.ts'
import { isAdmin } from '../../core/people.ts'
import { type Button, buttons, compact, type Maybe, type Reply, text } from '../../core/reply.ts'
import { noSuchOption, subcommand } from '../../core/subcommand.ts'
import { hasMention, mention, mentionsIn } from '../../lib/format/mentions.ts'
import { listText } from '../../lib/format/text.ts'
import { quoted, Refusal } from '../../lib/refusal.ts'
import { WORKSPACE } from '../../store/audience.ts'
import type { Change, Edit } from '../../store/record.ts'
import type { PolicyRow } from '../../store/schema.ts'
import { UNSAID, type UnnamedWords } from '../../values/kind.ts'
import { approversOf, approversText, NEVER_WAITS } from '../record/approvers.ts'
import { saveChange } from '../record/change.ts'
import { confirmation, editsOf, type Turn } from '../record/confirmation.ts'
import { openReader, type Reader } from '../record/reader.ts'
import { checkDecider, ownSlos, SET_EXAMPLE } from './choose.ts'
import { note, oneOf } from './options.ts'
import {
  APPROVERS_EXAMPLE,
  approversKind,
  changedPolicy,
  DEFAULT,
  EXAMPLE_POLICY,
  likelyMinimums,
  minimumKind,
  minimumRule,
  NO_POLICY,
  NONE,
  type Policy,
  policyWords,
  quotedPolicy,
  readApprovers,
} from './policies.ts'

const policyAnswer = z.strictObject({
  type: z.literal('slo-policy'),
  text: z.string(),
  minRatio: z.number().optional(),
  /** Their ids. */
  approvers: z.array(z.string()).optional(),
})

const LONGEST_POLICY = 500

const isEmpty = ({ text: words, minimum, approvers }: Policy): boolean =>
  (words ?? minimum ?? approvers ?? null) === null

/** People write rules into a policy, such as "only leads can exclude outages", and may take those for enforced. */
const ONLY_SHOWN = "I only show those words, and don't enforce them."

function teamText(shown: Policy, { viewer }: Reader): string {
  if (shown.text === null) return minimumRule(shown) || EXAMPLE_POLICY
  const effect =
    minimumRule(shown) || 'It has no minimum, so “can we deploy?” only gets what is left and these words.'
  return `${policyWords(shown, viewer)}\n${ONLY_SHOWN} ${effect}`
}

function workspaceText(shown: Policy, { viewer }: Reader): string {
  const { text: words, minimum, approvers, setIn } = shown
  if (isEmpty(shown)) return 'The workspace has no policy, so each team goes by its own.'
  const where = setIn === viewer.place ? 'this channel' : 'the channel that has set the policy'
  return compact([
    words === null ? 'The workspace has a policy.' : `${policyWords(shown, viewer)}\n${ONLY_SHOWN}`,
    minimum !== null &&
      `Every team needs ${minimum}% of a budget left for a deploy, or more if its own policy says so.`,
    minimum === null &&
      words !== null &&
      'It has no minimum, so no team gets a yes, and a pipeline has to give its own min.',
    `I post each change that gives budget back in ${where}.`,
    approvers && `It waits for ${approversText(approversOf(shown))}. ${NEVER_WAITS}`,
  ]).join(' ')
}

const policyText = (shown: Policy, reader: Reader): string =>
  shown.place === WORKSPACE ? workspaceText(shown, reader) : teamText(shown, reader)

/** A policy in words gets a button for each minimum that it may mean, unless it has one that was set for those words. */
function policyButtons(shown: Policy, { context, viewer }: Turn, keepsMinimum = false): Maybe<Button>[] {
  if ((shown.minimum !== null && !keepsMinimum) || !quotedPolicy(shown, viewer)) return []
  const setting = (min: string) => sloCall('policy', { min, teams: shown.place === WORKSPACE ? 'all' : undefined })
  const offers = likelyMinimums(shown.text ?? '').map((percent) =>
    context.button(`Say no below ${percent}% left`, setting(`${percent}`)),
  )
  if (offers.length > 0) return offers
  return [
    keepsMinimum
      ? context.button('Drop the minimum', setting(NONE))
      : context.button('Set a minimum', setting(UNSAID)),
  ]
}

const policyJson = (shown: Policy, { viewer }: Reader) => ({
  type: 'slo-policy' as const,
  text: (quotedPolicy(shown, viewer) && shown.text) || minimumRule(shown) || (isEmpty(shown) ? EXAMPLE_POLICY : ''),
  ...(shown.minimum !== null && { minRatio: shown.minimum / 100 }),
  ...(shown.approvers && { approvers: mentionsIn(shown.approvers) }),
})

function savedText(shown: Policy, { viewer }: Reader): string {
  if (shown.place !== WORKSPACE) return isEmpty(shown) ? 'You have no policy of your own now. ' : 'Saved. '
  const isHidden = shown.text !== null && shown.setIn === viewer.place && !viewer.open.has(viewer.place)
  return isHidden ? "Saved. Other channels can't read its words, because this place isn't open. " : 'Saved. '
}

/** Whether new words have left a minimum that they don't name. */
const hasOlderMinimum = ({ text: words, minimum }: Policy, before: Policy | null): boolean =>
  minimum !== null &&
  minimum === before?.minimum &&
  words !== before.text &&
  !likelyMinimums(words ?? '').includes(minimum)

export function policyConfirmation(change: Change, turn: Turn): Reply {
  const [{ before, after }] = editsOf('policy', change) as [Edit<'policy'>]
  const shown = after ?? { ...NO_POLICY, place: (before as PolicyRow).place }
  const keepsMinimum = hasOlderMinimum(shown, before) && !change.isUndo
  const words = text(savedText(shown, turn), policyText(shown, turn), keepsMinimum && " That minimum hasn't changed.")
  return confirmation(change, [words], policyJson(shown, turn), turn, ...policyButtons(shown, turn, keepsMinimum))
}

/** Words a change to a policy for a question, such as "set the policy's minimum to 25%, and drop the approvers". */
function summaryOf(after: Policy, before: Policy): string {
  const hasOtherApprovers = (after.approvers ?? null) !== (before.approvers ?? null)
  const hasOtherRules = after.text !== before.text || after.minimum !== before.minimum
  const approvers = after.approvers ? `make ${listText(approversOf(after))} the approvers` : 'drop the approvers'
  return compact([
    (hasOtherRules || !hasOtherApprovers) && rulesSummary(after, before),
    hasOtherApprovers && approvers,
  ]).join(', and ')
}

function rulesSummary({ text: words, minimum, place }: Policy, before: Policy): string {
  const name = place === WORKSPACE ? "the workspace's policy" : 'the policy'
  if (words === before.text)
    return minimum === null ? `drop ${name}'s minimum` : `set ${name}'s minimum to ${minimum}%`
  if (words !== null) return `make this ${name}: ${quoted(words, LONGEST_POLICY)}`
  return place === WORKSPACE ? `remove ${name}` : "remove this channel's policy"
}

/** Shows the policy that was asked for. The workspace's may follow a team's. */
function shownReply([first, ...others]: readonly [Policy, ...Policy[]], turn: Turn, lead = ''): Reply {
  const words = [first, ...others].map((each) => policyText(each, turn)).join('\n')
  return { blocks: [text(lead, words), ...buttons(policyButtons(first, turn))], answer: policyJson(first, turn) }
}

const forAllTeams = (raw: Raw): Choice => ({
  label: 'Set it for all teams',
  call: sloCall('policy', { ...raw, teams: 'all' }),
})

/** The Refusal for a policy in a channel without SLOs. It offers an admin to set it for all teams. */
async function noSloRefusal(raw: Raw, { context }: Turn): Promise<Refusal> {
  const message =
    "There's no SLO here, so a policy wouldn't bind anybody, and I haven't saved it. Save an SLO first, or set it for all teams if you're an admin."
  return new Refusal('no-slo', message, SET_EXAMPLE).offering(
    (await isAdmin(context.asker)) ? [forAllTeams(raw)] : [],
  )
}

/**
 * The channel that the workspace's policy belongs to after a change, which reads its words and hears of decisions. New words or
 * approvers may move it here, but a new minimum can't.
 */
function channelOf(after: Policy, before: PolicyRow | null, hasNewWords: boolean, { viewer, context }: Turn): string {
  const keepsApprovers = Boolean(after.approvers) && after.approvers === before?.approvers
  const stays = !hasNewWords && (after.text !== null || keepsApprovers)
  const place = (stays && before?.setIn) || viewer.place
  const hasOthers = approversOf(after).some((each) => each !== mention(context.asker.person))
  if (place === viewer.place && context.asker.direct && hasOthers)
    throw new Refusal(
      'not-here',
      'Approvers are asked where the policy is set, so set it in a channel that they read.',
      '/slo policy',
    )
  return place
}

async function savePolicy(
  wanted: Policy & { readonly place: string },
  before: PolicyRow | null,
  hasNewWords: boolean,
  turn: Turn,
): Promise<Reply> {
  const { text: words, minimum, place, approvers = null } = wanted
  const { workspace, viewer, context } = turn
  const stored = before ?? { ...NO_POLICY, place }
  if ((words?.length ?? 0) > LONGEST_POLICY)
    throw new Refusal('too-long', `A policy can have ${LONGEST_POLICY} characters at most.`, '/slo policy')
  // "That's how it is already" would confirm a guess at words that can't be read here.
  const mayBeGuess = hasNewWords && stored.text !== null && quotedPolicy(stored, viewer) === undefined
  const isUnchanged = words === stored.text && minimum === stored.minimum && approvers === (before?.approvers ?? null)
  if (isUnchanged && !mayBeGuess) return shownReply([stored], turn, "That's how it is already. ")
  if (place === WORKSPACE) await checkDecider(turn)
  const setIn = place === WORKSPACE ? channelOf(wanted, before, hasNewWords, turn) : null
  const after = { workspace, place, text: words, minimum, approvers, setBy: context.asker.person, setIn }
  const edits = [{ kind: 'policy', before, after } as const]
  return policyConfirmation(await saveChange({ edits, summary: summaryOf(after, stored) }, turn), turn)
}

const OPTIONS = {
  text: optional(note, 'Your policy; "default" brings back the example'),
  min: optional(minimumKind, 'The percentage of a budget that a deploy needs, or none'),
  approvers: optional(approversKind, 'Who has to approve a change that gives budget back, or none'),
  teams: optional(oneOf('scope', ['all']), "The workspace's policy, which only an admin can set"),
}
const EXAMPLE = '/slo policy Below 25% of the budget left, only fixes ship.'

/** Reads "min 25", "25%" and "approvers @Helen" as those options. As the policy's words, they would replace the old words and leave the minimum. */
function policyCall(typed: string): Call {
  const all = typed.split(' ')
  const names = all.slice(1).join(' ')
  if (/^approvers?:?$/i.test(all[0] ?? '') && (hasMention(names) || all.length <= 2))
    return sloCall('policy', { approvers: names || UNSAID })
  const isLabelled = all.length === 2 && ['min', 'minimum'].includes(all[0]?.toLowerCase() ?? '')
  const min = isLabelled || /^[\d.]+%?$/.test(typed) ? all.at(-1) : undefined
  return sloCall('policy', min ? { min } : { text: typed.replace(/^"([^"]+)"$/, '$1') })
}

/** Throws a Refusal rather than take an unknown option, an SLO's name or a stray word for the policy's words. */
function readPolicy({ text: typed, given, saved }: UnnamedWords): Call {
  const asWords = { label: 'Part of the text', call: sloCall('policy', { text: typed }) }
  // "foo=1" anywhere, or "foo:1" at the start, looks like an option. A colon elsewhere is only prose.
  const option = labelsIn(typed).find(({ sign, from, isSpaced }) => sign === '=' || (from === 0 && !isSpaced))
  if (option) throw noSuchOption(option.name, OPTIONS, EXAMPLE).offering(option.from > 0 ? [asWords] : [])
  const [name, rest = ''] = savedName(firstWord(typed)[0] === 'for' ? firstWord(typed)[1] : typed, saved) ?? []
  if (name !== undefined && beginsWithName(name, saved)) {
    const message = `A policy holds for all of a channel's SLOs, so I can't set one for ${name} alone. I've changed nothing.`
    const forAll = { label: 'Set it for all SLOs', call: policyCall(rest) }
    throw new Refusal('which', message, EXAMPLE).offering(rest.split(' ').length > 2 ? [forAll, asWords] : [forAll])
  }
  const call = policyCall(typed)
  // One unquoted word beside `min=` may be a slip, so it isn't saved as the whole policy without asking.
  const isStray = /^[^\s"]+$/.test(typed) && call.raw.text !== undefined && typed.toLowerCase() !== DEFAULT
  if (!isStray || given.min === undefined) return call
  throw new Refusal(
    'which',
    `Should ${quoted(typed)} be the policy's words? I've changed nothing.`,
    EXAMPLE,
  ).offering([{ label: 'Only set the minimum', call: sloCall('policy') }, asWords])
}

export const policy = subcommand({
  about: 'What your team does when a budget runs low, and how much a deploy needs',
  assistant: {
    kind: 'edit',
    usage: '[text="only shown"] [min=1-100] [approvers=] [teams=all] (no override waits for approvers)',
  },
  changes: true,
  options: OPTIONS,
  fields: ['min', 'approvers', 'teams'],
  wording: { order: 'Set the policy' },
  example: EXAMPLE,
  job: 'Set up',
  verbs: ['policy'],
  isSetting: true,
  takesText: true,
  unnamed: readPolicy,
  // A policy's words may have “text:” in them.
  isOption: ({ name }, values): false | undefined =>
    name === 'text' && !beginsWithOption(values, OPTIONS) ? false : undefined,
  answers: [policyAnswer],
  async overwrites({ min, teams }, context): Promise<Overwrite | undefined> {
    if (min === undefined) return undefined
    const { queries, workspace, viewer } = await openReader(context)
    const [stored] = await queries.policies(workspace, [teams ? WORKSPACE : viewer.place])
    if (!stored || stored.minimum === null || stored.minimum === min) return undefined
    return { values: [stored.minimum], question: `The minimum is ${stored.minimum}% now. Should I still change it?` }
  },
  async run({ text: given, min, approvers: named, teams }, context, raw): Promise<Reply> {
    const turn = await openReader(context)
    if (named !== undefined && !teams) {
      const message = "Only the workspace's policy has approvers, so I've changed nothing."
      throw new Refusal('which', message, APPROVERS_EXAMPLE).offering([forAllTeams(raw)])
    }
    const place = teams ? WORKSPACE : turn.viewer.place
    const all = await turn.queries.policies(turn.workspace, [place, WORKSPACE])
    const before = all.find((each) => each.place === place) ?? null
    const stored = before ?? { ...NO_POLICY, place }
    const hasSlos = ownSlos(turn).length > 0
    if (given === undefined && min === undefined && named === undefined) {
      const wider = all.find((each) => each.place !== place && !isEmpty(each))
      return shownReply(wider && !hasSlos ? [wider] : [stored, ...compact([wider])], turn)
    }
    const approvers = named === undefined ? before?.approvers : await readApprovers(named, turn)
    const wanted = { ...changedPolicy(stored, given, min), approvers }
    if (!teams && !hasSlos && !isEmpty(wanted)) throw await noSloRefusal(raw, turn)
    return savePolicy({ ...wanted, place }, before, given !== undefined, turn)
  },
})
