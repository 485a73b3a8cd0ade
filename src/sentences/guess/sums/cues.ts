// Rules out what a message can't want, because none of its words says so. The labels alone would give each of these a small chance, and
// that is enough to ask back for no reason.

import type { Facts, QuestionType } from '../../../core/question.ts'
import { BEGAN } from '../../../values/outage/report.ts'
import type { QuantityRole } from '../../sum-facts/parts.ts'

/** Alerts are only asked about in so many words. A web page isn't one of them. */
const ALERTING =
  /\bpag(?:e[dr]|ing|eable)|\bpages?\b(?! (?:fail|was down|is down|down|load|view|broke|threw|return|time))|\bal[ea]?r[tm]|\bfir(?:e|ing)|trigg|\bw[ao]k|\btrip|on.?(?:call|duty)|(?:fast|slow).?burn|burn.?rates|\d(?:x|\.4)|\bhear|known|monitor|opsgenie|slept|\brung|\bsms|call.?out|ticket|notif|threshold|\brules?\b|\bring|phone|\bping|\b(?:go(?:es|ne)?|went|set(?: \w+)?) off|catch|caught|detect|notice|\bpd\b|beep|buzz|sleep|\bbed\b|called|polic|multi.?w|mwmbr|warn|pagew|bleep|disturb|bother|escalat|spotted|f(?:ou|i)nd out|call some|\b(?:be|been|get) told|\b(?:a|to) call\b/i

const CUES: Partial<Record<QuestionType, RegExp>> = {
  page: ALERTING,
  alerts: ALERTING,
  afford:
    /^(?!.*\bhow much\b(?! times)).*(?:afford|\b(?:can|could|may|would|fits?|more|before|until|allow\w*|room|left|budget|survive|get|many|often|enough|space|possible|acceptable|remaining)\b|9\d|nines)/is,
  credit:
    /^(?!.*\b(?:we (?:make|earn)|revenue)\b.*\b(?:cost|los[et])).*(?:\b(?:credit|refund|rebate|ow[ei]|pa[yi]|money|cost|bill|invoic|fee|penal|compens|reimb|claim|discount|entitled|due|back|off|tier|slab|contract|sla|exposure|liab|amount|dollar|euro|pound|cash|get|give|hook|deduct)|[$€£\d])/is,
  mend: /\b(?:mt[tb]\w|repair|fix|mend|recover|restor|resol|detect|ack|mean|average|avg|median|typical|usual|normal|fail|break|broke|crash|incident|outage|apart|between|often|fast|quick|every|each|per|down|back)/i,
  recover:
    /\b(?:back|recover|again|reset|refill|replenish|roll|drop|fall|age[sd]?\b|expire|leave|clear|green|heal|return|freeze|window|restor|regen|when|until|till?\b|how long (?!c))/i,
  sum: /\b(?:total(?! (?:outage|blackout))|all|altogether|overall|together|combined|lot|everything|sum|both|whole|cumulative|across|between|flat|lump|aggregate|so far)\b/i,
  // A value with hardly a word beside it takes the place of the old one.
  add: /^(?!(?:[^\p{L}+&]|\b(?:updated?|down|dur|duration|failed|errors|now|but|only|for)\b|(?<=\d ?)(?:[smhk]|mins?|minutes|hours?)\b)*$)/iu,
  longer:
    /\b(?:longer|later|earlier|sooner|before|ahead|after(?! \d)|more|extra|further|another|(?<!off )by|over(?! in\b)\w*|extend\w*|add\w*|plus|tack|pad|stretch|under\w+|short|past|beyond|on ?to)\b|\+/i,
  shorter:
    /\b(?:shorte\w+|early|dock|earlier|sooner|later|faster|quicker|less|fewer|(?<!off )by|off(?! by)|out|minus|subtract|deduct|shave\w*|trim\w*|cuts?|sav\w+|reduc\w+|remove|over\w+|too|won|before|after(?! \d))\b|-\s?\d/i,
  again:
    /\b(?:again|another|more|same|re\w{4,}|second|third|fourth|fifth|twice|identical|ditto|also|too|round|encore|twin)\b|\d/i,
  remove:
    /\b(?:drop|remov|delet|forget|ignor|exclu|without|w\/o|skip|scra[tp]|strike|minus|subtract|deduct|disregard|discard|discount|omit|ditch|bin\b|lose|kill|cancel|dup|double|withdr|aside|away|sandbox|false|out\b|off\b|not?\b|never|nah|nvm|just the|only the|belong|staging|planned|test)|n['’]?t\b|-\s?\d/i,
  undo: /\b(?:undo|rever|(?<!(?:it['’]?s|is|are|['’]re|came) )back\b(?! to (?!how|what|the|before))|scra[tp]|strike|cancel|ignor|disregard|forget\b|never ?mind|nvm|withdraw|retract|previous|before|restor|reinstate|after all|as (?:it|you) w|kidding|jk|ctrl|unsay|wrong|drop|remove|delete|belay|discard)/i,
}

const OF_BUDGET =
  /budget|\beb\b|allowance|\b(?:le?ft|rem|us(?:e|ing)|spen|gone|burn|consum|already|ate\b|eat|blew|blown|start|ha(?:ve|d|nd)\b|got|tank|bank|spare|headroom|through|lost|full|empty|to go|having|enter)/i
const ROLE_CUES: Partial<Record<QuantityRole, RegExp>> = {
  burn: /burn|rate|pace|speed|fast|\dx|x\d|×|\bbr\b/i,
  used: OF_BUDGET,
  left: OF_BUDGET,
  excluded:
    /plan|excus|waiv|notif|sched|maint|announc|agreed|approved|exclu|exempt|ignor|count|window|notice|of (?:that|it|which|th[eo]se|this)|\bmw\b|n['’]?t\b|\bnot\b/i,
}

/** Whether a number in this text may have this role. A burn rate needs a word such as "burn", unless the thread has one already. */
export const mayPlay = (text: string, role: QuantityRole, known: Facts): boolean =>
  ROLE_CUES[role]?.test(text) !== false || role in known || (role === 'left' && 'unspent' in known)

/** Which way an outage changes: "it started earlier" is longer, and "it ended earlier" shorter. Single words' weights can't learn that. */
function directionOf(text: string): QuestionType | undefined {
  const word = /\b(?:longer|shorter|earlier|sooner|later)\b/i.exec(text)?.[0].toLowerCase()
  if (word === undefined || word === 'longer' || word === 'shorter') return word
  return BEGAN.test(text) === (word === 'later') ? 'shorter' : 'longer'
}

const KEEPS =
  /(?:n['’]?t|\bnot|\bnever) (?:undo|drop|remove|forget|ignore|delete|exclude|revert)|\b(?:all but|except|only count|count only|keep (?:only|just|the))\b/i
const OF_OTHERS =
  /\b(?:meeting|(?<!on.)call(?! it)|review|standup|retro|both|each|all (?:of them|three)|happened again)\b/i
/** Words that turn a change into its opposite, or apply it to something else than one outage. */
const AGAINST: Partial<Record<QuestionType, RegExp>> = {
  add: /\b(?:time|one) was (?:longer|shorter)\b|\b(?:set up|book\w*|schedule) (?:an? |\d)|^(?!.*(?:\+|\b(?:and|plus|add\w*|also|too|more|an?other|again|then|extra|further|forg[eo]t|missed|second|third|new|there|as well|on top|separate|had|an?|\w*day|earlier|morning|night)\b)).*(?:\b(?:only|just|final|total|last one|^if) (?:down )?(?:for )?\d|\d\w* now\b)/i,
  afford: /^(?!.*\bhow (?:many|often)\b).*\b(?:every (?:single )?(?:day|night)|daily|nightly)\b/i,
  // "Five services, each 99.99" says how good they are, and doesn't ask.
  depend: /\beach (?:at )?9\d/i,
  remove: KEEPS,
  undo: KEEPS,
  longer: OF_OTHERS,
  shorter: OF_OTHERS,
}

/** "If the rollback had been quicker and it was only 25 minutes" gives the new length, not a difference. */
const NEW_LENGTH = /\b(?:was|were|been|only|just|lasted|to|a full) \d[\d.]* ?[a-z]*\W*$/i

/**
 * Whether a text's words allow this kind of question or change. One about paging, for one, needs a word such as "alert".
 * @param before what the thread asked last. "How soon?" goes on about alerts without naming them again.
 */
export function mayWant(text: string, wanted: QuestionType, before: QuestionType = 'other'): boolean {
  const cue = CUES[wanted]
  if (cue?.test(text) === false && cue !== CUES[before]) return false
  if (wanted === 'follow' && before !== 'page' && /^(?:(?:would|does|will) (?:it|that) )?pages?\b.*\?/i.test(text))
    return false
  if (AGAINST[wanted]?.test(text)) return false
  if (wanted !== 'longer' && wanted !== 'shorter') return true
  const givesNewLength = NEW_LENGTH.test(text.replace(/\d (?:longer|shorter|less|more)/i, ''))
  return (directionOf(text) ?? wanted) === wanted && !givesNewLength
}
