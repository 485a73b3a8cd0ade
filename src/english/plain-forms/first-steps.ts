// The plain forms for what a newcomer says first: asking for help, starting a review, and going on with a practice question.

import { homeCall, quizCall, sloCall } from '../../declarations/call.ts'
import type { ReaderContext } from '../../declarations/context.ts'
import { isReview } from '../../declarations/thread.ts'
import { findHelp, MATCH } from '../../features/help/answers.ts'
import { ownPractice, whyCall } from '../../features/quiz/command-why.ts'
import { answerCall } from '../../replies/calls.ts'
import { isStop, words } from '../../values/scan/words.ts'
import type { PlainForm } from './form.ts'

const PRACTISED = '/quiz practice || A'

/** After any other answer, "why?" and "next" are about that. */
const followsQuiz = ({ thread: { answered = '' } }: ReaderContext): boolean => answered.startsWith('quiz')

export const FIRST_STEP_FORMS: readonly PlainForm[] = [
  {
    does: 'Shows help',
    templates: [
      'what [else] (can|do) you do [for (me|us)] [?]',
      'what [else] can (I|we) ask you [?]',
      'how do (I|we) use (you|nines|this bot) [?]',
    ],
    examples: ['what can you do?'],
    read: () => homeCall('help'),
  },
  {
    does: 'The same, unless the thread is about an outage or a topic',
    templates: [
      '(where|how) (should|do|can) (I|we) (start|begin|get started) [?]',
      '(get|getting) started',
      "(I'm|I am) new [here]",
    ],
    examples: ['where should I start?'],
    read: (_, __, { thread }) =>
      isReview(thread) || thread.question || thread.answered === 'topic' ? undefined : homeCall('help'),
  },
  {
    does: 'Opens the form that starts a review',
    templates: [
      "[(I|we) (want|need|would like) to|(I'd|we'd) like to|let's|help (me|us)|how (do|can) (I|we)] " +
        '((start|begin|open|do|run) [a|an] [new] [incident] (review|postmortem)|review (an|a new) (incident|outage)) [?]',
      'new (incident|review|incident review|postmortem)',
    ],
    examples: ['I want to review an incident', 'new incident'],
    // In a review, "do a postmortem" asks for the document.
    read: (_, { text }, { thread }) =>
      thread.subject && text.toLowerCase().includes('postmortem') ? undefined : sloCall('start-review'),
  },
  {
    does: 'Shows help on one thing',
    templates: ['help [on|with|for] {term} [?]'],
    examples: ['help with reminders'],
    async read({ term = '' }) {
      const [best] = words(term).every(isStop) ? [] : await findHelp(term)
      return best && best.score >= MATCH.sure ? homeCall('help-entry', { ids: best.entry.id }) : undefined
    },
  },
  {
    does: 'Says how to choose an SLO',
    templates: [
      'what should (our|my|the) (SLO|SLO target) be [?]',
      '(what|which) (SLO|SLO target) should (we|I) (have|pick|choose|set|use|aim for) [?]',
    ],
    examples: ['what should our SLO be?'],
    read: () => answerCall({ query: 'How do we pick our first SLO target?' }),
  },
  {
    does: 'Says how to save several SLOs',
    templates: ['(set up|set|add|create|save) [our|these|the] SLOs [:|for] {text}'],
    examples: ['set up SLOs: api 99.9, web 99.5'],
    read: () => homeCall('help-entry', { ids: 'save-slo' }),
  },
  {
    does: 'Starts practice, which goes one question at a time',
    templates: ['(give|ask) me ({number}|some|a few) [more] [quiz|practice] questions [in a row] [(on|about) {topic}]'],
    examples: ['give me 5 quiz questions'],
    read: ({ topic: topics }) => quizCall('practice', { topics }),
  },
  {
    does: 'Answers your practice question',
    templates: [
      "[(hmm|hm|um|uh|not sure|no idea) [,] [but]] [I (think|guess|believe|reckon|say|pick|choose)|(I'd|I'll|id|ill|I would|I will|let's) (say|guess|take|pick|go (with|for))|[I'm|im] (guessing|going with|pretty sure)] " +
        "[it's|its|it is|is it|[it] (must|has to|should) be|[the|my|final] (answer|guess) [is|:]] [maybe|probably|definitely] [option] {letter} " +
        '[[,] (I (think|guess)|maybe|right|because {text})] [?]',
    ],
    examples: ["I think it's B"],
    after: '/quiz practice',
    read({ letter: choice }, _, { context }) {
      const practice = ownPractice(context)
      if (!practice || practice.isAnswered) return undefined
      const { question, seed, topics } = practice
      return quizCall('answer', { question, seed, choice, topics })
    },
  },
  {
    does: 'Explains a quiz question that you have just answered',
    templates: ['(why [not|is that]|how come|explain [it|that]) [?]'],
    examples: ['why?'],
    after: PRACTISED,
    read: (_, __, readerContext) => (followsQuiz(readerContext) ? whyCall('latest') : undefined),
  },
  {
    does: 'Asks you the next practice question',
    templates: ['((next|another|one more) [one|question]|skip [it|this one]) [?]'],
    examples: ['next'],
    after: PRACTISED,
    read(_, __, readerContext) {
      const practice = followsQuiz(readerContext) ? ownPractice(readerContext.context) : undefined
      return practice && quizCall('practice', { topics: practice.topics })
    },
  },
]
