// The few words that a review's options take in place of a time or a number, and the question for a go-ahead.

/** As an incident's end: it has none yet. */
export const meansRunning = (text: string): boolean =>
  /^(?:running|ongoing|so far|(?:and )?counting|still (?:down|failing|running|going))$/i.test(text)

/** As an entry's time: that of its message. */
export const meansNow = (text: string): boolean => /^(?:just |right )?now\W*$/i.test(text)

export const ASKS_DEPLOY = /\b(?:can|should|ok to|safe to) (?:we |i )?(?:still )?(?:deploy|ship|release)\b/i

/** Whether the option `phase` names one that there is, and doesn't give the times of a new one. */
export const namesPhase = (text: string): boolean => /^(?:\d+|last|all)$/i.test(text)
