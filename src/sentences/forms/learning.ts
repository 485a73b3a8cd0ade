// The plain forms for learning: opening a topic, asking for practice, and talking about a quiz question.

import { type Call, conceptCall, homeCall, quizCall } from '../../core/call.ts'
import type { ReaderContext } from '../../core/context.ts'
import type { Level } from '../../core/services/quiz.ts'
import type { Practice } from '../../core/thread.ts'
import { showCall } from '../../features/concepts/calls.ts'
import { answerCall, nextCall, ownPractice } from '../../features/quiz/commands/practice.ts'
import { recentPosts } from '../../features/quiz/commands/recent-posts.ts'
import { whyCall } from '../../features/quiz/commands/why.ts'
import { levelNamed, subjectNamed } from '../../features/quiz/focus.ts'
import { withQuizQueries } from '../../features/quiz/store.ts'
import { ifAnswered } from '../../lib/runtime/timeout.ts'
import { words } from '../../lib/search/words.ts'
import type { Post } from '../../store/schema-quiz.ts'
import { UNSAID } from '../../values/kind.ts'
import { isAwayFromQuiz } from '../thread.ts'
import type { PlainForm } from './form.ts'
import { countIn } from './templates/slots.ts'
import type { SlotValues } from './templates/template.ts'

const ASKED = '/quiz practice'
const ANSWERED = `${ASKED} || A`

/** After any other answer, "why?" and "next" are about that. */
const followsQuiz = ({ thread: { answered = '' } }: ReaderContext): boolean => answered.startsWith('quiz')

const currentPractice = (scene: ReaderContext): Practice | undefined =>
  followsQuiz(scene) ? ownPractice(scene.context) : undefined

/** The posted quiz question that is meant: the one whose thread this is, or with `mayBeOutside` the channel's open one. */
async function currentPost(
  { thread, context }: ReaderContext,
  mayBeOutside = !isAwayFromQuiz(thread),
): Promise<Post | undefined> {
  // Where nothing is private, everybody has seen the practice question, and may mean that.
  if (context.store.isEmpty?.() || (thread.practice && context.asker.canWhisper === false)) return undefined
  const loading = context.store().then((store) => recentPosts(withQuizQueries(store), context))
  const { latest, isInItsThread } = (await ifAnswered(loading)) ?? {}
  const isOpen = latest?.state === 'posted'
  return isInItsThread || (isOpen && mayBeOutside) ? latest : undefined
}

/** The topics or terms to practise. "Quiz me on that" means the thread's, and if it has none, the call asks for one. */
const subjectsNamed = ({ subjects, that }: SlotValues, { thread }: ReaderContext): string | undefined =>
  subjects ?? (that && (thread.term?.ids.join(', ') || UNSAID))

const practiceCall = (slots: SlotValues, scene: ReaderContext): Call =>
  quizCall('practice', {
    topics: subjectsNamed(slots, scene),
    level: levelNamed(slots.level ?? ''),
    count: countIn(slots.count ?? '')?.toString(),
  })

const ORDINALS: Readonly<Record<string, string>> = { first: 'A', second: 'B', third: 'C', fourth: 'D', last: 'D' }

export const LEARNING_FORMS: readonly PlainForm[] = [
  {
    does: 'Opens a topic, or explains a term',
    templates: [
      '(teach (me|us)|introduce (me|us) to|(walk|take) (me|us) through|<wish> (learn|study|understand|get better at|brush up on)|learn|study|' +
        '[give me] [a|an] (intro|introduction|overview|primer|crash course) (to|of|on|in)) ' +
        '[all|more|something|everything] [about] [the (basics|fundamentals) of] [the] {topic} [basics|fundamentals|from scratch] [?]',
    ],
    examples: ['teach me consistency models'],
    read({ topic: name = '' }, _, { context: { library } }) {
      const subject = subjectNamed(name, library)
      const topic = library.topic(subject?.topic ?? '')
      return subject?.term ? conceptCall('answer', { query: name }) : topic && showCall(topic, 'card')
    },
  },
  {
    does: 'Says how to study',
    templates: [
      '[[a] system design|sre] interview (prep|preparation|practice|questions)',
      "(<wish>|how (do|can|should) I|I'm|I am) (prepare|prep|study|practise|practice|get ready|preparing|studying) for [a|an|my] [{term}] (interview|interviews) [?]",
      '(teach me|<wish> (learn|study)) [about] [something|distributed systems|system design|sre] [?]',
      'what should I (learn|read|study) first [?]',
    ],
    examples: ['interview prep'],
    read: () => homeCall('help-entry', { ids: 'learn' }),
  },
  {
    does: 'Asks the questions again that you got wrong',
    templates: [
      '[<wish>] (review|retry|redo|repeat|revisit|practise|practice|go (over|through)|show [me]|(ask|give) me|(quiz|test) me on) ' +
        '(my [quiz] (mistakes|wrong answers)|(what|[the] (ones|questions) [that]) I (got wrong|missed|failed)) [again] [?]',
      '(what|which [ones|questions]) did I get wrong [?]',
    ],
    examples: ['review my mistakes'],
    read: () => quizCall('mistakes'),
  },
  {
    does: 'Shows your results, and your weak topics',
    templates: [
      '((what|which) [topics|areas]|where) am I (weak|weakest|bad|worst|good|best|struggling) [at|in|on|with] [?]',
      "[(what is|what's|what are|show [me])] my [quiz|practice] ((weak|weakest|worst) (topic|topics|spots|areas|points)|weaknesses|score|results|stats|progress) [so far] [?]",
      '(what|which [topic|topics]) (should|do) I [need to] (study|practise|practice|revise) [next|more] [?]',
      'how am I doing [so far|(in|on) (<quiz>|practice)] [?]',
    ],
    examples: ['what am I weak at?'],
    read: () => quizCall('me'),
  },
  {
    does: 'Shows the board',
    templates: ["(who's|whos|who is) (winning|leading|ahead|on top|in the lead) [[in|at] <quiz>] [?]"],
    examples: ["who's winning?"],
    read: () => quizCall('board'),
  },
  {
    does: 'Shows the board of a week or month',
    templates: ["[show [me|us]|what (is|was|are|were|'s)] <board> [for|in|of|from|over] ({period}|{span}|{day}) [?]"],
    examples: ['the leaderboard for this month'],
    read: ({ period, span, day }) => quizCall('board', { span: period ?? span ?? day }),
  },
  {
    does: 'Says that scores stay',
    templates: [
      '[<wish>|can we] (reset|clear|wipe|restart|erase|delete) (<board>|[the|all] scores) [for {term}] [?]',
    ],
    examples: ['reset the leaderboard'],
    read: () => homeCall('help-entry', { ids: 'board' }),
  },
  {
    does: 'Asks you the next practice question, or one of another level',
    templates: [
      '[(give|ask) me] ((next|another|one more) [one|question]|skip [it|this one]|more (questions|like (that|this))|keep going) [?]',
      '[(give|ask) me|make (it|them)] [a|an|another|something] [bit] {level} [one|ones|question|questions] [?]',
    ],
    examples: ['next', 'a harder one'],
    after: ANSWERED,
    async read({ level: difficulty = '' }, _, scene) {
      const practice = currentPractice(scene)
      const level = levelNamed(difficulty)
      if (practice) return level ? nextAtLevel(practice, level) : nextCall(practice)
      // A posted question stays for the others, so the next one is private.
      return (await currentPost(scene)) && nextCall({ level })
    },
  },
  {
    does: 'Goes on practising with another topic or term',
    templates: ['(now [one] [on|about]|(switch|change|move on) to) {subjects} [instead]'],
    examples: ['now on security'],
    after: ANSWERED,
    read({ subjects: topics }, _, scene) {
      const practice = currentPractice(scene)
      return practice && nextCall({ ...practice, only: undefined, topics })
    },
  },
  {
    does: 'Ends your practice with your results',
    templates: ["(stop|quit|[that's] enough|[I'm|I am] done) [for (now|today)]"],
    examples: ["I'm done"],
    after: ANSWERED,
    read: (_, __, scene) => currentPractice(scene) && quizCall('me'),
  },
  {
    does: 'Starts practice, on any topic, term or level',
    templates: [
      '[<wish>] ((quiz|test|drill|grill|challenge) (me|myself)|(test|check) my (knowledge|understanding)|practise|practice) ' +
        '[[with] <questions>] [<about>|{subjects}] [<how-hard>] [?]',
      '<give> (<questions>|[a|an|another] {level} one|[{count}|some|a few] {level} ones) [<about>] [<how-hard>] [?]',
      '(ask me [something|anything] [{level}]|<give> something {level}) <about> [<how-hard>] [?]',
      '[<wish> (do|take|have|try|start)|start] [a|an|some] [quick] [{level}] (quiz|flashcards|practice) <about> [<how-hard>] [?]',
      '(<wish> (do|take|have|try|start)|start) [a|an] [quick] [{level}] {subjects} quiz [<how-hard>] [?]',
      '({count} [{level}]|[a|an|some] {level}) [quiz|practice] (question|questions) <about> [<how-hard>] [?]',
      '({count} [{level}] (quiz|practice|{subjects})|{level} (quiz|practice|{subjects})|{count} {level}) questions [?]',
    ],
    examples: ['quiz me on CAP, hard ones', '5 questions on availability', 'give me an easy question'],
    read: (slots, _, scene) => practiceCall(slots, scene),
  },
  {
    does: 'Posts a quiz question on a term or of a level',
    templates: [
      '(((ask|give) us|post) (a|an) [{level}] [quiz|{subjects}] question|quiz us) [<about>] [<how-hard>] [now]',
    ],
    examples: ['ask us a quiz question', 'give us a hard question on quorums'],
    read: (slots, _, scene) =>
      quizCall('now', { topic: subjectsNamed(slots, scene), level: levelNamed(slots.level ?? '') }),
  },
  {
    does: 'Answers your practice question, or the posted one',
    templates: [
      "[(hmm|hm|um|uh|not sure|no idea) [,] [but]] [I (think|guess|believe|reckon|say|pick|choose)|(I'd|I'll|id|ill|I would|I will|let's) (say|guess|take|pick|go (with|for))|[I'm|im] (guessing|going with|pretty sure)] " +
        "[it's|its|it is|is it|[it] (must|has to|should) be|[the|my|final] (answer|guess) [is|:]] [maybe|probably|definitely] ([option] {letter}|[the] (first|second|third|fourth|last) (one|option|answer)) " +
        '[[,] (I (think|guess)|maybe|right|because {text})] [?]',
    ],
    examples: ["I think it's B", 'the first one'],
    after: ASKED,
    async read({ letter }, { text }, scene) {
      // After a list of anything else, "the first one" is on that list.
      if (!letter && isAwayFromQuiz(scene.thread)) return undefined
      const [byOrdinal = ''] = words(text).flatMap((word) => ORDINALS[word] ?? [])
      const choice = letter ?? byOrdinal
      const practice = ownPractice(scene.context)
      if (practice) return practice.isAnswered ? undefined : answerCall(practice, choice)
      const post = await currentPost(scene, letter ? undefined : followsQuiz(scene))
      return post && quizCall('answer', { post: post.id, choice })
    },
  },
  {
    does: 'Shows the answer to your practice question. Under a posted one, it offers something to read',
    templates: [
      "([I] [really] (don't|dont|do not) know|dunno|idk|[I have] no (idea|clue)|[I'm|im] not sure|I give up|pass|(show|tell) me) [this one] [[,] [just] (show|tell) me [the answer]] [?]",
      '[just] (show|tell|give|reveal) [me] the (answer|solution) [?]',
    ],
    examples: ["I don't know"],
    after: ASKED,
    async read(_, __, scene) {
      const practice = currentPractice(scene)
      if (practice) return practice.isAnswered ? whyCall('latest') : answerCall(practice, 'none')
      const post = await currentPost(scene)
      return post && quizCall('stuck', { post: post.id })
    },
  },
  {
    does: 'Rules out one option of your practice question',
    templates: ['[(can|could) I (get|have)|give me|I need] [a|any] (hint|hints|clue) [?]'],
    examples: ['hint'],
    after: ASKED,
    async read(_, __, scene) {
      if (currentPractice(scene)?.isAnswered === false) return quizCall('stuck')
      const post = await currentPost(scene)
      return post && quizCall('stuck', { post: post.id })
    },
  },
  {
    does: 'Changes the level of your practice. Under a posted question, it offers that',
    templates: [
      "[(that|this|it) [one|question] (was|is)|that's|it's|(these|they) are] [way|far|much|a bit] too {level} [for me] [[,] [(give|ask) me] [a|an|something] (easier|simpler|harder) [one|question]]",
    ],
    examples: ['too easy'],
    after: ANSWERED,
    async read({ level: difficulty = '' }, _, scene) {
      const level = levelNamed(difficulty) === 'easier' ? 'harder' : 'easier'
      const practice = currentPractice(scene)
      if (practice) return nextAtLevel(practice, level)
      return (await currentPost(scene)) && quizCall('offer-level', { level })
    },
  },
  {
    does: 'Explains a quiz question that you have just answered',
    templates: [
      "(why [not|is that]|how come|explain [it|that]|[I] [still] (don't|dont|do not) (get|understand) [it|that|why]|I'm confused) [?]",
    ],
    examples: ['why?', "I don't get it"],
    after: ANSWERED,
    read: (_, __, scene) => (followsQuiz(scene) ? whyCall('latest') : undefined),
  },
  {
    does: 'Explains the question before the open one',
    templates: ["explain ((the|that) (last|previous)|yesterday's) (one|[quiz] question|answer) [again] [?]"],
    examples: ['explain the last one'],
    after: ANSWERED,
    async read(_, { text }, scene) {
      if (text.includes('yesterday')) return whyCall('daily')
      return (currentPractice(scene) ?? (await currentPost(scene))) && whyCall('previous')
    },
  },
]

function nextAtLevel(practice: Practice, level: Level | undefined): Call {
  return nextCall({ ...practice, only: undefined, level })
}
