// What a good answer to each of the demo's suggestions has, in their order.

export const DEMO_ANSWERS = [
  /Yes, there's budget.*\b7(\.2)? minutes left/s,
  /#3 on checkout.*22\s+minutes/s,
  /Checkout fails at peak.*sales\s+export/s,
  /Roll back a release.*rollout undo.*Seen before in Checkout fails at peak/s,
  /1 action is overdue.*statement timeout/s,
]

/** The same for the thread that it opens with, once its outage is logged. */
export const THREAD_ANSWERS = [
  /Cause: “found it, the push set the bank timeout to 300ms”/,
  /# Postmortem: payments was partly down \(33\.3%\).*repeat of #1/s,
  /It took 28% of the budget/,
  /21% of the budget is left.*only fixes ship/s,
  /Over budget by 4 minutes/,
  /CAP theorem/,
  /Circuit breaker: /,
  /Quiz: /,
]
