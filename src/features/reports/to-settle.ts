// Lists what a team has to answer before a report's results are certain. It's for the team, so it stays out of the report's file.

import { type Block, list, spans, text } from '../../core/reply.ts'
import { capitalized } from '../../lib/format/text.ts'
import type { Incident } from '../../store/record.ts'
import { figuresText, incidentName, questionOn } from '../record/describe.ts'
import type { Reader } from '../record/reader.ts'
import type { Budget } from '../slos/budget.ts'
import { uncountedIn } from '../slos/budget-text.ts'
import type { Report } from './gather.ts'
import { resultOf } from './result.ts'

const MOST_QUESTIONS = 5

function questionsOn(budget: Budget, reader: Reader): string[] {
  const { incidents, lapsed, badNews } = budget
  const about = (incident: Incident, words: string): string =>
    `${capitalized(incidentName(incident, reader))} (${figuresText(incident, reader.clock)}): ${words}`
  const leftOut = [...uncountedIn(budget), ...lapsed.filter(({ counts }) => counts === 'yes')]
  const onNews = badNews.flatMap((news) =>
    incidents
      .filter(({ id }) => id === news.incident)
      .map((each) => about(each, `Was it ${figuresText(news, reader.clock)}?`)),
  )
  return [...leftOut.map((each) => about(each, questionOn(each, reader.now) ?? 'Does it count?')), ...onNews]
}

/** Each SLO whose result isn't certain gets one question before any gets a second. */
export function settleBlocks({ standings }: Report, reader: Reader): Block[] {
  const bySlo = standings.map(({ budget, badMonths }) =>
    [budget, ...badMonths].filter((each) => resultOf(each) === 'open').flatMap((each) => questionsOn(each, reader)),
  )
  const rounds = Array.from({ length: MOST_QUESTIONS }, (_, round) => bySlo.flatMap((each) => each[round] ?? []))
  const questions = [...new Set(rounds.flat())].slice(0, MOST_QUESTIONS)
  return questions.length > 0 ? [text('Still to settle:'), list(questions.map((each) => spans(each)))] : []
}
