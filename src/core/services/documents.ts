// The team's documents, and the folder and indexes that hold them. src/features/documents/ implements these.

import type { SearchIndex } from '../../lib/search/search-index.ts'
import type { Audience } from '../../store/audience.ts'
import type { ListedDocument } from '../../store/queries/documents.ts'
import type { Store } from '../../store/store.ts'

export interface Citation {
  readonly document: Document
  /** The passage that the model's text is closest to. */
  readonly passage: Passage
}

export interface Document {
  /** Short enough for a button, and the same after a change to the text. */
  readonly id: string
  /** Changes with the text. */
  readonly digest: string
  /** Relative to the folder, or the name of an uploaded file. */
  readonly path: string
  readonly title: string
  /** An ISO day. */
  readonly date: string | undefined
  readonly link: string | undefined
  /** Markdown without front matter, template tags or images. */
  readonly text: string
  /** With its secrets masked. `frontMatterText` prints it. */
  readonly frontMatter: FrontMatter
  /** The key of the review that it's the postmortem of, and its logged incident as "channel number". */
  readonly review?: string | undefined
  readonly incident?: string | undefined
}

/** By their names in lower case. A list's items are joined by commas. A converter says in `unread` why a part of the text is missing. */
export type FrontMatter = Readonly<Record<string, string>>

export interface Passage {
  /** Its place in the document, from 1. */
  readonly number: number
  /** The weight of the text before it. */
  readonly offset: number
  /** The same with its own weight. */
  readonly end: number
  /** The heading that it starts under. */
  readonly heading: string
  readonly paragraphs: readonly Paragraph[]
  /** Markdown. */
  readonly text: string
  /** Its terms in their order, with a space on both sides of each. */
  readonly terms: string
  readonly headingTerms: string
}

export interface Paragraph {
  readonly kind: 'heading' | 'prose' | 'code'
  /** A heading keeps its # signs. Code has no fences, and not the indentation of its list. */
  readonly text: string
}

export interface Folder {
  readonly config: FolderConfig
  readonly index: SearchIndex<Document>
  /** Why documents may be missing from the index, as a sentence for whoever searches. */
  gap(): string | undefined
  /** Reads what has changed, and then goes on polling. Never rejects. */
  scan(): Promise<Listing>
  close(): void
}

export interface FolderConfig {
  readonly dir: string
  /** Put before a path to make its link. */
  readonly url: string | undefined
  /** In the format that `isListed` reads. */
  readonly workspaces: readonly string[]
  /** Empty for all channels. */
  readonly channels: readonly string[]
}

export interface Listing {
  readonly files: FolderFile[]
  /** Why each path was skipped. */
  readonly skipped: Map<string, string>
  /** The files of other formats, such as pictures. */
  readonly ignored: string[]
}

export interface FolderFile {
  /** Relative to the folder, with "/" on every system. */
  readonly path: string
  readonly realPath: string
  readonly size: number
  /** Changes whenever the file may have. */
  readonly version: string
}

/** Returns the index of these rows, which all have the same audience. It's missing while it holds a text that is gone. */
export type IndexOfRows = (
  key: string,
  rows: readonly ListedDocument[],
  audience: Audience,
  store: Store,
) => Promise<{ readonly index?: SearchIndex<Document>; readonly gap?: string }>
