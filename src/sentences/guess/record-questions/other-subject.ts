// Finds what a question is about if that isn't on the record: "AWS's uptime", "the latency SLO", "what did the new cluster cost?".

import type { Message } from '../../../core/message.ts'
import { keywords } from '../../../lib/search/keywords.ts'
import { COMPONENT } from '../../../values/outage/timeline-words.ts'
import { isCommonWord, withoutValues } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'
import { NAME, namesOfSlos } from '../../../values/slo-names.ts'
import type { Scene } from '../../message.ts'

const WORD = String.raw`\p{L}[\p{L}\d-]*`
const FIGURE = '(?:uptime|availability|sl[oa]|(?:error )?budget)'
/** An SLO's figure belongs to the word that each of these captures. */
const OWNERS = [
  String.raw`(${WORD})['’]s ${FIGURE}\b`,
  String.raw`\b(?:the|our) (${WORD}) ${FIGURE}\b`,
  String.raw`\b${FIGURE} of (?:the |our )?(${WORD})`,
].map((source) => new RegExp(source, 'iu'))
const COSTS = new RegExp(String.raw`\b(?:did|does|will) (?:the|our) (?:${WORD} ){0,2}(${WORD}) cost\b`, 'iu')

/** Common words that name another objective than the time for which a service works. */
const OBJECTIVES = wordSet('latency freshness durability throughput')
/** Rare words that only say which of an SLO's figures is meant: "monthly", "rolling", "customer". */
const OF_FIGURE = /(?:ly|ing|ed|al|er)$/

/** Undefined if the question names nothing but SLOs, incidents and the words of the thread's review. */
export function otherSubjectIn({ masked }: Message, { review, slos }: Scene): string | undefined {
  if (masked.includes(NAME)) return undefined
  const text = withoutValues(masked)
  const lines = (review?.entries ?? []).map((entry) => entry.text)
  const told = (review?.incidents ?? []).flatMap(({ note, service }) => [note, service])
  const names = namesOfSlos(slos)
  const isAmong = (word: string, texts: readonly unknown[]): boolean =>
    keywords(word).every((each) => keywords(texts.join('. ')).includes(each))
  const isName = (word: string): boolean =>
    OBJECTIVES.has(word.toLowerCase()) || !(isCommonWord(word) || OF_FIGURE.test(word))
  // A review that mentions a provider still has no figures of the provider's.
  const owner = OWNERS.flatMap((pattern) => pattern.exec(text)?.[1] ?? []).find(isName)
  if (owner && !isAmong(owner, [...names, ...told])) return owner
  const thing = COSTS.exec(text)?.[1]
  return thing && (isName(thing) || COMPONENT.test(thing)) && !isAmong(thing, [...names, ...told, ...lines])
    ? thing
    : undefined
}
