// /nines token: makes, lists and revokes the tokens with which an assistant or a pipeline reads a channel's record, or monitoring sends alerts.

import { z } from 'zod'
import { isMember, seesChannel } from '../../core/access/viewer.ts'
import { type Asker, placeOf } from '../../core/asker.ts'
import { type Call, homeCall } from '../../core/call.ts'
import { type Context, withStore } from '../../core/context.ts'
import { needed, optional } from '../../core/option.ts'
import { checkOwner } from '../../core/people.ts'
import { bold, buttons, code, list, menu, type Reply, type Span, spans, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import { mention } from '../../lib/format/mentions.ts'
import { plural } from '../../lib/format/numbers.ts'
import { Refusal } from '../../lib/refusal.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { hashToken, TOKEN_LIFETIME_MS, TOKEN_PREFIX } from '../../store/queries/credentials.ts'
import type { IgnoredFor, TokenRow } from '../../store/schema.ts'
import { spotOfMatch, type ValueKind } from '../../values/kind.ts'
import { namedChoice, plainText } from '../../values/simple-kinds.ts'
import { isoText } from '../../values/time-text.ts'

const inPlace = (asker: Asker) => ({ workspace: asker.workspace, place: placeOf(asker) })

export const tokensAnswer = z.strictObject({
  type: z.literal('tokens'),
  /** Only in the reply that makes it. */
  token: z.string().optional(),
  tokens: z.array(
    z.strictObject({ id: z.string(), owner: z.string(), ends: z.string(), alerts: z.literal(true).optional() }),
  ),
})
type TokensReply = Reply<z.infer<typeof tokensAnswer>>

const EXAMPLE = '/nines token list'
const MOST_OWNED = 10
/** As many as a menu holds. */
const MOST_LISTED = 25
export const LIST: Call = homeCall('token', { what: 'list' })
export const FOR_ALERTS: Call = homeCall('token', { what: 'alerts' })

const idOf = (hash: string): string => hash.slice(0, 8)

const toJson = ({ hash, person, at, scope }: TokenRow) => ({
  id: idOf(hash),
  owner: mention(person),
  ends: isoText(at + TOKEN_LIFETIME_MS).slice(0, 10),
  ...(scope && { alerts: true as const }),
})

/** To follow "because". */
export const WHY_IGNORED: Readonly<Record<IgnoredFor, string>> = {
  unnamed: 'it names neither an SLO nor a service',
  'no-page': "it has no slo label, and doesn't page",
  'unknown-slo': "its name fits no SLO that this channel may log on, or several teams'",
  'data-source': "it's about one of Grafana's data sources",
  status: 'its status is neither firing nor resolved',
  time: "I can't read its time, or it began over 30 days ago",
  format: 'it lacks a status, labels or an id',
  truncated: 'its sender left it out. Set max_alerts to 0',
  'too-many': 'its SLO has had too many alerts this month',
}

/** A row of the list, such as "`3fa9c2d1` of @Mia, until 2027-05-06", with why an alert was last ignored. */
function tokenSpans(row: TokenRow, { canWhisper }: Asker): readonly Span[] {
  const { id, owner, ends } = toJson(row)
  const { scope, ignoredFor, ignoredName } = row
  // A model may read what is posted in a thread, and an alert's name is a stranger's text.
  const name = canWhisper !== false && ignoredName ? spans(' (', code(ignoredName), ')') : []
  const ignored = ignoredFor
    ? spans('. I last ignored an alert', ...name, `, because ${WHY_IGNORED[ignoredFor]}.`)
    : []
  return spans(code(id), `${scope ? ' for alerts, made by' : ' of'} ${owner}, until ${ends}`, ...ignored)
}

const loadTokens = (context: Context): Promise<TokenRow[]> =>
  withStore(context, ({ tokens }) => tokens.list(inPlace(context.asker), context.asker.now.epochMilliseconds))

type Scope = 'alerts' | null

/** Why the asker can't have a token here, if that's so. */
async function reasonToRefuse(asker: Asker, scope: Scope): Promise<string | undefined> {
  if (!seesChannel(asker)) return 'A token is for a whole channel, so ask for it outside this private thread.'
  if (!(await isMember(asker))) return 'Only full members of this workspace who may write here can have a token.'
  // The console has no members to ask about.
  if (!asker.isIn || (await ifAnswered(asker.isIn(inPlace(asker).place)))) return undefined
  if (scope)
    return "Alerts belong to a channel, and I can't check that you're in this one. Ask in a channel that I'm in."
  return "A token only works while you're in its channel, and I can't check that here. Ask in a channel that I'm in."
}

/** Says what a new token can do, and until when. */
const powerSpans = (scope: Scope, ends: string): readonly Span[] =>
  scope
    ? spans(
        'Have your monitoring send it as a bearer token to ',
        code('POST /v1/alerts'),
        `. It can report outages and read nothing. It works until ${ends}, even if you leave the channel.`,
      )
    : spans(
        "Whoever has it can read this channel's budgets, reviews and documents, and change nothing. ",
        `It ends on ${ends}, and only works while you're in the channel.`,
      )

async function createToken(context: Context, scope: Scope): Promise<TokensReply> {
  const { asker } = context
  const reason = await reasonToRefuse(asker, scope)
  if (reason) throw new Refusal('not-yours', reason, EXAMPLE)
  if ((await loadTokens(context)).filter(({ person }) => person === asker.person).length >= MOST_OWNED)
    throw new Refusal('too-many', `You have ${MOST_OWNED} tokens here already. Revoke one first.`, EXAMPLE)
  const owner = { ...inPlace(asker), person: asker.person, at: asker.now.epochMilliseconds, scope }
  const token = await withStore(context, ({ tokens }) => tokens.create(owner))
  const created = toJson({ ...owner, hash: hashToken(token) })
  return {
    private: true,
    blocks: [
      text(bold('Copy your token now'), ", because I won't show it again."),
      { kind: 'code', text: token },
      text(...powerSpans(scope, created.ends), ' Its id is ', code(created.id), '.'),
      ...buttons([context.button('All tokens', LIST)]),
    ],
    answer: { type: 'tokens', token, tokens: [created] },
  }
}

/** A manager sees everybody's, and anybody else their own. Those for alerts are the channel's, so its members see them too. */
async function listTokens(context: Context, lead = ''): Promise<TokensReply> {
  const { asker } = context
  const isManager = asker.manager || (await ifAnswered(asker.manages?.()))
  const seesAlerts = seesChannel(asker) && (await isMember(asker))
  const isShown = ({ person, scope }: TokenRow) => isManager || person === asker.person || (scope && seesAlerts)
  const all = (await loadTokens(context)).filter(isShown)
  const shown = all.slice(0, MOST_LISTED)
  const count = all.length === 0 ? 'no tokens' : plural(all.length, 'token')
  return {
    private: true,
    blocks: [
      text(
        lead,
        isManager ? `This channel has ${count}.` : `You have ${count} here.`,
        all.length > shown.length && ' These are the newest.',
      ),
      ...(shown[0] ? [list(shown.map((row) => tokenSpans(row, asker)))] : []),
      ...buttons([
        context.button('New token', homeCall('token')),
        context.button('New token for alerts', FOR_ALERTS),
      ]),
      ...menu(
        'Revoke',
        shown.map(toJson).map(({ id }) => context.button(`Revoke ${id}`, homeCall('revoke-token', { id }))),
      ),
    ],
    answer: { type: 'tokens', tokens: all.map(toJson) },
  }
}

/** Whoever has found a leaked token may end it, from anywhere in its workspace. */
async function revokeLeaked(secret: string, context: Context): Promise<TokensReply> {
  const { workspace, now } = context.asker
  const hash = hashToken(secret)
  const isRevoked = await withStore(context, async ({ tokens }) => {
    const found = await tokens.find(hash, now.epochMilliseconds)
    return found?.workspace === workspace && tokens.remove({ workspace, place: found.place, hash })
  })
  return listTokens(
    context,
    isRevoked ? `I've revoked ${idOf(hash)}. ` : 'This workspace has no such token. It may have ended already. ',
  )
}

async function revoke(id: string, context: Context): Promise<TokensReply> {
  if (id.startsWith(TOKEN_PREFIX)) return revokeLeaked(id, context)
  const found = (await loadTokens(context)).find(({ hash }) => idOf(hash) === id)
  if (!found) return listTokens(context, 'No token here has that id. It may have ended already. ')
  await checkOwner(context.asker, found.person, 'made that token', EXAMPLE)
  await withStore(context, ({ tokens }) => tokens.remove({ ...inPlace(context.asker), hash: found.hash }))
  return listTokens(context, `I've revoked ${id}. `)
}

/** The first that a line has counts, so "new alerts" gives no token that reads. */
const ACTS = [
  { name: 'list', written: 'list' },
  { name: 'revoke', written: 'revoke' },
  { name: 'alerts', written: 'alerts?' },
  { name: 'new', written: 'new' },
]

const ID_OR_TOKEN = new RegExp(`${TOKEN_PREFIX}\\w+|\\b[\\da-f]{8}\\b`)

const tokenId: ValueKind<string> = {
  ...plainText('id', 200, EXAMPLE),
  spot: ({ text: line }) => spotOfMatch(ID_OR_TOKEN.exec(line)),
}

export const token = subcommand({
  about: "A token for a pipeline or an assistant that reads this channel's record, or for alerts",
  options: {
    what: optional(namedChoice('choice', ACTS, EXAMPLE), 'new, alerts, list or revoke'),
    id: optional(tokenId, 'Its id or the token itself, to revoke it'),
  },
  wording: { nouns: { what: 'choice' } },
  example: EXAMPLE,
  run({ what, id }, context): Promise<TokensReply> {
    if (what?.name === 'revoke' && id) return revoke(id, context)
    // Where a reply can't be for the asker alone, that of a button still is.
    const isOverheard = context.asker.canWhisper === false
    const act = what?.name ?? 'new'
    if (id || isOverheard || !['new', 'alerts'].includes(act)) return listTokens(context)
    return createToken(context, act === 'alerts' ? act : null)
  },
})

export const revokeToken = subcommand({
  about: 'Revokes a token',
  hidden: 'plumbing',
  options: { id: needed(tokenId, 'Which token') },
  run: ({ id }, context): Promise<TokensReply> => revoke(id, context),
})
