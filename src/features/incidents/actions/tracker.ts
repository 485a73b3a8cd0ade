// /slo tracker says where a channel's tickets go. Each action then gets a link that opens the tracker's form filled in. Nines never fetches it.

import { z } from 'zod'
import { mayRead } from '../../../core/access/rules.ts'
import { optional } from '../../../core/option.ts'
import { type Block, code, compact, link, type Reply, type Span, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { ownerNames, ownersOf } from '../../../lib/format/owners.ts'
import { oneLine, shortened } from '../../../lib/format/text.ts'
import { Refusal } from '../../../lib/refusal.ts'
import type { Change } from '../../../store/record.ts'
import type { TrackerRow } from '../../../store/schema.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { saveChange } from '../../record/change.ts'
import { confirmation, editsOf, type Turn } from '../../record/confirmation.ts'
import { openReader, type Reader } from '../../record/reader.ts'
import { incidentLabel } from '../entries/describe.ts'
import { type Actions, loadNamer } from './load.ts'

const TRACKER_EXAMPLE = '/slo tracker https://github.com/acme/shop'
const LONGEST = { address: 300, title: 120, link: 1500 }

interface Form {
  /** How the path of its address ends. */
  readonly path: string
  /** The names of its parameters. */
  readonly title: string
  readonly text: string
  /** Wraps people's words, so that nothing in them is markup, a mention or a command. */
  verbatim(words: string): string
}

/** No line of the words is a fence by itself, since each begins with a label. */
const fenced = (words: string): string => `\`\`\`text\n${words}\n\`\`\``
const noformat = (words: string): string => `{noformat}\n${words.replaceAll('{', '{ ')}\n{noformat}`

const JIRA: Form = {
  path: '/CreateIssueDetails!init.jspa',
  title: 'summary',
  text: 'description',
  verbatim: noformat,
}
/** GitLab, GitHub and Gitea, Linear, and Jira. The first whose path fits is the one. */
const FORMS: readonly Form[] = [
  { path: '/-/issues/new', title: 'issue[title]', text: 'issue[description]', verbatim: fenced },
  { path: '/issues/new', title: 'title', text: 'body', verbatim: fenced },
  { path: '/new', title: 'title', text: 'description', verbatim: fenced },
  JIRA,
]

const formAt = ({ pathname }: URL): Form | undefined => FORMS.find(({ path }) => pathname.endsWith(path))
const isTemplate = (address: string): boolean => address.includes('{title}')
const refusal = (message: string): Refusal => new Refusal('bad-choice', message, TRACKER_EXAMPLE)

/** Paths that begin like this belong to no repository: the boards of GitHub and GitLab, and Jira's projects. */
const NO_OWNERS = ['orgs', 'users', 'groups', 'dashboard', 'projects', 'browse', 'jira']
/** GitLab still serves these pages of a project without the "/-/" before them. */
const GITLAB_PAGES = ['issues', 'boards', 'merge_requests', 'milestones', 'tree', 'blob']

const repositoryPath = (parts: readonly string[]): string => `/${parts.join('/')}/`.replace('.git/', '/')

/** The path of the form for a new ticket, from any address of a project: "github.com/acme/shop/pulls" gives "/acme/shop/issues/new". */
function formPath({ hostname, pathname }: URL): string | undefined {
  const parts = pathname.split('/').filter(Boolean)
  const path = `/${parts.join('/')}`
  const team = parts.find((_, at) => parts[at - 1] === 'team')
  if (hostname === 'linear.app') return team && `/team/${team}/new`
  if (path.endsWith(JIRA.path)) return path
  // Jira's form needs the ids of a project and an issue type, which its other addresses don't give.
  if (hostname.endsWith('.atlassian.net')) return undefined
  const isGitLab = hostname.split('.').includes('gitlab') || parts.includes('-')
  if (path.endsWith(isGitLab ? '/-/issues/new' : '/issues/new')) return path
  if (parts.length < 2 || parts.slice(0, 2).includes('-') || NO_OWNERS.includes(parts[0] ?? '')) return undefined
  const isGitHub = ['github.com', 'www.github.com'].includes(hostname)
  // GitLab's groups can be nested, so a project's path runs up to "/-/" or to the name of one of its pages.
  if (isGitLab && !isGitHub) {
    const firstPage = parts.findIndex((part, at) => at > 1 && GITLAB_PAGES.includes(part))
    const end = parts.includes('-') ? parts.indexOf('-') : firstPage
    return `${repositoryPath(end < 0 ? parts : parts.slice(0, end))}-/issues/new`
  }
  // On another host, such as a Gitea, only "/owner/repo/issues" shows that it's a tracker.
  return isGitHub || parts[2] === 'issues' ? `${repositoryPath(parts.slice(0, 2))}issues/new` : undefined
}

/** A chat hands over a link as "<address>", "<address|label>", "[label](address)" or "label (address)". */
const withoutLabel = (address: string): string =>
  (/^<([^\s|<>]+)(?:\|[^<>]*)?>$/.exec(address) ?? /[ \]]\((\w+:\/\/\S+)\)$/.exec(address))?.[1] ?? address

/** Takes any title and text out of a form's address, since the tracker would use those in place of the action's. */
function withoutFilledFields(address: string): string {
  const url = new URL(address)
  const { title = '', text = '' } = formAt(url) ?? {}
  for (const name of [title, text]) if (url.searchParams.has(name)) url.searchParams.delete(name)
  return url.href
}

/** The address of the form, or a template with {title} and maybe {text}. Throws a Refusal for anything else. */
function readTracker(typed: string): string {
  // A chat hands over a link that it has made by itself without its scheme.
  const address = withoutLabel(typed).replace(/^(?=[\w-]+(?:\.[\w-]+)+\/)/, 'https://')
  const url = URL.parse(address)
  if (!url || !['https:', 'http:'].includes(url.protocol) || address.split(/\s/).length > 1)
    throw refusal("I need the tracker's address, which begins with https:// or http://.")
  if (url.username || url.password)
    throw refusal('Leave out the user and the password. Everybody here sees the links.')
  if (url.href.length > LONGEST.address) throw refusal(`An address can have ${LONGEST.address} characters at most.`)
  // An action's words mustn't decide where its link leads.
  if (url.host.includes('{')) throw refusal("{title} and {text} can't be a part of the host.")
  if (isTemplate(address)) return url.href.replaceAll('%7Btitle%7D', '{title}').replaceAll('%7Btext%7D', '{text}')
  const path = formPath(url)
  if (path === undefined)
    throw refusal(
      "I need the address of the tracker's form. On GitHub, GitLab and Gitea it ends in /issues/new, and on Linear in /team/KEY/new. For Jira it's /secure/CreateIssueDetails!init.jspa?pid=10000&issuetype=10001, with your ids. For any other, put {title} and {text} into the address.",
    )
  if (path.endsWith(JIRA.path) && !['pid', 'issuetype'].every((id) => Number(url.searchParams.get(id)) > 0))
    throw refusal('Jira needs the numbers of the project and of the issue type, as in ?pid=10000&issuetype=10001.')
  // A form's own parameters, such as a label, stay. Those of a list of issues are only its filter.
  return withoutFilledFields(`${url.origin}${path}${path === url.pathname ? url.search : ''}`)
}

interface Ticket {
  readonly action: string
  /** Such as "Owner: Mia". */
  readonly details: readonly string[]
  /** The address of the review. */
  readonly link: string | undefined
}

/** A form's encoding leaves no bracket or quote that could end a link, and a space has to be %20 in a path. */
const encoded = (text: string): string =>
  new URLSearchParams({ q: text }).toString().slice(2).replaceAll('+', '%20').replaceAll('*', '%2A')

/** The address that opens the tracker's form with an action's title and details filled in. */
function fillIn(tracker: string, { action, details, link }: Ticket): string {
  // A title can't be marked as verbatim, so an invisible joiner keeps "@all" from notifying anybody.
  const title = encoded(shortened(action, LONGEST.title).replaceAll('@', '@\u2060'))
  const words = [`Action: ${action}`, ...details].map(oneLine).join('\n')
  const form = isTemplate(tracker) ? undefined : formAt(new URL(tracker))
  const text = encoded(`${form?.verbatim(words) ?? words}${link ? `\n\nReview: ${link}` : ''}`)
  if (!form) return tracker.replaceAll('{title}', title).replaceAll('{text}', text)
  // Version 1.8 saved addresses with such fields.
  const base = withoutFilledFields(tracker)
  return `${base}${base.includes('?') ? '&' : '?'}${encoded(form.title)}=${title}&${encoded(form.text)}=${text}`
}

/**
 * The link that creates an action's ticket. A chat can't split a link over two messages, so a long action is cut short. Undefined if
 * even that is too long.
 */
export function ticketLink(tracker: string, ticket: Ticket): string | undefined {
  const action = oneLine(ticket.action)
  for (let most = Math.max(action.length, 10); most >= 10; most = Math.floor(most * 0.9)) {
    const link = fillIn(tracker, { ...ticket, action: shortened(action, most) })
    if (link.length <= LONGEST.link) return link
  }
  return undefined
}

const trackerAnswer = z.strictObject({ type: z.literal('tracker'), address: z.string().nullable() })
type TrackerAnswer = z.infer<typeof trackerAnswer>

const OFF = 'off'

const trackerAddress: ValueKind<string> = {
  name: 'address',
  expects: "the address of your tracker's form for a new ticket",
  example: TRACKER_EXAMPLE,
  rest: true,
  read: (typed) => (typed.toLowerCase() === OFF ? OFF : readTracker(typed)),
}

export const loadTracker = async ({ queries, workspace, viewer }: Reader): Promise<TrackerRow | undefined> =>
  (await queries.find('tracker', { workspace, place: viewer.place }))[0]

export const askForTracker = ({ context }: Turn): Block =>
  text("I don't know where your tickets go. Tell me the address, as in ", code(context.typed(TRACKER_EXAMPLE)))

/** The link of each action that has no ticket yet, by the action's id. */
export async function loadTicketLinks(
  tracker: TrackerRow,
  { actions, incidents }: Actions,
  reader: Reader,
): Promise<ReadonlyMap<string, Span>> {
  const { queries, workspace, viewer } = reader
  const lacking = actions.filter((action) => action.ticket === null)
  const [withNames, reviews] = await Promise.all([
    loadNamer(lacking, reader),
    queries.find('review', { workspace, id: lacking.map(({ review }) => review), isPrivate: false }),
  ])
  const links = new Map<string, Span>()
  for (const action of lacking) {
    const incident = incidentLabel(action, incidents, reader)
    const details = compact([
      action.owner && `${ownersOf(action).length > 1 ? 'Owners' : 'Owner'}: ${ownerNames(action, withNames)}`,
      action.due && `Due: ${action.due}`,
      incident && `Incident: ${incident.slice(1)}`,
    ])
    const source =
      action.link ?? reviews.find((review) => review.id === action.review && mayRead(viewer, review))?.link
    const url = ticketLink(tracker.address, { action: withNames(action.text), details, link: source ?? undefined })
    if (url !== undefined) links.set(action.id, { ...link('Create ticket', url), hasNames: true })
  }
  return links
}

function trackerText({ address }: TrackerRow, { context }: Turn): Block {
  const listCommand = code(context.typed('/slo actions'))
  return text('Your tickets go to ', code(address), '. ', listCommand, ' has a link for each action without one.')
}

export function trackerConfirmation(change: Change, turn: Turn): Reply<TrackerAnswer> {
  const after = editsOf('tracker', change)[0]?.after
  const block = after ? trackerText(after, turn) : text("I've forgotten your tracker, so actions get no links.")
  return confirmation(change, [block], { type: 'tracker', address: after?.address ?? null }, turn)
}

export const tracker = subcommand({
  about: 'Where your tickets go, so that each action gets a link that opens one',
  assistant: { kind: 'edit' },
  hidden: 'askable',
  changes: true,
  options: {
    address: optional(trackerAddress, 'On GitHub, GitLab, Gitea, Linear or Jira, or with {title} and {text}. Or off'),
  },
  wording: { order: 'Set the tracker' },
  example: TRACKER_EXAMPLE,
  job: 'Set up',
  verbs: ['tracker'],
  isSetting: true,
  unnamed: ['address'],
  answers: [trackerAnswer],
  async run({ address: typed }, context): Promise<Reply<TrackerAnswer>> {
    const turn = await openReader(context)
    const before = (await loadTracker(turn)) ?? null
    if (typed === undefined || typed === (before?.address ?? OFF)) {
      const block = before ? trackerText(before, turn) : askForTracker(turn)
      return { blocks: [block], answer: { type: 'tracker', address: before?.address ?? null } }
    }
    const { workspace, viewer } = turn
    const after =
      typed === OFF ? null : { workspace, place: viewer.place, address: typed, setBy: context.asker.person }
    const summary = after ? `send this channel's tickets to ${typed}` : "turn off this channel's links to its tracker"
    return trackerConfirmation(await saveChange({ edits: [{ kind: 'tracker', before, after }], summary }, turn), turn)
  },
})
