// Finds what a question about the past looks for, such as the "vault" of "have we had vault incidents before?".

import { isStop, words } from '../../../lib/search/words.ts'
import { isCommonWord } from '../../../values/outage/vocabulary.ts'
import { wordSet } from '../../../values/scan/words-beside.ts'

const OF_SEARCH = wordSet(
  'happened similar recurring repeat past record ever like time last keep happening seen anything already theservice problem issue other year',
)

/** Empty if it names nothing. In a review, the search then goes by its cause. */
export const subjectIn = (question: string): string =>
  words(question.split(/[.!] /).findLast((sentence) => sentence.includes('?')) ?? question)
    .filter((word) => !isStop(word) && !OF_SEARCH.has(word) && !isCommonWord(word))
    .join(' ')
