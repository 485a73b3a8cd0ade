// Follow-ups for any calculator: "and with 7 nodes?" changes one option of the call before it. All that it knows of a calculator comes
// from its declaration: which values an option reads, and the words for it.

import type { Call, Raw } from '../../../core/call.ts'
import { findSubcommand, type Subcommand } from '../../../core/command.ts'
import type { Context, ReaderContext } from '../../../core/context.ts'
import { type Candidate, questionCandidate } from '../../../core/grammar/candidate.ts'
import { takeSpots } from '../../../core/grammar/spotted-values.ts'
import type { Message } from '../../../core/message.ts'
import { compact } from '../../../core/reply.ts'
import type { Calculation } from '../../../core/thread.ts'
import { offer } from '../../../features/budgets/typed/offers.ts'
import { capitalized } from '../../../lib/format/text.ts'
import { narrow } from '../../../lib/lists.ts'
import { Refusal } from '../../../lib/refusal.ts'
import { terms, words } from '../../../lib/search/words.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { quantitiesIn } from '../../../values/quantity.ts'
import { exact } from '../../../values/scan/numbers.ts'
import { compile } from '../../../values/scan/patterns.ts'
import { scan } from '../../../values/scan/scan.ts'
import { wordsAround } from '../../sum-facts/parts.ts'
import { tryParseValue } from '../../sum-facts/remember.ts'
import type { Intent } from '../intent.ts'
import { speechOf } from '../models/speech.ts'
import { verdictCall } from '../sums/question.ts'
import { route } from './route.ts'

const LONGEST = 160
const MOST_VALUES = 4
/** From here on, a number without a name is taken for talk: "give me 5 minutes". */
const TALK = 0.5

/** Words that only say that something changes. */
const FILLER = new Set(
  words(`ok okay oh oops sorry wait hmm actually really rather instead now then just only say try make made set use go goes went get bump
  raise lower drop cut increase reduce change switch move grows scale assume suppose meant mean same again please about around roughly like
  forgot also maybe let's want need take takes took no yes yeah but up down happens and or so what how if with for at to of on in a an the it
  it's its that that's is was were are be had have has do does did we i our would can could there`),
)
const isFiller = (text: string): boolean => words(text).every((word) => FILLER.has(word))
/** After these a number isn't the new value of anything, unless they are the option's own words: "we lose 2 nodes". */
const QUALIFIER =
  /\b(?:not|\w+n['’]t|without|except|los[et]s?|losing|(?:up|down)(?! to| by| every)|dead|die[sd]?|fail(?:s|ed|ures?)?|crash\w*|gone|offline|survive|tolerate|half|twice|double|triple)\b|\dx\b/gi
const MORE =
  /\b(?:more(?! like)|another|extra|add\w*|plus|longer|(?:up|increase\w*|raise|grows?)\b.* by)\b|(?<!\w)\+/i
const LESS = /\b(?:less|fewer|remove|minus|shorter|off|(?:down|cut|reduce|lower|drops?)\b.* by)\b/i
/** A difference whose sign depends on the option. */
const BY = /\b(?:by|faster|slower|quicker|sooner|later|earlier|higher|bigger|smaller)\b/i
/** "5 instead of 3", "from 3 to 5" */
const OLD_VALUE = /\b(?:not|instead of|rather than|from(?= \S+(?: \S+)? to )) (\d[\d.,]*)(?<![.,])\S*/i

const firstValueOf = (text = ''): number => scan(text)[0]?.value ?? Number.NaN
/** "m" of "55m". Undefined for "1h30m". */
const unitOf = (text = ''): string | undefined => /^[\d.,]+(?:[kM]\b)?(\D*)$/.exec(text)?.[1]

export const RECALCULATE: Intent = {
  stage: 'follow-up',
  propose: recalculate,
}

/** What a message does to the calculator's call. */
interface Edit {
  /** Each way to give its values to options. */
  readonly changes: readonly Raw[]
  /** The words that remain without the values. */
  readonly otherWords: string
  /** It says which option each value is for. */
  readonly isNamed: boolean
  /** The words that belong neither to the calculator nor to a change. */
  readonly unknownWords: readonly string[]
  /** A word such as "lose" or "faster" says that its number isn't simply the new value. */
  readonly isQualified: boolean
  /** 1 for "two more", -1 for "two fewer", and 0 for a new value. */
  readonly sign: number
}

/** After `/calc quorum 5`, "and with 7 nodes?" repeats the call with that value. If it could be for several options, each gets a button. */
async function recalculate(message: Message, readerContext: ReaderContext): Promise<Candidate | undefined> {
  const { context } = readerContext
  const { calculation } = readerContext.thread
  const subcommand = calculation && findSubcommand(context.commands, calculation.call)
  if (!subcommand || message.text.length > LONGEST) return undefined
  const { call } = calculation
  const edit = parseEdit(message.text, subcommand, calculation, context)
  if (!edit || meansSomethingElse(edit, message.text, call, readerContext)) return undefined
  const example = subcommand.example ?? '/nines help'
  const changes = newValues(edit, call, subcommand)
  const unclear = "I can't tell what that changes. Give me the new value with its name."
  if (changes.length === 0) return { call, ask: new Refusal('not-understood', unclear, example) }
  const choices = (await Promise.all(changes.map((change) => choicesFor(call, change, subcommand, context)))).flat()
  const [only, other] = choices
  // Unknown words may change the meaning, so with too many of them even a single choice is only offered.
  const mostUnknownWords = edit.isNamed ? 2 : 0
  if (only && !other && edit.unknownWords.length <= mostUnknownWords)
    return { call: only.call, unread: [], carried: only.carried }
  return { ...questionCandidate(offer(choices, example)), next: { calculation: { call } } }
}

const withoutMoreOrLess = (text: string): string => text.replace(MORE, '').replace(LESS, '')

/** Works out which options a message changes, and what else it says. Undefined if it gives no option a value. */
function parseEdit(
  message: string,
  subcommand: Subcommand,
  calculation: Calculation,
  context: Context,
): Edit | undefined {
  const { call } = calculation
  const [denial = '', old] = OLD_VALUE.exec(message) ?? []
  // Without a comma before the "w", "r=1 w=5" would have a week in it.
  const text = message.replace(denial, ' ').replace(/ (?=[a-z]+ ?=)/gi, ', ')
  const placing = { options: subcommand.options, raw: call.raw, awaited: calculation.option ?? '', old, context }
  const { changes, otherWords, isNamed } = changesIn(text, placing)
  if (changes.length === 0) return undefined
  // "What is a UUID?" names a value too.
  if (/^\W*(?:what(?:['’]?s| is| are| does)|why|explain)\b\D*$/i.test(message)) return undefined

  const kinds = changes.flatMap(Object.keys).flatMap((name) => subcommand.options[name]?.kind ?? [])
  const namesOption = (word: string): boolean => kinds.some((kind) => namesKind(kind, word))
  const known = vocabularyOf(subcommand, call, context)
  const isOfChange = (word: string): boolean => FILLER.has(word) || [MORE, LESS, BY].some((each) => each.test(word))
  const unknownWords = words(otherWords).filter(
    (word) => !namesOption(word) && !isOfChange(word) && terms(word).some((each) => !known.includes(each)),
  )
  const isQualified =
    BY.test(withoutMoreOrLess(text)) || (text.match(QUALIFIER) ?? []).some((word) => !namesOption(word))
  const sign = Number(MORE.test(otherWords)) - Number(LESS.test(otherWords))
  return { changes, otherWords, isNamed, unknownWords, isQualified, sign }
}

/** The terms in a calculator's description, in those of its options, and in its example sentences. */
function vocabularyOf({ about, options }: Subcommand, call: Call, { commands }: Context): readonly string[] {
  const examples = commands.find(({ name }) => name === call.command)?.asked[call.form] ?? []
  const ofOptions = Object.values(options).map((option) => option.about)
  return terms([about, ...ofOptions, ...examples].join(' '))
}

/** Whether the message is more likely about the thread's outage, small talk, or a question for another calculator. */
function meansSomethingElse(
  edit: Edit,
  message: string,
  call: Call,
  { thread, clock, context }: ReaderContext,
): boolean {
  const { otherWords, isNamed, unknownWords, isQualified, sign } = edit
  const hasOtherWords = unknownWords.length > 0 || isQualified
  // "Another 10 minutes" more likely goes on with the outage that the thread began with.
  if (!isNamed && thread.question && (sign !== 0 || hasOtherWords)) return true
  if (!isNamed && !isFiller(withoutMoreOrLess(otherWords)) && speechOf(message).talk > TALK) return true
  if (!hasOtherWords) return false
  // A message that names its option gets more benefit of the doubt.
  const most = isNamed ? { unknownWords: 3, otherValues: 1 } : { unknownWords: 1, otherValues: 0 }
  const otherCall =
    verdictCall(message, clock) ?? route(message, context.commands).find(({ probability }) => probability > 0.5)?.call
  if (unknownWords.length > most.unknownWords) return true
  // It's only another question if a different subcommand finds enough values of its own in the message.
  if (!otherCall || otherCall.form === call.form || otherCall.command === 'concept') return false
  return Object.keys(otherCall.raw).length > most.otherValues
}

/** Each change with its new values, a difference being added to the old one. Empty if they can't be worked out. */
function newValues({ changes, isQualified, sign }: Edit, call: Call, subcommand: Subcommand): readonly Raw[] {
  if (isQualified) return []
  if (sign === 0) return changes
  return changes.flatMap<Raw>((change) => shiftArguments(call.raw, change, sign, subcommand) ?? [])
}

/** Whether the text has a word for this kind of value, such as "nodes" for a node count. Words such as "for" and "with" name nothing. */
function namesKind({ words: pattern }: ValueKind<unknown>, text: string): boolean {
  const spotted = pattern ? text.match(compile(`(?<!\\p{L})(?:${pattern})(?!\\p{L})`, 'giu')) : null
  return spotted?.some((each) => !/^(?:for|with|on|at|of|to|the|from|over|again)$/i.test(each)) ?? false
}

/** What it takes to decide which option a value is for. */
interface Placing {
  readonly options: Subcommand['options']
  /** The values of the call before. */
  readonly raw: Raw
  /** The option that the last reply asked for, or ''. */
  readonly awaited: string
  /** The value that the message replaces: the 3 of "5 instead of 3". */
  readonly old: string | undefined
  readonly context: Context
}

const kindOf = (name: string, { options }: Placing): ValueKind<unknown> => options[name]?.kind as ValueKind<unknown>

/** Whether the option of that name can parse the value. */
const accepts = (name: string, value: string, placing: Placing): boolean =>
  tryParseValue(kindOf(name, placing), value, placing.context) !== undefined

/** A bare number takes the unit of the option's old value: after "55m", "30" is "30m". A target such as 99.9 never does. */
function withOldUnit(name: string, value: string, placing: Placing): string {
  if (accepts(name, value, placing) || /^9\d[.,]\d/.test(value)) return value
  return value + (unitOf(placing.raw[name]) ?? '')
}

/** The tests for whether the words around a value point at an option: by its old value, its name, or a word for its kind. */
function signsIn(clause: string, placing: Placing) {
  const { raw, old } = placing
  const hadOldValue = (name: string): boolean => old !== undefined && /^[\d.,]+/.exec(raw[name] ?? '')?.[0] === old
  const hasName = (name: string): boolean => name in raw && words(clause).includes(name)
  const hasWord = (name: string): boolean => namesKind(kindOf(name, placing), clause)
  function hasKindName(name: string): boolean {
    const kindName = kindOf(name, placing).name.replace(/^\w+ (?:of|to) /, '')
    return terms(kindName).some((term) => terms(clause).includes(term) && !FILLER.has(term))
  }
  const isMeant = (name: string): boolean => [hadOldValue, hasName, hasWord, hasKindName].some((sign) => sign(name))
  return { hadOldValue, hasName, hasWord, hasKindName, isMeant }
}

/** Takes the values that their words give to an option, as on a typed line. What a line would only take by its order stays open. */
function takeLabelled(text: string, options: Subcommand['options']) {
  const { raw: spotted, guessed } = takeSpots(options, text, 'line')
  const values = quantitiesIn(text).map((quantity) => quantity.text)
  const labelled = Object.entries(options).filter(([name, { kind }]) => {
    const value = spotted[name]
    if (value === undefined || guessed.includes(name)) return false
    return !values.includes(value) || (values.length > 1 && namesKind(kind, text))
  })
  const { raw, quantities: open, left } = takeSpots(Object.fromEntries(labelled), text, 'line')
  return {
    raw,
    open,
    otherWords: open.reduce((remaining, quantity) => remaining.replace(quantity.text, ' '), left),
    isUsable: labelled.length + open.length > 0 && open.length <= MOST_VALUES,
    hasSeveralValues: values.length > 1,
    wouldTake: (name: string, value: string): boolean => spotted[name] === value && !guessed.includes(name),
  }
}

/** The options that a value without a label is likeliest to be for. */
function optionsFor(
  value: string,
  signs: ReturnType<typeof signsIn>,
  labelled: ReturnType<typeof takeLabelled>,
  placing: Placing,
): readonly string[] {
  const { options, raw, awaited } = placing
  const isAsked = (name: string): boolean => name === awaited && !raw[name]
  const isBareNumber = /^-?[\d.]+$/.test(value)
  function fits(name: string): boolean {
    if (name in labelled.raw || kindOf(name, placing).rest) return false
    if (accepts(name, withOldUnit(name, value, placing), placing)) return true
    // A number that is out of range or has no unit still goes to the option that was named or asked for, which says what's wrong.
    return isBareNumber && (signs.isMeant(name) || isAsked(name))
  }
  const fitting = Object.keys(options).filter(fits)
  const magnitudesApart = (name: string): number =>
    Math.abs(Math.log10(firstValueOf(withOldUnit(name, value, placing)) / firstValueOf(raw[name])))
  // "20k rps" is hardly the new figure for 400 rps, if another option has 9,000.
  const isFarOff = (name: string): boolean =>
    magnitudesApart(name) > 1 && fitting.some((other) => magnitudesApart(other) < 0.5)
  // The surest sign of the option that is meant comes first.
  return narrow(fitting, [
    signs.hadOldValue,
    signs.hasName,
    (name) => signs.isMeant(name) && labelled.wouldTake(name, value),
    signs.hasWord,
    signs.hasKindName,
    (name) => isAsked(name) || !isFarOff(name),
    (name) => isAsked(name) || (name === awaited && isFiller(labelled.otherWords)),
    (name) => name in raw,
    (name) => accepts(name, value, placing),
  ])
}

/** The value of the option that was asked for, if the text completes it. The answer to a question back may be a unit, or a whole list. */
function completedValue(text: string, placing: Placing): string | undefined {
  const { raw, awaited } = placing
  const partial = raw[awaited] ?? ''
  if (!awaited || accepts(awaited, partial, placing)) return undefined
  const whole = partial ? `${partial} ${text.trim()}` : text.trim()
  return accepts(awaited, whole, placing) ? whole : undefined
}

/** Each way to give every value of the text to an option: "and with 7 nodes?" gives `{ nodes: '7' }`. */
function changesIn(text: string, placing: Placing): Pick<Edit, 'changes' | 'otherWords' | 'isNamed'> {
  const completed = completedValue(text, placing)
  if (completed !== undefined) return { changes: [{ [placing.awaited]: completed }], otherWords: '', isNamed: true }

  const labelled = takeLabelled(text, placing.options)
  const { otherWords } = labelled
  let changes: Raw[] = labelled.isUsable ? [labelled.raw] : []
  let isNamed = true
  for (const quantity of labelled.open) {
    const value = quantity.text
    const clause = labelled.hasSeveralValues ? wordsAround(text, quantity, /,|\band\b/) : otherWords
    const signs = signsIn(clause, placing)
    const names = optionsFor(value, signs, labelled, placing)
    // Nobody makes small talk in requests a second.
    isNamed &&= names.some(signs.isMeant) || /\/|ps\b|[kmgt]i?b\b/i.test(value)
    changes = changes.flatMap((change) => {
      const free = names.filter((name) => !(name in change))
      return free.map((name) => ({ ...change, [name]: withOldUnit(name, value, placing) }))
    })
  }
  return { changes, otherWords, isNamed }
}

const UNITS: Readonly<Record<string, (value: number) => string>> = {
  number: String,
  length: (seconds) => (seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`),
  rate: (perSecond) => `${perSecond}/s`,
}

/**
 * Adds a difference to an option's old value, if their units match: "two more nodes" after 5 gives 7. An unset option takes a length
 * as it is.
 */
function shiftArguments(raw: Raw, change: Raw, sign: number, { options }: Subcommand): Raw | undefined {
  const [first, other] = Object.entries(change)
  const [name = '', text = ''] = first ?? []
  const old = raw[name] ?? options[name]?.fallback
  const [base, secondValue] = scan(old ?? '')
  const [step] = scan(text)
  if (other || secondValue || !step) return undefined
  if (old === undefined) return sign > 0 && step.kind === 'length' ? change : undefined
  const print = base?.kind === step.kind && step.text === text ? UNITS[step.kind] : undefined
  return base && print ? { [name]: print(exact(base.value + sign * step.value)) } : undefined
}

/**
 * The changed call as a button. If the new option clashes with an old one, as attempts do with retries, there's a button for each old
 * option whose removal makes the call work.
 */
async function choicesFor(call: Call, change: Raw, subcommand: Subcommand, context: Context) {
  const kept = Object.keys(call.raw).filter((name) => !(name in change))
  const nameOf = (name: string): string => subcommand.options[name]?.kind.name ?? name
  const choiceWithout = (dropped?: string) => {
    const names = kept.filter((name) => name !== dropped)
    const label = Object.entries(change).map(([name, value]) => `${nameOf(name)}: ${value}`)
    // How the answer is put isn't a value.
    const values = names.filter((name) => name !== 'show')
    const keptValues = Object.fromEntries(names.map((name) => [name, call.raw[name] ?? '']))
    return {
      label: capitalized(compact([...label, dropped && `find the ${nameOf(dropped)}`]).join(', ')),
      call: { ...call, raw: { ...keptValues, ...change } },
      carried: values.length > 2 ? ['all other values'] : values.map((name) => `the ${nameOf(name)}`),
    }
  }
  const refusalCodeWithout = (dropped?: string): Promise<string | undefined> =>
    subcommand.call(choiceWithout(dropped).call.raw, context).then(
      () => undefined,
      (error: Refusal) => error.code,
    )
  if (!['too-many', 'mixed'].includes((await refusalCodeWithout()) ?? '')) return [choiceWithout()]
  const codes = await Promise.all(kept.map(refusalCodeWithout))
  const clashing = kept.filter((_, at) => codes[at] === undefined)
  return clashing.length > 0 ? clashing.map(choiceWithout) : [choiceWithout()]
}
