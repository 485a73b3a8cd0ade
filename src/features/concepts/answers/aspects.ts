// What a search query may want to know about a term (an example, the downside, how to prevent it), and which sections say that.

import type { Section } from './passages.ts'

export interface Aspect {
  /**
   * The phrases that ask for it, with commas between. `^` and `$` are the query's start and end, and `*` is any words.
   * "We" also stands for "I", "you" and "to", and the last word may be a plural.
   */
  readonly cues: string
  /** The sections that answer it, best first. */
  readonly sections: readonly Section[]
  /** The same for a failure, if they differ. */
  readonly ofFailure?: readonly Section[]
  /** The query's other words describe the asker's own system, so no passage has to speak of them. */
  readonly isApplied?: true
  /** Many queries start like this, so it says little. */
  readonly isBroad?: true
}

const TABLE = {
  source: {
    cues: `^source, a source, the source$, your source, any source, sources, citation, cite, references, says who, who says,
      who invented, who coined, further reading, read more, learn more, read up, ^link, a link, ^paper, ^docs, where * that * from`,
    sections: ['sources'],
  },
  difference: {
    cues: `vs, versus, alternative, diff, differ, difference, different from, different to, different than, different$, compare,
      compared, comparison, same thing, same as, relate to, which is which`,
    sections: ['difference', 'confusedWith'],
  },
  simpler: {
    cues: `simpler$, simpler please, simply, simplify, plain english, plain words, simple terms, simple words, simpler terms,
      simpler words, layman, other words, eli5, like i * five, like i * 5, like im five, like im 5, dumb * down, don get it, dont get it, don understand$,
      don follow, confused$, lost me, i lost$, too technical, too complicated, jargon, tldr, tl dr, shorter$, rephrase, ^huh`,
    sections: ['plainWords', 'definition', 'why', 'examples', 'how'],
  },
  example: {
    cues: `example, for instance, such as$, like what, real life, real world, ^another$, ^another one$, who uses, where * used$,
      which systems, which databases, what databases, which tools`,
    sections: ['examples', 'number'],
  },
  more: {
    cues: 'tell * more, say more, explain more, ^more$, ^more please, ^go on, ^continue, detail, elaborate, deeper, what else, anything else',
    sections: [
      'how',
      'covers',
      'start',
      'choose',
      'trap',
      'tradeoffs',
      'examples',
      'looksLike',
      'check',
      'prevent',
      'written',
    ],
  },
  'would-help': {
    isApplied: true,
    cues: `would * help, will * help, have helped, have saved, have caught, have mattered, have been better, would * difference,
      ^would * prevented, ^would * stopped, ^would * avoided, ^would * fixed, ^would * protected, ^could * it have prevented`,
    sections: ['applies', 'definition'],
  },
  'is-this': {
    isApplied: true,
    cues: `^is this, ^is that, ^was this, ^was that, is this a, is this an, ^is it a, ^was it a, could * be a, this count as, that count as, are we seeing,
      are we looking at, did we hit, did we just, sound like, sounds like`,
    sections: ['definition'],
    ofFailure: ['applies', 'looksLike', 'definition'],
  },
  'when-not': {
    cues: 'when not, when * we not, when * we avoid, when shouldn, when wouldn, overkill, bad idea, bad fit',
    sections: ['avoidWhen', 'tradeoffs'],
  },
  downside: {
    cues: `downside, drawback, disadvantage, tradeoff, trade off, pros and cons, cons, the catch, the cost, cost$, limitation,
      weakness, why * avoid, why not`,
    sections: ['tradeoffs', 'trap', 'avoidWhen'],
  },
  trap: {
    cues: `gotcha, pitfall, trap, caveat, mistakes, common mistake, misconception, go wrong, get wrong, make * worse, backfire, wrong with,
      problem with, watch out, risk, risky, danger, dangerous, why * bad, why * hard, why * harmful, why * a problem`,
    sections: ['trap', 'tradeoffs'],
    ofFailure: ['why', 'trap'],
  },
  prevent: {
    cues: `how * can * prevent, how * prevented, how * can * avoid, how * avoided,
      we prevent, we avoid, ^prevent, ^avoid, prevention, ^protect against, way to protect,
      we stop, we keep * from, happen again, happening again, we reduce, we cut, we minimize, we minimise, bring * down, cut down,
      we limit, we lower, we shorten, we protect, get rid of`,
    sections: ['prevent', 'doNow', 'how', 'trap'],
  },
  fix: {
    cues: 'we fix, how * fixed, the fix, a fix, ^fix, we solve, solution, cure, remedy, mitigate, mitigation, we handle, deal with, we resolve, do about',
    sections: ['cure', 'prevent', 'doNow', 'trap', 'how'],
  },
  'do-now': {
    cues: 'what do we do, what should we do, what can we do, what we do$, what now, now what, we recover, we get out of',
    sections: ['doNow', 'prevent', 'how'],
  },
  check: {
    cues: `we check, we detect, we diagnose, we debug, we troubleshoot, we spot, we confirm, we notice, we look, we monitor,
      how * we tell, how * we know, how * we find`,
    sections: ['check', 'looksLike'],
  },
  signs: {
    cues: 'symptom, signs, look like, show up$',
    sections: ['examples', 'looksLike'],
    ofFailure: ['looksLike', 'check'],
  },
  formula: {
    cues: 'formula, calculate, calculated, computed, work out, measure, measured, the math',
    sections: ['how', 'number'],
  },
  cause: {
    cues: 'what * cause, what * causing, what triggers, causes of, why * happen, how * happen, when * happen, going on, any idea',
    sections: ['how', 'trap', 'definition'],
    ofFailure: ['how', 'trap', 'definition', 'check'],
  },
  when: {
    cues: `^when * we choose, ^when * we pick, ^when we choose, ^when we pick,
      ^when$, ^when should, ^when do, ^when does, ^when is, ^when are, ^when would, ^when can, ^when to,
      at what point, use case, worth, ^do we * need, ^is * useful, ^should we use, ^should we add,
      which * better, which * we use, which * we need`,
    sections: ['choose', 'applies'],
  },
  'how-many': { cues: 'how many', sections: [] },
  'how-long': { cues: 'how long, how short, how fast, how soon', sections: [] },
  'how-often': { cues: 'how often, how frequent, how frequently', sections: [] },
  'how-much': { cues: 'how much, how big, how large, how small, how high, how low, we size', sections: [] },
  choice: {
    cues: 'we pick, we choose, we set a, we set an, we set the, we decide, what * a good, sane, ideal, reasonable, sensible, typical, recommended, acceptable',
    sections: [],
  },
  purpose: {
    isBroad: true,
    cues: `why * need, why * use, why * care, why * bother, so what$, the point, purpose, benefit, advantage, good for$, used for$,
      it for$, matter, important, why * needed, why * useful, why * better, ^what does * protect, ^what do * protect against,
      ^what does * prevent, what problem * solve`,
    sections: ['why', 'applies', 'how'],
    ofFailure: ['why', 'trap'],
  },
  who: { cues: '^who', sections: [] },
  'what-if': { isBroad: true, cues: 'what happens, what if', sections: [] },
  why: { isBroad: true, cues: 'why, how come', sections: ['why', 'trap', 'how'], ofFailure: ['how', 'why', 'trap'] },
  how: {
    isBroad: true,
    cues: 'how do, how does, how can, how should, how would, how is, how are, how to, how$, how so, way to, implement, under the hood',
    sections: ['how', 'covers'],
  },
  definition: {
    isBroad: true,
    cues: '^what * is, ^what * are,  ^wtf, what does * do$, what does * tell, counts as, stand for, stands for, short for, mean, meant, define, explain, what * is$, what * are$',
    sections: ['definition', 'difference', 'plainWords'],
  },
} as const satisfies Record<string, Aspect>

export type AspectName = keyof typeof TABLE
/** The first that fits a query counts. */
export const ASPECTS: Readonly<Record<AspectName, Aspect>> = TABLE

/** A written answer to one of a group also speaks to the others. */
const AKIN: readonly (readonly (AspectName | undefined)[])[] = [
  ['purpose', 'when'],
  ['purpose', 'why'],
  ['cause', 'why', 'trap'],
  ['downside', 'trap', 'when-not'],
  ['prevent', 'fix', 'do-now'],
  ['choice', 'how-many'],
  ['choice', 'how-long'],
  ['choice', 'how-often'],
  ['choice', 'how-much'],
  ['how', 'choice', 'formula', 'prevent', 'fix'],
]

/** The aspects whose answers also speak to this one: `fix` gives `prevent`, `do-now` and more. */
export const aspectsAkinTo = (aspect: AspectName | undefined): ReadonlySet<AspectName | undefined> =>
  new Set(AKIN.filter((group) => group.includes(aspect)).flat())

/** Compiles a cue, with its `^`, `$`, `*` and "we", into a pattern for a line that has a space at both ends. */
const patternOf = (cue: string): RegExp =>
  new RegExp(
    ` ${cue}s? `
      .replace(' ^', '^ ')
      .replace('$s? ', 's? $')
      .replace(/\bwe\b/g, '(?:we|i|you|to)')
      .replaceAll(' * ', ' (?:\\S+ ){0,8}'),
  )

/** The longest fixed word of a cue, under which it's indexed: "prevent" for "how * can * prevent". A line without it can't match. */
const longestWord = (cue: string): string =>
  (cue.replace(/\bwe\b/g, '').match(/\w+/g) ?? []).reduce(
    (longest, word) => (word.length > longest.length ? word : longest),
    '',
  )

const CUES = Object.entries(ASPECTS)
  .flatMap(([aspect, { cues }]) => cues.split(/,\s+/).map((cue) => ({ aspect: aspect as AspectName, cue })))
  .map((row, place) => ({ ...row, place, pattern: patternOf(row.cue) }))
const CUES_BY_WORD = Map.groupBy(CUES, ({ cue }) => longestWord(cue))

/** Finds the aspect that a line of lower-case words asks for, and the cues that say so: "any downside" gives `downside`. */
export function cueIn(line: string): { readonly aspect: AspectName | undefined; readonly cue: string } {
  const forms = new Set(line.split(' ').flatMap((word) => (word.endsWith('s') ? [word, word.slice(0, -1)] : word)))
  const matches = [...forms]
    .flatMap((word) => CUES_BY_WORD.get(word) ?? [])
    .filter(({ pattern }) => pattern.test(` ${line} `))
    .sort((a, b) => a.place - b.place)
  const aspect = matches[0]?.aspect
  return { aspect, cue: matches.flatMap((match) => (match.aspect === aspect ? match.cue : [])).join(' ') }
}
