// What a good answer to each of the demo's suggestions has, in their order.

export const DEMO_ANSWERS = [
  /Yes, you can deploy.*\b7(\.2)? minutes left/s,
  /#3 on checkout.*22\s+minutes/s,
  /Checkout fails at peak.*sales\s+export/s,
  /Roll back a release.*rollout undo/s,
  /1 overdue action.*statement timeout/s,
]

/** The same for the thread that it opens with, once its outage is logged. */
export const THREAD_ANSWERS = [
  /Cause: a config push that set the bank timeout to 300ms/,
  /# Postmortem: .*33\.3%.*similar cause.*#4 on payments/s,
  /It took 28% of the budget/,
  /No, hold releases.*25% of the budget.*9 minutes left/s,
  /Over budget by 4 minutes/,
  /CAP theorem/,
  /Circuit breaker: /,
  /Quiz: /,
]
