// For the rest of the source: what reviews post by the clock.

export { sendExpiryNotices } from './actions/expiry.ts'
export { sendReminders } from './actions/reminders.ts'
export { askAboutUnconfirmed } from './heard/remind.ts'
export { monthlyReport } from './history/monthly.ts'
export { askStillDown } from './offers/still-down.ts'
export { createWatcher, type RunningWatcher } from './watch/watcher.ts'
