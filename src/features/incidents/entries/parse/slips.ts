// Corrects typos in the few words that a review's labels and questions depend on: "aciton item", "root casue", "paegd".

import { distance } from '../../../../lib/format/distance.ts'

const WORDS =
  'actually action cause trigger timeline lesson postmortem summary summarize paged alert noticed detect happened before missing write customers availability breach duration item note todo long done'.split(
    ' ',
  )
const SHORT_FORMS: Readonly<Record<string, string>> = {
  wat: 'what',
  wht: 'what',
  whats: "what's",
  b4: 'before',
  didnt: "didn't",
  havent: "haven't",
}

const sortLetters = (word: string): string => [...word].sort().join('')

/** Two swapped letters, or any one slip in a long word. A short word is one slip from too many others. */
function correctTypo(word: string): string {
  const low = word.toLowerCase()
  if (Object.hasOwn(SHORT_FORMS, low)) return SHORT_FORMS[low] ?? word
  if (
    low === 'alter' ||
    WORDS.some((known) => low.startsWith(known) || (known.startsWith(low) && low.length < known.length))
  )
    return word
  return (
    WORDS.find(
      (known) => distance(low, known, 1) === 1 && (known.length > 7 || sortLetters(low) === sortLetters(known)),
    ) ?? word
  )
}

export const withoutTypos = (text: string): string => text.replace(/\b[a-z][a-z4]{1,13}\b/gi, correctTypo)
