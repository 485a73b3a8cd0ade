// Parses and checks the YAML files of quiz questions.
//
// Every fault of every file is collected, with its line, before anything is refused.

import { z } from 'zod'
import type { Fault } from '../../core/services/library.ts'
import type { LoadedQuestions, QuizQuestion } from '../../core/services/quiz.ts'
import { checkEquation } from '../concepts/content/equations.ts'
import { ContentError, type ReportFault } from '../concepts/content/faults.ts'
import type { ContentFile } from '../concepts/content/files.ts'
import { parseYaml, SAY_MISSING, type Yaml } from '../concepts/content/yaml.ts'
import type { EntryLookup } from './questions.ts'

// The keys that a question file may have and what may stand in them: the rules of the format, as data.

const slug = z.string().regex(/^[a-z0-9]+(?:-[a-z0-9]+)*$/, 'is a slug: lower-case words joined by hyphens')

/** Plain text of one line: it is shown on every platform as it stands. */
const line = (least: number, most: number) =>
  z
    .string()
    .trim()
    .min(least, `has at least ${least} characters`)
    .max(most, `has at most ${most} characters`)
    .refine((text) => !/[`\p{Cc}]|\*\*|\]\(/u.test(text), 'is plain text of one line, without Markdown')

/** Options that speak of other options give themselves away, or stop being true once they are shuffled. */
const ABOUT_OPTIONS =
  /\b(?:all|none|any|neither|both|either|two|some) of (?:the above|these|the others?|the other options|those)\b|\bboth [A-D] and [A-D]\b|\b(?:the )?(?:above|below) options?\b/i

const option = z.strictObject({
  text: line(3, 100).refine(
    (text) => !ABOUT_OPTIONS.test(text),
    'stands for itself: it says nothing of other options',
  ),
  why: line(30, 240),
})

/** Short enough to be read on a phone. A fence would end the block early on some platforms. */
const code = z
  .string()
  .transform((text) => text.trimEnd())
  .refine((text) => /^(?:.{0,60}\n){0,11}.{1,60}$/.test(text), 'has 1 to 12 lines of at most 60 characters')
  .refine((text) => !/```|[^\P{Cc}\n]/u.test(text), 'has no code fence, tab or other control character')

const source = z
  .strictObject({
    who: z.string().trim().min(1),
    year: z.int().min(1900).max(2100),
    title: z.string().trim().min(1),
    doi: z
      .string()
      .regex(/^10\.\d{4,9}\/\S+$/, 'is a DOI like 10.1145/564585.564601')
      .optional(),
    url: z.url({ protocol: /^https?$/ }).optional(),
  })
  .refine(({ doi, url }) => (doi === undefined) !== (url === undefined), 'has a doi or a url, one of them')
  .transform(({ doi, url, ...rest }) => ({ ...rest, url: url ?? `https://doi.org/${doi}` }))

const writtenQuestion = z
  .strictObject({
    id: slug,
    former_topic: slug.optional(),
    concept: slug,
    difficulty: z.union([z.literal(1), z.literal(2), z.literal(3)], 'must be 1, 2 or 3, without quotes'),
    starter: z.literal(true).optional(),
    opener: z.literal(true).optional(),
    ask: line(40, 280).regex(/^[^?]+\?$/, 'ends in its one question mark'),
    code: code.optional(),
    right: option,
    wrong: z.array(option).length(3, 'holds exactly three options'),
    check: z.string().optional(),
    source,
  })
  .superRefine(({ right, wrong }, context) => {
    const texts = [right, ...wrong].map(({ text }) => text.toLowerCase())
    wrong.forEach((_, at) => {
      if (texts.indexOf(texts[at + 1] ?? '') !== at + 1)
        context.addIssue({ code: 'custom', path: ['wrong', at, 'text'], message: 'stands twice among the options' })
    })
  })

const quizFile = z.strictObject(
  {
    topic: slug,
    // Each question is read by itself, so that one that is wrong hides no other.
    questions: z.array(z.unknown()).min(1, 'holds at least one question'),
  },
  {
    error: ({ code }) =>
      code === 'invalid_type' ? 'the file holds "topic: ..." and "questions:" with a list' : undefined,
  },
)

/** Checks all files, ours first. Throws a ContentError with every fault of ours. A team's faulty question is left out and named. */
export function loadQuestions(files: readonly ContentFile[], library: EntryLookup): LoadedQuestions {
  const ourFaults: Fault[] = []
  const teamFaults: Fault[] = []
  const byId = new Map<string, { readonly question: QuizQuestion; readonly isTeams: boolean }>()
  const wordings = new Set<string>()
  for (const file of files) {
    const { isTeams = false } = file
    const report: ReportFault = (line, problem) =>
      (isTeams ? teamFaults : ourFaults).push({ file: file.path, line, problem })
    for (const { question, line } of readQuestionFile(file, library, report)) {
      const wording = `${question.ask.toLowerCase()}\n${question.code ?? ''}`
      const namesake = byId.get(question.id)
      // One of ours gives way, as an entry does.
      const isFree = namesake === undefined || (isTeams && !namesake.isTeams)
      if (!isFree) report(line, `"${question.id}" is the id of another question too`)
      else if (namesake === undefined && wordings.has(wording))
        report(line, 'another question asks the same in the same words')
      else byId.set(question.id, { question, isTeams })
      wordings.add(wording)
    }
  }
  if (ourFaults.length > 0) throw new ContentError(ourFaults)
  return { questions: [...byId.values()].map(({ question }) => question), faults: teamFaults }
}

function readQuestionFile(
  file: ContentFile,
  library: EntryLookup,
  report: ReportFault,
): { question: QuizQuestion; line: number }[] {
  if (file.problem !== undefined) {
    report(1, file.problem)
    return []
  }
  const yaml = parseYaml(file.source, report)
  const head = parseOrReport(quizFile, yaml.data, [], yaml, report)
  if (!head) return []
  const { topic, questions } = head
  if (topic !== file.id && !file.isTeams)
    report(yaml.lineOf(['topic']), `the file is named ${topic}.yaml after its topic`)
  if (!library.topic(topic)) {
    report(yaml.lineOf(['topic']), `there is no topic "${topic}"`)
    return []
  }
  return questions.flatMap((data, at) => {
    const written = parseOrReport(writtenQuestion, data, ['questions', at], yaml, report)
    if (!written) return []
    const line = (...path: PropertyKey[]): number => yaml.lineOf(['questions', at, ...path])
    const isKnown = library.entry(written.concept) !== undefined
    if (!isKnown) report(line('concept'), `there is no entry "${written.concept}"`)
    const problem = arithmeticProblem(written.check)
    if (problem !== undefined) report(line('check'), problem)
    return isKnown && problem === undefined ? [{ question: toQuestion(topic, written), line: line('id') }] : []
  })
}

function parseOrReport<S extends z.ZodType>(
  schema: S,
  data: unknown,
  at: readonly PropertyKey[],
  yaml: Yaml,
  report: ReportFault,
): z.output<S> | undefined {
  if (yaml.data === undefined) return undefined
  const result = schema.safeParse(data, SAY_MISSING)
  if (result.success) return result.data
  for (const issue of result.error.issues) {
    const name = issue.path.length > 0 ? `"${issue.path.join('.')}" ` : ''
    const path = issue.code === 'unrecognized_keys' ? [...issue.path, issue.keys[0] ?? ''] : issue.path
    report(yaml.lineOf([...at, ...path]), `${name}${issue.message}`)
  }
  return undefined
}

function arithmeticProblem(check: string | undefined): string | undefined {
  if (check === undefined) return undefined
  const result = checkEquation(check)
  return result ? result.problem : '"check" holds arithmetic like 0.999^5 = 0.99501'
}

function toQuestion(topic: string, written: z.output<typeof writtenQuestion>): QuizQuestion {
  const { id, former_topic: firstTopic = topic, right, wrong, check, ...fields } = written
  const options = [right, ...wrong].map((option) => ({ ...option, right: option === right }))
  return { ...fields, id: `${firstTopic}/${id}`, topic, options, working: check }
}
