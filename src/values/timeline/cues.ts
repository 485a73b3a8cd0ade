// What the words of one line of a timeline speak for, clause by clause. `roles.ts` weighs that against the order of the lines.

import * as words from '../outage/timeline-words.ts'

/** How strongly a line says that the impact starts. */
export const START = { none: 0, change: 1, fault: 2, symptom: 3, stated: 4 } as const
/** How strongly it says that the impact ends: a fix is in, it's getting better, the incident is closed, a part is well, users seem to be, users are. */
export const END = { none: 0, fix: 1, better: 2, closed: 3, part: 4, works: 5, service: 6, stated: 7 } as const

export interface Cues {
  readonly start: number
  readonly end: number
  /** It says that something begins: "users start seeing errors". */
  readonly onset: boolean
  readonly noticed: boolean
  readonly responded: boolean
  readonly causeFound: boolean
  /** It says that the trouble goes on, if only for some. */
  readonly still: boolean
  readonly relapse: boolean
  /** It says in so many words that the trouble is back: "down again". */
  readonly comesBack: boolean
  /** It says that the incident is closed, whatever else it says. */
  readonly closes: boolean
  /** The words of its clauses that tell of trouble, and of those that say nothing known. "Images load" answers "images break". */
  readonly broken: readonly string[]
  readonly neutral: readonly string[]
  /** The words of all its clauses. */
  readonly stems: readonly string[]
  /** None of its words are known, so it could be anything. */
  readonly isUnknown: boolean
}

/** A word that joins clauses stays with the one that it opens. */
const JOINT =
  /[,;.:!](?: |$)|(?<=\?) | [–—-]+ |[()[\]"“”]| and (?!\d)| (?=(?:but|though|although|however|so|then|after|because|which|while|due to|caused by) )/i
const EMPHASIS = /\*\*|`+|(?<![\p{L}\d])[*_]+(?=\S)|(?<=\S)[*_]+(?![\p{L}\d])/gu
const REASON = /^(?:after|because|due to|caused by) /i
const CONTRAST = /^(?:but|though|although|however|while)\b/i

/** A review keeps no more of a line, and some patterns take long on one endless word. */
const LONGEST_READ = 1000

interface Clause {
  readonly text: string
  readonly start: number
  readonly end: number
  readonly still: boolean
}

/** How strongly a clause says that the impact ends. */
function endStrength(clause: string, hasTrouble: boolean): number {
  if (words.STATED_END.test(clause) && !words.PARTLY.test(clause)) return END.stated
  if (onlySoundsLikeEnd(clause)) return END.none
  // An alert that clears only shows that one part is well.
  if (words.ALERT_ENDS.test(clause)) return END.part
  if (words.CLOSED.test(clause) && !/recover|restor|normal/i.test(clause))
    return words.PARTLY.test(clause) ? END.better : END.closed
  if (isGoodNews(clause, hasTrouble)) return goodNewsStrength(clause)
  if (words.IMPROVES.test(clause)) return END.better
  // A fix that is still under way, or "the rollback failed", ends nothing.
  const isFixed = words.REMEDY.test(clause) && !words.UNDER_WAY.test(clause) && !/\bfail(?:s|ed)$/i.test(clause)
  return isFixed ? END.fix : END.none
}

/** It acknowledges an alert, asks, says "not yet", is about something else, or says that the trouble is back. */
const onlySoundsLikeEnd = (clause: string): boolean =>
  (words.ACKNOWLEDGES.test(clause) && !words.RECOVERED.test(clause) && !words.AGAIN.test(clause)) ||
  clause.endsWith('?') ||
  words.NOT_YET.test(clause) ||
  words.ELSEWHERE.test(clause) ||
  (words.RETURNS.test(clause) && !/normal|baseline|zero/i.test(clause))

function isGoodNews(clause: string, hasTrouble: boolean): boolean {
  if (words.NONE_WELL.test(clause) || words.TROUBLE_IS_UP.test(clause)) return false
  return words.RECOVERED.test(clause) || (!hasTrouble && words.WORKS.test(clause) && !words.MESSENGER.test(clause))
}

function goodNewsStrength(clause: string): number {
  if (words.PARTLY.test(clause)) return END.better
  if (words.COMPONENT.test(clause) && !words.SERVICE.test(clause)) return END.part
  return words.RECOVERED.test(clause) || words.AGAIN.test(clause) ? END.service : END.works
}

/** How strongly one clause says that the impact starts, ends or goes on. */
function readClause(text: string): Clause {
  const affirmed = text.replace(words.DENIED, ' ').trim()
  const { CHANGE, FAULT, SYMPTOM, STATED_START } = words
  // The patterns are in the order of `START`, so the last one that matches gives the level.
  const level = [CHANGE, FAULT, SYMPTOM, STATED_START].findLastIndex((cue) => cue.test(affirmed)) + 1
  // "No requests succeed" has the words of good news, but is a symptom.
  const isNoneWell =
    words.NONE_WELL.test(text) && (words.RECOVERED.test(text) || words.WORKS.test(text)) && !words.NOTICED.test(text)
  const leastStart = isNoneWell ? START.symptom : START.none
  // Trouble in staging or on a canary is at most a fault, because it doesn't show that users were hit.
  const start = words.ELSEWHERE.test(affirmed) ? Math.min(level, START.fault) : Math.max(level, leastStart)
  const isStill = start >= START.fault && words.STILL.test(affirmed)
  const end = isStill && !words.IMPROVES.test(text) ? END.none : endStrength(text, start >= START.fault)
  const isOnlyPartlyWell = end === END.better && words.PARTLY.test(text)
  const still = (isStill && end === END.none) || words.NO_EFFECT.test(text) || isOnlyPartlyWell
  return { text, start: end > END.fix ? START.none : start, end, still }
}

/** The first letters of a clause's telling words: "Images are breaking" gives "imag" and "break". */
const stemsOf = ({ text }: Clause): string[] =>
  (text.toLowerCase().match(/\p{L}[\p{L}-]+/gu) ?? [])
    .filter((word) => !words.FILLER.test(word))
    .map((word) => word.replace(/(?:e?s|e|ing|ed)$/, '').slice(0, 6))

const isNeutral = ({ text, start, end, still }: Clause): boolean =>
  start + end === 0 &&
  !still &&
  text.includes(' ') &&
  ![words.NOT_YET, words.UNDER_WAY, words.PARTLY, words.REMEDY].some((cue) => cue.test(text))

const DETECTION_FIELDS = ['detected', 'detected at', 'first detected', 'time detected', 'detection', 'detection time']

/** Many templates have a field such as "First detected", and none for the start. */
export const isDetectionField = (text: string): boolean =>
  DETECTION_FIELDS.includes(
    text
      .toLowerCase()
      .replace(/\P{L}+/gu, ' ')
      .trim(),
  )

/** Reads what a line's words speak for. "Rolled back, but errors continue" has a fix, and says that the trouble goes on. */
export function cuesOf(line: string): Cues {
  const text = line.slice(0, LONGEST_READ).replaceAll('’', "'").replace(EMPHASIS, '')
  const clauses = text
    .split(JOINT)
    .map((clause) => clause.trim())
    .filter(Boolean)
    .map(readClause)
  const strongest = Math.max(END.none, ...clauses.map(({ end }) => end))
  const lastGoodNews = strongest > END.fix ? clauses.findLastIndex(({ end }) => end > END.fix) : -1
  // In "errors stop after the bad node is drained", only what follows the good news can take it back.
  const rest = clauses.slice(lastGoodNews + 1).filter((clause) => lastGoodNews < 0 || !REASON.test(clause.text))
  const isTakenBack = lastGoodNews >= 0 && rest.some((each) => each.start >= START.fault && CONTRAST.test(each.text))
  // "Login is broken but browsing works" tells of the trouble.
  const isAside =
    strongest === END.works &&
    CONTRAST.test(clauses[lastGoodNews]?.text ?? '') &&
    clauses.some((each) => each.start >= START.fault)
  const saysItGoesOn = (strongest < END.works ? clauses : rest).some((clause) => clause.still)
  const still = strongest < END.stated && (isTakenBack || isAside || saysItGoesOn)
  // If the trouble goes on, good news only counts as an improvement, and a fix doesn't count at all.
  const endDespiteTrouble = strongest > END.fix ? END.better : END.none
  const end = still ? endDespiteTrouble : strongest
  const start = Math.max(START.none, ...rest.map((each) => each.start))
  const affirmed = text.replace(words.DENIED, ' ').replace(/status ?page/gi, ' ')
  const isOver = end > END.better && start < START.symptom
  const has = (cue: RegExp): boolean =>
    cue.test(affirmed) || clauses.some((each) => affirmed.includes(each.text) && cue.test(each.text))
  const noticed = has(words.NOTICED)
  const responded = has(words.RESPONDED)
  const causeFound = has(words.CAUSE_FOUND)
  const comesBack = ({ text: clause, start: level }: Clause): boolean =>
    words.RETURNS.test(clause) || (words.AGAIN.test(clause) && (level >= START.fault || words.NOTICED.test(clause)))
  return {
    start,
    end,
    onset: words.ONSET.test(affirmed),
    noticed: !isOver && noticed,
    responded: !isOver && responded,
    causeFound,
    still,
    relapse: end <= END.better && !words.AFTERMATH.test(affirmed) && (start === START.stated || rest.some(comesBack)),
    comesBack: rest.some(comesBack),
    closes: clauses.some((each) => each.end === END.closed),
    broken: clauses.filter((each) => each.start >= START.fault).flatMap(stemsOf),
    neutral: clauses.filter(isNeutral).flatMap(stemsOf),
    stems: clauses.flatMap(stemsOf),
    isUnknown:
      start + end === 0 &&
      !(still || noticed || responded || causeFound || has(words.REMEDY) || has(words.AFTERMATH)),
  }
}
