// Reads the actions of a postmortem from its lists and tables, with their owners and whether they're done.

import { matchesInAnyScript, struckText } from '../../../../lib/format/text.ts'
import { BETWEEN_PEOPLE } from '../../actions/parse/owner.ts'
import type { EntryToKeep } from '../../entries/parse/labels.ts'
import { type Item, splitLabel, unescapeMarkdown } from './sections.ts'

const COLUMNS = {
  owner: /owner|assignee|assigned|\bwho\b|responsible|\bdri\b/i,
  due: /due|deadline|\beta\b|date/i,
  status: /status|state|done|complete/i,
}
const DONE = 'done|completed?|closed|finished|fixed|resolved|shipped|implemented|merged|deployed'
const TICK = '✅|✔️?|✓|☑️?|:white_check_mark:|:heavy_check_mark:'
const IS_DONE = new RegExp(String.raw`^\W*(?:(?:already )?(?:${DONE})\b(?!\?)|${TICK})`, 'i')
/** A mark before or after an action. Without brackets or a separator the word is part of it: "alert when the backup is done". */
const DONE_MARK = new RegExp(
  [
    String.raw`^\[x\] *|^(?:${TICK}) *|^[*_]*(?:[[(](?:${DONE})[\])]:?|(?:${DONE})[*_]*(?::| [-–—]))[*_]* +`,
    String.raw` *[*_]*[[(](?:status: |already )?(?:${DONE})(?:[:,]| on| in| by| \d)?(?:(?<=[:,\dny])[^\])]{0,60})?[\])][*_]*\.?$`,
    String.raw`(?:[.,;:]| [-–—]+) +[*_]*(?:status: |already )?(?:${DONE})[*_]*[.!]?$| *(?:${TICK})$| \*\*(?:${DONE})\*\*\.?$`,
  ].join('|'),
  'gi',
)
const SHOUTED_DONE = / (?:DONE|COMPLETED?)\.?$/
const DROPPED =
  "won['’]?t (?:do|fix)|wontfix|will not (?:do|fix)|not doing|cancell?ed|rejected|declined|dropped|abandoned|obsolete|(?:not|no longer) needed"
const IS_DROPPED = new RegExp(String.raw`^\W*(?:closed\W+)?(?:${DROPPED})\b`, 'i')
/** As with the mark for done, it needs brackets or a separator: "alert when a job is cancelled". */
const DROPPED_MARK = new RegExp(
  String.raw`[[(](?:${DROPPED})(?:[:,][^\])]{0,60})?[\])]|^(?:${DROPPED}):|(?:~~|[.:]| [-–—]+) +[*_]*(?:${DROPPED})(?:\W*$|[:,] )`,
  'i',
)
/** Obsidian has the first, and GitLab the second. */
const DROPPED_BOX = /^\[[-~]\](?: |$)/

const isDropped = (text: string, status = ''): boolean =>
  matchesInAnyScript(IS_DROPPED, status) ||
  matchesInAnyScript(DROPPED_MARK, text) ||
  [text, status].some((each) => DROPPED_BOX.test(each))

/** Besides the empty box, those for work that is under way, put off, in doubt or urgent. */
const OPEN_MARK = /^\[[ /<>?!]?\] *|^(?:⬜|☐) */
const BOX = /^\[\D?\](?!\()/

/** Whether a heading or the sentence above a list says that its actions are done, as "Steps we took" does and "Done or planned" doesn't. */
export const saysDone = (text: string): boolean => DONE_WORDS.test(text) && !OPEN_WORDS.test(text)

const DONE_WORDS = new RegExp(
  String.raw`\b(?:${DONE}|taken|we did|we took|in place|(?:we have|we've) (?:already|since|made))\b`,
  'i',
)
const OPEN_WORDS =
  /\b(?:not|yet|to be|will|should|must|once|when|until|being|remain\w*|open|planned|pending|progress|some|or|and)\b|n't|\//i

const PRIORITY =
  /^(?:high|medium|low|critical|urgent|optional|minor|major|prevent\w*|mitigat\w+|detect\w*|process|repair|investigat\w+|docs?|documentation|monitoring|alerting|infra\w*|bug|todo|tbd|open|new|wip|ongoing|planned|pending|blocked|maybe|later|short.term|long.term|in progress|unassigned|security|testing)\b/i
const PERSON = String.raw`@[\p{L}\d._-]+|\p{Lu}\p{Ll}[\p{L}'-]*(?: \p{Lu}[\p{L}'.-]*| team)?|\p{L}+ team`
const PEOPLE = `(?:${PERSON})(?:(?:${BETWEEN_PEOPLE.source})(?:${PERSON}))*`
/** "(Selma) write a runbook", "@selma write a runbook". After a colon or a dash the name may be a service's, which `actionsIn` tells. */
const OWNER_IN_FRONT = new RegExp(
  String.raw`^[*_]*(?:[[(](?:[Oo]wner: )?(?<who>${PEOPLE})[\])](?!\()|(?<who>@[\p{L}\d._-]+)(?![*_]* (?:to|will|should|and)\b))[*_]*(?::| [-–—])? +(?<rest>.+)$`,
  'su',
)

/** An action's text without the marks that strike it out. A stored document marks that in words, and a paste with tildes. */
function withoutStrike(text: string): string {
  const [opening = '', closing = ''] = struckText('\n').split('\n')
  const end = text.lastIndexOf(closing)
  if (text.startsWith(opening) && end > 0) return text.slice(opening.length, end) + text.slice(end + closing.length)
  return text.replace(/^~~(.+?)~~/s, '$1')
}

/** Parses one action, such as "[x] (Selma) write a runbook", into its words, its owner and whether it's done. */
function actionOf(written: string, isDone: boolean): EntryToKeep {
  const isOpen = OPEN_MARK.test(written)
  const marked = written.replace(OPEN_MARK, '')
  const bare = withoutStrike(marked.replace(DONE_MARK, '').replace(SHOUTED_DONE, ''))
  const { who, rest = bare } = OWNER_IN_FRONT.exec(bare)?.groups ?? {}
  const owner = who && !PRIORITY.test(who) ? who : undefined
  // "**Selma**: write" and "Selma - write" are ways to say "Selma: write".
  const text = owner
    ? rest
    : bare.replace(/^\*\*(\p{L}+)(?::\*\*|\*\*(?::| [-–—])) |^(\p{Lu}\p{Ll}+) [-–—] /u, '$1$2: ')
  const hasDoneMark = bare !== marked
  const done = hasDoneMark || (isDone && !isOpen) ? 1 : 0
  return { kind: 'action', text: unescapeMarkdown(text), owner, done }
}

/** Such as "Owner: Ana", which belongs to the action above it. */
export function isActionField(text: string): boolean {
  const [label = '', value] = splitLabel(text) ?? []
  return Boolean(value) && [COLUMNS.owner, COLUMNS.due].some((name) => label.search(name) === 0)
}

const flatText = ({ text, children }: Item): string => [text, ...children.map(flatText)].join(' – ')

const droppedText = (text: string): string => text.replace(BOX, '').replaceAll('~~', '').trim()

/** An entry, or the text of something that is left out, such as an action that the team has dropped. */
export type Found = EntryToKeep | string

/** The field of an action that an item such as "Owner: Ana" sets. */
const fieldOf = ({ text }: Item) =>
  (['owner', 'due', 'status'] as const).find((name) => COLUMNS[name].test(splitLabel(text)?.[0] ?? ''))

/** Reads a list's actions, with the fields, details and further tasks below each. `isDone` if what stands above the list says so. */
export function listedActions(items: readonly Item[], isDone: boolean): Found[] {
  return items.flatMap(({ text, children }): Found[] => {
    const field = (name: keyof typeof COLUMNS): string | undefined =>
      splitLabel(children.find((child) => fieldOf(child) === name)?.text ?? '')?.[1]
    const others = children.filter((child) => !fieldOf(child))
    // "Short term:" only groups the items below it.
    const isGroup = !BOX.test(text) && /^[*_]*\S+(?: \S+)?[*_]*$|^(?:\S+ ){0,3}\S+:[*_]*$/.test(text)
    if (isGroup && others.length > 0) return listedActions(others, isDone || saysDone(text))
    const { tasks = [], details = [] } = Object.groupBy(others, (child) =>
      BOX.test(child.text) ? 'tasks' : 'details',
    )
    const status = field('status')
    if (isDropped(text, status)) return [droppedText(text)]
    const isDoneWithoutStatus = isDone || details.some((each) => matchesInAnyScript(IS_DONE, each.text))
    const action = actionOf(text, status === undefined ? isDoneWithoutStatus : matchesInAnyScript(IS_DONE, status))
    const withDetails = [action.text, ...details.map(flatText).map(unescapeMarkdown)].join(' – ')
    return [
      { ...action, text: withDetails, owner: field('owner') ?? action.owner, due: field('due') },
      ...listedActions(tasks, isDone),
    ]
  })
}

const TICKED = /^(?:yes|y|x|\[x\])$/i

const cellSaysDone = (cell: string): boolean =>
  matchesInAnyScript(IS_DONE, cell) || SHOUTED_DONE.test(cell.replaceAll('*', '').replace(/NOT .*/, ''))

/** Parses a table into an action for each row. If no heading names the action's column, it takes the longest cell. */
export function tabledActions([head = [], ...rows]: readonly (readonly string[])[], isDone: boolean): Found[] {
  const column = (name: RegExp): number => head.findIndex((cell) => name.test(cell))
  const owner = column(COLUMNS.owner)
  const due = column(COLUMNS.due)
  const status = column(COLUMNS.status)
  const task = head.findIndex(
    (cell) => /action|item|task|description|what/i.test(cell) && !/type|\bid\b|#|owner|status/i.test(cell),
  )
  return rows.map((cells) => {
    const others = cells.filter((_, at) => ![owner, due, status].includes(at))
    const text = cells[task] ?? others.toSorted((a, b) => b.length - a.length)[0] ?? ''
    if (isDropped(text, cells[status])) return droppedText(text)
    const statusCell = cells[status]
    // A row's own status wins. Without one, its section or any other cell may say that it's done.
    const isRowDone = statusCell
      ? TICKED.test(statusCell) || cellSaysDone(statusCell)
      : isDone || cells.some((cell) => cell !== text && cellSaysDone(cell))
    const action = actionOf(text, isRowDone)
    return { ...action, owner: unescapeMarkdown(cells[owner] ?? '') || action.owner, due: cells[due] || undefined }
  })
}
