// The assistant's replies, for a scripted language model to give.

/** It runs these commands, and waits for their replies. */
export const runs = (...commands: string[]): string => JSON.stringify({ commands })

/** It answers, or gives a draft. */
export const wrote = (text: string, more: { sources?: string[]; advice?: string } = {}): string =>
  JSON.stringify({ text, ...more })
