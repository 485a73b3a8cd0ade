// What a good answer to each of the demo's suggestions has, in their order.

export const DEMO_ANSWERS = [
  /Yes, you can deploy.*\b7(\.2)? minutes left/s,
  /#3 on checkout.*22\s+minutes/s,
  /Checkout fails at peak.*sales\s+export/s,
  /Roll back a release.*rollout undo/s,
  /1 overdue action.*statement timeout/s,
]

/** The same for the steps of its tour. */
export const TOUR_ANSWERS = [
  /Circuit breaker: /,
  /Over budget by 4 minutes/,
  /Quiz: /,
  /#5 on payments is unconfirmed: 36 minutes.*What caused it\?/s,
  /cause 1: a config push set the bank timeout to 300ms.*looks like #4 on payments.*reject timeouts/s,
  /Logged #5 on payments: 36 minutes/,
  /^(?!.*(?:#[1-3]|Checkout)).*#4 on payments.*22 minutes/s,
  /No, hold releases.*25% of the budget.*3 minutes left/s,
  /# Postmortem: .*50%.*similar cause.*#4 on payments/s,
  /Should I publish the postmortem/,
]
