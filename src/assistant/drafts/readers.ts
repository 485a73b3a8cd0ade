// Tells whether the reader of a draft may be outside the company.

import { words } from '../../lib/search/words.ts'

export const POSTMORTEM = 'postmortem'
export const MANAGERS = 'managers'
export const CUSTOMERS = 'customers'

/** The words for people inside the company, without a plural's "s", and those that only join them. */
const INSIDERS = new Set(
  `postmortem manager management leadership leader exec executive boss director head vp ceo cto cio coo cfo ciso board
  engineer engineering developer dev devop sre op operation on-call oncall on call responder shift handover team teammate colleague
  staff employee internal stakeholder support success helpdesk sale marketing finance legal security product qa standup all-hand
  me tech pm em coworker stand-up retro department dept hr accounting billing compliance design platform infra backend frontend
  ticket recap`.split(/\s+/),
)
const LEADING = ['team', 'tech', 'engineering']
const JOINING = new Set(
  `the a an our my and of at in daily weekly meeting other another project next new day night senior upper whole non-technical technical
  not very who is isn't he's she's`.split(/\s+/),
)
/** "Customer support" and "our payments team" are inside, though "customer" and "payments" may not be. */
const DEPARTMENT = /\b[Cc]ustomer[ -](?:[Ss]upport|[Ss]uccess|[Ss]ervice|[Cc]are)\b|^(?:our|my) [a-z-]+ team$/g
const OTHER_COMPANY = ['customer', 'client', 'vendor', 'supplier', 'partner', 'their']

/** So is "the managing director", whatever they direct, unless that's another company. A capital or an apostrophe may name one. */
function withPlainDirector(reader: string): string {
  const directsInside = (word: string): boolean =>
    /^[a-z-]+$/.test(word) && !OTHER_COMPANY.some((company) => word.startsWith(company))
  return reader
    .split(' ')
    .filter((word, at, all) => !(/^[a-z]+/.exec(all[at + 1] ?? '')?.[0] === 'director' && directsInside(word)))
    .join(' ')
}

const isForSupport = (reader: string): boolean =>
  ['support', 'service', 'helpdesk'].some((desk) => reader.toLowerCase().includes(`${desk} ticket`))

/** Whether the reader may be outside the company. Anybody who isn't known to be inside is, such as "Acme Corp". */
export function isForCustomers(reader: string): boolean {
  // A name with a capital, as in "our Acme team", may be a customer's.
  const words = withPlainDirector(reader.replace(DEPARTMENT, 'team'))
    .toLowerCase()
    .split(/[\s,&/()]+/)
  const named = words.filter((word) => word !== '' && !JOINING.has(word))
  const isInside = (word: string, at: number): boolean => {
    const singular = word.replace(/s$/, '')
    // A sales lead is a customer, and "the US" a market.
    if (singular === 'lead') return LEADING.includes(named[at - 1] ?? '')
    // A support ticket goes to a vendor, or answers a customer.
    if (singular === 'ticket' && isForSupport(reader) && !named.includes('internal')) return false
    return INSIDERS.has(word) || INSIDERS.has(singular) || reader === 'us'
  }
  return named.length === 0 || !named.every(isInside)
}

/** Whether a request names people outside the company, and nobody inside. */
export function namesOnlyOutsiders(request: string): boolean {
  const named = words(request).filter((word) => word !== 'me' && word !== 'on' && word !== 'their')
  const singulars = named.map((word) => word.replace(/s$/, ''))
  const hasOutsider = singulars.some((word) => OTHER_COMPANY.includes(word)) || named.join('').includes('statuspage')
  return hasOutsider && ![...named, ...singulars].some((word) => INSIDERS.has(word))
}

export const BLOG = 'blog'

/** A reader outside the company who expects the whole story, and no status notice. */
export const wantsStory = (name: string): boolean =>
  isForCustomers(name) && [BLOG, POSTMORTEM].some((word) => name.toLowerCase().includes(word))

/** Whether an order for "the postmortem" may mean one for people outside the company. */
export const mayMeanOutsiders = (request: string): boolean =>
  words(request).some((word) => [...OTHER_COMPANY, BLOG, 'public', 'user'].includes(word.replace(/s$/, '')))
