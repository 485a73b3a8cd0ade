// The tools that an assistant gets. Each is a name, a schema and the calls that it stands for.

import { z } from 'zod'
import { budgetCall, conceptCall, type ForeignCall, homeCall, sloCall } from '../../src/core/call.ts'
import type { Commands } from '../../src/core/command.ts'

/** A tool is only listed where it can answer. */
export type Need = 'documents' | 'channel' | 'prometheus'

export interface Tool<Shape extends z.ZodRawShape = z.ZodRawShape> {
  readonly about: string
  readonly needs?: Need
  readonly input: Shape
  /** The first call gives the answer, and a second one adds the verdict on a deploy. A text is the answer itself. */
  calls(args: z.infer<z.ZodObject<Shape>> & { page?: number }): readonly [ForeignCall, ForeignCall?] | string
}

const tool = <Shape extends z.ZodRawShape>(declared: Tool<Shape>): Tool => declared as unknown as Tool

/** Every value is text until its option parses it. */
const value = z.string().max(4000)
const needed = (about: string) => value.describe(about)
const optional = (about: string) => value.optional().describe(about)

const slo = optional("An SLO's name, of any team")

/** The calculations by their names, such as "quorum" or "budget burn". */
const calculations = (commands: Commands) =>
  new Map(
    commands
      .filter(({ calculates }) => calculates)
      .flatMap(({ name: command, subcommands }) =>
        Object.entries(subcommands).map(([form, subcommand]) => ({ command, form, ...subcommand })),
      )
      .filter(({ hidden, options }) => !hidden && Object.keys(options).length > 0)
      .map((each) => [each.command === 'calc' ? each.form : `${each.command} ${each.form}`, each]),
  )

/** Builds the one tool for all calculators. Without a name it lists them, and without values it lists what one takes. */
function calculatorTool(commands: Commands): Tool {
  const all = calculations(commands)
  return tool({
    // Some clients cut a description at about 2,000 characters, so the list of calculators is a result.
    about:
      'Exact reliability arithmetic, with its working. Call it without values to learn what a calculator takes, and without a name to learn what each one is for.',
    input: {
      name: z.enum([...all.keys()]).optional(),
      // A record's schema would have `propertyNames`, which Gemini refuses.
      values: z.object({}).catchall(value).optional().describe('By option, with units: {"rate": "250 rps"}'),
    },
    calls({ name, values = {} }) {
      if (!name)
        return ['Give one of these as name:', ...[...all].map(([each, { about }]) => `- ${each}: ${about}`)].join(
          '\n',
        )
      const { command = '', form = '', about, options = {} } = all.get(name) ?? {}
      if (Object.keys(values).length > 0) return [{ command, form, raw: values }]
      const takes = Object.entries(options).map(
        ([key, each]) => `- ${key}${each.needed ? ' (required)' : ''}: ${each.about}`,
      )
      return [`${about}. Its values:`, ...takes].join('\n')
    },
  })
}

export const toolsOf = (commands: Commands): Readonly<Record<string, Tool>> => ({
  explain_term: tool({
    about: 'Explains a term of distributed systems or reliability, with its sources, or compares two.',
    input: { query: needed('A term, "rto vs rpo", or a symptom') },
    calls: ({ query }) => [conceptCall('show', { term: query, part: 'copy' })],
  }),
  error_budget: tool({
    about: "What's left of an error budget after the outages that you give. It knows nothing of the record.",
    input: {
      target: needed('The SLO in percent: 99.9'),
      window: optional('30d (the default), 4w, "this month" or Q3'),
      outages: optional('Downtime (47m, "12m; 20m", "30% for 47m") or failed requests ("8300 of 12M")'),
    },
    calls: ({ target, window, outages }) => [budgetCall('left', { target, window, outages })],
  }),
  calculate: calculatorTool(commands),
  search_documents: tool({
    about: 'Searches the runbooks, postmortems and logged incidents. Without a query, it lists the documents.',
    needs: 'documents',
    input: { query: optional('A few words, a question, an error or an alert') },
    calls: ({ query, page = 1 }) => [
      query ? homeCall('search', { words: query }) : homeCall('documents', { page: `${page}` }),
    ],
  }),
  read_document: tool({
    about: 'A whole runbook or postmortem, with its secrets masked.',
    needs: 'documents',
    input: { path: needed('Its path or title, from search_documents') },
    calls: ({ path }) => [homeCall('read-whole', { path })],
  }),
  slo_status: tool({
    about:
      "What's left of an SLO's budget, whether that allows a deploy, the policy, and outages that nobody has confirmed. Without a name, it's about the token's own channel, or else gives an overview.",
    needs: 'channel',
    input: { slo, period: optional('In place of the SLO\'s own window: October, Q3 or "1 Nov to 10 Dec"') },
    calls: ({ slo: name, period }) =>
      period ? [sloCall('show', { name, period })] : [sloCall('show', { name }), sloCall('deploy', { name })],
  }),
  list_incidents: tool({
    about:
      "The incidents of a period with their cost (spentRatio is the share of their SLO's budget), and the times to detect and repair. It lists 200 at most.",
    needs: 'channel',
    input: {
      slo,
      period: optional("October, 90d, 2026 or all. The SLO's window by default"),
      about: optional('Only those with these words in their cause or note'),
      severity: optional('Only these: SEV1,SEV2'),
      missing: optional(
        '"postmortem" for those that owe one, from all time by default. Or cause, actions or lessons',
      ),
    },
    calls: ({ slo: name, period, about, severity, missing }) => [
      sloCall('incidents', { name, period, about, severity, missing }),
    ],
  }),
  get_review: tool({
    about: "An incident's review: its times, cost, timeline, cause, fix, lessons and actions, and what it lacks.",
    needs: 'channel',
    input: { incident: needed('Its id from list_incidents, its day, or "last"'), slo: optional("Its SLO's name") },
    calls: ({ incident, slo: name }) => [sloCall('review', { part: 'summary', incident, name })],
  }),
  get_breakdown: tool({
    about:
      'Where an outage of an SLO in Prometheus failed (pods, routes, regions, status codes), how the traffic was, and what was released or restarted then. A change is not known to be the cause.',
    needs: 'prometheus',
    input: {
      incident: optional('Its id from list_incidents, its day, or "last"'),
      slo: optional("Its SLO's name"),
      by: optional('A label whose values to list: route'),
      period: optional('In place of an incident: yesterday, or "today 14:00-15:00"'),
    },
    calls: ({ incident, slo: name, by, period }) => [sloCall('breakdown', { incident, name, by, period })],
  }),
  get_audit_log: tool({
    about: 'Who changed, excluded or overrode what, when and why. The latest entries come first.',
    needs: 'channel',
    input: {
      slo,
      incident: optional('Only this incident, by its number'),
      before: optional('Only entries with a lower id'),
    },
    calls: ({ slo: name, incident, before }) => [sloCall('audit', { name, incident, before })],
  }),
  list_actions: tool({
    about: 'The open action items, with their owners, due days and tickets.',
    needs: 'channel',
    input: {
      slo,
      owner: optional("Only this person's"),
      overdue: z.boolean().optional().describe('Only those past their due day'),
    },
    calls: ({ slo: name, owner, overdue }) => [
      sloCall('actions', {
        as: 'checklist',
        name,
        owner,
        overdue: overdue ? 'yes' : undefined,
      }),
    ],
  }),
})
