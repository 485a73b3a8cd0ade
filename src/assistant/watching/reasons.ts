// Says why messages are unread, or why a watch has ended.

import type { MissedMessagesRow, PastObstacle } from '../../store/schema.ts'

/** Why messages are unread for now. A later reading may still get them. */
export type Delay = 'slow' | 'limit' | 'model' | 'unusable' | 'no-model' | 'platform' | 'elsewhere'

/** Each follows "because". */
export const BECAUSE: Record<Delay | PastObstacle | MissedMessagesRow['reason'], string> = {
  slow: 'the reading is still under way',
  limit: 'the daily limit is used up',
  model: "the language model isn't answering",
  unusable: "I can't use the language model's replies",
  'no-model': 'I have no language model for watching',
  platform: 'a request to the chat or my database failed',
  elsewhere: "this copy of me doesn't read channels",
  skipped: 'the language model kept failing on a message',
  gone: 'I have no access there',
  archived: "it's archived",
  shared: 'another company can read along',
  private: "it's private",
  renamed: 'its name no longer fits the pattern',
  'no-slo': "there's no SLO to count its outages on",
  quiet: 'it had gone quiet',
  stopped: 'watching was stopped there',
  untold: "I couldn't post my notice there",
}
