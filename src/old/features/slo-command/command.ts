// /slo with the subcommands and the plain words of incident reviews.

import { z } from 'zod'
import { catchUpAnswer } from '../../../assistant/talk/catch-up-answer.ts'
import { watchAnswer } from '../../../assistant/watching/watch-answer.ts'
import { graphAnswer } from '../../../burns/answers.ts'
import { breakdownAnswer } from '../../../burns/breakdown-answer.ts'
import type { Opening } from '../../../core/alias.ts'
import { placeOf } from '../../../core/asker.ts'
import type { Call } from '../../../core/call.ts'
import { storedAnswer } from '../../../documents/stored.ts'
import { isDocumentFile } from '../../../imports/documents/document-file.ts'
import { ALIASES, GROUPS, JOBS, USAGE } from '../../../slo-command/aliases/aliases.ts'
import { openingOf, readSloLine } from '../../../slo-command/typed-line.ts'
import { type Command, command } from '../../declarations/command.ts'
import type { Reply } from '../../declarations/reply.ts'
import { workingSubcommand, writeSubcommand } from '../drafts/write.ts'
import { writePeriod } from '../drafts/write-period.ts'
import { incidents, incidentsAnswer } from '../reports/incidents.ts'
import { listAll } from '../reports/list.ts'
import { monthly, monthlyAnswer } from '../reports/monthly.ts'
import { report, reportAnswer } from '../reports/report.ts'
import { sinceLast, sinceLastAnswer } from '../reports/since-last.ts'
import { actionsAnswer, actionsSubcommand } from '../review/actions/actions.ts'
import { keepReview } from '../review/actions/expiry.ts'
import { myActionsPage, myActionsSubcommand } from '../review/actions/own-actions.ts'
import { remindersAnswer, remindersSubcommand } from '../review/actions/reminders.ts'
import { logNumbered } from '../review/channel/by-number.ts'
import { changeAction } from '../review/channel/change-action.ts'
import { continueIncident, separate } from '../review/channel/continue.ts'
import { countListed } from '../review/channel/dont-count.ts'
import { exclude, excludeForm, include, undoExclusion } from '../review/channel/exclude.ts'
import { afterReport } from '../review/channel/find-same.ts'
import { followCall } from '../review/channel/follow-call.ts'
import { joinOutages } from '../review/channel/join-numbered.ts'
import { followJudged } from '../review/channel/judged-change.ts'
import { logCorrected, logForm, logSized } from '../review/channel/log-form.ts'
import { answerLowered } from '../review/channel/lowered.ts'
import { withMissingSlo } from '../review/channel/other-channels.ts'
import { logListed, updateListed } from '../review/channel/settle.ts'
import { withChannelReviews } from '../review/channel/subcommands.ts'
import { goAhead } from '../review/channel/verdict-buttons.ts'
import { balanceSubcommand } from '../review/cost/unsaved-budget.ts'
import { bringBack, goBack, sameIncident } from '../review/editing/bring-back.ts'
import { deleteReview } from '../review/editing/delete-review.ts'
import { editLine, moveLines } from '../review/editing/edit-line.ts'
import { end } from '../review/editing/end.ts'
import { editIncident, removeOutage } from '../review/editing/incident-subcommands.ts'
import { showLines } from '../review/editing/kept-lines.ts'
import { askForShare, logFirst, logOnce, logReview, logSubcommand } from '../review/editing/log-review.ts'
import { moveOn } from '../review/editing/move-on.ts'
import { plannedToo, stillCounts } from '../review/editing/planned-too.ts'
import { drawReceipts } from '../review/editing/receipt.ts'
import { recordFormSubcommand } from '../review/editing/record-form.ts'
import { keepOutages, replaceOutages } from '../review/editing/replace-outages.ts'
import { recorded } from '../review/editing/save-form.ts'
import { setFacts } from '../review/editing/set-facts.ts'
import { shareLines } from '../review/editing/share-lines.ts'
import { startOver } from '../review/editing/start-over.ts'
import { tell } from '../review/editing/tell.ts'
import { undoLines } from '../review/editing/undo.ts'
import { importDocuments } from '../review/imports/documents.ts'
import { logDocument } from '../review/imports/log-document.ts'
import { timesSubcommand } from '../review/imports/pick-times.ts'
import { pickedPaste } from '../review/imports/picked-paste.ts'
import { postmortemFile } from '../review/imports/postmortem-file.ts'
import { chooseQuotes, keepQuotes } from '../review/imports/preview.ts'
import { pickedReading } from '../review/imports/readings.ts'
import { addAnswer, addedMessage, addMessage } from '../review/notes/add-message.ts'
import { keepUnsorted, noteSubcommand } from '../review/notes/note.ts'
import { askAfterLook } from '../review/offers/after-look.ts'
import { findAmendments } from '../review/offers/amendments.ts'
import { cannot, cannotAnswer } from '../review/offers/cannot.ts'
import { dismiss } from '../review/offers/dismiss.ts'
import { offerAnswer, offerLine } from '../review/offers/offer.ts'
import { settle } from '../review/offers/old-confirmations.ts'
import { askIfOldIncident } from '../review/offers/old-incident.ts'
import { proposals } from '../review/offers/proposals.ts'
import { ended } from '../review/offers/still-down.ts'
import { suggestion } from '../review/offers/suggestion.ts'
import { waitingRows } from '../review/offers/waiting-rows.ts'
import { compareIncidents } from '../review/questions/compare-incidents.ts'
import { measureSubcommand } from '../review/questions/measure.ts'
import { measureAnswer } from '../review/questions/measure-budget.ts'
import { nameIt, prevent } from '../review/questions/prevent.ts'
import { askSubcommand, quotesAnswer } from '../review/questions/quote.ts'
import { recall } from '../review/questions/recall.ts'
import { whatIf } from '../review/questions/what-if.ts'
import { why } from '../review/questions/why.ts'
import { wouldInReview } from '../review/questions/would.ts'
import { linesAnswer } from '../review/record/json.ts'
import { reviewRunbook } from '../review/search/review-runbook.ts'
import { searchAnswer, searchSubcommand } from '../review/search/search.ts'
import { timesAnswer } from '../review/timeline/times.ts'
import { breakdown } from '../review/views/breakdown.ts'
import { card, withCard } from '../review/views/card.ts'
import { graph } from '../review/views/graph.ts'
import { draft, draftAnswer } from '../review/views/log-message.ts'
import { postmortem, postmortemAnswer } from '../review/views/postmortem.ts'
import { postmortemOf } from '../review/views/postmortem-of.ts'
import { publishReview } from '../review/views/publish.ts'
import { startReview } from '../review/views/start-form.ts'
import { reviewAnswer, reviewSubcommand } from '../review/views/summary.ts'
import { outagesInWords } from '../slo/calls.ts'
import { slo } from '../slo/command.ts'
import { imported } from '../slo/import/subcommands.ts'
import { isBack } from '../talk-reader/is-back.ts'
import { withMatchedBurns } from '../talk-reader/match-burns.ts'
import { withMovedDays } from '../talk-reader/move-day.ts'
import { notPlanned } from '../talk-reader/not-planned.ts'
import { pickBurn } from '../talk-reader/pick-burn.ts'
import { sameOutage } from '../talk-reader/same-outage.ts'
import { catchUpSubcommand, readHeldTranscript } from '../thread-answers/catch-up.ts'
import { changeHeard, keepHeard } from '../thread-answers/keep.ts'
import { settleTalk, withToldAt } from '../thread-answers/later-talk.ts'
import { withOwnLogButton } from '../thread-answers/log-buttons.ts'
import { changeOutage, keepOutage, logOutage } from '../thread-answers/log-outage.ts'
import { outageLookup } from '../thread-answers/outage.ts'
import { overhearing } from '../thread-answers/overhear.ts'
import { readFile } from '../thread-answers/read-file.ts'
import { openSlo, teamSlo } from '../thread-answers/team-slo.ts'
import { withThreadBurns } from '../thread-answers/thread-burn.ts'
import { addLines, offerLines } from '../thread-answers/thread-lines.ts'
import { watchDelete } from '../watching/forget.ts'
import { openAndWatch, pastRead, watchFirst, watchSubcommand, withWatchOffer } from '../watching/order.ts'
import { pastClose, pastRemove, pastStop } from '../watching/past/tidy.ts'
import { shareAnswer, shareReviews, shareSubcommand } from '../watching/share.ts'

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
    breakdown,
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
    'planned-too': plannedToo,
    'still-counts': stillCounts,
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
    async withConditions(reply, candidate, context): Promise<Reply> {
      const conditional = await proposals.withConditions(reply, candidate, context)
      return withOwnLogButton(conditional, candidate.call, context)
    },
  },
  waitingRows,
  findAmendments,
  overhearing: withThreadBurns(overhearing),
  async keepOutages(changes, call, context) {
    const kept = await followJudged(context, () => keepOutages(changes, call, context))
    return kept ?? {}
  },
  async afterChange(reply, context): Promise<Reply> {
    const { asker, watcher } = context
    if (reply.answer.type === 'incident') await watcher?.afterLog(asker.workspace, placeOf(asker), asker.now)
    const stamped = withToldAt(reply, context)
    const hinted = await withMissingSlo(stamped, context)
    const carded = await withCard(hinted, context)
    return withWatchOffer(carded, context)
  },
  afterReport,
  followCall,
  checkMeant: askAfterLook,
  drawReceipts,
  aliases: ALIASES,
  groups: GROUPS,
  jobs: JOBS,
  usage: USAGE,
  reads: (line, names, clock): Call => readSloLine(line, sloWithReviews, names, clock, outagesInWords),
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
    breakdownAnswer,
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
