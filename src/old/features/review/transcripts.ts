// For the rest of the source: the messages of a thread or a paste, and what the picker hands back for them.

export { saidAt } from '../../../assistant/talk/reading/message-items.ts'
export type { Heard, HeardLine, HeardTime, Statement } from '../../declarations/domain/heard.ts'
export type { Item } from './imports/message-quotes.ts'
