// One exchange with the language model, for an answer or a draft: its requests within the context's size, and the check of its text.

import { compact } from '../core/reply.ts'
import type { Citation } from '../core/services/documents.ts'
import type { Model } from '../core/services/model.ts'
import { versionOf } from '../features/documents/document.ts'
import { notSearchedText } from '../features/documents/readable.ts'
import { startOf } from '../features/record/size.ts'
import { Refusal } from '../lib/refusal.ts'
import { dateTimeText } from '../values/time.ts'
import { assumedFigures } from './check/assumptions.ts'
import { type CheckedText, checkText } from './check/check.ts'
import { areReadable } from './documents/citations.ts'
import type { Material } from './material/material.ts'
import { uncheckedText } from './model-words.ts'
import { type Result, ROUND, type Round } from './prompt.ts'
import { estimateLinesTokens } from './size.ts'
import type { Conversation } from './thread/text.ts'
import { AFTER_OUTSIDE_TEXT, markUnbacked, withTies, wordsToKeep } from './thread/ties.ts'

/**
 * `ms` covers all requests, and ends long before the platforms stop taking a reply. An answer has the operator's time. `characters` keeps
 * an answer or a short text within one message everywhere.
 */
const LIMITS = {
  answer: { ms: undefined, tokens: 2000, characters: 3000 },
  text: { ms: 120_000, tokens: 1500, characters: 2500 },
  document: { ms: 240_000, tokens: 6000, characters: 20_000 },
}
const REPLY_SHARE = 0.22
/** With fewer tokens than this left for the material, another request would make things worse. */
const LEAST_MATERIAL = 800
const MOST_FAULTS = 20

const GAPS: Readonly<Record<Conversation['others'], string>> = {
  all: '',
  off: '',
  part: 'It only saw a part of this thread.',
  slow: "I couldn't read all of this thread in time.",
  refused: "I couldn't read what you said to each other here.",
}

const NO_ORIGIN =
  "I couldn't read the outage's thread from here, so ask there if people said more than the review has."

export interface Written extends CheckedText {
  readonly round: Round
  /** What Nines has to add, such as a figure that it couldn't check. */
  readonly remarks: string
  readonly citations: readonly Citation[]
  /** The versions of the documents that it may rest on. */
  readonly versions: readonly string[]
  readonly hasSeries: boolean
}

export interface Dialogue {
  readonly material: Material
  readonly results: Result[]
  /** All that backs a figure or a link by now. */
  facts(): string
  /** The versions of the documents that the model has seen. */
  shownVersions(): string[]
  /** Whether the model gets all of this text, and has room to write it again. */
  canRewrite(text: string): boolean
  /** The tokens that further turns may take. */
  spare(): number
  /** Sends the next request, with our answer to the model's last reply. Undefined if the model fails, or nothing more fits. */
  ask(after?: { readonly round: Round; readonly message: string }): Promise<Round | undefined>
  /** Checks a reply's text, and gives the model one more try if that finds faults. `as` is what the text has turned out to be. */
  finish(round: Round, as?: keyof typeof LIMITS): Promise<Written>
  /** Whether the model has seen nothing but what members have typed. */
  isTrusted(): Promise<boolean>
  /** The model's words as their thread keeps them. */
  toKeep(words: string, written: Pick<Written, 'unchecked' | 'unbacked' | 'hasSeries' | 'versions'>): Promise<string>
}

/** A reply without its empty fields, which would only take room. */
const shortJson = (round: Round): string =>
  JSON.stringify(round, (_, value) =>
    value === '' || (Array.isArray(value) && value.length === 0) ? undefined : value,
  )

/** Splits the model's context: `outputTokens` for its reply, and the `room` that this and the system prompt leave for the rest. */
export function roomFor(kind: keyof typeof LIMITS, system: string, { contextTokens }: Pick<Model, 'contextTokens'>) {
  const outputTokens = Math.min(LIMITS[kind].tokens, Math.floor(contextTokens * REPLY_SHARE))
  return { outputTokens, room: contextTokens - outputTokens - estimateLinesTokens([system]) }
}

export function openDialogue(kind: keyof typeof LIMITS, system: string, material: Material, model: Model): Dialogue {
  const { reader, documents, thread, authors, view } = material
  const { ms, characters } = LIMITS[kind]
  const { outputTokens, room } = roomFor(kind, system, model)
  const fitted = material.within(room)
  const turns: string[] = []
  const results: Result[] = []
  const lookupFacts = (): string[] => compact(results.map((result) => result.facts))
  const facts = (): string => [fitted.facts, ...lookupFacts()].join('\n')
  const shownVersions = (): string[] => [...thread.versions, ...(documents?.shown(facts()) ?? []).map(versionOf)]

  /** Throws a Refusal if a document that the model has seen was removed or changed, since a request can take minutes. */
  async function checkDocuments(): Promise<void> {
    if (!(await areReadable(shownVersions(), reader.context)))
      throw new Refusal(
        'not-now',
        "A document was removed or changed while I was using it, so I've dropped that. Ask again.",
      )
  }

  const ask: Dialogue['ask'] = async (after) => {
    if (after) turns.push(shortJson(after.round), after.message)
    const spare = room - estimateLinesTokens(turns)
    if (spare < LEAST_MATERIAL) return undefined
    // The turns grow with each round, so the material is cut again once it no longer fits beside them.
    const { text } = estimateLinesTokens([fitted.text]) <= spare ? fitted : material.within(spare)
    await checkDocuments()
    const limits = { timeoutMs: ms, outputTokens }
    const round = await model.ask({
      system,
      turns: [text, ...turns],
      schema: ROUND,
      limits,
      sharesTimeAs: kind,
      authors,
    })
    await checkDocuments()
    return round
  }

  /** Checks a reply's text against all that the model was given, and adds its citations and Nines' remarks. */
  function check(round: Round, as: keyof typeof LIMITS): Written {
    const { zone } = reader.clock
    const dayOf = (at: number): string => dateTimeText(at, zone).slice(0, 10)
    const measured = compact([fitted.measured, ...results.map((result) => result.measured)])
    const text = documents?.withoutKeys(round.text) ?? round.text
    const evidence = {
      facts: [facts(), ...assumedFigures(text)].join('\n'),
      firstHand: [fitted.firstHand, ...lookupFacts()].join('\n'),
      measured: measured[0] && {
        values: measured.flatMap(({ values }) => values),
        texts: measured.flatMap(({ texts }) => texts),
      },
      documents: documents?.quoted(),
      typed: fitted.typed,
      today: dayOf(reader.now),
    }
    const calendar = { zone, day: dayOf(view?.incidents[0] ? startOf(view.incidents[0]) : reader.now) }
    const checked = checkText(text, evidence, calendar, LIMITS[as].characters, as === 'answer')
    const citations = documents?.cited(round.sources, round.text, facts()) ?? []
    const usedDocuments = [...(documents?.behind(text, facts()) ?? []), ...citations.map(({ document }) => document)]
    const remarks = [
      uncheckedText(checked),
      ...checked.warnings,
      thread.lacksOrigin && NO_ORIGIN,
      GAPS[thread.others] || (fitted.isThreadCut && GAPS.part),
      (citations.length > 0 || documents?.isSearched()) && notSearchedText(material.corpus, citations.length > 0),
    ]
    const versions = [...new Set([...thread.versions, ...usedDocuments.map(versionOf)])]
    return {
      ...checked,
      round,
      remarks: compact(remarks).join(' '),
      citations,
      versions,
      hasSeries: measured.length > 0,
    }
  }

  async function finish(round: Round, as = kind): Promise<Written> {
    const first = check(round, as)
    if (first.faults.length === 0) return first
    for (const fault of first.faults) model.explain(`one more try: ${fault}`)
    const instruction =
      'Give the whole reply again, without commands. An assumption of yours may stay if you word it with "if".'
    const retried = await ask({ round, message: [...first.faults.slice(0, MOST_FAULTS), instruction].join('\n') })
    const second = retried && check({ ...retried, advice: retried.advice || round.advice }, as)
    return second && second.blocks.length > 0 ? second : first
  }

  const isTrusted = async (): Promise<boolean> =>
    !results.some(({ isFromOutside }) => isFromOutside) && (await material.isFromMembers())

  return {
    material,
    results,
    facts,
    shownVersions,
    canRewrite: (text) =>
      fitted.text.includes(text) && text.length < characters && estimateLinesTokens([text]) < outputTokens,
    spare: () => room - estimateLinesTokens(turns) - LEAST_MATERIAL,
    ask,
    finish,
    isTrusted,
    async toKeep(words, written) {
      const { unchecked, unbacked, hasSeries } = written
      const kept = markUnbacked(wordsToKeep(words, { unbacked: unchecked, hasSeries }), unbacked)
      const marked = `${(await isTrusted()) ? '' : AFTER_OUTSIDE_TEXT}${kept}`
      return withTies(marked, thread.written, written.versions, reader)
    },
  }
}
