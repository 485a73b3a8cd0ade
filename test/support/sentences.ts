// The sentences that the reader learns from, as people typed them.

import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** Without the label before a line, and without the marks in it. */
const asTyped = (line: string): string =>
  line
    .replace(/^[\w -]+ \| /, '')
    .replace(/\[(?:\w+:)?([^\]]*)\]|\{\w+:([^}]*)\}/g, '$1$2')
    .replaceAll('\\n', '\n')

/** @param files a pattern for files in `training/` */
export const sentencesIn = (files: string): string[] =>
  globSync(join(import.meta.dirname, '../../training', files))
    .sort()
    .flatMap((file) => readFileSync(file, 'utf8').split(/\r?\n/))
    .filter((line) => line !== '' && !/^[#/^]/.test(line))
    .map(asTyped)
