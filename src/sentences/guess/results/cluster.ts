// Reads questions on a cluster that votes: what it survives, how it fares across sites, and the follow-ups on a quorum.

import { calcCall, type Raw } from '../../../core/call.ts'
import type { ReaderContext } from '../../../core/context.ts'
import type { Candidate } from '../../../core/grammar/candidate.ts'
import type { Message } from '../../../core/message.ts'
import type { Thread } from '../../../core/thread.ts'
import { majorityOf } from '../../../features/budgets/math/system-edits.ts'
import { splitEvenly } from '../../../features/calculators/majority.ts'
import { parseQuestion } from '../../../features/concepts/answers/question.ts'
import { addUp } from '../../../lib/lists.ts'
import { hasAnyOf, terms, words } from '../../../lib/search/words.ts'
import { scan } from '../../../values/scan/scan.ts'
import { blankOut } from '../../../values/values.ts'
import { isReview } from '../../thread.ts'
import type { Intent } from '../intent.ts'
import { asksToExplain, isAfter, LONGEST_FOLLOW_UP, numbersIn } from './last.ts'

/** What decides by a majority of its members. Three web servers don't. */
const VOTING = words(
  'etcd zookeeper zk consul raft paxos galera nomad kraft mongodb mongo masters quorum consensus majority voters voting ensemble',
)
const MEMBERS = words(
  'node nodes member members server servers voters instances machines masters managers replicas cluster',
)
const SITES = words(
  `dc dcs datacenter datacenters datacentre datacentres center centers centre centres site sites az azs zone zones region regions
  rack racks room rooms`,
)
const FAILS = words(
  `lose loses losing lost loss down die dies died dead fail fails failed failure failures crash crashes offline outage survive
  survives tolerate tolerance`,
)
const PARTITIONS = words('partition partitioned link network')
/** A witness is a vote that no number tells of, and the rest are other calculators' business. */
const NOT_COVERED = words(
  'witness arbiter tiebreaker observer observers learner learners latency slow slower throughput cost',
)
/** A follow-up without a number has to ask for one, or for a verdict. */
const ASKS_FIGURE = words('many big size tolerance majority consistent stale latest overlap then now')
/** The words for what is asked of a quorum. The first that fits counts. */
const VIEWS = {
  overlap: words('consistent consistency stale latest overlap'),
  failures: FAILS,
  size: words('quorum majority size votes agree acks need needed'),
}
const OF_QUORUMS = terms(
  [
    ...MEMBERS,
    ...SITES,
    ...Object.values(VIEWS).flat(),
    'read write stay keep afford strongly always see whats happens data spread',
  ].join(' '),
)
/** So many other words may stand in a follow-up: fewer if it has no number. */
const MOST_UNKNOWN = { withNumber: 3, without: 1 }

interface Counts {
  members?: number
  sites?: number
  failed?: number
  /** The other numbers, which may be the members in each site. */
  readonly others: number[]
}

const clausesOf = (text: string): string[][] => text.split(/[,.?;]/).map(words)

/** What a number counts, by the words beside it. Undefined if it says nothing of the cluster's size, as in "if one DC is down". */
function roleOf(
  value: number,
  before: readonly string[],
  after: readonly string[],
): keyof Counts | 'failed sites' | undefined {
  const noun = after.find((word) => [...MEMBERS, ...VOTING, ...SITES, 'in', 'per'].includes(word)) ?? ''
  const isFailed = hasAnyOf([...before, ...after], FAILS) && !hasAnyOf(after, ['cluster', 'ensemble'])
  if (value === 1 && SITES.includes(noun)) return undefined
  if (SITES.includes(noun)) return isFailed ? 'failed sites' : 'sites'
  if (isFailed) return 'failed'
  // "3 nodes in Paris" and "2 nodes per zone" are a part of the cluster, but "5 nodes in 2 sites" is all of it.
  const isOfOneSite = hasAnyOf(after, ['per', 'each']) || after.slice(0, -1).includes('in')
  return [...MEMBERS, ...VOTING].includes(noun) && !isOfOneSite ? 'members' : 'others'
}

/** Sorts a text's numbers, such as "5 nodes in 2 sites", by what they count. Undefined if one is no count, or a count is given twice. */
function countsIn(text: string): Counts | undefined {
  // In "3 nodes in one DC and 2 in another", "one" only says where the three are.
  const values = numbersIn(text).filter(
    ({ value, from }) => value !== 1 || words(text.slice(0, from)).at(-1) !== 'in',
  )
  const counts: Counts = { others: [] }
  for (const [at, { kind, value, from, to }] of values.entries()) {
    if (kind !== 'number' || !Number.isInteger(value) || value < 1) return undefined
    const before = clausesOf(text.slice(values[at - 1]?.to ?? 0, from)).at(-1) ?? []
    const [after = []] = clausesOf(text.slice(to, values[at + 1]?.from))
    const role = roleOf(value, before.slice(-2), after.slice(0, 4))
    if (role === undefined) continue
    if (role === 'others') counts.others.push(value)
    else if (role === 'failed sites' || counts[role] !== undefined) return undefined
    else counts[role] = value
  }
  return counts
}

interface Cluster {
  readonly members: number
  /** Over how many sites it was spread. */
  readonly sites: number | undefined
  readonly raw: Raw
}

function lastCluster(thread: Thread): Cluster | undefined {
  const call = isAfter(['quorum', 'majority'], thread) ? thread.calculation?.call : undefined
  if (call?.form !== 'quorum' && call?.form !== 'majority') return undefined
  const { raw } = call
  // A split is written "5 into 3 2", or only "3 2".
  const [first = 0, ...rest] = scan(raw.n ?? raw.split ?? '').map(({ value }) => value)
  const startsWithTotal = rest.length === 0 || addUp(rest) === first || raw.split?.includes('into')
  const members = startsWithTotal ? first : first + addUp(rest)
  return { members, sites: raw.show === 'sites' ? rest.length : undefined, raw }
}

/** The members in each site: as they were listed, "2 in each of 3 zones", or else spread evenly. */
function membersPerSite(
  { members, sites, others }: Counts,
  wordList: readonly string[],
): readonly number[] | undefined {
  const [first, second] = others
  if (!first) return members && sites ? splitEvenly(members, sites) : undefined
  return sites && !second && hasAnyOf(wordList, ['each', 'per']) ? Array<number>(sites).fill(first) : others
}

/** The call for a cluster that is spread over sites. Undefined if its counts don't add up. */
function acrossSites(counts: Counts, wordList: readonly string[]): Candidate | undefined {
  const { members, sites, failed = 1, others } = counts
  const groups = membersPerSite(counts, wordList)
  if (!groups || groups.length < 2 || failed > 1) return undefined
  if (groups.length !== (sites ?? groups.length) || addUp(groups) !== (members ?? addUp(groups))) return undefined
  const isPartition = hasAnyOf(wordList, PARTITIONS) && groups.length === 2
  return {
    call: calcCall('majority', {
      split: `${addUp(groups)} into ${groups.join(' ')}`,
      show: isPartition ? undefined : 'sites',
    }),
    ...(!others[0] && { readings: ["I assumed that they're spread evenly."] }),
  }
}

/** What the words ask of a quorum, as the calculator's option `show`: "how many can fail?" gives `failures`. */
const viewAsked = (wordList: readonly string[]): string | undefined =>
  Object.entries(VIEWS).find(([, list]) => hasAnyOf(wordList, list))?.[0]

/** The quorum calculator's options for a store's settings: "RF 3 and min ISR 2" for writes, or "RF 3 with QUORUM" for majorities. */
function optionsFromSettings(wordList: readonly string[]): Raw | undefined {
  const numbers = wordList.filter((word) => /^\d+$/.test(word))
  const numberAfter = (...names: string[]): string | undefined =>
    wordList.find((word, at) => numbers.includes(word) && hasAnyOf(wordList.slice(Math.max(0, at - 3), at), names))
  const n = numberAfter('rf', 'factor')
  const w = numberAfter('isr', 'insync')
  if (!n) return undefined
  const view = viewAsked(wordList)
  if (w) return numbers.length === 2 && view === 'failures' ? { n, w, show: 'writes' } : undefined
  const majority = `${majorityOf(Number(n))}`
  const areMajorities =
    numbers.length === 1 && wordList.includes('quorum') && !hasAnyOf(wordList, ['one', 'all', 'any', 'local'])
  return areMajorities && view === 'overlap' ? { n, r: majority, w: majority } : undefined
}

/** Reads a question that describes its cluster itself, such as "5 etcd nodes, can we lose 2?". */
function readOwnCluster(counts: Counts, wordList: readonly string[]): Candidate | undefined {
  const { members, sites, failed, others } = counts
  const votes = hasAnyOf(wordList, VOTING)
  // A spread over sites needs their number, or else several bare numbers, which may be the members in each site.
  if (hasAnyOf(wordList, SITES)) return votes && (sites || others[1]) ? acrossSites(counts, wordList) : undefined
  const isCluster = votes || wordList.includes('cluster')
  if (!isCluster || !members || !failed || failed > members || others[0]) return undefined
  return {
    call: calcCall('quorum', { n: `${members}`, down: `${failed}` }),
    ...(!votes && { readings: ['I assumed that your cluster needs a majority, as etcd or ZooKeeper do.'] }),
  }
}

/** Spreads the thread's last cluster over other sites, for "and across three zones?" or "what about 2, 2 and 1?". */
function spreadAnew(
  { members, sites, raw }: Cluster,
  counts: Counts,
  wordList: readonly string[],
): Candidate | undefined {
  const isSpread = counts.sites || sites || hasAnyOf(wordList, SITES)
  // The calculator for sites only counts votes, and knows no other quorum sizes.
  if (!isSpread || (raw.r ?? raw.w)) return undefined
  return acrossSites({ ...(!counts.others[0] && { members }), ...counts }, wordList)
}

/** Changes the thread's last cluster: "and if two fail?", "and with 7?", or asks something else of it. */
function readFollowUp(last: Cluster, counts: Counts, wordList: readonly string[]): Candidate | undefined {
  const { sites, failed, others } = counts
  const [unnamed, otherUnnamed] = others
  const { r, w, down } = last.raw
  const quorum = (more: Raw): Candidate => ({ call: calcCall('quorum', { n: `${last.members}`, r, w, ...more }) })
  if (sites || otherUnnamed) return spreadAnew(last, counts, wordList)
  const members = counts.members ?? (wordList.includes('with') ? unnamed : undefined)
  if (failed) return unnamed ? undefined : quorum({ n: `${members ?? last.members}`, down: `${failed}` })
  // A bare number, as in "and 3?", is the new size after a question on sites, and the failed members after one on failures.
  const count = members ?? unnamed
  if (count && last.sites) return acrossSites({ members: count, sites: last.sites, others: [] }, wordList)
  if (count && down) return quorum(members ? { n: `${members}`, down } : { down: `${unnamed}` })
  const show = hasAnyOf(wordList, ASKS_FIGURE) && viewAsked(wordList)
  return show && !members && !unnamed && !hasAnyOf(wordList, SITES) ? quorum({ show }) : undefined
}

/** Reads "how many can I lose with 5?" after the card of a term such as quorum, where it needn't say that the cluster votes. */
function afterVotingTerm(text: string, { term, answered }: Thread): Candidate | undefined {
  if (answered !== 'concept' || !hasAnyOf(term?.ids[0]?.split('-') ?? [], VOTING)) return undefined
  const wordList = words(text)
  const [size, other] = numbersIn(text)
  if (size?.kind !== 'number' || other || !wordList.includes('many') || hasAnyOf(wordList, SITES)) return undefined
  // The number has to be the cluster's size: "with 5" is, but "with 2 down" isn't.
  const isSize = hasAnyOf(words(text.slice(0, size.from)).slice(-1), ['with', 'of'])
  const isFailed = hasAnyOf(clausesOf(text.slice(size.to))[0] ?? [], FAILS)
  const isKnown = terms(blankOut(text, [size])).every((each) => OF_QUORUMS.includes(each))
  const show = viewAsked(wordList)
  return isSize && !isFailed && isKnown && show
    ? { call: calcCall('quorum', { n: `${size.value}`, show }) }
    : undefined
}

/** Reads a question on a voting cluster into a calculator's call: from a store's settings, from its own counts, or as a follow-up. */
function readCluster(message: Message, { thread, context: { library } }: ReaderContext): Candidate | undefined {
  const { unquotedText: text, mood } = message
  if (text.length > LONGEST_FOLLOW_UP) return undefined
  if (!message.asks && mood !== 'hypothetical' && !parseQuestion(text).asks) return undefined
  // In a review, "with 5 etcd nodes in 3 zones we would have survived" is a lesson.
  if (isReview(thread) && !message.asks) return undefined
  const wordList = words(text)
  const last = lastCluster(thread)
  const hasCluster = last || hasAnyOf(wordList, [...VOTING, 'cluster', 'rf', 'factor'])
  if (!hasCluster || asksToExplain(message) || hasAnyOf(wordList, NOT_COVERED)) return undefined
  const settings = optionsFromSettings(wordList)
  if (settings) return { call: calcCall('quorum', settings) }
  // "R=2" sets an option, which the calculator's own follow-ups do.
  const counts = hasAnyOf(wordList, ['r', 'w', 'rf']) ? undefined : countsIn(text)
  if (!counts) return undefined
  const ofNewCluster = readOwnCluster(counts, wordList)
  if (ofNewCluster || !last) return ofNewCluster
  const values = numbersIn(text)
  const unknown = terms(blankOut(text, values)).filter((each) => !OF_QUORUMS.includes(each))
  // A term's bare name asks the library, while "the" or "then" points back at this cluster.
  const isTerm = library.isName(text) && !hasAnyOf(wordList, ['the', 'then'])
  const isAboutCluster = !isTerm && unknown.length <= MOST_UNKNOWN[values[0] ? 'withNumber' : 'without']
  return isAboutCluster ? readFollowUp(last, counts, wordList) : undefined
}

/** Answers "we run five etcd nodes in two data centres, can we lose one of them?". Five web servers don't vote, so they're left alone. */
export const CLUSTER: Intent = {
  stage: 'result',
  propose: (message, readerContext) =>
    readCluster(message, readerContext) ?? afterVotingTerm(message.unquotedText, readerContext.thread),
}
