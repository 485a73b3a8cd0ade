// Reads the text of an action: its owner, its due day, and whether it's a list of several.

import type { ValueKind } from '../core/option.ts'
import type { Clock } from '../core/read/values.ts'
import { Refusal } from '../core/refusal.ts'
import { hasMention, MENTION, mention, personOf, SOMEBODY } from '../format/mentions.ts'
import { capitalized } from '../format/text.ts'
import { isWorkingWord } from './counted-day.ts'
import { monthOf, todayOf } from './day.ts'
import { ALSO_NAMES, lastDayIn, NONE } from './due-day.ts'
import { leadingPerson } from './leading.ts'
import { isCommonWord, withoutValues } from './outage/vocabulary.ts'
import { wordSet, wordsOf } from './scan/words-beside.ts'
import { nameKey } from './slo-names.ts'

export interface Action {
  readonly text: string
  /** A mention, or a name as it was typed. */
  readonly owner: string | null
  /** 'YYYY-MM-DD' */
  readonly due: string | null
}

const LONGEST_OWNER = 80
const EXAMPLE = '/slo actions'

const SPEAKER = /^(?:i|me|myself|mine)$/i

const ownerOf = (name: string, speaker: string): string | null =>
  NONE.test(name) ? null : SPEAKER.test(name) ? mention(speaker) : name

/** The empty text stands for nobody. */
export const owner: ValueKind<string> = {
  name: 'person',
  expects: 'a person, a team or "me"',
  example: EXAMPLE,
  mentions: true,
  anyWords: true,
  leading: leadingPerson,
  pin: (text, { asker }) => ownerOf(text, asker.person) ?? text,
  read(text, { asker }) {
    const [person = '', other] = text.match(MENTION) ?? []
    // In "Mia instead of @Raj", the mention is whom it doesn't go to.
    const hasSecond = other !== undefined || (person !== '' && /^,? ?(?:and|&|\+|\/) /i.test(text.slice(person.length)))
    if (text.length > LONGEST_OWNER || hasSecond || !text.startsWith(person))
      throw new Refusal('bad-choice', 'I can only name one person or team for that. Which one should it be?', EXAMPLE)
    // The rest of "@Raj instead, Lin is away" is no part of the name.
    if (person === SOMEBODY) return ''
    return person || (ownerOf(text, asker.person) ?? '')
  },
}

/** Whether the wanted name is this person's. "Tom" also matches "Tom Baker", and an empty name matches nobody but itself. */
export function isSamePerson(person: string, wanted: string): boolean {
  const [own = '', name = ''] = [person, wanted].map((each) => nameKey(each).replace(/^@/, ''))
  return own === name || (name !== '' && own.startsWith(`${name} `))
}

const VERBS =
  'add alert ask audit automate build change check clean create delete design disable do document draft enable file find finish fix follow handle implement investigate look make migrate move open own patch raise redesign rehearse remove replace review rewrite roll rotate run schedule send set ship split take talk test track tune update upgrade write'
const VERB = `(?:${VERBS.replaceAll(' ', '|')})`
const TASK = new RegExp(`^${VERB} `, 'i')
export const beginsWithVerb = (text: string): boolean => TASK.test(text)
/** After a name alone these would tell what happens: "Users get errors". */
const AFTER_TO = 'get|put|give|prepare|configure|contact|confirm|verify|reduce|increase|lower|improve|work|start|stop'
/** What an action is about, and so isn't its owner, although it stands first with a capital letter. */
const THINGS =
  'we|they|it|this|that|you|someone|somebody|everyone|nobody|all|asap|need|remember|try|plan|switch|how|runbook|playbook|dashboard|pager|alarm|alerting|canary|config|load|health|deploy|rollback|failover|backup|pipeline|monitoring|postmortem|service|database|db|ci|api|dns'
const NO_NAME = new RegExp(`^(?:${VERB}|${THINGS})s?\\b`, 'i')

const NAME = String.raw`\p{Lu}[\p{L}'-]+(?: \p{Lu}[\p{L}'-]+)?`
/** Whatever this is, it's an owner. */
const SURE = String.raw`${MENTION.source}|@[\p{L}\d._-]+|[Mm]e|(?:the )?[\p{L}-]+ [Tt]eam`

/** "@Mia to add fencing", "I'll add fencing". The rest is a whole action without them. */
const HANDED_TO = new RegExp(
  `^(?:for )?(?:(?<who>${SURE})(?::|,| -| to| will| should| please| can you)+|(?<who>[Ii])(?:'ll| will| can|'m going to)) (?<rest>.+)$`,
  'su',
)
/** "Priya writes the runbook". Its text stays whole, because the first word may be no name after all. */
const DOES = new RegExp(
  `^(?:(?<who>${MENTION.source}) |(?<who>${SURE}|I|${NAME}) (?:will |must |is go(?:ing to|nna) |can you |to (?:${VERB}|${AFTER_TO}) |${VERB}(?:e?s)? (?!for |on |in |of |to |by )))`,
  'u',
)
const hasOwner = (text: string): boolean => (HANDED_TO.test(text) || DOES.test(text)) && !NO_NAME.test(text)
/** "add fencing, @Mia", "add fencing (owner: Mia)" */
const AT_THE_END = new RegExp(
  String.raw`(?:[,;.]? \(?(?:[Oo]wner:?|[Oo]wned by|[Aa]ssigned to) (?<who>[^,;()]{1,40}?)|(?:[,;] | [-–—] | \()(?<who>${SURE}))\)?\.?$`,
  'u',
)
/** "add fencing, Mia" counts only before a due day. */
const NAMED_LAST = new RegExp(String.raw`(?:, | [-–—] | \()(?<who>${NAME})\)?$`, 'u')

/** After these a day says what the action is about: "move the backup to Friday", "find out why it failed Saturday". */
const TOPIC = /\b(?:to|from|of|for|since|after|at|between|and|or|through|except|every|each|last|seen|\w{2,}ed) $/i
const GAP = /[,;.]?(?: [-–—])? \(?$/
/** A date without a year that's further ahead has more likely just passed: "restore the data until 19 Nov". */
const FURTHEST = { hours: 24 * 270 }

/** A clause on the past, which a month at its end belongs to: "review the spike we saw in March". */
const LOOKS_BACK =
  /\b(?:was|were|had|did|saw|went|broke|(?:we|they|it|that|which) (?:got|found|hit|lost|made|\w{2,}ed))\b/i

/** "Get it approved by Jan" says by whom, and in December "look at the spike in December" says when that was. */
function isOtherMonth(before: string, label: string | undefined, day: string, clock: Clock): boolean {
  if (label === 'by') return TOPIC.test(before) && ALSO_NAMES.has(wordsOf(day).join(''))
  return label === 'in' && !/\d/.test(day) && (monthOf(day) === todayOf(clock).month || LOOKS_BACK.test(before))
}

/** "Cut the TTL by 2 days", "answer within 2 business days" and "keep the logs (30 days)" have no due day. */
function isLengthInTask(day: string, label = '', isApart = false): boolean {
  if (/^d/i.test(label) || (isApart && label)) return false
  const isWorkingDays = isWorkingWord(wordsOf(day).at(-2) ?? '') && label !== 'in'
  return isWorkingDays || /^(?!next|this)\S+ (?:day|week|month)s?\W*$/i.test(day)
}

function withoutDue(text: string, clock: Clock): Pick<Action, 'text' | 'due'> {
  const none = { text, due: null }
  const { due, from } = lastDayIn(text, clock) ?? {}
  if (!due) return none
  const [before, words] = [text.slice(0, from), text.slice(from)]
  const without = { text: before.replace(GAP, ''), due }
  const isApart = /(?:[,;]| [-–—]) $|\($/.test(before)
  const [, label, day = words] = /^(by|due|deadline|within|before|until|in)\b:? ?(.*)$/is.exec(words) ?? []
  if (isLengthInTask(day, label, isApart)) return none
  // "Ubuntu 22.04", "24/7" and "raise it by 13.5" have no due day.
  if (/^\d+[./ ]\d+\W*$/.test(day) && (!label || /^\d+\.\d\W*$/.test(day))) return none
  if (!isApart && isOtherMonth(before, label, day, clock)) return none
  if (/^(?:by|due|deadline|within)$/i.test(label ?? '')) return without
  const isUnlikely = due < todayOf(clock).toString() || due > clock.now.add(FURTHEST).toString()
  if (!/\d{4}/.test(day) && isUnlikely) return none
  // "Mon - Fri" and "on Mon, Wed, Fri" are several days.
  if (isApart) return lastDayIn(without.text, clock) ? none : without
  if ((TOPIC.test(before) && !/^for (?:the )?end /i.test(before.slice(-4) + words)) || /^(?:on|the)\b/i.test(words))
    return none
  // The text stays whole, because "freeze deploys until Friday" also says for how long. A day alone, as in "fix the ceph mon", needs an owner.
  return label || /^(?:tomorrow|next|this|eo)/i.test(words) || hasOwner(text) ? { text, due } : none
}

const MENTIONED_LAST = new RegExp(String.raw`(?<=\S \S+) (?<who>${MENTION.source}|@[\p{L}\d._-]+)$`, 'u')
/** After these, a mention is a part of the task: "go through it with @Mia", "then tell @Mia". */
const TAKES_PERSON = wordSet(
  'to with for from by of on in into at about and or & , cc via without like as than tell ask ping page inform notify invite remind brief',
  'call email contact add remove include give show train onboard thank update unblock help meet',
)

/** In "add an alert on expiry @Mia", the mention is the owner. */
function mentionedLast(text: string): RegExpExecArray | null {
  const found = hasOwner(text) ? null : MENTIONED_LAST.exec(text.slice(0, LONGEST_ITEM + 1))
  const before = text.slice(0, found?.index)
  const isOwn = !TAKES_PERSON.has(wordsOf(before).at(-1) ?? '') && !hasMention(before) && !before.includes('@')
  return isOwn && text.length <= LONGEST_ITEM ? found : null
}

/** In "@Mia rotate the keys", the mention is the owner. The text only loses it if the rest is an order. */
function mentionedFirst(text: string): { readonly who: string; readonly rest: string } | undefined {
  const [who = '', verb = ''] = text.split(' ', 2)
  const rest = text.slice(who.length + 1)
  const isOne =
    (personOf(who) ?? /^@[\p{L}\d._-]+$/u.test(who)) &&
    verb !== '' &&
    !rest.startsWith('@') &&
    !['and', '&'].includes(verb)
  return isOne && !hasMention(verb) ? { who, rest: beginsWithVerb(rest) ? rest : text } : undefined
}

/** The owner in "add tracing, Mia, by the next release". The text stays whole, because it has no day. */
function beforeVagueDue(text: string): string | undefined {
  const at = Math.max(...['by', 'due', 'before'].map((word) => text.lastIndexOf(`, ${word} `)))
  return at > 0 ? (AT_THE_END.exec(text.slice(0, at)) ?? NAMED_LAST.exec(text.slice(0, at)))?.groups?.who : undefined
}

function actionOf(whole: string, speaker: string, clock: Clock): Action {
  const dated = withoutDue(whole, clock)
  const last =
    AT_THE_END.exec(dated.text) ?? (dated.due ? NAMED_LAST.exec(dated.text) : null) ?? mentionedLast(dated.text)
  const { text, due } = dated.due || !last ? dated : withoutDue(whole.slice(0, last.index), clock)
  const first = last ? undefined : (HANDED_TO.exec(text)?.groups ?? mentionedFirst(text) ?? DOES.exec(text)?.groups)
  // A later sentence may name the owner: "One more. I'll add fencing."
  const later = text
    .split(/[.!] /)
    .slice(1)
    .map((each) => HANDED_TO.exec(each)?.groups?.who)
    .find(Boolean)
  const who = last?.groups?.who ?? first?.who ?? later ?? beforeVagueDue(text)
  const isOwner = who !== undefined && (hasMention(who) ? !!personOf(who) : / team$/i.test(who) || !NO_NAME.test(who))
  // "No owner yet" names nobody.
  if (!isOwner || (last && wordsOf(text.slice(0, last.index)).at(-1) === 'no')) return { ...dated, owner: null }
  return { text: first?.rest ?? text.slice(0, last?.index), owner: ownerOf(who, speaker), due }
}

const NUMBERED = /(?:^|[,;]? )\(?\d\d?[.)] /
const BETWEEN = /([,;.] (?:[Aa]nd )?| and )/

/** Looking at more of an item would take quadratic time on a long text. */
const LONGEST_ITEM = 300
const endsWithDue = (item: string, clock: Clock): boolean => withoutDue(item.slice(-LONGEST_ITEM), clock).due !== null

/** The items of a list on one line: they're numbered, or each begins with its owner, or the one before ends with its due day. */
function itemsOf(text: string, clock: Clock): readonly string[] {
  if (text.includes('`')) return [text]
  if (/^\(?1[.)] .* \(?2[.)] /.test(text)) return text.split(NUMBERED).filter(Boolean)
  const [first = '', ...rest] = text.split(BETWEEN)
  const [items, isHandedOut] = [[first], hasOwner(first) || first === 'me']
  for (let at = 0; at < rest.length; at += 2) {
    const [gap = '', part = ''] = rest.slice(at, at + 2)
    const isTask = gap === '; ' && beginsWithVerb(part)
    const standsAlone = /;|and/i.test(gap) ? part.split(' ', 4)[3] : hasOwner(part) || endsWithDue(part, clock)
    const isAfterDue = standsAlone && part.includes(' ') && endsWithDue(items.at(-1) ?? '', clock)
    // In a list that names owners, a sentence that opens with "Sam:" or "Sam," isn't the last one's task.
    const [name = '', next] = part.split(' ', 2)
    const isAddressed =
      gap === '. ' && (next ? name.endsWith(':') : rest[at + 2] === ', ') && !isCommonWord(wordsOf(name).join())
    items.push(
      isTask || isAfterDue || (isHandedOut && (hasOwner(part) || isAddressed)) ? part : `${items.pop()}${gap}${part}`,
    )
  }
  return items
}

/**
 * @param speaker the id of whoever "I" and "me" are
 * @param isWord tells a name that was typed in lower case from any other word
 */
export function actionsIn(
  text: string,
  speaker: string,
  clock: Clock,
  isWord = (_: string) => true,
): readonly Action[] {
  const isName = (word: string): boolean => !isWord(word) && !isCommonWord(word)
  const named = text.replace(/(?<=^|[,;–—-] )\p{Ll}+(?=[ ,])/gu, (word) => (isName(word) ? capitalized(word) : word))
  // Only the owner is read from the text with capitals. What's kept is what was typed.
  const asTyped = (part: string): string => text.slice(named.indexOf(part)).slice(0, part.length)
  return itemsOf(named, clock).map((item) => {
    // "Raj: add fencing", but not "Redis: add a replica". The word stays in the text, because it may name a service.
    const [, first = ''] = /^(\p{L}+): /u.exec(item) ?? []
    const read = actionOf(item, speaker, clock)
    const action = { ...read, owner: read.owner ?? (first && isName(first) ? first : null) }
    return named.length === text.length ? { ...action, text: asTyped(action.text) } : action
  })
}

/** The one or two words of an action that look like names. */
export function possibleOwners(text: string, isWord: (word: string) => boolean): string[] {
  const capitals = new Set(withoutValues(text).match(/(?<![\p{L}\d_./-])\p{Lu}\p{Ll}{2,}(?![\p{L}\d_/-])/gu))
  const names = [...capitals].filter(
    (word) => !isWord(word.toLowerCase()) && !isCommonWord(word) && !NO_NAME.test(word),
  )
  return names.length <= 2 ? names : []
}
