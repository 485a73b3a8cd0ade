// Finds who owns an action, be it one person or several: the subject of its sentence, or a name that stands apart from its task.
//
// A name needs more proof the less its place says. "Mark will add" has an owner, but "add a replica (Redis)" has none.

import { hasMention, MENTION, personOf } from '../../../../lib/format/mentions.ts'
import { splitOwners } from '../../../../lib/format/owners.ts'
import { capitalized } from '../../../../lib/format/text.ts'
import { isStop } from '../../../../lib/search/words.ts'
import { isDayAndNoName, NONE } from '../../../../values/due-day.ts'
import { isCommonWord, withoutValues } from '../../../../values/outage/vocabulary.ts'
import { wordSet, wordsOf } from '../../../../values/scan/words-beside.ts'

/** Whether a word in lower case is known as something other than a name. */
export type IsWord = (word: string) => boolean

export interface Owned {
  /** As it was typed, so it may be "me". */
  readonly who: string
  readonly task: string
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
  'someone|somebody|everyone|nobody|asap|remember|try|plan|switch|runbook|playbook|dashboard|pager|alarm|alerting|canary|config|load|health|deploy|rollback|failover|backup|pipeline|monitoring|postmortem|service|database|db|ci|api|dns'
const THING = new RegExp(`^(?:${VERB}|${THINGS})s?\\b`, 'i')
const NAMES_TOO = wordSet('will may')

/** Whether words begin with a verb, a thing such as "runbook", or a pronoun, and so name nobody. */
function isNoName(who: string): boolean {
  const [first = ''] = wordsOf(who)
  return THING.test(who) || (isStop(first) && !NAMES_TOO.has(first))
}

const NAME_WORD = String.raw`\p{Lu}[\p{L}'’-]+`
/** Such as "Lee", "Lee Kim", "Lee K." or "L. Kim". An initial needs its stop, because "Region A" is nobody. */
const NAME = String.raw`(?:\p{Lu}\. ){0,2}${NAME_WORD}(?: \p{Lu}\.)?(?: ${NAME_WORD})?`
const HANDLE = String.raw`${MENTION.source}|@[\p{L}\d._-]+`
/** Whatever this is, it's an owner. */
const SURE = String.raw`${HANDLE}|[Mm]e|(?:the )?[\p{L}-]+ [Tt]eam`
const IS_SURE = new RegExp(`^(?:${SURE}|[Ii])$`, 'u')
const IS_NAME = new RegExp(`^${NAME}$`, 'u')

const isSurelyOwner = (who: string): boolean => IS_SURE.test(who) && (!hasMention(who) || personOf(who) !== undefined)
export const isCapitalName = (who: string): boolean => IS_NAME.test(who) && !isNoName(who)

/** Whether it can only be a name, however it's typed. Capitals alone, as in "TTL", make none. */
export function isName(who: string, isWord: IsWord): boolean {
  const [first = ''] = who.toLowerCase().split(' ')
  const isKnown = isWord(first) || isStop(first) || isCommonWord(first) || NONE.test(who) || isDayAndNoName(who)
  return isCapitalName(capitalized(who)) && who !== who.toUpperCase() && !isKnown
}

/** "@Mia to add fencing", "I'll add fencing". The rest is a whole action without them. */
const HANDED_TO = new RegExp(
  `^(?:for )?(?:(?<who>${SURE})(?::|,| -| to| will| should| please| can you)+|(?<who>[Ii])(?:['’]?ll| will| can|['’]?m going to)) (?<rest>.+)$`,
  'su',
)
/** "Priya writes the runbook". Its text stays whole, because the first word may be no name after all. */
const DOES = new RegExp(
  `^(?:(?<who>${MENTION.source}) |(?<who>${SURE}|[Ii]|${NAME}) (?:will |must |is go(?:ing to|nna) |can you |to (?:${VERB}|${AFTER_TO}) |${VERB}(?:e?s)? (?!for |on |in |of |to |by )))`,
  'u',
)
/** After a word that can only be a name, these say that it's the owner. */
const UNDERTAKES = wordSet('to should can could needs has agreed volunteered said wants gonna ll')

/** In "@Mia rotate the keys", the mention is the owner. The text only loses it if the rest is an order. */
function mentionedFirst(text: string): Owned | undefined {
  const [who = '', verb = ''] = text.split(' ', 2)
  const rest = text.slice(who.length + 1)
  const isMention = who !== 'me' && who.length > 1 && isSurelyOwner(who)
  const hasSecond = ['and', '&'].includes(verb) || rest.startsWith('@') || hasMention(verb)
  if (!isMention || verb === '' || hasSecond) return undefined
  return { who, task: beginsWithVerb(rest) ? rest : text }
}

/** "ines: config check" and "ravi is adding an alert". The word stays in the text, because it may name a service. */
function namedFirst(text: string, isWord: IsWord): Owned | undefined {
  const [, who = '', mark] = /^(\p{L}+(?: \p{Lu}\p{L}+)?)(:| [-–—]>? )?/u.exec(text) ?? []
  const [verb = '', next = ''] = wordsOf(text.slice(who.length, who.length + 40).replace(/^['’]/, ''))
  const isBusy = ['is', 's'].includes(verb) && (next.endsWith('ing') || ['on', 'to'].includes(next))
  const undertakes = mark || isBusy || UNDERTAKES.has(verb) || DOES.test(capitalized(text))
  return undertakes && isName(who, isWord) ? { who, task: text } : undefined
}

/** Not "is to", because "Goal is to halve it" has no owner. That takes a word that can only be a name. */
const SAME_AS_WILL = ["'s going to ", "'s gonna ", "'m gonna ", ' am going to ', ' am to ', ' shall ']

/** Says the promise after a sentence's first word with "will", however it was worded. */
function withWill(text: string): string {
  const at = text.search(/[ '’]/)
  const after = text.slice(at).replace(/^’/, "'")
  const promise = SAME_AS_WILL.find((words) => after.startsWith(words))
  return promise ? `${text.slice(0, at)} will ${after.slice(promise.length)}` : text
}

/** The owner that a sentence begins with. */
export function subjectOf(text: string, isWord: IsWord): Owned | undefined {
  const plain = withWill(text)
  const { who, rest = text } = HANDED_TO.exec(plain)?.groups ?? {}
  if (who) return isSurelyOwner(who) ? { who, task: rest } : undefined
  const doer = DOES.exec(plain)?.groups?.who
  const named = doer && (isSurelyOwner(doer) || isCapitalName(doer)) ? { who: doer, task: text } : undefined
  return mentionedFirst(text) ?? named ?? namedFirst(text, isWord)
}

/** A name with these alone takes the task beside it: "Ben owns it", "that's on me", "I'll do it". */
const TAKES = wordSet('owner owns own owned assigned has takes take taking took got do does doing handle handles on')
const AROUND_NAME = new Set([...TAKES, ...wordSet('it that this one s ll m is will can to by for with now')])

/**
 * The person in words that say nothing else, such as "Sam" or "jo has that".
 *
 * @param isDated a due day stands beside it, so these are an action's fields
 */
export function ownerApart(part: string, isWord: IsWord, isDated: boolean): string | undefined {
  const words = part.replace(/['’](?=(?:s|ll|m)\b)|:/g, ' ').split(' ')
  const isFiller = (word: string): boolean => word === '' || AROUND_NAME.has(word.toLowerCase())
  const from = words.findIndex((word) => !isFiller(word))
  const who = words.slice(from, words.findLastIndex((word) => !isFiller(word)) + 1).join(' ')
  const saysTakesIt = words.some((word) => TAKES.has(word.toLowerCase()))
  // Words around the name are only allowed if one says that the person takes it on, as in "jo has that".
  if (from < 0 || (who !== part && !saysTakesIt)) return undefined
  if (isSurelyOwner(who)) return who
  const isCapital = isCapitalName(who) && !isDayAndNoName(who)
  if (isName(who, isWord)) return isCapital || isDated || saysTakesIt ? who : undefined
  // An ordinary word needs every sign at once: "Chase, Friday".
  return isCapital && isDated && who === part ? who : undefined
}

/** "add fencing (owner: Mia)" names an owner, whatever the name is. */
const LABELLED_LAST = /[,;.]? \(?(?:owners?(?::| is)?|owned by|assigned to) (?<who>[^,;()]{1,40}?)\)?\.?$/i
const LAST_PART = /(?:[,;.] \(?| (?:[-–—|→]|[-=]>) | \()(?<part>(?:(?! [-–—|→] | [-=]> |\. )[^,;()]){1,50}?)\)?\.?$/
const ON_SOMEBODY = / is on (?<who>\S+?)\.?$/
const MENTIONED_LAST = new RegExp(String.raw`(?<=\S \S+) (?<who>${HANDLE})$`, 'u')
/** After these, a mention is a part of the task: "go through it with @Mia", "then tell @Mia". */
const TAKES_PERSON = wordSet(
  'to with for from by of on in into at about and or & , cc via without like as than tell ask ping page inform notify invite remind brief',
  'call email contact add remove include give show train onboard thank update unblock help meet',
)

/** Looking at more of an item would take quadratic time on a long text. */
export const LONGEST_ITEM = 300

/** In "add an alert on expiry @Mia", the mention is the owner. */
function mentionedLast(text: string, isWord: IsWord): Owned | undefined {
  const match = text.length > LONGEST_ITEM || subjectOf(text, isWord) ? null : MENTIONED_LAST.exec(text)
  const who = match?.groups?.who ?? ''
  const task = text.slice(0, match?.index)
  const standsAlone = !TAKES_PERSON.has(wordsOf(task).at(-1) ?? '') && !hasMention(task) && !task.includes('@')
  return standsAlone && isSurelyOwner(who) ? { who, task } : undefined
}

/** A colon mostly leads to a detail, so a name after one needs a due day too: "move the zone: Ines, 3 May". */
function afterColon(text: string, isWord: IsWord, isDated: boolean): Owned | undefined {
  const at = text.lastIndexOf(': ')
  const task = text.slice(0, at)
  const who = text.slice(at + 2)
  const isOwner = isSurelyOwner(who) || (isDated && isName(who, isWord))
  return at > 0 && task.includes(' ') && isOwner && !subjectOf(text, isWord) ? { who, task } : undefined
}

/** The owner and the task of a match such as "add fencing (owner: Mia)". */
function labelledOwner({ groups: { who = '' } = {}, index }: RegExpExecArray, text: string): Owned | undefined {
  const task = text.slice(0, index)
  // "No owner yet" names nobody.
  if (wordsOf(task).at(-1) === 'no') return undefined
  return isSurelyOwner(who) || !(hasMention(who) || isNoName(who)) ? { who, task } : undefined
}

/** Finds an owner after a last dash, comma or bracket, as in "Add fencing - Sam". */
function inLastPart(text: string, isWord: IsWord, isDated: boolean): Owned | undefined {
  const last = LAST_PART.exec(text)
  const who = last && ownerApart(last.groups?.part ?? '', isWord, isDated)
  return who ? { who, task: text.slice(0, last.index) } : undefined
}

/** Finds the owner in "The fencing is on Sam". */
function onSomebody(text: string, isWord: IsWord): Owned | undefined {
  const match = ON_SOMEBODY.exec(text)
  const who = match?.groups?.who ?? ''
  return match && (isSurelyOwner(who) || isName(who, isWord)) ? { who, task: text.slice(0, match.index) } : undefined
}

/** The owner that a text ends with. */
function ownerLast(text: string, isWord: IsWord, isDated: boolean): Owned | undefined {
  const labelled = LABELLED_LAST.exec(text)
  if (labelled) return labelledOwner(labelled, text)
  return (
    inLastPart(text, isWord, isDated) ??
    onSomebody(text, isWord) ??
    afterColon(text, isWord, isDated) ??
    mentionedLast(text, isWord)
  )
}

/** The one or two words of an action that look like names. In lower case, only one that stands apart at its start or end does. */
export function possibleOwners(text: string, isWord: IsWord): string[] {
  const capitals = withoutValues(text).match(/(?<![\p{L}\d_./-])\p{Lu}\p{Ll}{2,}(?![\p{L}\d_/-])/gu) ?? []
  const apart = [/^(\p{L}+),/u.exec(text)?.[1], LAST_PART.exec(text)?.groups?.part].map((word) =>
    capitalized(word ?? ''),
  )
  const names = [...new Set([...capitals, ...apart])].filter((word) => !word.includes(' ') && isName(word, isWord))
  return names.length <= 2 ? names : []
}

/** What stands between two people's names. */
export const BETWEEN_PEOPLE = /,? (?:and|[&+]) |, ?| ?\/ ?/
/** Mentions only need a blank. */
const BETWEEN_MENTIONS = String.raw`(?<=${MENTION.source}|@[\p{L}\d._-]{1,40}) (?=@|${MENTION.source})`
const JOINT = new RegExp([BETWEEN_PEOPLE.source, BETWEEN_MENTIONS].join('|'), 'gu')

/** Whether one part of a list could be an owner: a mention, a team, or up to three words that aren't everyday ones. */
function mayBePerson(part: string): boolean {
  if (hasMention(part) || isSurelyOwner(part)) return isSurelyOwner(part)
  const words = part.split(' ')
  const isOrdinary = words.some((word) => isStop(word) || isCommonWord(word))
  const isTeam = words[0] === 'the' || part.endsWith(' team')
  return part !== '' && !isDayAndNoName(part) && (isTeam || (words.length <= 3 && !isOrdinary))
}

/** The people of a text that names nothing else. Any other text comes back whole. */
export function peopleIn(text: string): readonly string[] {
  // Such as "CI/CD team".
  const isOneTeam = text.endsWith(' team') && text.split(' ').length === 2
  if (text.length > LONGEST_ITEM || NONE.test(text) || isOneTeam) return [text]
  const parts = splitOwners(text.replace(JOINT, ' and '))
  return parts.length > 1 && parts.every(mayBePerson) ? parts : [text]
}

const isProven = (who: string, isWord: IsWord): boolean => isSurelyOwner(who) || isName(who, isWord)

/** Whether a name beside other owners is one too. After a proven name, "and Mark" is a person, but a comma says less. */
function belongsWith(who: string, joint: string, { who: others }: Owned, isWord: IsWord): boolean {
  if (isProven(who, isWord)) return true
  const isVouchedFor = joint.trim() !== ',' && peopleIn(others).some((other) => isProven(other, isWord))
  return isVouchedFor && isCapitalName(who) && !isDayAndNoName(who)
}

/** A longer list is no action's, and would take long to read. */
const LONGEST_LIST = 8

/** The owners that a sentence begins with, joined by "and": "Ben, Kai and Ana will add it". `room` limits the recursion. */
export function subjectsOf(text: string, isWord: IsWord, room = LONGEST_LIST): Owned | undefined {
  const [joint] = room > 1 ? text.slice(0, LONGEST_ITEM).matchAll(JOINT) : []
  if (!joint) return subjectOf(text, isWord)
  const first = text.slice(0, joint.index)
  const rest = text.slice(joint.index + joint[0].length)
  const others = mayBePerson(first) ? subjectsOf(rest, isWord, room - 1) : undefined
  if (!others || !belongsWith(first, joint[0], others, isWord)) return subjectOf(text, isWord)
  // "Sam, Ana will add it" only speaks to Sam.
  const isAddress = joint[0].trim() === ',' && peopleIn(others.who).length === 1 && !/^\S+(?::| to) /.test(rest)
  if (isAddress) return subjectOf(text, isWord)
  return { who: `${first} and ${others.who}`, task: others.task === rest ? text : others.task }
}

/** The owners that a text ends with, joined by "and": "add it, @Ben, @Kai". `room` limits the recursion. */
export function ownersLast(text: string, isWord: IsWord, isDated: boolean, room = LONGEST_LIST): Owned | undefined {
  const from = Math.max(0, text.length - LONGEST_ITEM)
  const joint = room > 1 ? [...text.slice(from).matchAll(JOINT)].at(-1) : undefined
  if (!joint) return ownerLast(text, isWord, isDated)
  const ending = text.slice(from + joint.index + joint[0].length).replace(/\)?\.?$/, '')
  const last = ownerApart(ending, isWord, true)
  const before = text.slice(0, from + joint.index)
  const others = last && ownersLast(before, isWord, isDated || isProven(last, isWord), room - 1)
  return others && belongsWith(last, joint[0], others, isWord)
    ? { who: `${others.who} and ${last}`, task: others.task }
    : ownerLast(text, isWord, isDated)
}
