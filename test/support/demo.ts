// What a good answer to each of the demo's suggestions has, in their order.

export const DEMO_ANSWERS = [
  /Yes, there's budget.*\b7(\.2)? minutes left/s,
  /#3 on checkout.*22\s+minutes/s,
  /Checkout fails at peak.*sales\s+export/s,
  /Roll back a release.*rollout undo.*Seen before in Checkout fails at peak/s,
  /1 action is overdue.*statement timeout/s,
  /Quiz: /,
]

/** The same for the thread that it opens with. */
export const THREAD_ANSWERS = [
  /Was it down .*Then\s+yes.*31 minutes left/s,
  /This may be the cause: “found it, the push set the bank timeout to 300ms”/,
  /# Postmortem: payments was partly down \(33\.3%\)/,
]
