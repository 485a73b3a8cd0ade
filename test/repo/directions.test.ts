// Who may import whom, types included, and no circle between files.

import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join, relative } from 'node:path'
import { describe, expect, test } from 'vitest'
import { sloWithReviews } from '../../src/old/features/slo-command/command.ts'

const ROOT = join(import.meta.dirname, '../..')

const ADAPTERS = readdirSync(join(ROOT, 'adapters')).map((name) => `adapters/${name}`)

/** What all features share. The core declares the types that values are read into, and reads typed lines with those values. */
const SHARED: Readonly<Record<string, readonly string[]>> = {
  math: [],
  format: ['math'],
  runtime: ['math', 'format'],
  store: ['math', 'format', 'runtime'],
  values: ['math', 'format', 'runtime', 'store', 'core'],
  core: ['math', 'format', 'runtime', 'store', 'values'],
}
const BASE = Object.keys(SHARED)

/** Each feature, with the others that it builds on. */
const FEATURES: Readonly<Record<string, readonly string[]>> = {
  terms: [],
  budgets: [],
  documents: [],
  assistant: ['budgets', 'terms', 'documents', 'prometheus', 'record', 'slos', 'incidents', 'reports', 'burns'],
  prometheus: ['ops'],
  quiz: ['terms'],
  help: ['terms'],
  sentences: ['budgets', 'terms', 'documents', 'help', 'quiz', 'record', 'slos', 'incidents', 'reports', 'slo-command'],
  record: [],
  slos: ['budgets', 'prometheus', 'record'],
  burns: ['prometheus', 'record', 'slos'],
  incidents: ['budgets', 'prometheus', 'terms', 'documents', 'record', 'slos', 'burns'],
  imports: ['budgets', 'prometheus', 'documents', 'record', 'slos', 'incidents'],
  reports: ['budgets', 'prometheus', 'terms', 'documents', 'record', 'slos', 'incidents'],
  'slo-command': ['record', 'slos', 'incidents', 'imports', 'reports', 'burns', 'assistant', 'documents', 'terms'],
}

/** The features that build on reviews, from the bottom up. Each may import those before it, and any file of `review`. */
const ON_REVIEWS = ['reports', 'talk-reader', 'watching', 'drafts', 'thread-answers', 'slo-command'].map(
  (name) => `old/${name}`,
)
const BELOW_OLD = [...BASE, ...Object.keys(FEATURES)]

/** The parts of the old half, from the bottom up. Each may import those before it. */
const OLD = [
  ...['store', 'declarations', 'values', 'typed', 'replies', 'help', 'concepts', 'slo', 'documents', 'review'].map(
    (name) => `old/${name}`,
  ),
  ...ON_REVIEWS,
  ...['llm', 'english', 'bot', 'kept-traits.ts', 'commands.ts'].map((name) => `old/${name}`),
]

/** The folders that each folder may import from. src/cli knows everything, and nobody knows it. */
const MAY: Readonly<Record<string, readonly string[]>> = {
  ...SHARED,
  ops: BASE,
  ...Object.fromEntries(Object.entries(FEATURES).map(([folder, others]) => [folder, [...BASE, ...others]])),
  'features.ts': BELOW_OLD,
  'router.ts': BELOW_OLD,
  ...Object.fromEntries(OLD.map((folder, at) => [folder, [...BELOW_OLD, ...OLD.slice(0, at)]])),
  ...Object.fromEntries(ADAPTERS.map((adapter) => [adapter, [...BASE, 'ops']])),
}
const KNOW_ALL = ['cli', 'old/cli', 'main.ts']

const REVIEW = 'src/old/features/review/'
/** The only files of it that the source imports, apart from the features that build on it. */
const REVIEW_DOORS = ['reading.ts', 'calls.ts', 'transcripts.ts']
/** The parts of a review's code, from the record up. Each may import only those before it. */
const REVIEW_PARTS = [
  'record',
  'facts',
  'outages',
  'wording',
  'cost',
  'timeline',
  'search',
  'actions',
  'editing',
  'imports',
  'notes',
  'questions',
  'offers',
  'views',
  'channel',
  ...REVIEW_DOORS,
]

interface Import {
  readonly from: string
  readonly to: string
}

const filesIn = (folder: string): string[] =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => join(folder, name))
const files = ['src', 'adapters'].flatMap(filesIn)
const textOf = new Map(files.map((file) => [file, readFileSync(join(ROOT, file), 'utf8')]))
/** Of our own files; also what is imported for its types, or only when it is needed. */
const importsOf = (from: string): Import[] =>
  [
    ...readFileSync(join(ROOT, from), 'utf8').matchAll(
      /(?:^import |^export |^\} )[^;'\n]*?'(\.[^']+)'|\bimport\('(\.[^']+)'\)/gm,
    ),
  ].map(([, always, late]) => ({ from, to: relative(ROOT, join(ROOT, dirname(from), always ?? late ?? '')) }))
const imports = files.flatMap(importsOf)

/** `quiz` of src/quiz/bank.ts, `old/slo` of src/old/features/slo/set.ts, `adapters/slack` of adapters/slack/oauth/tokens.ts. */
function placeOf(file: string): string {
  const [first = '', second = ''] = file
    .replace(/^src\//, '')
    .replace('old/features/', 'old/')
    .split('/')
  return first === 'old' || first === 'adapters' ? `${first}/${second}` : first
}

function isAllowed({ from, to }: Import): boolean {
  const [own, other] = [placeOf(from), placeOf(to)]
  if (own === other || KNOW_ALL.includes(own)) return true
  if (KNOW_ALL.includes(other)) return false
  return (MAY[own] ?? []).includes(other)
}

test('every import is found, and of a file that is there', () => {
  expect(imports.length).toBeGreaterThan(files.length)
  expect(imports.filter(({ to }) => !textOf.has(to))).toEqual([])
})

test('imports go one way, from the features to the core', () => {
  const against = imports.filter((each) => !isAllowed(each))

  expect(against.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
})

test('one file imports the old half', () => {
  const entering = imports.filter(({ from, to }) => !from.startsWith('src/old/') && to.startsWith('src/old/'))

  expect(entering.map(({ from }) => from)).toEqual(['src/cli/switch.ts'])
})

test('the core imports no feature, by whatever way', () => {
  const reached = new Set(files.filter((file) => placeOf(file) === 'core'))
  const next = Map.groupBy(imports, ({ from }) => from)
  for (const file of reached) for (const { to } of next.get(file) ?? []) reached.add(to)

  expect(new Set([...reached].map(placeOf))).toEqual(new Set(BASE))
})

describe('inside the review feature', () => {
  const isInside = (file: string): boolean => file.startsWith(REVIEW)
  const partOf = (file: string): string => file.slice(REVIEW.length).split('/')[0] ?? ''
  const levelOf = (file: string): number => REVIEW_PARTS.indexOf(partOf(file))

  test('every part has its place in the order', () => {
    const parts = new Set(files.filter(isInside).map(partOf))

    expect([...parts].toSorted()).toEqual(REVIEW_PARTS.toSorted())
  })

  test('the rest of the source comes in by its entry files', () => {
    const isOutside = (file: string): boolean => !isInside(file) && !ON_REVIEWS.includes(placeOf(file))
    const entered = imports.filter(({ from, to }) => isOutside(from) && isInside(to)).map(({ to }) => partOf(to))

    expect([...new Set(entered)].toSorted()).toEqual(REVIEW_DOORS.toSorted())
  })

  test('no two files have the same name', () => {
    const byName = Map.groupBy(files.filter(isInside), (file) => basename(file))

    expect([...byName.values()].filter((same) => same.length > 1)).toEqual([])
  })

  test('its README has every part, in that order', () => {
    const readme = readFileSync(join(ROOT, REVIEW, 'README.md'), 'utf8')

    expect([...readme.matchAll(/^\| `([\w.]+)\/?` \|/gm)].map(([, part]) => part)).toEqual(REVIEW_PARTS)
  })

  test('imports go one way, from the record up', () => {
    const inside = imports.filter(({ from, to }) => isInside(from) && isInside(to))
    const against = inside.filter(({ from, to }) => levelOf(to) > levelOf(from))

    expect(against.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })
})

describe('the features that build on reviews', () => {
  const isInside = (file: string): boolean => ON_REVIEWS.includes(placeOf(file))

  test('the rest of the source comes in by their entry files', () => {
    const entered = imports.filter(({ from, to }) => !isInside(from) && isInside(to)).map(({ to }) => to)

    expect([...new Set(entered)].toSorted()).toEqual(
      ['command.ts', 'lookup.ts', 'posts.ts'].map((name) => `src/old/features/slo-command/${name}`),
    )
  })

  test('their README has them all, from the top down', () => {
    const readme = readFileSync(join(ROOT, 'src/old/features/README.md'), 'utf8')

    expect([...readme.matchAll(/^\| `([\w-]+)\/` \|/gm)].map(([, folder]) => folder)).toEqual(
      ON_REVIEWS.map((place) => basename(place)).toReversed(),
    )
  })
})

describe('incidents are read through one door', () => {
  const DOOR = 'src/old/features/slo/incidents/'
  const outside = [...textOf].filter(([file]) => !file.startsWith(DOOR))

  test('only its own files import its loaders', () => {
    const loaders = ['logged.ts', 'unconfirmed.ts', 'measured.ts'].map((name) => DOOR + name)

    expect(imports.filter(({ from, to }) => loaders.includes(to) && !from.startsWith(DOOR))).toEqual([])
  })

  test('no other file loads both logged incidents and unconfirmed outages', () => {
    const logged = /\b(?:loadUnplannedIncidents|loadIncidentsBetween|loadIncidents|slos\.incidents|slos\.incidentsOn)\(/
    const unconfirmed = /\b(?:loadUnloggedOutages|loadChannelList|readChannelLists?)\(|statuses: \['unconfirmed'/
    const both = outside.filter(
      ([file, text]) => !file.includes('/slo/pending/') && logged.test(text) && unconfirmed.test(text),
    )

    expect(both.map(([file]) => file)).toEqual([])
  })

  test("only a model's reading, which writes the record, gets the rows that no list shows", () => {
    const users = imports.filter(({ to }) => to === `${DOOR}as-stored.ts`).map(({ from }) => from)

    expect(users.filter((file) => !file.startsWith('src/old/features/talk-reader/'))).toEqual([])
  })
})

describe('inside the reader', () => {
  const READER = 'src/old/english/'
  /** From the bottom up. Each folder or file may only import those before it. */
  const PARTS = [
    'intent.ts',
    'yes-or-no',
    'tagger',
    'analyse.ts',
    'topic',
    'readers',
    'quiz.ts',
    'rules',
    'left-over.ts',
    'offer.ts',
    'slo',
    'review',
    'overheard',
    'plain-forms',
    'thread',
    'sources',
    'named-term.ts',
    'plain.ts',
    'intents.ts',
    'understand.ts',
    'named-day.ts',
    'read.ts',
    'without-aside.ts',
    'report-beside.ts',
    'guessed-outage.ts',
    'missed-outage.ts',
    'unstated-outage.ts',
    'late-yes.ts',
    'about-action.ts',
    'explain.ts',
  ]
  const isInside = (file: string): boolean => file.startsWith(READER)
  const partOf = (file: string): string => file.slice(READER.length).split('/')[0] ?? ''

  test('every part has its place in the order', () => {
    expect([...new Set(files.filter(isInside).map(partOf))].toSorted()).toEqual(PARTS.toSorted())
  })

  test('its README names every part', () => {
    const readme = readFileSync(join(ROOT, READER, 'README.md'), 'utf8')
    const named = [...readme.matchAll(/^\| (`.*?) \|/gm)].flatMap(([, cell = '']) => cell.match(/[\w.-]+/g) ?? [])

    expect(named).toEqual(PARTS)
  })

  test('imports go one way', () => {
    const inside = imports.filter(({ from, to }) => isInside(from) && isInside(to))
    const against = inside.filter(({ from, to }) => PARTS.indexOf(partOf(to)) > PARTS.indexOf(partOf(from)))

    expect(against.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })
})

describe('inside the bot', () => {
  const BOT = 'src/old/bot/'
  /** From the bottom up. Each step of a message may only import those that come after it, and the thread and the turn. */
  const STEPS = ['turn', 'thread', 'deliver', 'layout', 'run', 'choose', 'read', 'open', 'find', '']
  const stepOf = (file: string): string => dirname(file).slice(BOT.length)

  test('every folder has its place in the order', () => {
    const steps = new Set(files.filter((file) => file.startsWith(BOT)).map(stepOf))

    expect([...steps].toSorted()).toEqual(STEPS.toSorted())
  })

  test('it tells the subcommands of /slo apart by their traits, and not by name', () => {
    const names = Object.keys(sloWithReviews.subcommands)
    const compared = (text: string): string[] =>
      (
        text.match(/\bform [!=]== '[\w-]+'|\[[^\]]*\]\.includes\([\w.?]*form\b|Call\['form'\]\[\] = \[[^\]]*/g) ?? []
      ).flatMap((found) => found.split("'"))
    const naming = [...textOf].filter(
      ([file, text]) => file.startsWith(BOT) && compared(text).some((name) => names.includes(name)),
    )

    // These read what earlier releases stored, which today's declarations say nothing about.
    expect(naming.map(([file]) => file).toSorted()).toEqual([`${BOT}thread/row.ts`, `${BOT}turn/slo-buttons.ts`])
  })

  test("imports follow a message's path", () => {
    const inside = imports.filter(({ from, to }) => from.startsWith(BOT) && to.startsWith(BOT))
    const against = inside.filter(({ from, to }) => STEPS.indexOf(stepOf(to)) > STEPS.indexOf(stepOf(from)))

    expect(against.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })
})

test('no script imports a benchmark', () => {
  const scriptImports = filesIn('scripts').flatMap(importsOf)

  expect(scriptImports.filter(({ to }) => to.startsWith('bench/'))).toEqual([])
})

test('no file imports itself, by whatever way', () => {
  const toolImports = ['bench', 'scripts'].flatMap(filesIn).flatMap(importsOf)
  const next = Map.groupBy([...imports, ...toolImports], ({ from }) => from)
  const done = new Set<string>()
  const circles: string[] = []
  const follow = (file: string, way: readonly string[]): void => {
    if (way.includes(file)) circles.push([...way.slice(way.indexOf(file)), file].join(' -> '))
    else if (!done.has(file)) {
      for (const { to } of next.get(file) ?? []) follow(to, [...way, file])
      done.add(file)
    }
  }
  for (const file of next.keys()) follow(file, [])

  expect(circles).toEqual([])
})

describe('the core', () => {
  const core = [...textOf].filter(([file]) => file.startsWith('src/') && !KNOW_ALL.includes(placeOf(file)))
  const found = (pattern: RegExp, but: readonly string[] = []): string[] =>
    core.flatMap(([file, text]) =>
      but.includes(file) ? [] : (text.match(pattern) ?? []).map((it) => `${file}: ${it}`),
    )

  test('names no platform', () => {
    // One migration is about one platform's rows. "Ephemeral" is also Anthropic's word for its prompt cache.
    expect(found(/slack|discord|\bembeds?\b|mrkdwn|ephemeral/gi)).toEqual([
      'src/assistant/client.ts: ephemeral',
      'src/store/migrations.ts: discord',
    ])
  })

  test('reads no clock or environment', () => {
    expect(
      found(/Temporal\.Now|Date\.now|new Date\(\)|process\.env/g, ['src/runtime/config.ts', 'src/runtime/paths.ts']),
    ).toEqual([])
  })
})

test('an adapter alone knows the library of its platform', () => {
  for (const [file, text] of textOf) {
    if (placeOf(file) !== 'adapters/slack') expect([file, text.includes("'@slack/")]).toEqual([file, false])
    if (placeOf(file) !== 'adapters/discord') expect([file, text.includes("'discord.js'")]).toEqual([file, false])
  }
})

test('no file adds to a type that another declares, which would hide an import from these checks', () => {
  const adding = [...textOf].filter(([, text]) => /\bdeclare (?:module ['"]\.|global\b)/.test(text))

  expect(adding.map(([file]) => file)).toEqual([])
})

test('nothing has a cast to any, an enum or a default export', () => {
  for (const [file, text] of textOf)
    expect([file, text.match(/\bas any\b|^\s*(?:export )?enum |export default/gm)]).toEqual([file, null])
})
