// Takes a search query apart: the aspect that it asks for, and the words that say what it's about.

import { cacheRecent } from '../../../lib/runtime/recent.ts'
import { isStop, stem, words } from '../../../lib/search/words.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { type AspectName, cueIn } from './aspects.ts'

export interface TermQuestion {
  readonly text: string
  readonly aspect: AspectName | undefined
  /** False for a remark or a symptom. */
  readonly asks: boolean
  /** It tells what somebody is seeing, and at most asks why or what to do. */
  readonly isSymptom: boolean
  /** It has a word such as "it" for something that was said before. */
  readonly refersBack: boolean
  /** The stems that say what it's about: all but those of the aspect's cue. */
  readonly subject: readonly string[]
  readonly stems: readonly string[]
}

/** Chat words that say nothing about the subject. */
const FILLER = new Set(
  `already always needed everything anything another anybody anyone anyway actual future help helps kindly aren best bit btw come concrete cool couldn didn doesn doesnt don dont dumb else everybody everyone
  generally happen happened happening happens hm hmm hows idea im instead isn isnt maybe normally oh okay people pls possible practice put q question quick
  right shouldn somebody someone something sorry support supposed sure thoughts typically usual usually wasn whats whether won wondering wouldn`.split(
    /\s+/,
  ),
)

/** Stop words of the search that tell one passage from another. */
const KEPT = new Set(['old', 'new', 'first', 'last'])

/** Each row is matched as its first word. */
const SYNONYMS = new Map(
  [
    'postgresql postgres pg',
    'kubernetes k8s',
    'mongodb mongo',
    'database db dbs',
    'synchronous sync',
    'asynchronous async',
    'configuration config setting',
    'certificate cert certs',
    'application app apps',
    'choose pick select decide elect',
    'size big large',
    'pause freeze hang stall',
    'average avg',
    'acknowledge ack acks',
    'coordinate orchestrate orchestration',
    'rise spike climb explode shoot jump',
    'remove clean delete',
    'test verify validate drill',
    'break breach violate broke',
    'cost expensive pricey costly',
    'charge bill',
    'noise noisy',
    'add adding',
    'disappear vanish',
    'hard difficult tricky',
    'grow creep',
    'overwrite clobber',
    'edit modify',
    'production prod',
    'memory ram heap',
    'blip hiccup',
    'drop discard',
    'reject refuse',
    'often frequently interval frequency',
    'node server machine instance member host pod',
    'leader primary master',
    'replica follower standby secondary',
    'lose loss lost',
    'fail failure die dies crash',
    'deploy deployment release rollout',
    'row record',
    'user customer',
    'expire expiry expiration ttl',
    'request call',
    'slow slower performance overhead',
    'strict stricter tighter',
    'enough sufficient alone',
    'order sequence',
    'message event',
    'duplicate dedupe deduplicate deduplication twice',
    'random randomness randomize randomise',
    'guarantee ensure promise',
    'page alert alarm wake',
    'increase raise improve',
    'reduce lower cut',
    'exhausted gone spent depleted',
    'utilization utilisation usage',
    'stale outdated',
    'include contain',
    'datacenter datacentre dc',
    'zero 0',
    'two 2',
    'three 3',
    'four 4',
    'five 5',
  ].flatMap((row) => row.split(' ').map((word, _, [first = '']) => [stem(word), stem(first)] as const)),
)

/** Phrases that are matched as one word. Some have nothing but stop words. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/\b(exactly|most|least)[ -]once/gi, '$1once'],
  [/\bnext time\b/gi, ''],
  [/\b(?:the|a) mean\b(?! time)/gi, 'average'],
  [/\bdata cent(?:er|re)/gi, 'datacenter'],
  [/\br[ua]ns? out\b/gi, 'exhausted'],
  [/\bgo(?:es)? in(?:to)?\b/gi, 'include'],
  [/\bfail(?:ed|s|ing)? over\b/gi, 'failover'],
]

/** Puts names such as "ZooKeeper" in lower case, so that they stay one word and match the "zookeeper" that people type. */
const withWholeNames = (text: string): string => text.replace(/\b(?:[A-Z][a-z]+){2}\b/g, (name) => name.toLowerCase())

/** The different stems of a text's meaningful words, each as its usual synonym: "the primary crashes" has those of "leader" and "fail". */
export function stemsOf(text: string): string[] {
  let line = withWholeNames(text)
  for (const [phrase, word] of PHRASES) line = line.replace(phrase, word)
  const stems = words(line).filter(isMeaningful).map(stem)
  return [...new Set(stems.map((term) => SYNONYMS.get(term) ?? term))]
}

const isMeaningful = (word: string): boolean => KEPT.has(word) || !(isStop(word) || FILLER.has(word))

const OPENERS = wordSet('and but so ok okay hm hmm wait then also hey sorry please thanks cool right')
const ASKING = wordSet(
  'what whats why how hows which who where when is are was were does do did has have can could should would will isn doesn wouldn explain tell show give',
)
const AUXILIARIES = wordSet('do are am can could should would will')
const PRONOUNS = wordSet('it its that this they them those one both either each about')
const OF_TROUBLE: readonly AspectName[] = ['cause', 'why', 'fix', 'do-now', 'prevent', 'check']
export const LEAST_IN_SYMPTOM = 3
const MOST_IN_FOLLOW_UP = 4

/** The words from "why" on, of "ok, but why". "So what?" keeps its opener. */
function withoutOpeners(all: readonly string[]): readonly string[] {
  const start = all.findIndex((word, at) => !OPENERS.has(word) || all.slice(at).join(' ') === 'so what')
  return start < 0 ? all : all.slice(start)
}

/** "When one node hangs, all of them do" tells something, while "when to shard" and "when is it safe" ask. */
function opensAsQuestion([first = '', second = 'to']: readonly string[]): boolean {
  if (first === 'when') return second === 'to' || ASKING.has(second)
  return ASKING.has(first)
}

/** Whether a sentence turns into a question halfway, without a question mark: "we have a queue so do we need retries". */
const turnsToAsking = (list: readonly string[]): boolean =>
  list.some((opener, at) => {
    const [verb = '', subject = '', next] = list.slice(at + 1, at + 4)
    return OPENERS.has(opener) && AUXILIARIES.has(verb) && ['we', 'i'].includes(subject) && next !== undefined
  })

/** Finds whether a sentence opens as a question, whether it asks at all, and for which aspect: "any downside?" asks for `downside`. */
function parseSentence(sentence: string) {
  const list = withoutOpeners(words(withWholeNames(sentence).replace(/\b(what|how)'?s\b/gi, '$1 is')))
  const opens = opensAsQuestion(list)
  const cue = cueIn(list.join(' '))
  // "What are we doing wrong?" asks for no definition.
  const isOnUs = cue.aspect === 'definition' && list[2] === 'we'
  return {
    opens,
    asks: opens || turnsToAsking(list) || /\?$|, (?:what|why|how)/i.test(sentence),
    ...(isOnUs ? cueIn('') : cue),
  }
}

/** Whether a query leans on what was said before: it has no subject ("why?"), or a short one and a pronoun ("is it slow?"). */
function refersBack(text: string, subject: readonly string[]): boolean {
  if (subject.length === 0) return true
  return subject.length <= MOST_IN_FOLLOW_UP && words(text).some((word) => PRONOUNS.has(word))
}

/**
 * Parses a query: "what's the downside of retries?" has the aspect `downside` and the subject "retri". The last aspect asked for
 * counts.
 */
export const parseQuestion = cacheRecent((typed): TermQuestion => {
  const text = typed.replaceAll('’', "'")
  const sentences = text.split(/(?<=[.?!]) /).map(parseSentence)
  const { aspect, cue = '' } =
    sentences.findLast((sentence) => sentence.asks && sentence.aspect) ??
    sentences.findLast((sentence) => sentence.aspect) ??
    {}
  const stems = stemsOf(text)
  const ofCue = stemsOf(cue)
  const subject = stems.filter((term) => !ofCue.includes(term))
  const opensAsStatement = sentences[0]?.opens === false
  const onlyAsksAboutTrouble = !aspect || OF_TROUBLE.includes(aspect)
  return {
    text,
    aspect,
    asks: sentences.some(({ asks }) => asks),
    isSymptom: subject.length >= LEAST_IN_SYMPTOM && opensAsStatement && onlyAsksAboutTrouble,
    refersBack: refersBack(text, subject),
    subject,
    stems,
  }
})
