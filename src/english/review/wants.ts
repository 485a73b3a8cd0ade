// What a request in a review wants. Each row names the cues that it needs, in any order, so it holds however the sentence is built.
// `test/english/wants.txt` has sentences for each.

import type { Message } from '../../declarations/message.ts'
import { cacheRecent } from '../../runtime/recent.ts'
import { withoutTypos } from '../../values/scan/slips.ts'
import { LONGEST_SENTENCE } from '../analyse.ts'
import { type Cue, hasCue } from './cues.ts'

type Row = readonly [want: string, needs: readonly Cue[], unless?: readonly Cue[]]

/** The first that fits is meant: "what's missing from the postmortem?" doesn't want the postmortem. */
const ROWS = [
  ['card', ['card']],
  ['before', ['beforeIt', 'budget']],
  ['before', ['beforeIt', 'slo']],
  ['before', ['beforeIt', 'breach']],
  ['length', ['compares']],
  ['again', ['another', 'afford'], ['action', 'deploy', 'prevent']],
  ['history', ['repeat'], ['prevent', 'budget', 'long']],
  ['history', ['before', 'befell'], ['prevent', 'budget', 'long', 'missing', 'action', 'postmortem', 'future', 'slo']],
  ['history', ['didIt'], ['prevent', 'budget', 'long', 'slo', 'extent']],
  ['paged', ['would', 'alert', 'fired']],
  ['leaves', ['leaves', 'date']],
  ['compare', ['compare'], ['totals']],
  ['burn', ['burn'], ['fired', 'future']],
  ['metrics', ['metrics'], ['totals']],
  ['length', ['long'], ['budget', 'cost', 'slo', 'future', 'totals', 'availability']],
  ['when', ['when'], ['budget']],
  ['allows', ['slo', 'allows'], ['budget', 'deploy', 'this']],
  ['breach', ['breach'], ['money', 'date']],
  ['availability', ['availability'], ['money']],
  ['deploy', ['deploy', 'allowed'], ['past', 'prevent', 'helps', 'postmortem']],
  ['breach', ['slo', 'missed'], ['money', 'budget', 'date']],
  ['met', ['slo', 'met'], ['money', 'budget', 'date']],
  ['cost', ['budget', 'spent', 'this'], ['future']],
  ['cost', ['cost'], ['money', 'future']],
  ['cost', ['budget', 'share', 'this'], ['future']],
  ['used', ['budget', 'share', 'gone']],
  ['left', ['budget', 'left'], ['text']],
  ['actions', ['action'], ['postmortem']],
  ['missing', ['missing']],
  ['actions', ['open']],
  ['postmortem', ['postmortem', 'write']],
  ['summary', ['leaders', 'text']],
  ['customers', ['outsiders', 'text'], ['extent']],
  ['customers', ['notice']],
  ['postmortem', ['postmortem']],
  ['timeline', ['timeline']],
  ['lessons', ['lessons']],
  ['summary', ['summary']],
  ['postmortem', ['write', 'document']],
  ['cause', ['cause'], ['prevent']],
  ['summary', ['happened']],
  ['count', ['count']],
  ['extent', ['extent'], ['money']],
  ['notes', ['notes']],
] as const satisfies readonly Row[]

export type Want = (typeof ROWS)[number][0]

const LEAD = `(?:^|[,:] )(?:(?:ok|okay|k|so|and|now|right|alright|then|just|also|cool|great|finally)[, ]+)*`
const ASKS = new RegExp(
  String.raw`\?|\b(?:please|pls|plz|kindly|request you|how (?:long|many|much|quick|fast|soon)\w*|(?:can|could|would) (?:you|u|we|i)|(?:i|we)(?:'d)? (?:\w+ )?(?:need|want|like|gotta)(?! to (?!know|see|tell|send|e?mail))|time (?:for|to))\b|${LEAD}(?:what(?! an? )|whats|whether|would|should|explain|didnt|(?:at|in|after|from|for) (?:what|which|how)|which|when|where|who|why|how|is|was|are|were|has|have|had|did|didn't|do|does|can|got any\w*|any\w*|need|give|gimme|show|share|list|read|write|draft|make|generate|create|produce|prepare|build|compile|put|pull|bring|turn|wrap|spit|print|dump|export|catch|fill|sum|summari[sz]e|recap|tell|remind|search|find|look|keep|walk|run|get|brief|boil|lay|compare|split|whip|knock|gen|express|let's (?:see|have|get))(?<!look(?=s\b))\w{0,2}\b`,
  'i',
)
const SOMEBODY_ELSE =
  /\b(?:(?:i|we|he|she|they)(?:'ll| will)|i(?:'m| am) (?:going to|writing|drafting)|^i can|who(?:'s| is| will| wants| should)? (?:writ|lead|draft|do(?!ing what))\w*|don'?t (?:write|draft|need)|thanks for|(?:nice|great|good) (?:summary|write-?up|recap|post-?mortem)|tomorrow$|later$)\b/i
const HAS_VERB =
  /\b(?:is|was|are|were|am|has|had|did|will|should|must|looks?|seems?|done|went|got|took|made|came|broke|ran|\w{3,}ed|\w+n't)\b|'(?:s|re|m|ll|ve)\b/i

/** The sentences that want something of the bot. A few words without a verb do: "open actions", "a paragraph for the board". */
function requestIn(text: string, asks: boolean): string {
  const askersClauses = text.split(/(?<=[.?!,]) /).filter((part) => !SOMEBODY_ELSE.test(part))
  const sentences = askersClauses.join(' ').split(/(?<=[.?!]) /)
  const asking = sentences.filter((sentence) => ASKS.test(sentence))
  if (asking.length > 0) return asking.join(' ')
  const last = sentences.at(-1) ?? ''
  return askersClauses.join(' ') === text &&
    (asks || (last.split(' ').length <= 12 && !HAS_VERB.test(last) && !/^(?:yeah|well|ah|oh|not)\b/i.test(last)))
    ? last
    : ''
}

/** It asks in so many words, and not only by lacking a verb. */
export const asksOutright = (message: Message): boolean =>
  message.asks || (isRequest(message) && ASKS.test(message.masked))

export const isRequest = ({ masked, asks }: Message): boolean =>
  masked.length <= LONGEST_SENTENCE && requestIn(masked, asks) !== ''

/** It asks what a word means or how such things go in general, which the library answers. */
const GENERAL =
  /\bwhat(?:'?s| is| are) (?:an? |(?:mtt\w|tt[dr]|rca|post-?mortems?|availability|uptime|action items|root cause analysis)\W*$)|\bwhat(?:'s| is) (?:it|that)\W*$|\b(?:means?(?! time)|meant|meaning|stands? for|defin\w+|difference|vs|versus|in general|when should (?:we|i|you) write|usually|typical\w*|template|examples?|eli5|supposed to)\b|\bhow (?:do|does|should|can|to) (?!we look|we (?:explain|word|tell))|\bwhy (?:do|should|write)\b|\bwhat (?:goes (?!on)|belongs|makes (?!the))/i

/** Several intents ask about one message. */
const wantIn = cacheRecent((text): { readonly want: Want | undefined } => {
  const has = (cue: Cue): boolean => hasCue(text, cue)
  return { want: ROWS.find(([, needs, unless = []]: Row) => needs.every(has) && !unless.some(has))?.[0] }
})

/** What the asking sentences want, or else the whole message: "Support needs a text. Can you write one?" */
export function wantOf({ masked, asks }: Pick<Message, 'masked' | 'asks'>): Want | undefined {
  if (masked.length > LONGEST_SENTENCE) return undefined
  // "For the postmortem" says why something else is wanted.
  const text = withoutTypos(masked).replace(
    /\b(?:for|in|before|from) the (?:post[ -]?mortem|write-?up|timeline|report|doc)\b/i,
    '',
  )
  const request = requestIn(text, asks)
  if (request === '' || GENERAL.test(request) || hasCue(request, 'elsewhere')) return undefined
  return (
    wantIn(request).want ??
    (GENERAL.test(text) || /\bwhat is (?!the|our|th)/i.test(request) ? undefined : wantIn(text).want)
  )
}

const TASK =
  /(?:\b(?:(?:can|could|would|will) (?:you|u)|please|pls|kindly)(?: please| also| just| maybe| quickly)* )(?!(?:explain|tell|give|show|list|describe|define|clarify|remind (?:me|us)|teach|say|help|elaborate|simplify|compare|calculate|work|make|provide|share|point|walk|break|go|expand|dumb|rephrase|level|suggest|recommend|name|link|cite|put (?:that|it) in|convert|use|do|don'?t|not|ever|have|be)\b)\w/i

/** It asks the bot to do something other than answer: "can you reprocess the message?" */
export const asksToDo = ({ unquotedText, mood }: Message): boolean =>
  TASK.test(unquotedText) ||
  (hasCue(unquotedText, 'elsewhere') && mood !== 'question' && ASKS.test(unquotedText)) ||
  mood === 'order'
