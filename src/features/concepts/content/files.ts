// Finds and reads the files in content folders, without parsing them.
//
// A team's folder is as people and their programs leave it, so endings, upper case and folders in folders don't matter there. What is
// left out is named, except for what editors and systems put beside the files of people.

import { type Dirent, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { basename, join, relative, sep } from 'node:path'
import { decodeText } from '../../../lib/format/decode.ts'
import { CONTENT } from '../../../lib/runtime/paths.ts'

/** The folders with a Markdown file for each entry. What people say of an entry may stand in `asked/<folder>/<id>.txt`. */
const FOLDERS = ['topics', 'concepts', 'comparisons', 'elsewhere'] as const
const KNOWN = [...FOLDERS, 'asked', 'quiz']

export interface ContentFile {
  /** Inside the content folder: `concepts`, `asked/concepts`, `quiz`. */
  readonly folder: string
  /** The file's name without its ending; a team's as an id. */
  readonly id: string
  /** As it is named in a fault. */
  readonly path: string
  readonly source: string
  /** From a folder of CONTENT_DIRS: what is wrong with it is left out and named. Our own has to be right. */
  readonly isTeams?: boolean
  /** Why it can't be read. `source` is empty then. */
  readonly problem?: string
}

/** Limits for a team's files, since all of them are read before the bot is ready. */
const MB = 1_000_000
const FILE_MB = 1
const FOLDER_MB = 100
const MOST_FILES = 10_000

const MARKDOWN = { ending: /\.(?:md|markdown|mdown)(?:\.txt)?$/i, means: 'Markdown (.md)' }
const PHRASES = { ending: /\.txt$/i, means: 'text (.txt)' }
const QUESTIONS = { ending: /\.ya?ml(?:\.txt)?$/i, means: 'YAML (.yaml)' }
type FileType = typeof MARKDOWN

/** All entries of these content folders and what people say of them, in a stable order. */
export const readContentFiles = (directories: readonly string[]): ContentFile[] =>
  directories.flatMap((directory) => [
    ...FOLDERS.flatMap((folder) => [
      ...readFolder(directory, folder, MARKDOWN),
      ...readFolder(directory, `asked/${folder}`, PHRASES),
    ]),
    ...(directory === CONTENT ? readFolder(directory, 'systems', MARKDOWN) : strayFiles(directory)),
  ])

/** What is in a folder; undefined where that can't be known. */
function listFolder(folder: string): readonly Dirent[] | undefined {
  try {
    return readdirSync(folder, { withFileTypes: true })
  } catch {
    return undefined
  }
}

/** All question files of these content folders, in a stable order. */
export const readQuizFiles = (directories: readonly string[]): ContentFile[] =>
  directories.flatMap((directory) => readFolder(directory, 'quiz', QUESTIONS))

/** The sizes in bytes of a team's files that may be read, without reading them. */
export const teamFileSizes = (directories: readonly string[]): { path: string; size: number }[] =>
  directories
    .filter((directory) => directory !== CONTENT)
    .flatMap((directory) => KNOWN.flatMap((folder) => foldersNamed(directory, folder)))
    .flatMap((folder) => [...filesIn(folder)])
    .map((path) => ({ path: displayPath(path), size: sizeToRead(path) }))

/** The subfolders with this name in any case. Both `Concepts` and `concepts` may be there. */
const foldersNamed = (parent: string, name: string): string[] =>
  (listFolder(parent) ?? [])
    .map((entry) => join(parent, entry.name))
    .filter((path) => basename(path).toLowerCase() === name && isFolder(path))

/**
 * Reads all files below one folder of a content directory, such as `asked/concepts`. A folder over the limits gives one problem
 * instead.
 */
function readFolder(directory: string, folder: string, kind: FileType): ContentFile[] {
  const isTeams = directory !== CONTENT
  const folders = folder
    .split('/')
    .reduce((above, name) => above.flatMap((parent) => foldersNamed(parent, name)), [directory])
  const paths = folders.flatMap((path) => [...filesIn(path)]).sort()
  // Nothing of a folder that is over the limit is read: it's probably the wrong folder, and would hold up the start for minutes.
  const tooMuch = (problem: string) => [skippedFile(folder, folders[0] ?? directory, problem)]
  if (paths.length > MOST_FILES) return tooMuch(`has ${paths.length} files, and the limit is ${MOST_FILES}`)
  if (isTeams && bytesToRead(paths, kind) > FOLDER_MB * MB) return tooMuch(`has more than ${FOLDER_MB} MB of text`)
  const files = paths.map((path) => ({ folder, ...readFile(path, kind, isTeams) }))
  // By id, so that of "freeze.md" and "freeze copy.md" the first is read first.
  return isTeams ? files.sort((a, b) => (a.id < b.id ? -1 : 1)) : files
}

const bytesToRead = (paths: readonly string[], { ending }: FileType): number =>
  paths.reduce((sum, path) => sum + (ending.test(path) ? sizeToRead(path) : 0), 0)

/** A file's size in bytes, or 0 if it's missing or too large to be read at all. */
function sizeToRead(path: string): number {
  const size = existsSync(path) ? statSync(path).size : 0
  return size > FILE_MB * MB ? 0 : size
}

/** Beside the files of people stand those of systems, editors and version control, and a README is for people. */
const NO_CONTENT =
  /^[.~#]|~$|\.(?:bak|orig|rej|tmp|swp|swo|part)$|^(?:thumbs\.db|desktop\.ini|__macosx|node_modules)$/i
const FOR_PEOPLE = /^(?:readme|contributing|changelog|code_of_conduct)(?:\.|$)/i

/**
 * The paths of all files below a folder, without editors' leftovers and READMEs. A folder that can't be listed is yielded itself, to
 * be reported.
 */
function* filesIn(folder: string, seen = new Set<string>()): Generator<string> {
  const entries = listFolder(folder)
  if (!entries) return yield folder
  // A link may lead back to a folder above it.
  const real = realpathSync(folder)
  if (seen.has(real)) return
  seen.add(real)
  for (const entry of entries) {
    const { name } = entry
    if (NO_CONTENT.test(name) || FOR_PEOPLE.test(name)) continue
    const path = join(folder, name)
    if (!entry.isFile() && isFolder(path)) yield* filesIn(path, seen)
    else yield path
  }
}

/** Follows links, because mounted files in a container often are links. False for a broken link or a path we may not look at. */
const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory()

/** A path as a fault names it: relative to the working directory if it's inside that. */
function displayPath(path: string): string {
  const here = process.cwd() + sep
  // `relative` is slow, and mostly there's only this to cut off.
  const short = path.startsWith(here) ? path.slice(here.length) : relative(here, path)
  return short.startsWith('..') ? path : short
}

const skippedFile = (folder: string, path: string, problem: string): ContentFile => ({
  folder,
  id: '',
  path: displayPath(path),
  source: '',
  isTeams: true,
  problem,
})

/** Reads one content file. If it can't be used, it has an empty source and a `problem` that says why. */
function readFile(path: string, { ending, means }: FileType, isTeams: boolean): Omit<ContentFile, 'folder'> {
  const name = basename(path)
  const bare = name.replace(ending, '')
  const id = isTeams ? slug(bare) : bare
  const file = { id, path: displayPath(path), ...(isTeams && { isTeams }) }
  const cannot = (problem: string) => ({ ...file, source: '', problem })
  // The name is unchanged if it lacks the ending that's expected.
  if (bare === name && isFolder(path)) return cannot("is a folder that can't be read")
  if (bare === name) return cannot(`isn't ${means}`)
  if (id === '') return cannot('has no letter or digit in its name')
  try {
    // Every start reads our own 1,400 files, and those need no checks.
    if (!isTeams) return { ...file, source: readFileSync(path, 'utf8').replaceAll('\r\n', '\n') }
    const stats = statSync(path)
    // Reading a pipe would never end.
    if (!stats.isFile()) return cannot("isn't a regular file")
    if (stats.size > FILE_MB * MB) return cannot(`is larger than ${FILE_MB} MB`)
    const source = decodeText(readFileSync(path))?.replaceAll('\r\n', '\n')
    if (source === undefined) return cannot("isn't text that I can read. Save it as UTF-8")
    return source.trim() === '' ? cannot('is empty') : { ...file, source }
  } catch (error) {
    return cannot(`can't be read (${(error as NodeJS.ErrnoException).code ?? 'unknown'})`)
  }
}

/** "Blue Button" -> "blue-button". */
const slug = (name: string): string =>
  name
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '')

/** The problems with a team's directory as a whole: it can't be read, has none of the known folders, or has content outside them. */
function strayFiles(directory: string): ContentFile[] {
  const names = listFolder(directory)?.map(({ name }) => name)
  if (!names) return [skippedFile('', directory, "can't be read. Does the folder exist?")]
  if (!names.some((name) => KNOWN.includes(name.toLowerCase())))
    return [skippedFile('', directory, `has none of the folders ${KNOWN.join('/, ')}/`)]
  const isContent = (path: string): boolean => MARKDOWN.ending.test(path) || QUESTIONS.ending.test(path)
  return names
    .filter((name) => !KNOWN.includes(name.toLowerCase()) && !NO_CONTENT.test(name) && !FOR_PEOPLE.test(name))
    .map((name) => join(directory, name))
    .filter((path) => filesIn(path).take(MOST_FILES).some(isContent))
    .sort()
    .map((path) => skippedFile('', path, 'belongs in concepts/, topics/, comparisons/ or quiz/'))
}
