// Defines, shows, changes and removes a team's own terms in chat. They belong to the workspace.
//
// After `/concept FOO means our order service` (definitions.ts) the term is stored (queries.ts), and `/concept FOO` finds it like any entry.

import { z } from 'zod'
import { isClosed } from '../../../core/access/rules.ts'
import { isConfined, isOfCompany, loadViewer } from '../../../core/access/viewer.ts'
import { askToConfirm } from '../../../core/ask-first.ts'
import { type Call, conceptCall } from '../../../core/call.ts'
import type { Overwrite } from '../../../core/command.ts'
import type { Context } from '../../../core/context.ts'
import { needed, optional } from '../../../core/option.ts'
import { checkOwner, namesOf } from '../../../core/people.ts'
import { type Block, bold, buttons, code, person, type Reply, text } from '../../../core/reply.ts'
import { subcommand } from '../../../core/subcommand.ts'
import { plural } from '../../../lib/format/numbers.ts'
import { maskSecrets } from '../../../lib/format/secrets.ts'
import { oneLine } from '../../../lib/format/text.ts'
import { quoted, Refusal } from '../../../lib/refusal.ts'
import type { TermRow } from '../../../store/schema.ts'
import type { ValueKind } from '../../../values/kind.ts'
import { plainText, yesOrNo } from '../../../values/simple-kinds.ts'
import { defineCall, showCall } from '../calls.ts'
import { nameKey } from '../content/entry.ts'
import { isTermName, LONGEST_NAME, teamId } from './definitions.ts'
import { storedTerms } from './queries.ts'

export const termAnswer = z.strictObject({
  type: z.literal('team-term'),
  act: z.enum(['asked', 'saved', 'changed', 'removed']),
  name: z.string(),
})
export const termsAnswer = z.strictObject({ type: z.literal('team-terms'), names: z.array(z.string()) })
type TermReply = Reply<z.infer<typeof termAnswer>>

const SENTENCE = 'FOO means our order service'
export const EXAMPLE = `/concept ${SENTENCE}`
const ONLY_MEMBERS = "Only members of this workspace can use the team's terms."
const LONGEST_MEANING = 400
/** All of a workspace's terms are held in memory and listed in one reply. */
const MOST_TERMS = 200

const termName: ValueKind<string> = {
  name: 'name',
  expects: 'a name of up to four words',
  example: EXAMPLE,
  read(given) {
    if (isTermName(oneLine(given))) return oneLine(given)
    const rule = `Use up to four words and ${LONGEST_NAME} characters, without commas, colons or quotes.`
    throw new Refusal('not-a-name', `I can't use ${quoted(given)} as a name. ${rule}`, EXAMPLE)
  },
}
const nameOption = needed(termName, 'The term')
const definition = plainText('definition', LONGEST_MEANING, EXAMPLE)
const meaningOption = needed<string>(
  { ...definition, prose: true, read: (given, context) => maskSecrets(definition.read(given, context)) },
  'What it means',
)

/** The call that saves a term without asking again, for a button whose question has said who can read the term. */
const agreedCall = (name: string, meaning: string): Call => conceptCall('term-save', { name, meaning, agreed: 'yes' })

/** The sentence that says who will be able to look a new term up. */
const audience = ({ asker }: Context): string =>
  asker.isAlone
    ? "Only you can look it up. To share it, tell me on your team's server."
    : 'Every member of this workspace can look it up.'

/** Loads a term in order to change it. Throws a Refusal if it's somebody else's. */
async function openTerm(name: string, context: Context) {
  const { asker } = context
  if (!(await isOfCompany(asker))) throw new Refusal('not-yours', ONLY_MEMBERS)
  const { terms, before, isFull } = await loadTerm(name, context)
  if (before) await checkOwner(asker, before.setBy, `defined ${before.title}`, EXAMPLE)
  return { terms, before, isFull }
}

/**
 * Loads the saved term of this name, if any, and whether there's no room for a new one. It skips the cache, which may be behind
 * another replica.
 */
async function loadTerm(name: string, { asker, store }: Context) {
  const terms = (await store()).use(storedTerms)
  const all = await terms.ofWorkspace(asker.workspace)
  const before = all.find(({ key }) => key === nameKey(name))
  return { terms, before, isFull: !before && all.length >= MOST_TERMS }
}

/** Throws a Refusal that asks first if the term would take words out of a closed place. */
async function askInClosedPlace(name: string, meaning: string, context: Context): Promise<void> {
  if (context.asker.isAlone || !isClosed(await loadViewer(context))) return
  const question = `Should I save ${name} as a term? Every member of this workspace could then read ${quoted(meaning, LONGEST_MEANING)}.`
  throw askToConfirm(question, agreedCall(name, meaning))
}

export const termSubcommands = {
  'term-list': subcommand({
    about: "Lists the team's terms",
    hidden: 'askable',
    options: {},
    run: (_, context) => listTerms(context),
  }),

  'term-offer': subcommand({
    about: 'Asks whether a sentence was meant as a definition',
    hidden: 'plumbing',
    options: { name: nameOption, meaning: meaningOption },
    run: ({ name, meaning }, context): TermReply => ({
      private: true,
      blocks: [
        text(`Should I save this as a term for your team? ${audience(context)}\n`, bold(name), `: ${meaning}`),
        ...buttons([context.button('Save it', agreedCall(name, meaning))]),
      ],
      answer: { type: 'team-term', act: 'asked', name },
    }),
  }),

  'term-edit': subcommand({
    about: "Asks what a team's term means",
    hidden: 'plumbing',
    options: { name: nameOption },
    async run({ name }, context): Promise<TermReply> {
      const { before } = await openTerm(name, context)
      const field = { name: 'meaning', label: `What does ${name} mean?`, ...(before && { value: before.text }) }
      const about = `One sentence is enough, and it's shown with your name. ${audience(context)}`
      return {
        private: true,
        blocks: [
          text('What does ', bold(name), ' mean?'),
          context.form(
            'Define a term',
            about,
            [field],
            conceptCall('term-save', { name, agreed: 'yes' }),
            conceptCall('term-edit', { name }),
          ),
        ],
        answer: { type: 'team-term', act: 'asked', name },
      }
    },
  }),

  'term-save': subcommand({
    about: "Saves a team's term",
    assistant: { kind: 'ask', usage: 'name= meaning=' },
    hidden: 'askable',
    changes: true,
    options: { name: nameOption, meaning: meaningOption },
    plumbing: { agreed: optional(yesOrNo, 'The question has said who can look it up') },
    async overwrites({ name, meaning }, context): Promise<Overwrite | undefined> {
      const { before } = await openTerm(name, context)
      if (!before || before.text === oneLine(meaning)) return undefined
      return { values: [before.text], question: `Should I replace ${quoted(before.text)} with ${quoted(meaning)}?` }
    },
    async run({ name, meaning, agreed }, context): Promise<TermReply> {
      const { workspace, person: setBy, now } = context.asker
      const { terms, before, isFull } = await openTerm(name, context)
      if (isFull)
        throw new Refusal(
          'too-many',
          `I can keep ${MOST_TERMS} terms for your team. Remove one first.`,
          '/concept our terms',
        )
      if (agreed !== 'yes') await askInClosedPlace(name, meaning, context)
      const row = {
        workspace,
        key: nameKey(name),
        title: name,
        text: oneLine(meaning),
        setBy,
        at: now.epochMilliseconds,
      }
      await terms.put(row)
      context.termCache.invalidate(workspace)
      const note =
        before && before.text !== row.text
          ? `That replaces ${quoted(before.text, LONGEST_MEANING)}.`
          : audience(context)
      return {
        blocks: [text('Saved. ', bold(name), `: ${row.text}\n${note}`), ...termButtons(name, context)],
        answer: { type: 'team-term', act: before ? 'changed' : 'saved', name },
        // Sharing the reply shows the term, and doesn't save it again.
        again: showCall({ type: 'concept', id: teamId(row) }, 'card'),
      }
    },
  }),

  'term-remove': subcommand({
    about: "Removes a team's term",
    assistant: { kind: 'ask', usage: 'name=' },
    hidden: 'askable',
    changes: true,
    options: { name: nameOption },
    async overwrites({ name }, context): Promise<Overwrite | undefined> {
      if (!(await isOfCompany(context.asker))) return undefined
      // Not `openTerm`, because the button may be shown to somebody else than the author who presses it.
      const { before } = await loadTerm(name, context)
      if (!before) return undefined
      return { values: [before.text], question: `Should I remove ${before.title}, ${quoted(before.text)}?` }
    },
    async run({ name }, context): Promise<TermReply> {
      const { terms, before } = await openTerm(name, context)
      if (!before)
        throw new Refusal('unknown-term', `Your team has no term called ${quoted(name)}.`, '/concept our terms')
      await terms.remove(before.workspace, before.key)
      context.termCache.invalidate(before.workspace)
      const undo = context.button('Undo', agreedCall(before.title, before.text))
      return {
        private: true,
        blocks: [text("I've removed ", bold(before.title), " from your team's terms."), ...buttons([undo])],
        answer: { type: 'team-term', act: 'removed', name: before.title },
      }
    },
  }),
}

function termButtons(name: string, context: Context): Block[] {
  const change = context.button('Change', defineCall(name))
  const remove = context.button('Remove', conceptCall('term-remove', { name }))
  return buttons([change, remove])
}

/** Shows a team's term with who defined it and when, and buttons to change or remove it. */
export async function termCard({ title, text: meaning, setBy, at }: TermRow, context: Context): Promise<Block[]> {
  const author = setBy === '' ? undefined : (await namesOf(context.asker, [setBy])).get(setBy)
  const by = author === undefined ? 'somebody on your team' : person(author)
  return [
    text(bold(title), `: ${meaning}\nDefined by `, by, ', ', { kind: 'time', at }, '.'),
    ...termButtons(title, context),
  ]
}

async function listTerms({ asker, library }: Context): Promise<Reply<z.infer<typeof termsAnswer>>> {
  if (isConfined(asker) || !(await isOfCompany(asker))) throw new Refusal('not-yours', ONLY_MEMBERS)
  const names = library.teamTerms.map(({ title }) => title)
  const known =
    names.length === 0
      ? "I don't know any terms of your own yet."
      : `Your team has defined ${plural(names.length, 'term')}: ${names.join(', ')}.`
  return {
    blocks: [text(known, '\nTo add one, tell me something like ', code(SENTENCE), '.')],
    answer: { type: 'team-terms', names },
  }
}
