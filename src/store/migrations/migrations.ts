// The migrations: the steps that have led from an empty database to today's schema, in both engines. ../migrate.ts runs them.
//
// A released step never changes, since a store that has run it won't run it again. So this folder is frozen, and describes the rows of
// earlier releases. To change the schema, add a step to the end of STEPS, such as:
//
//   async function sloOwner(db: Db): Promise<void> {
//     await db.schema.alterTable('slos').addColumn('owner', 'text').execute()
//   }
//
// A store's version is the number of steps that it has run. A file's name begins with the numbers of its steps.

import type { Db } from '../table.ts'
import { agesOfCalls, begin, installations, reviews, slos, threads } from './01-06-first-tables.ts'
import {
  cardsAndActions,
  channelReviews,
  documents,
  messages,
  pendingKinds,
  phasesAndDetails,
  policyMinimum,
  privateThreads,
  quizChoices,
  readings,
  removalsAndUploads,
  sharedLines,
  tokensAndTrackers,
  trafficAndFailed,
  unloggedIncidents,
  watchGaps,
  wordedLines,
} from './07-23-early-steps.ts'
import { oneRowForEachOutage } from './24-outages.ts'
import { sloIds } from './26-slo-ids.ts'
import { record } from './30-record/record.ts'
import { company } from './32-company.ts'
import { oneWatchForEachChannel } from './33-watches.ts'
import { oneKindOfDoubt } from './37-seen/seen.ts'
import {
  alerts,
  basesAndCountedTimes,
  breakdowns,
  decisions,
  formerSharers,
  owedWork,
  quizRevealTime,
  sharing,
  sloSchedule,
  sloService,
} from './small-steps.ts'
import type { Types } from './types.ts'

type Step = (db: Db, types: Types) => Promise<void>

export const STEPS: readonly Step[] = [
  begin,
  installations,
  agesOfCalls,
  threads,
  slos,
  reviews,
  removalsAndUploads,
  cardsAndActions,
  quizChoices,
  privateThreads,
  phasesAndDetails,
  sharedLines,
  messages,
  unloggedIncidents,
  trafficAndFailed,
  documents,
  wordedLines,
  channelReviews,
  tokensAndTrackers,
  pendingKinds,
  readings,
  policyMinimum,
  watchGaps,
  oneRowForEachOutage,
  sloSchedule,
  sloIds,
  sharing,
  quizRevealTime,
  breakdowns,
  record,
  basesAndCountedTimes,
  company,
  oneWatchForEachChannel,
  owedWork,
  sloService,
  formerSharers,
  oneKindOfDoubt,
  decisions,
  alerts,
]

/** The version of the schema that this program reads and writes. */
export const SCHEMA_VERSION = STEPS.length
