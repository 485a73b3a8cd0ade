// The names of all subcommands and answers, so that a misspelt one doesn't compile.
//
// They can't be derived from the commands, whose own types depend on them. src/commands.ts checks that the subcommands are the same.

/** The words of a text, as a union. */
type Words<Text extends string> = Text extends `${infer First} ${infer Rest}` ? First | Words<Rest> : Text

/** Each is a subcommand of /calc, and the type of its answer. */
export type CalculatorName = Words<
  | 'amdahl backoff breaker capacity collisions connection-drain coordination data-loss drain durability entropy'
  | 'fan-out ids incidents latency-slo littles-law majority nfrs percentiles quorum retries rto sla-credit states'
  | 'token transfer usl'
>

export type AnySubcommandName = CalculatorName | OtherSubcommandName
type OtherSubcommandName = Words<
  | 'actions add added alerts answer ask ask-model balance board bring-back burn burns cannot card catch-up'
  | 'change choose-quotes commands compare complain compose connect convert daily dependencies deploy disconnect discover'
  | 'continue count-listed delete-review log-listed separate'
  | 'dismiss documents draft dropped edit end ended explain export forget freeze go-back greeting help help-entry'
  | 'help-guesses import import-documents importing in-review join change-heard keep-heard keep-quotes keep-review leave-out left level'
  | 'line list log log-document log-first log-review me measure mistakes model-words move move-lines my-actions'
  | 'facts keep-unsorted move-on name-it next offer-level postmortem-of recall same-incident stuck'
  | 'no-act no-cause no-forecast no-hours no-live no-messages no-money no-self no-systems no-team no-weights note'
  | 'now observed off offer omit once paged passages paste pause policy postmortem practice prevent privacy'
  | 'publish quiet rate read read-file read-postmortem read-table read-transcript reading record recorded redo'
  | 'redundancy remark reminders remove remove-document repair replace-outages report reports restore resume'
  | 'retry review runway search search-results set settle several share-lines show show-lines similar since-last'
  | 'skip sources start-over start-review suggestion table tell term-ask term-edit term-follow-up term-list term-offer'
  | 'term-random term-remove term-save terms times topic-entries topics traffic unable undo undo-all undo-lines undo-upload'
  | 'change-outage keep-outage log-outage add-lines team-slo open-slo offer-lines outage settle-talk'
  | 'unimport unsure usage weekly what-if why working would write zone zoned'
  | 'gate read-whole revoke-token tracker'
>

export type AnswerType = CalculatorName | OtherAnswerType
type OtherAnswerType = Words<
  | 'actions alert-policy availability bug burn burn-rate burns calculators cannot catch-up choice comparison'
  | 'composition concept conversion dependencies document-list documents downtime error-budget form help incident'
  | 'incident-form incident-list model-words mttr numbers-form paged postmortem quiet quiz-board quiz-help'
  | 'quiz-mark quiz-no-mistakes quiz-paused quiz-person quiz-posted quiz-privacy quiz-question quiz-reveal quiz-schedule'
  | 'quiz-topics quiz-why quotes redundancy refusal reminder reminders repair report reports reports-weekly'
  | 'retracted review review-card review-form review-lines review-measure review-offer runway similar-incidents'
  | 'since-last-incident slo slo-discovered slo-export slo-import slo-policy slo-report slo-review slo-weekly'
  | 'slos still-down stored-documents success targets team-term team-terms terms timeline topic topic-entries'
  | 'topics unknown zone'
  | 'gate tokens tracker'
>
