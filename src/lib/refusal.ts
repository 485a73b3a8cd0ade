// An error that we explain to the asker. Anything else that is thrown is a bug, and is logged with a reference.

import { cut, oneLine } from './format/text.ts'

/** Pass this as a refusal's example to show the command line of the call that it asks about. */
export const ITS_LINE = ''

/** A call that a refusal only carries. `offersOf` in core/refusals.ts gives it its type back. */
interface CarriedCall {
  readonly command: string
  readonly form: string
  readonly raw: Readonly<Record<string, string>>
}

interface Choice {
  readonly label: string
  readonly call: CarriedCall
}

/** A problem or a question for the asker, with an example line that works and maybe some answers to press. */
export class Refusal extends Error {
  override readonly name = 'Refusal'
  readonly code: string
  readonly example: string
  /** Likely values for the option at fault, which are offered as buttons. */
  readonly likely: readonly string[]
  /** The option at fault, where there is one. */
  readonly option: string | undefined
  /** The calls that the message may have meant, if that's the question. */
  readonly choices: readonly Choice[] = []
  /** What was understood so far. The asker's answer is added to it. */
  readonly understood: { readonly call: CarriedCall; readonly question?: unknown } | undefined = undefined
  /** The address of the message that makes it ask. */
  readonly link: string | undefined = undefined
  /** The channel to go to, and the words of the message that its name replaces if the asker may learn it. */
  readonly home: { readonly place: string; readonly words: string } | undefined = undefined
  /** Somebody else has to answer it, so everybody there sees it. */
  readonly isForEverybody: boolean = false

  /**
   * @param code stable slug, for machines
   * @param message what is wrong, or a question: one or two sentences
   * @param example a line that works when it is typed as it stands
   * @param likely texts that the value at fault may have been meant to be
   */
  constructor(
    code: string,
    message: string,
    example = '/nines help',
    likely: readonly string[] = [],
    option?: string,
  ) {
    super(message)
    this.code = code
    this.example = example
    this.likely = likely
    this.option = option
  }

  /** The same refusal, with the option at fault and an example of the subcommand at hand. */
  at(option: string, example?: string): Refusal {
    return new Refusal(this.code, this.message, example ?? this.example, this.likely, this.option ?? option).offering(
      this.choices,
    )
  }

  /** The same refusal, with each likely value expanded from a part of the option's text to the whole of it. */
  suggesting(whole: (part: string) => string): Refusal {
    return new Refusal(this.code, this.message, this.example, this.likely.map(whole), this.option)
  }

  /** The same refusal with whole calls to choose from. */
  offering(choices: readonly Choice[], understood?: Refusal['understood']): Refusal {
    const { code, message, example, likely, option, link } = this
    return Object.assign(new Refusal(code, message, example, likely, option), { choices, understood, link })
  }

  /** The same refusal, whose `words` stand for this channel. */
  sendingTo(place: string, words = 'another channel'): Refusal {
    return Object.assign(this.offering(this.choices, this.understood), { home: { place, words } })
  }

  forEverybody(): Refusal {
    return Object.assign(this.offering(this.choices, this.understood), { isForEverybody: true })
  }

  /** The same refusal with a link to the message that it's about. */
  citing(link: string | undefined): Refusal {
    return Object.assign(this.offering(this.choices, this.understood), { link })
  }
}

/** Runs `read`, and returns undefined if it throws a Refusal. */
export function unlessRefused<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof Refusal) return undefined
    throw error
  }
}

/** Runs `read`. If it throws a Refusal, the one that `amend` makes of it is thrown instead. */
export function amendingRefusal<T>(read: () => T, amend: (refusal: Refusal) => Refusal): T {
  try {
    return read()
  } catch (error) {
    throw error instanceof Refusal ? amend(error) : error
  }
}

/** A person's own words inside a sentence of ours: one line, cut to a readable length. */
export function quoted(given: string, most = 60): string {
  const line = oneLine(given)
  return `“${line.length > most ? `${cut(line, most - 1)}…` : line}”`
}
