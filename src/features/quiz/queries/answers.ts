// Answers to quiz posts, and the spaced-repetition cards that follow from them. A person's first answer counts, however many times they press, on whichever replica.

import { sql } from 'kysely'
import type { InPlace, Ms } from '../../../store/schema.ts'
import type { AnswerRow, CardRow, Post } from '../../../store/schema-quiz.ts'
import { type Db, table } from '../../../store/table.ts'

type StoredAnswer = Pick<AnswerRow, 'option' | 'at'> & { readonly correct: boolean }

interface NewAnswer extends StoredAnswer, Pick<AnswerRow, 'workspace' | 'post' | 'person'> {
  /** When the message may be edited to count this answer, unless an earlier time is set already. */
  readonly editAt: Ms
}

export interface Score {
  readonly person: string
  readonly right: number
  readonly answered: number
}

type PastAnswer = StoredAnswer & Pick<AnswerRow, 'post' | 'place'> & Pick<Post, 'key' | 'question'>

export interface PostAnswer {
  readonly post: string
  readonly person: string
  readonly correct: boolean
  readonly hidden: boolean
}

type AnswerFilter = { readonly place?: string; readonly limit?: number }

export function storedAnswers(db: Db) {
  const answers = table(db, 'answers')
  return {
    /** Undefined if there is no such post. If it isn't the person's `first`, the other fields are their earlier answer. */
    add: ({ editAt, ...answer }: NewAnswer): Promise<(StoredAnswer & { readonly first: boolean }) | undefined> =>
      db.transaction().execute(async (transaction) => {
        const { workspace, post, person, option, correct, at } = answer
        // The place comes from the post, so that an answer to a deleted post is not stored.
        const { numAffectedRows } =
          await sql`insert into answers (workspace, post, place, person, option, correct, at)
          select workspace, id, place, cast(${person} as text), cast(${option} as integer), cast(${Number(correct)} as integer), cast(${at} as bigint)
          from posts where workspace = ${workspace} and id = ${post} on conflict do nothing`.execute(transaction)
        if (numAffectedRows) {
          // Most presses find the time set already, and then this writes nothing.
          await table(transaction, 'posts').update({ workspace, id: post, editAt: null }, { editAt })
          return { option, correct, at, first: true }
        }
        const before = await table(transaction, 'answers').find({ workspace, post, person })
        return before && { option: before.option, correct: before.correct === 1, at: before.at, first: false }
      }),
    /** How often each option was chosen; options that nobody chose are missing. Time grows with the answers to this post. */
    counts: (workspace: string, post: string): Promise<{ option: number; count: number }[]> =>
      answers
        .select({ workspace, post })
        .clearSelect()
        .select(({ fn }) => ['option', fn.countAll<number>().as('count')])
        .groupBy('option')
        .orderBy('option')
        .execute(),
    /** The score of everybody who answered in the place within [since, until) and is not hidden from scoreboards, in no order. */
    scores: (workspace: string, place: string, since: Ms, until: Ms): Promise<Score[]> =>
      answers
        .select({ workspace, place })
        .clearSelect()
        .select(({ fn }) => ['person', fn.sum<number>('correct').as('right'), fn.countAll<number>().as('answered')])
        .where('at', '>=', since)
        .where('at', '<', until)
        .where(
          'person',
          'not in',
          table(db, 'people').select({ workspace, hidden: 1 }).clearSelect().select('person'),
        )
        .groupBy('person')
        .execute(),
    /** Whether the place has had more than `most` answers since then. It reads no more than that many. */
    async exceed(workspace: string, place: string, since: Ms, most: number): Promise<boolean> {
      const recent = answers.select({ workspace, place }).clearSelect().select('at').where('at', '>=', since)
      return (await recent.limit(1).offset(most).executeTakeFirst()) !== undefined
    },
    /** Every answer to these posts. `hidden`: the person has left the scoreboards. */
    async toPosts(workspace: string, posts: readonly string[]): Promise<PostAnswer[]> {
      if (posts.length === 0) return []
      const rows = await db
        .selectFrom('answers')
        .leftJoin('people', (join) =>
          join.onRef('people.workspace', '=', 'answers.workspace').onRef('people.person', '=', 'answers.person'),
        )
        .select(['post', 'answers.person', 'correct', 'hidden'])
        .where('answers.workspace', '=', workspace)
        .where('post', 'in', posts)
        .execute()
      return rows.map((row) => ({ ...row, correct: row.correct === 1, hidden: row.hidden === 1 }))
    },

    /** The answers of a person, newest first; only those in `place` if it is given. */
    async ofPerson(workspace: string, person: string, { place, limit }: AnswerFilter = {}): Promise<PastAnswer[]> {
      let query = db
        .selectFrom('answers')
        .innerJoin('posts', (join) =>
          join.onRef('posts.workspace', '=', 'answers.workspace').onRef('posts.id', '=', 'answers.post'),
        )
        .select(['post', 'answers.place', 'option', 'correct', 'at', 'posts.key', 'question'])
        .where('answers.workspace', '=', workspace)
        .where('person', '=', person)
        .orderBy('at', 'desc')
      if (place !== undefined) query = query.where('answers.place', '=', place)
      if (limit !== undefined) query = query.limit(limit)
      return (await query.execute()).map((row) => ({ ...row, correct: row.correct === 1 }))
    },
  }
}

/** A person, even if it names their place too, or else a place. */
export type CardOwner = InPlace | { readonly workspace: string; readonly person: string }

type StoredCard = Pick<CardRow, 'key' | 'due' | 'state'>

const ownerColumns = ({ workspace, ...owner }: CardOwner): Omit<CardRow, keyof StoredCard> =>
  'person' in owner
    ? { workspace, kind: 'person', owner: owner.person }
    : { workspace, kind: 'place', owner: owner.place }

/** What a place or a person should be asked again, and when. The state of a card is opaque JSON here. */
export function storedCards(db: Db) {
  const cards = table(db, 'cards', 'kind', 'owner', 'key')
  const selectCardsOf = (owner: CardOwner) =>
    cards.select(ownerColumns(owner)).clearSelect().select(['key', 'due', 'state'])
  return {
    get: (owner: CardOwner, key: string): Promise<StoredCard | undefined> =>
      selectCardsOf(owner).where('key', '=', key).executeTakeFirst(),
    /** Creates or replaces the card; of two writes at once the later one wins. */
    put: (owner: CardOwner, card: StoredCard): Promise<unknown> => cards.put({ ...card, ...ownerColumns(owner) }),
    all: (owner: CardOwner): Promise<StoredCard[]> => selectCardsOf(owner).orderBy('key').execute(),
  }
}
