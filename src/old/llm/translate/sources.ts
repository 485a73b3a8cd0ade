// What the values of a model's call may come from: the message, the record, the last exchange and the thread's earlier messages.

import type { Call, Raw, Wording } from '../../../core/call.ts'
import type { Clock } from '../../../core/read/values.ts'
import { mention } from '../../../format/mentions.ts'
import { stemsIn } from '../../../values/review/quoting.ts'
import type { Context } from '../../declarations/context.ts'
import {
  type Figure,
  figuresAllowedBy,
  findFigures,
  isImplied,
  matchesMessageFigure,
  matchesStateFigure,
} from './numbers.ts'

/** A call as the model wrote it. */
export interface ModelCall extends Call {
  /** For each option, the words of the message that the model quotes as the source of the value. */
  readonly quotedWords: Raw
}

/** What the model was told besides the message. */
export interface State {
  /** What's stored: SLOs, incidents and the review. */
  readonly record: readonly string[]
  /** The open question and the last calls, whose values nobody may have confirmed. */
  readonly exchange: readonly string[]
  /** The thread's earlier messages. A value that a change takes from them waits for a yes, unless it's told of a draft. */
  readonly messages: readonly string[]
  /** Nothing of the review is logged. */
  readonly isDraft?: boolean
  /** The texts of the review's lines by their names, such as "action 2", or "#3 action 1" for another incident's. */
  readonly lines: ReadonlyMap<string, string>
  /** The texts that the open question would keep. */
  readonly offered: readonly string[]
  /** The calls that Nines has asked this writer to confirm. */
  readonly awaited: readonly Call[]
  /** The review's clock, and the writer's. */
  readonly clocks: readonly [Clock, Clock]
}

/** What a call's values may come from. */
export interface Sources extends State {
  readonly message: string
  /** A mention of the asker, which stands for "I". */
  readonly writer: string
  /** Whether the model may word a line. */
  readonly mayWrite: boolean
  /** All calls of the model's reply, once there is one. */
  readonly proposals?: readonly ModelCall[]
  readonly clock: Clock
  readonly messageFigures: readonly Figure[]
  readonly recordFigures: readonly Figure[]
  readonly exchangeFigures: readonly Figure[]
  /** The stems of all words in the message, the record and the last exchange. */
  readonly words: ReadonlySet<string>
  readonly inMessages: { readonly figures: readonly Figure[]; readonly words: ReadonlySet<string> }
}

/**
 * Collects the figures and words that a model's calls may use.
 * @param words further words that a call may use
 */
export function collectSources(message: string, state: State, { asker, model }: Context, words = ''): Sources {
  const writer = mention(asker.person)
  const [clock] = state.clocks
  return {
    ...state,
    message,
    writer,
    mayWrite: model?.mayWrite === true,
    clock,
    messageFigures: figuresAllowedBy(message, clock),
    recordFigures: state.record.flatMap((line) => findFigures(line, clock)),
    exchangeFigures: state.exchange.flatMap((line) => findFigures(line, clock)),
    words: new Set(stemsIn([message, writer, words, ...state.record, ...state.exchange].join(' '))),
    inMessages: {
      figures: state.messages.flatMap((text) => findFigures(text, clock)),
      words: new Set(state.messages.flatMap(stemsIn)),
    },
  }
}

export const isInMessage = (figure: Figure, { messageFigures }: Sources): boolean =>
  messageFigures.some((each) => matchesMessageFigure(figure, each))
export const isInRecord = (figure: Figure, { recordFigures }: Sources): boolean =>
  recordFigures.some((each) => matchesStateFigure(figure, each))

export const isInLastExchange = (figure: Figure, { exchangeFigures }: Sources): boolean =>
  exchangeFigures.some((each) => matchesStateFigure(figure, each))

export const isInEarlierMessages = (figure: Figure, { inMessages }: Sources): boolean =>
  inMessages.figures.some((each) => matchesStateFigure(figure, each))

/** Whether our parsers find the figure in the message or the record, or the figure goes without saying. */
export const isVerified = (figure: Figure, option: string, sources: Sources): boolean =>
  isInMessage(figure, sources) || isInRecord(figure, sources) || isImplied(figure, option, sources.clocks)

/** The result for one value. A `reading` is shown with the reply, a `doubt` has to be confirmed first, and a `fault` refuses the value. */
export type CheckedValue =
  | { readonly value: string; readonly reading?: string; readonly doubt?: string; readonly wording?: Wording }
  | { readonly fault: string }
