// Lets a person see what's stored about them, leave the quiz's boards, and delete their data.
//
// It's both /nines privacy and /quiz privacy. "/nines privacy delete" asks first, and then says what is gone.

import { z } from 'zod'
import { quizCall } from '../../core/call.ts'
import { type Context, withStore } from '../../core/context.ts'
import { optional } from '../../core/option.ts'
import { type Block, buttons, code, compact, type Reply, text } from '../../core/reply.ts'
import { subcommand } from '../../core/subcommand.ts'
import type { Thread } from '../../core/thread.ts'
import { plural } from '../../lib/format/numbers.ts'
import { listText } from '../../lib/format/text.ts'
import type { Store } from '../../store/store.ts'
import { namedChoice } from '../../values/simple-kinds.ts'
import { storedTerms } from '../concepts/team/queries.ts'

export const privacyAnswer = z.strictObject({
  type: z.literal('quiz-privacy'),
  act: z.enum(['show', 'off', 'on', 'delete']),
  onBoards: z.boolean(),
})

const ACTS = [
  { name: 'off', written: 'off|hide|leave' },
  { name: 'on', written: 'on|show|join' },
  { name: 'delete', written: 'delete|erase|forget' },
] as const

const acts = namedChoice('choice', ACTS, '/quiz privacy')
/** Words that may accompany a choice. */
const FILLER = /\b(?:please|me|my|all|of|it|from|the|boards?|answers?|data|everything)\b|[\s.,!]/giu

/** A choice only counts if the line says nothing else: "do not delete" is none. In plain words there is no choice, only the overview. */
const act: typeof acts = {
  ...acts,
  spot(passage) {
    const { text, origin } = passage
    if (origin === 'sentence') return []
    return (acts.spot?.(passage) ?? []).filter(
      ({ from, to }) => `${text.slice(0, from)}${text.slice(to)}`.replace(FILLER, '') === '',
    )
  },
}

const QUESTIONS = {
  off: 'Should I hide you from the boards?',
  on: 'Should I show you on the boards again?',
  delete: "Should I delete all that I store about you? That can't be undone.",
}

export const privacy = subcommand({
  about: 'Hides you from the boards (off), shows you again (on), or deletes what I store about you',
  options: { choice: { ...optional(act, 'off, on or delete'), needsPress: true } },
  example: '/quiz privacy off',
  effect: ({ choice }) => choice && { question: QUESTIONS[choice.name] },
  async run({ choice }, context): Promise<Reply<z.infer<typeof privacyAnswer>>> {
    const { workspace, person } = context.asker
    const deletion = choice?.name === 'delete' ? await deleteData(context) : undefined
    const isHidden = await withStore(context, async ({ people }) => {
      if (choice && !deletion) await people.hide(workspace, person, choice.name === 'off')
      return people.hidden(workspace, person)
    })
    const answer = { type: 'quiz-privacy', act: choice?.name ?? 'show', onBoards: !isHidden } as const
    if (deletion) return { private: true, ...deletion, answer }
    if (!choice) return { private: true, blocks: overviewBlocks(isHidden, context), answer }
    const confirmation =
      choice.name === 'off'
        ? "You're off the boards. Only you can see your score now."
        : "You're back on the boards, with all your answers."
    return { private: true, blocks: [text(confirmation)], answer }
  },
})

function overviewBlocks(isHidden: boolean, context: Context): Block[] {
  const button = (label: string, choice: string) => context.button(label, quizCall('privacy', { choice }))
  return [
    text(isHidden ? "You're hidden from the boards." : "You're on the board of each channel where you answer."),
    text(
      'I store your quiz answers, your practice history, the time zone you set, your tokens, what you save in our direct messages, and your id on actions and on what you set up for the team. ',
      'With a language model, I may also keep your messages to me, my replies and your wishes for drafts, for 30 days. ',
      code(context.typed('/quiz privacy delete')),
      ' deletes all of it.',
    ),
    ...buttons([isHidden ? button('Join the boards', 'on') : button('Leave the boards', 'off')]),
  ]
}

/** Resolves to the text that says what went, and to what this thread has to forget, since it's saved after the call. */
async function deleteData(context: Context): Promise<{ readonly thread: Thread; readonly blocks: Block[] }> {
  const { workspace, person, place, isAlone, isDirect, now } = context.asker
  const directPlaces: string[] = []
  for (const candidate of await withStore(context, (store) => store.placesOnlyOf(workspace, person, place)))
    if (isAlone || (await isDirect?.(candidate))) directPlaces.push(candidate)
  const removed = await withStore(context, async (store) => {
    const terms = store.use(storedTerms)
    if (isAlone) for (const { key } of await terms.ofWorkspace(workspace)) await terms.remove(workspace, key)
    return store.removePerson(workspace, person, directPlaces, now.epochMilliseconds)
  })
  context.termCache.invalidate(workspace)

  const lines = compact([deletedText(removed, directPlaces.length > 0, context), !isAlone && keptText(removed)])
  const forgotten = directPlaces.includes(place) ? Object.keys(context.thread) : []
  return { thread: Object.fromEntries(forgotten.map((part) => [part, undefined])), blocks: [text(lines.join('\n'))] }
}

type Removed = Awaited<ReturnType<Store['removePerson']>>

function deletedText(removed: Removed, hadDirectMessages: boolean, { asker, model }: Context): string {
  const { slos, incidents, reviewLines, documents, messages } = removed
  const counts = compact([
    slos > 0 && plural(slos, 'SLO'),
    incidents > 0 && plural(incidents, 'incident'),
    reviewLines > 0 && plural(reviewLines, 'review entry', 'review entries'),
    documents > 0 && plural(documents, 'document'),
  ])
  return compact([
    "I've deleted your answers, practice history, time zone, tokens and board setting.",
    (messages > 0 || model) &&
      `I've also deleted ${plural(messages, 'message')} of yours that I kept for the language model, with my replies, and your wishes for drafts.`,
    hadDirectMessages &&
      `What I kept for our direct messages is gone too${counts.length > 0 ? `: ${listText(counts)}` : ''}.`,
    !asker.isAlone &&
      !asker.isDirect &&
      'I store our direct messages apart from this place, so run the command there too.',
  ]).join(' ')
}

/** Says what stays with the team. */
const keptText = ({ actions }: Removed): string =>
  compact([
    "What you set up or wrote for the team stays without your name, and I'm taking it off the review cards. Buttons that would have saved your name have expired.",
    actions > 0 &&
      `${plural(actions, 'open action')} of yours now ${actions > 1 ? 'have' : 'has'} no owner, and won't get a reminder.`,
  ]).join(' ')
