// Lists the subcommands of /slo.

import { ask } from '../../assistant/assistant.ts'
import { write } from '../../assistant/drafts/write.ts'
import { catchUp } from '../../assistant/messages/catch-up.ts'
import { watch } from '../../assistant/watching/order.ts'
import { tidy } from '../../assistant/watching/past/tidy.ts'
import type { Command } from '../../core/command.ts'
import { burns } from '../burns/burns.ts'
import { logDocument } from '../imports/documents/log.ts'
import { exportFiles } from '../imports/export/export.ts'
import { importFile } from '../imports/import.ts'
import { changeAction } from '../incidents/actions/change.ts'
import { listActions, myActions } from '../incidents/actions/list.ts'
import { remind } from '../incidents/actions/reminders/remind-now.ts'
import { reminders } from '../incidents/actions/reminders/setting.ts'
import { tracker } from '../incidents/actions/tracker.ts'
import { answerHold, answerTrouble, settle } from '../incidents/answer-trouble.ts'
import { edit } from '../incidents/edit.ts'
import { end } from '../incidents/end.ts'
import { addForm, sortNotes } from '../incidents/entries/forms.ts'
import { line } from '../incidents/entries/line.ts'
import { note } from '../incidents/entries/note.ts'
import { secondCause } from '../incidents/entries/second-cause.ts'
import { entriesWithoutIncident } from '../incidents/entries/without-incident.ts'
import { exclude, include } from '../incidents/exclude.ts'
import { logForm } from '../incidents/forms/log-form.ts'
import { startReview } from '../incidents/forms/open.ts'
import { saveReview } from '../incidents/forms/save-review.ts'
import { sendForm } from '../incidents/forms/send.ts'
import { answerReview } from '../incidents/interview/answer.ts'
import { interview } from '../incidents/interview/ask.ts'
import { join, sameAs } from '../incidents/join.ts'
import { confirm } from '../incidents/log/confirm.ts'
import { log } from '../incidents/log/log.ts'
import { tell } from '../incidents/log/tell.ts'
import { dropNews, takeFigures } from '../incidents/other-figures.ts'
import { keepTimeline } from '../incidents/paste/keep.ts'
import { dropPostmortem, postmortems } from '../incidents/postmortem/list.ts'
import { publish } from '../incidents/postmortem/publish.ts'
import { waive } from '../incidents/postmortem/waive.ts'
import { measure } from '../incidents/questions/measure.ts'
import { whatIf } from '../incidents/questions/what-if.ts'
import { deleteReview, moveOn, remove, startOver } from '../incidents/remove.ts'
import { share } from '../incidents/sharing/command.ts'
import { breakdown, graph } from '../incidents/views/graph.ts'
import { postmortem } from '../incidents/views/postmortem.ts'
import { prevent } from '../incidents/views/prevent.ts'
import { review } from '../incidents/views/review.ts'
import { similar } from '../incidents/views/similar.ts'
import { audit } from '../reports/audit.ts'
import { incidents, listAll } from '../reports/incidents.ts'
import { monthly } from '../reports/monthly.ts'
import { report } from '../reports/report.ts'
import { sinceLast } from '../reports/since-last.ts'
import { weekly } from '../reports/weekly.ts'
import { zoned } from '../slos/ask-zone.ts'
import { deploy, needsFreeze } from '../slos/deploy.ts'
import { freeze } from '../slos/freeze/command.ts'
import { gate } from '../slos/gate.ts'
import { hours, saveHours } from '../slos/hours/form.ts'
import { connect, disconnect, discover } from '../slos/measured/connect.ts'
import { override } from '../slos/override.ts'
import { policy } from '../slos/policy.ts'
import { forget, rename, set } from '../slos/set.ts'
import { show } from '../slos/show.ts'
import { approve, decision, undo } from './changes.ts'

/** Menus and help keep this order. Add a new one at the end, so that it pushes no other out of a full menu. */
export const SUBCOMMANDS: Command['subcommands'] = {
  show,
  set,
  hours,
  policy,
  rename,
  forget,
  join,
  tracker,
  share,
  log,
  end,
  edit,
  confirm,
  remove,
  watch,
  import: importFile,
  deploy,
  freeze,
  override,
  exclude,
  include,
  audit,
  review,
  note,
  line,
  'catch-up': catchUp,
  similar,
  postmortem,
  write,
  publish,
  waive,
  actions: listActions,
  remind,
  reminders,
  incidents,
  report,
  weekly,
  monthly,
  export: exportFiles,
  discover,
  connect,
  burns,
  breakdown,
  graph,
  disconnect,
  'needs-freeze': needsFreeze,
  tell,
  'start-over': startOver,
  'delete-review': deleteReview,
  'what-if': whatIf,
  measure,
  'since-last': sinceLast,
  postmortems,
  ask,
  prevent,
  'my-actions': myActions,
  'start-review': startReview,
  gate,
  'move-on': moveOn,
  undo,
  approve,
  decision,
  zoned,
  list: listAll,
  'log-document': logDocument,
  timeline: keepTimeline,
  'drop-postmortem': dropPostmortem,
  'lines-without-incident': entriesWithoutIncident,
  add: addForm,
  'save-review': saveReview,
  'second-cause': secondCause,
  'sort-notes': sortNotes,
  'change-action': changeAction,
  'save-hours': saveHours,
  interview,
  'answer-review': answerReview,
  'log-form': logForm,
  same: sameAs,
  'send-form': sendForm,
  'take-figures': takeFigures,
  'drop-news': dropNews,
  'answer-hold': answerHold,
  'answer-trouble': answerTrouble,
  tidy,
  settle,
}
