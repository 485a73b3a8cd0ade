// Keeps the index of the operator's folder in step with its files.
//
// It polls, because file watchers miss a swapped link and most network mounts. Each file is read in its own turn of the event loop.

import { hash } from 'node:crypto'
import { readdir, readFile, realpath, stat } from 'node:fs/promises'
import { isAbsolute, join, relative, sep } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import pLimit from 'p-limit'
import type { Folder, FolderConfig, FolderFile, Listing } from '../../core/services/documents.ts'
import { EMPTY, formatOf, UNREAD_FONT, UnreadableDocument } from './document.ts'
import { ownAddress } from './front-matter.ts'
import { parseDocument } from './parse.ts'
import { createDocumentIndex, heapShare, NO_ROOM, SOME_SKIPPED, STILL_READING } from './search-index.ts'

const POLL_MS = 20_000
const MOST_FILE_BYTES = 30e6
/** Warnings for each scan. `doctor` lists them all. */
const MOST_WARNINGS = 20

const FULL = {
  text: 'the folder has over 100 MB of text',
  heap: "there's no more memory for documents. Raise --max-old-space-size",
}

/** What became of a file when it was last read. */
interface FileState {
  readonly version: string
  readonly digest: string
  readonly problem?: string
}

const shortHash = (data: string | Uint8Array): string => hash('sha256', data, 'hex').slice(0, 14)
const isOutOfRoom = (problem = ''): boolean => Object.values(FULL).includes(problem)

/** Reads nothing until the first `scan`. `warn` hears of each skipped file once. */
export function openFolder(
  config: FolderConfig,
  warn: (message: string) => void = () => {},
  most = { characters: 100e6, bytes: heapShare(0.6) },
): Folder {
  const index = createDocumentIndex()
  const states = new Map<string, FileState>()
  const oneAtATime = pLimit(1)
  let lastListing: Listing | undefined
  let timer: NodeJS.Timeout | undefined
  let isClosed = false
  /** This scan has found files that the index lacks. */
  let isBehind = false

  async function addToIndex(path: string, digest: string, bytes: Uint8Array): Promise<void> {
    const parsed = await parseDocument(path, bytes)
    const link =
      ownAddress(parsed.frontMatter) ?? (config.url && config.url + path.split('/').map(encodeURIComponent).join('/'))
    if (index.characters + parsed.text.length > most.characters) throw new UnreadableDocument(FULL.text)
    if (!index.put({ id: shortHash(path), digest, path, link, ...parsed }, most.bytes))
      throw new UnreadableDocument(FULL.heap)
  }

  async function indexFile({ path, realPath, size, version }: FolderFile): Promise<FileState> {
    let digest = ''
    try {
      if (size > MOST_FILE_BYTES) throw new UnreadableDocument("it's over 30 MB")
      const bytes = await readFile(realPath)
      digest = shortHash(bytes)
      // git-sync checks out every file anew for each commit.
      const before = states.get(path)
      if (before?.digest === digest) return { ...before, version }
      index.delete(shortHash(path))
      await addToIndex(path, digest, bytes)
      const unread = index.items.get(shortHash(path))?.frontMatter.unread
      if (unread === UNREAD_FONT) return { version, digest, problem: `${unread}. I kept the rest of its text` }
      return { version, digest }
    } catch (error) {
      index.delete(shortHash(path))
      // Without a version, a file that couldn't be opened is tried again at the next scan.
      return { version: digest && version, digest, problem: whySkipped(error) }
    }
  }

  async function listOrSkip(): Promise<Listing> {
    try {
      return await listFiles(await realpath(config.dir))
    } catch (error) {
      return { files: [], skipped: new Map([[config.dir, whySkipped(error)]]), ignored: [] }
    }
  }

  async function dropRemoved(files: readonly FolderFile[]): Promise<void> {
    const removed = new Set(states.keys()).difference(new Set(files.map(({ path }) => path)))
    for (const path of removed) {
      index.delete(shortHash(path))
      states.delete(path)
      await setImmediate()
    }
    if (removed.size === 0) return
    // What didn't fit may do so now.
    for (const [path, { problem }] of states) if (isOutOfRoom(problem)) states.delete(path)
  }

  function warnOfNew(skipped: Listing['skipped']): void {
    const fresh = [...skipped].filter(([path, why]) => lastListing?.skipped.get(path) !== why)
    for (const [path, why] of fresh.slice(0, MOST_WARNINGS)) warn(`I skipped ${JSON.stringify(path)}, because ${why}`)
    if (fresh.length > MOST_WARNINGS) warn(`I skipped ${fresh.length} documents in all. \`doctor\` lists them`)
  }

  async function scanOnce(): Promise<Listing> {
    clearTimeout(timer)
    const listing = await listOrSkip()
    // A file that couldn't be opened has no version, and is known to be skipped.
    const isSettled = ({ path, version }: FolderFile): boolean =>
      [version, ''].includes(states.get(path)?.version as string)
    isBehind = !listing.files.every(isSettled)
    await dropRemoved(listing.files)
    // Known files go first, so that an outdated text doesn't wait for a pile of new ones.
    const { known = [], added = [] } = Object.groupBy(listing.files, ({ path }) =>
      states.has(path) ? 'known' : 'added',
    )
    for (const file of [...known, ...added]) {
      if (isClosed) return listing
      if (states.get(file.path)?.version !== file.version) states.set(file.path, await indexFile(file))
      const problem = states.get(file.path)?.problem
      if (problem) listing.skipped.set(file.path, problem)
    }
    warnOfNew(listing.skipped)
    lastListing = listing
    isBehind = false
    if (!isClosed) timer = setTimeout(scan, POLL_MS).unref()
    return listing
  }
  const scan = (): Promise<Listing> => oneAtATime(scanOnce)

  return {
    config,
    index,
    scan,
    gap() {
      if (!lastListing || isBehind) return STILL_READING
      if (lastListing.skipped.has(config.dir)) return "I can't open the folder of documents right now."
      if (lastListing.skipped.values().some((why) => isOutOfRoom(why) || why === TOO_MANY)) return NO_ROOM
      return lastListing.skipped.values().some((why) => why !== EMPTY) ? SOME_SKIPPED : undefined
    },
    close() {
      isClosed = true
      clearTimeout(timer)
    },
  }
}

const MOST = { documents: 20_000, entries: 200_000 }
const TOO_MANY = 'the folder has over 20,000 documents or 200,000 files. I stopped there, and skipped the rest too'

/** Completes "I skipped notes.pdf, because ...". It never quotes the file, since it goes into the log. */
function whySkipped(error: unknown): string {
  if (error instanceof UnreadableDocument) return error.message
  const { code, name } = error as NodeJS.ErrnoException
  return code === 'ENOENT' ? "it doesn't exist" : `I can't read it (${code ?? name})`
}

/** Word keeps a lock file beside each open document. */
const isHidden = (name: string): boolean => name.startsWith('.') || name.startsWith('~$') || name === 'node_modules'

async function linkTarget(link: string, root: string): Promise<string> {
  const target = await realpath(link)
  const inside = relative(root, target)
  const names = inside.split(sep)
  if (isAbsolute(inside) || names[0] === '..') throw new UnreadableDocument("it's a link that leaves the folder")
  // Kubernetes mounts each file of a ConfigMap as a link into a folder whose name starts with "..".
  if (names.some((name) => isHidden(name) && !name.startsWith('..')))
    throw new UnreadableDocument("it's a link to a hidden file")
  return target
}

/** Leaves out hidden files, and links that lead out of the folder. Throws if that can't be read. `root` has no links in it. */
async function listFiles(root: string): Promise<Listing> {
  const listing: Listing = { files: [], skipped: new Map(), ignored: [] }
  const seen = new Set([root])
  // Links come last, so that a file is known by its own path.
  const pending = { plain: [] as string[], links: [] as string[] }

  async function enter(folder: string): Promise<void> {
    for (const entry of await readdir(join(root, folder), { withFileTypes: true })) {
      const path = folder === '' ? entry.name : `${folder}/${entry.name}`
      if (isHidden(entry.name)) continue
      if (entry.isSymbolicLink()) pending.links.push(path)
      else if (entry.isDirectory() || formatOf(path)) pending.plain.push(path)
      else listing.ignored.push(path)
    }
  }

  async function visit(path: string, isLink: boolean): Promise<void> {
    const realPath = isLink ? await linkTarget(join(root, path), root) : join(root, path)
    if (seen.has(realPath)) return
    seen.add(realPath)
    const stats = await stat(realPath)
    if (stats.isDirectory()) return enter(path)
    if (!stats.isFile() || !formatOf(path)) return
    const { size, ino, ctimeMs, mtimeMs } = stats
    listing.files.push({ path, realPath, size, version: `${ino} ${size} ${ctimeMs} ${mtimeMs}` })
  }

  await enter('')
  for (;;) {
    const isLink = pending.plain.length === 0
    const path = pending.plain.pop() ?? pending.links.pop()
    if (path === undefined) break
    if (listing.files.length >= MOST.documents || seen.size + listing.ignored.length > MOST.entries) {
      listing.skipped.set(path, TOO_MANY)
      break
    }
    await visit(path, isLink).catch((error: unknown) => listing.skipped.set(path, whySkipped(error)))
  }
  return listing
}
