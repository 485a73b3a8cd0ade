// The demo opens in a team's channel with a tour, which fits a terminal of 80 by 24 and hints at each next step. `/new` leaves for a direct chat.

import type { Asker } from '../core/asker.ts'
import type { Bot, Outcome } from '../core/bot.ts'
import type { Input } from '../core/input.ts'
import { type Block, bold, code, list, type Reply, spans, text } from '../core/reply.ts'
import { addDemoChannel, addDemoTeam, STORY, SUGGESTIONS } from './demo-team.ts'

interface Step {
  readonly job: string
  readonly say: string
  /** Goes by the answer, so that somebody's own words count too. */
  readonly isDone: (answer: Reply['answer'], writes: boolean) => boolean
}

const entriesOf = (answer: object): readonly { readonly kind: string }[] => Reflect.get(answer, 'lines') ?? []

const WARM_UP: readonly Step[] = [
  { job: 'Look up a term', say: 'what is a circuit breaker?', isDone: ({ type }) => type === 'concept' },
  {
    job: 'Calculate an error budget',
    say: '/budget 99.9 30d 47m',
    isDone: (answer) => answer.type === 'error-budget' && !('name' in answer),
  },
  { job: 'Answer a quiz question', say: 'quiz me', isDone: ({ type }) => type === 'quiz-mark' },
]

const REVIEW: readonly Step[] = [
  {
    job: 'Report the outage',
    say: 'half of payments failed yesterday from 14:05 to 14:41',
    isDone: ({ type }, writes) => writes && (type === 'error-budget' || type === 'incident'),
  },
  {
    job: 'When I ask, give the cause',
    say: 'a config push set the bank timeout to 300ms',
    isDone: (answer) => answer.type === 'review-lines' && entriesOf(answer).some(({ kind }) => kind === 'cause'),
  },
  { job: 'Make up the other answers, then confirm', say: 'log it', isDone: ({ type }) => type === 'incident' },
  { job: 'Look for a repeat', say: 'have we had this before?', isDone: ({ type }) => type === 'similar-incidents' },
  {
    job: 'Ask the deploy gate',
    say: 'can we deploy?',
    isDone: (answer, writes) => !writes && answer.type === 'error-budget' && 'name' in answer,
  },
  { job: 'Get a draft', say: 'write the postmortem', isDone: ({ type }) => type === 'postmortem' },
  {
    job: 'Publish it to the workspace',
    say: '/slo publish',
    isDone: (answer) => 'act' in answer && answer.act === 'published',
  },
]

export const TOUR = [...WARM_UP, ...REVIEW]

/** What to try after the tour, when the answer to a deploy is no. */
export const AFTERWARDS = ['/slo override 1h shipping the fix', '/slo audit', 'which actions are overdue?']

const stepList = (steps: readonly Step[]): Block => list(steps.map(({ job, say }) => spans(`${job}: `, code(say))))

const INTRODUCTION: readonly Block[] = [
  text(
    bold("You're in #payments, a made-up shop's channel."),
    ' Nothing is stored, and no language model is used. ',
    code('/tour'),
    ' shows this list again.',
  ),
  stepList(WARM_UP),
  text("Then review yesterday's outage:"),
  stepList(REVIEW),
]

const END = text(
  bold("That's the tour."),
  ' To ship anyway and follow up, try:\n',
  ...AFTERWARDS.flatMap((line, at) => [at > 0 && ' · ', code(line)]),
  '\n',
  code('/new'),
  " opens a direct chat with the shop's runbooks, and docs/install.md adds Nines to Slack or Discord.",
)

/** Makes a function that adds a hint at the next step to the first reply that completes one. */
function createGuide(): (outcome: Outcome) => Outcome {
  const done = new Set<Step>()
  return (outcome) => {
    const { reply, writes = false } = outcome
    const matching = TOUR.filter((step) => !done.has(step) && step.isDone(reply.answer, writes))
    // Before the outage is reported, an answer is about the shop's past, so it's no step of the review.
    const isReported = [...done, ...matching].some((step) => step === REVIEW[0])
    const completed = matching.filter((step) => isReported || WARM_UP.includes(step))
    if (completed.length === 0) return outcome
    for (const step of completed) done.add(step)
    const isOver = done.values().some((step) => step === REVIEW.at(-1))
    const steps = isReported ? REVIEW : TOUR
    const next = !isOver && steps.find((step) => !done.has(step))
    const hint = next ? text(bold('Next in the tour. '), `${next.job}: `, code(next.say)) : END
    return { ...outcome, reply: { ...reply, blocks: [...reply.blocks, { kind: 'divider' }, hint] } }
  }
}

const IN_DIRECT_CHAT = [
  text('This is a direct chat with two more SLOs, three recent incidents, and some old postmortems and runbooks.'),
  text(
    '#payments is public, so its record is here too. Try ',
    code('/slo review 4'),
    ' or ',
    code('can we deploy payments?'),
  ),
  text('Report an incident in your own words, such as ', code(STORY), '. Or try:'),
  list(SUGGESTIONS.map((line) => [code(line)])),
  text(
    'Type ',
    code('/new'),
    ' before you go on to another incident, or ',
    code('/tour'),
    ' to go back to #payments.',
  ),
]

const outcomeOf = (blocks: readonly Block[]): Outcome => ({
  to: 'asker',
  act: 'post',
  reply: { blocks, answer: { type: 'help' } },
})

const asksForTour = (input: Input): boolean => 'say' in input && /^\/?tour$/i.test(input.say)

/** Fills an empty bot. Resolves to the greeting, and to a bot that answers in the channel until somebody moves on. */
export async function beginDemo(bot: Bot, asker: Asker): Promise<{ bot: Bot; greeting: readonly Block[] }> {
  await addDemoTeam(bot, asker)
  const yesterday = asker.now.toZonedDateTimeISO((await asker.zone?.()) ?? 'UTC').subtract({ days: 1 })
  const channel = await addDemoChannel(bot, asker, yesterday)
  const withNextStep = createGuide()
  let isInChannel = true

  const answer: Bot['answer'] = async (input, who) => {
    if (asksForTour(input)) {
      isInChannel = true
      return outcomeOf(INTRODUCTION)
    }
    if (!isInChannel) return bot.answer(input, who)
    if ('call' in input && input.call.form === 'move-on') {
      isInChannel = false
      return outcomeOf(IN_DIRECT_CHAT)
    }
    return withNextStep(await bot.answer(input, { ...who, ...channel }))
  }
  return { bot: { ...bot, answer }, greeting: INTRODUCTION }
}
