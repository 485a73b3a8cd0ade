// /availability redundancy and dependencies: what a target asks of its parts, in copies side by side or in links of a chain.

import { z } from 'zod'
import type { Raw } from '../../../core/call.ts'
import { needed, optional } from '../../../core/option.ts'
import { type Block, bold, text } from '../../../core/reply.ts'
import {
  aboutShare,
  achievedText,
  availabilityText,
  durationText,
  limitText,
  numberText,
  plural,
  spanText,
  targetText,
} from '../../../lib/format/numbers.ts'
import { compare, complement, decimal, div, equal, mul, ONE, type Ratio, sign } from '../../../lib/math/rational.ts'
import { wholeNumber } from '../../../values/amount.ts'
import { targetKind } from '../../../values/target.ts'
import { allowedPerLink, extraNine, replicasFor, toReplicas } from '../math/availability.ts'
import { budgetOf } from '../math/error-budget.ts'
import { askFor, calculation, outOfRange, refusal } from '../replies/calculation.ts'
import { swappedIf } from '../typed/offers.ts'
import { composeSystem, composition, sharedCauseButton } from './compose.ts'
import { percentOf, threadWithResult, YEAR } from './downtime-table.ts'

const COPIES = 'replicas?|copies|nodes?|instances?|servers?|machines?|vms?|boxes|pods?|regions?|zones?|of|x|×'

const answer = z.strictObject({
  type: z.literal('redundancy'),
  target: z.number(),
  part: z.number(),
  count: z.number().nullable(),
  availability: z.number().nullable(),
  unavailability: z.number().nullable(),
  enough: z.boolean(),
  needed: z.number().nullable(),
})

/** A part that beats the target on its own needs no copies. */
const isBetterThanTarget = ({ part = '', target = '', count, need }: Raw): boolean =>
  !count && !need && /^9\d/.test(target) && Number.parseFloat(part) > Number.parseFloat(target)

export const redundancy = calculation({
  about: 'How many replicas you need for an SLO, or whether you have enough',
  explains: 'redundancy',
  example: '/availability 99.999 from 99.5',
  options: {
    part: needed(
      targetKind('part', {
        before: 'from|of|with|each|at|using|out of',
        after:
          '(?:% )?(?:replicas?|copies|nodes?|instances?|servers?|machines?|vms?|each|available|parts?|regions?|boxes|pods?)',
      }),
      'Availability of one copy: from 99.5',
      'How available is one copy?',
    ),
    target: optional(
      targetKind('target', {
        before: 'for|reach|to|get|need|hit|want|target|slo|sla|goal|make|achieve|meet|gives?(?: us)?',
        after: 'target|slo|sla',
      }),
      'The SLO you want: 99.999',
    ),
    count: optional(
      wholeNumber({ name: 'count', sample: '3', after: COPIES, labelledOnly: true }),
      'How many copies you have',
    ),
    need: optional(
      wholeNumber({
        name: 'need',
        sample: '2',
        before: 'needs?|needed|at least|require[sd]?',
        after: '(?:must|have to|need to|are|is) (?:be )?(?:up|needed|required|alive)|needed|required',
        labelledOnly: true,
      }),
      'How many of them must be up',
    ),
  },
  lacks: ({ target, count }) => (target === undefined && count === undefined ? ['target'] : []),
  readingsOf: swappedIf('part', 'target', isBetterThanTarget),
  answers: [answer, composition],
  run({ target, part, count, need = 1 }, context) {
    if (count !== undefined && need > count)
      throw refusal('bad-count', `You can't need ${need} copies when there are only ${count}.`)
    const copies = (of: number): string => `${percentOf(part)} x${of}${need > 1 ? ` need ${need}` : ''}`
    if (!target) {
      if (!count)
        throw askFor('target', 'What availability do you want to reach?', ['99.9', '99.95', '99.99', '99.999'])
      // Without a target it is a system of one group.
      const one = { kind: 'part', availability: part.ratio } as const
      return composeSystem({ kind: 'repeat', need, times: count, part: one }, undefined, context, {})
    }
    const minimum = replicasFor({ target: target.ratio, part: part.ratio, need })
    const group = count === undefined ? minimum : toReplicas({ part: part.ratio, count, need })
    const availability = group && complement(group.unavailability)
    const enough = availability !== null && compare(availability, target.ratio) >= 0
    const copyText = `${targetText(part.ratio)}${need > 1 ? ` (${need} must be up)` : ''}`
    const wanted = targetText(target.ratio)
    const gives = availability && achievedText(availability, target.ratio)
    const wording = { copyText, wanted, gives }
    return {
      blocks: [
        count ? isEnoughText(count, enough, minimum?.count, wording) : copiesNeededText(minimum?.count, wording),
      ],
      formula: [
        need === 1
          ? `n = smallest whole number with (1 − ${part.text})^n ≤ 1 − ${target.text}`
          : `n = fewest copies with P(${need} or more up) ≥ ${target.text}`,
        availability &&
          `n = ${group.count}: 1 − A = ${numberText(group.unavailability)}, A = ${availabilityText(availability)}`,
      ],
      assumes: [
        'copies fail independently',
        'failover is instant and always works',
        'no failure hits all copies at once (if one in ten does, most of the gain is lost)',
      ],
      sources: ['aws-beyond', 'calculus'],
      buttons: [group && sharedCauseButton(context, copies(group.count))],
      thread: threadWithResult(availability, 'estimate'),
      answer: {
        type: 'redundancy' as const,
        target: target.ratio,
        part: part.ratio,
        count: group?.count,
        availability,
        unavailability: group?.unavailability,
        enough,
        needed: minimum?.count,
      },
    }
  },
})

/** One copy, the target, and the availability that the copies reach, each in words. */
type Wording = { readonly copyText: string; readonly wanted: string; readonly gives: string | null }

const copiesText = (count: number): string => plural(count, 'copy', 'copies')

/** Says whether `count` copies reach the target, and how many would do: "Not enough for 99.99%: … You need 3." */
function isEnoughText(count: number, enough: boolean, fewest: number | undefined, wording: Wording): Block {
  return text(
    bold(`${enough ? 'Enough' : 'Not enough'} for ${wording.wanted}`),
    `: you get ${wording.gives} from ${copiesText(count)} at ${wording.copyText}, if copies fail independently.`,
    fewest !== undefined && enough && fewest < count && ` ${copiesText(fewest)} would do.`,
    fewest !== undefined && !enough && ` You need ${fewest}.`,
  )
}

function copiesNeededText(fewest: number | undefined, { copyText, wanted, gives }: Wording): Block {
  if (fewest === undefined) return text(bold('No number of copies'), ` at ${copyText} reaches ${wanted}.`)
  return text(
    bold(`You need ${copiesText(fewest)}`),
    ` at ${copyText} to reach ${wanted}. That gives you ${gives}, if copies fail independently.`,
  )
}

const anyTarget = targetKind('target')
/** "Ten services at 99.9 each" gives what the parts have, and no target for the whole. */
const ofWhole: typeof anyTarget = {
  ...anyTarget,
  spot: (passage) =>
    anyTarget.spot?.({
      ...passage,
      quantities: passage.quantities.filter(
        ({ to }) => !/^\s*%?,?\s*(?:each|apiece)(?!\p{L})/iu.test(passage.text.slice(to)),
      ),
    }) ?? [],
}

const dependenciesAnswer = z.strictObject({
  type: z.literal('dependencies'),
  target: z.number(),
  count: z.number(),
  /** The exact root, and what the rule of thumb asks for. */
  leastEach: z.number(),
  neededEach: z.number(),
  theirsSecondsPerYear: z.number(),
  ownSecondsPerYear: z.number(),
  availabilityAtTarget: z.number(),
})

/** Cuts an unavailability to three digits: 0.00012389 gives 0.000123. Rounding up would name an availability that misses the target. */
function roundedDown(unavailability: number): Ratio {
  const [digits = '', exponent] = unavailability.toExponential(12).split('e')
  return decimal(`${digits.slice(0, 4)}e${Number(exponent)}`)
}

export const dependencies = calculation({
  about: 'How available your critical dependencies need to be',
  explains: 'spof',
  example: '/availability 99.95 with 6 critical dependencies',
  options: {
    target: needed(ofWhole, 'The SLO of your service: 99.95', "What's your SLO?"),
    count: needed(
      wholeNumber({
        name: 'dependencies',
        sample: '6',
        likely: ['3', '5', '10'],
        before: 'depends? on|dependencies|deps|relies on|calls',
        after:
          '(?:critical|hard|unique|external|upstream)?\\s*(?:dependenc(?:y|ies)|deps|upstreams?|backends?|services?)',
        labelledOnly: true,
      }),
      "How many you can't run without: 6 dependencies",
      'How many critical dependencies do you have?',
    ),
  },
  answers: [dependenciesAnswer],
  run({ target, count }) {
    if (equal(target.ratio, ONE))
      throw outOfRange('An SLO of 100% leaves no room for a dependency to fail. Try one below 100%.')
    const rule = extraNine({ target: target.ratio, dependencies: count })
    const { needed: perDependency, theirs, leftForService, allAtTarget } = rule
    const allowed = allowedPerLink(target.ratio, count)
    const minimum = targetText(count === 1 ? target.ratio : complement(roundedDown(allowed)))
    return {
      blocks: [
        text(
          bold(`Each needs at least ${minimum}`),
          ` for ${targetText(target.ratio)} with ${count} in series, if nothing else fails.\n`,
          `The rule of thumb is one more nine, ${availabilityText(perDependency)}. That uses ${aboutShare(div(theirs, complement(target.ratio)))} of your error budget`,
          sign(leftForService) > 0
            ? ` and leaves you ${limitText(mul(leftForService, YEAR))} a year.`
            : ', so make some of them non-critical.',
        ),
      ],
      formula: [
        `at least: ${target.text}^(1/${count}) ≈ ${minimum}, rounded up`,
        `rule of thumb: 1 − (1 − ${target.text}) / 10 = ${availabilityText(perDependency)}`,
        `together: ${durationText(mul(theirs, YEAR))} of the ${durationText(budgetOf(target.ratio, YEAR))} allowed a year`,
        `if each only matched your SLO: ${target.text}^${count} = ${availabilityText(allAtTarget)}, before your own failures`,
      ],
      assumes: [
        'your service is down whenever a critical dependency is',
        'each dependency counts once, however often you call it',
        'they fail independently, and for the rule of thumb never at the same time',
        `a year has ${spanText(YEAR)}`,
      ],
      sources: ['calculus'],
      answer: {
        type: 'dependencies' as const,
        target: target.ratio,
        count,
        leastEach: 1 - allowed,
        neededEach: perDependency,
        theirsSecondsPerYear: mul(theirs, YEAR),
        ownSecondsPerYear: mul(leftForService, YEAR),
        availabilityAtTarget: allAtTarget,
      },
    }
  },
})
