// For the rest of the source: the searches and lists across a team's incidents.

export { searchWords } from '../../../incidents/views/line-match.ts'
export { isStandout } from '../../../reports/asked-figure.ts'
export { loadPostmortems } from '../../../reports/postmortems.ts'
export { mentions } from '../reports/filter.ts'
export { findConfirmation } from '../review/channel/lowered.ts'
export { whyNotFromHere } from '../review/channel/subcommands.ts'
export { RECENT_DAYS } from '../review/record/find.ts'
export { cacheSearch, documentsAnswer, searchInThread, searchSubcommands } from '../review/search/search.ts'
export { type HistoryMatches, isIncident, isInScope, type Match, searchHistory } from '../review/search/similar.ts'
export { outageLines } from '../watching/outage-lines.ts'
