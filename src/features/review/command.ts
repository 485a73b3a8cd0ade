// /slo with the subcommands and the plain words of incident reviews.

import { z } from 'zod'
import type { Opening } from '../../declarations/alias.ts'
import type { Call } from '../../declarations/call.ts'
import { type Command, command } from '../../declarations/command.ts'
import type { Reply } from '../../declarations/reply.ts'
import { placeOf } from '../../values/slo-names.ts'
import { storedAnswer } from '../documents/stored.ts'
import { slo } from '../slo/command.ts'
import { isDocumentFile } from '../slo/import/recognise.ts'
import { imported } from '../slo/import/subcommands.ts'
import { actionsAnswer, actionsSubcommand } from './actions/actions.ts'
import { keepReview } from './actions/expiry.ts'
import { myActionsPage, myActionsSubcommand } from './actions/own-actions.ts'
import { remindersAnswer, remindersSubcommand } from './actions/reminders.ts'
import { ALIASES, GROUPS, JOBS, USAGE } from './aliases/aliases.ts'
import { logNumbered } from './channel/by-number.ts'
import { changeAction } from './channel/change-action.ts'
import { continueIncident, separate } from './channel/continue.ts'
import { countListed } from './channel/dont-count.ts'
import { exclude, excludeForm, include, undoExclusion } from './channel/exclude.ts'
import { afterReport } from './channel/find-same.ts'
import { followCall } from './channel/follow-call.ts'
import { joinOutages } from './channel/join-numbered.ts'
import { followJudged } from './channel/judged-change.ts'
import { logCorrected, logForm, logSized } from './channel/log-form.ts'
import { answerLowered } from './channel/lowered.ts'
import { withMissingSlo } from './channel/other-channels.ts'
import { logListed, updateListed } from './channel/settle.ts'
import { withChannelReviews } from './channel/subcommands.ts'
import { goAhead } from './channel/verdict-buttons.ts'
import { balanceSubcommand } from './cost/unsaved-budget.ts'
import { bringBack, goBack, sameIncident } from './editing/bring-back.ts'
import { deleteReview } from './editing/delete-review.ts'
import { editLine, moveLines } from './editing/edit-line.ts'
import { end } from './editing/end.ts'
import { editIncident, removeOutage } from './editing/incident-subcommands.ts'
import { showLines } from './editing/kept-lines.ts'
import { askForShare, logFirst, logOnce, logReview, logSubcommand } from './editing/log-review.ts'
import { moveOn } from './editing/move-on.ts'
import { drawReceipts } from './editing/receipt.ts'
import { recordFormSubcommand } from './editing/record-form.ts'
import { keepOutages, replaceOutages } from './editing/replace-outages.ts'
import { recorded } from './editing/save-form.ts'
import { setFacts } from './editing/set-facts.ts'
import { shareLines } from './editing/share-lines.ts'
import { startOver } from './editing/start-over.ts'
import { tell } from './editing/tell.ts'
import { undoLines } from './editing/undo.ts'
import { catchUpSubcommand, readHeldTranscript } from './heard/catch-up.ts'
import { changeHeard, keepHeard } from './heard/keep.ts'
import { settleTalk, withToldAt } from './heard/later-talk.ts'
import { withOwnLogButton } from './heard/log-buttons.ts'
import { changeOutage, keepOutage, logOutage } from './heard/log-outage.ts'
import { outageLookup } from './heard/outage.ts'
import { overhearing } from './heard/overhear.ts'
import { readFile } from './heard/read-file.ts'
import { openSlo, teamSlo } from './heard/team-slo.ts'
import { withThreadBurns } from './heard/thread-burn.ts'
import { addLines, offerLines } from './heard/thread-lines.ts'
import { incidents, incidentsAnswer } from './history/incidents.ts'
import { listAll } from './history/list.ts'
import { monthly, monthlyAnswer } from './history/monthly.ts'
import { report, reportAnswer } from './history/report.ts'
import { sinceLast, sinceLastAnswer } from './history/since-last.ts'
import { importDocuments } from './imports/documents.ts'
import { logDocument } from './imports/log-document.ts'
import { timesSubcommand } from './imports/pick-times.ts'
import { pickedPaste } from './imports/picked-paste.ts'
import { postmortemFile } from './imports/postmortem-file.ts'
import { catchUpAnswer, chooseQuotes, keepQuotes } from './imports/preview.ts'
import { pickedReading } from './imports/readings.ts'
import { addAnswer, addedMessage, addMessage } from './notes/add-message.ts'
import { keepUnsorted, noteSubcommand } from './notes/note.ts'
import { askAfterLook } from './offers/after-look.ts'
import { findAmendments } from './offers/amendments.ts'
import { cannot, cannotAnswer } from './offers/cannot.ts'
import { dismiss } from './offers/dismiss.ts'
import { offerAnswer, offerLine } from './offers/offer.ts'
import { settle } from './offers/old-confirmations.ts'
import { askIfOldIncident } from './offers/old-incident.ts'
import { proposals } from './offers/proposals.ts'
import { ended } from './offers/still-down.ts'
import { suggestion } from './offers/suggestion.ts'
import { waitingRows } from './offers/waiting-rows.ts'
import { workingSubcommand, writeSubcommand } from './prose/write.ts'
import { writePeriod } from './prose/write-period.ts'
import { compareIncidents } from './questions/compare-incidents.ts'
import { measureSubcommand } from './questions/measure.ts'
import { measureAnswer } from './questions/measure-budget.ts'
import { nameIt, prevent } from './questions/prevent.ts'
import { askSubcommand, quotesAnswer } from './questions/quote.ts'
import { recall } from './questions/recall.ts'
import { whatIf } from './questions/what-if.ts'
import { why } from './questions/why.ts'
import { wouldInReview } from './questions/would.ts'
import { linesAnswer } from './record/json.ts'
import { reviewRunbook } from './search/review-runbook.ts'
import { searchAnswer, searchSubcommand } from './search/search.ts'
import { isBack } from './talk/is-back.ts'
import { withMatchedBurns } from './talk/match-burns.ts'
import { withMovedDays } from './talk/move-day.ts'
import { notPlanned } from './talk/not-planned.ts'
import { pickBurn } from './talk/pick-burn.ts'
import { sameOutage } from './talk/same-outage.ts'
import { timesAnswer } from './timeline/times.ts'
import { openingOf, readSloLine } from './typed.ts'
import { card, withCard } from './views/card.ts'
import { graph, graphAnswer } from './views/graph.ts'
import { draft, draftAnswer } from './views/log-message.ts'
import { postmortem, postmortemAnswer } from './views/postmortem.ts'
import { postmortemOf } from './views/postmortem-of.ts'
import { publishReview } from './views/publish.ts'
import { startReview } from './views/start-form.ts'
import { reviewAnswer, reviewSubcommand } from './views/summary.ts'
import { watchDelete } from './watch/forget.ts'
import { openAndWatch, pastRead, watchFirst, watchSubcommand, withWatchOffer } from './watch/order.ts'
import { pastClose, pastRemove, pastStop } from './watch/past/tidy.ts'
import { shareAnswer, shareReviews, shareSubcommand } from './watch/share.ts'
import { watchAnswer } from './watch/status.ts'

/** No reply makes these calls any more, but buttons in old messages do. Every other hidden subcommand is in use. */
const FOR_OLD_BUTTONS = { settle, 'keep-outage': keepOutage }

const inChannel: typeof withChannelReviews = (subcommands) =>
  withMatchedBurns(withChannelReviews(withMovedDays(subcommands)))

export const sloWithReviews = command({
  ...slo,
  subcommands: inChannel({
    // Menus list the subcommands in this order.
    ...{ show: slo.subcommands.show, set: slo.subcommands.set },
    log: logSubcommand,
    end,
    ...slo.subcommands,
    incidents,
    list: listAll,
    report,
    exclude,
    include,
    'exclude-form': excludeForm,
    'undo-exclusion': undoExclusion,
    import: {
      ...imported,
      call: (raw, context) =>
        context.files.some(isDocumentFile) ? importDocuments.call({}, context) : imported.call(raw, context),
    },
    'read-postmortem': postmortemFile,
    'import-documents': importDocuments,
    'log-document': logDocument,
    publish: publishReview,
    'since-last': sinceLast,
    once: logOnce,
    edit: editIncident,
    join: joinOutages,
    remove: removeOutage,
    tell,
    facts: setFacts,
    'keep-unsorted': keepUnsorted,
    'move-on': moveOn,
    'same-incident': sameIncident,
    recall,
    'compare-incidents': compareIncidents,
    why,
    'postmortem-of': postmortemOf,
    'replace-outages': replaceOutages,
    would: wouldInReview,
    'what-if': whatIf,
    balance: balanceSubcommand,
    'start-over': startOver,
    'start-review': startReview,
    card,
    record: recordFormSubcommand,
    recorded,
    review: reviewSubcommand,
    note: noteSubcommand,
    line: editLine,
    'move-lines': moveLines,
    actions: actionsSubcommand,
    'my-actions': myActionsSubcommand,
    'my-actions-page': myActionsPage,
    'change-action': changeAction,
    reminders: remindersSubcommand,
    watch: watchSubcommand,
    share: shareSubcommand,
    'share-reviews': shareReviews,
    'open-and-watch': openAndWatch,
    'watch-delete': watchDelete,
    'past-read': pastRead,
    'past-stop': pastStop,
    'past-close': pastClose,
    'past-remove': pastRemove,
    'catch-up': catchUpSubcommand,
    'choose-quotes': chooseQuotes,
    'keep-quotes': keepQuotes,
    'keep-heard': keepHeard,
    'change-heard': changeHeard,
    outage: outageLookup,
    'log-outage': logOutage,
    'add-lines': addLines,
    'team-slo': teamSlo,
    'open-slo': openSlo,
    'settle-talk': settleTalk,
    'change-outage': changeOutage,
    'offer-lines': offerLines,
    'read-file': readFile,
    'read-transcript': readHeldTranscript,
    similar: searchSubcommand,
    postmortem,
    graph,
    write: writeSubcommand,
    'write-period': writePeriod,
    working: workingSubcommand,
    ask: askSubcommand,
    measure: measureSubcommand,
    times: timesSubcommand,
    paste: pickedPaste,
    reading: pickedReading,
    add: addMessage,
    added: addedMessage,
    remark: offerLine,
    suggestion,
    'log-review': logReview,
    'log-listed': logListed,
    confirm: logNumbered,
    monthly,
    'log-form': logForm,
    lowered: answerLowered,
    'watch-first': watchFirst,
    'log-corrected': logCorrected,
    'log-sized': logSized,
    'go-ahead': goAhead,
    'is-back': isBack,
    'not-planned': notPlanned,
    'same-outage': sameOutage,
    'pick-burn': pickBurn,
    'count-listed': countListed,
    'update-listed': updateListed,
    continue: continueIncident,
    separate,
    'delete-review': deleteReview,
    'keep-review': keepReview,
    'log-first': logFirst,
    'share-lines': shareLines,
    'show-lines': showLines,
    'undo-lines': undoLines,
    'bring-back': bringBack,
    'go-back': goBack,
    draft,
    cannot,
    prevent,
    'review-runbook': reviewRunbook,
    'name-it': nameIt,
    ended,
    dismiss,
    ...FOR_OLD_BUTTONS,
  }),
  checkSentence(call, context): Promise<void> {
    askForShare(call, context)
    return askIfOldIncident(call, context)
  },
  proposals: {
    ...proposals,
    withConditions: async (reply, candidate, context): Promise<Reply> =>
      withOwnLogButton(await proposals.withConditions(reply, candidate, context), candidate.call, context),
  },
  waitingRows,
  findAmendments,
  overhearing: withThreadBurns(overhearing),
  keepOutages: async (changes, call, context) =>
    (await followJudged(context, () => keepOutages(changes, call, context))) ?? {},
  async afterChange(reply, context): Promise<Reply> {
    const { asker, watcher } = context
    if (reply.answer.type === 'incident') await watcher?.afterLog(asker.workspace, placeOf(asker), asker.now)
    const told = await withMissingSlo(withToldAt(reply, context), context)
    return withWatchOffer(await withCard(told, context), context)
  },
  afterReport,
  followCall,
  checkMeant: askAfterLook,
  drawReceipts,
  aliases: ALIASES,
  groups: GROUPS,
  jobs: JOBS,
  usage: USAGE,
  reads: (line, names, clock): Call => readSloLine(line, sloWithReviews, names, clock),
  opening: (line, names): Opening => openingOf(line, sloWithReviews, names),
  answer: z.union([
    ...(slo.answer as z.ZodUnion<Command['answer'][]>).options,
    reviewAnswer,
    linesAnswer,
    actionsAnswer,
    incidentsAnswer,
    reportAnswer,
    monthlyAnswer,
    remindersAnswer,
    catchUpAnswer,
    timesAnswer,
    measureAnswer,
    searchAnswer,
    postmortemAnswer,
    graphAnswer,
    quotesAnswer,
    offerAnswer,
    addAnswer,
    sinceLastAnswer,
    storedAnswer,
    draftAnswer,
    cannotAnswer,
    watchAnswer,
    shareAnswer,
  ]),
})
