// For the rest of the source: the searches and lists across a team's incidents.

export { findConfirmation } from './channel/lowered.ts'
export { whyNotFromHere } from './channel/subcommands.ts'
export { mentions } from './history/filter.ts'
export { isStandout } from './history/listing.ts'
export { loadHistory } from './history/load-period.ts'
export { loadPostmortems } from './history/postmortems.ts'
export { searchWords } from './search/incident-index.ts'
export { cacheSearch, documentsAnswer, searchInThread, searchSubcommands } from './search/search.ts'
export { searchUnlogged } from './search/search-unlogged.ts'
export { type HistoryMatches, isIncident, isInScope, type Match, searchHistory } from './search/similar.ts'
export { outageLines } from './watch/outage-lines.ts'
