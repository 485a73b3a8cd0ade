// An earlier commit to measure beside this checkout, as in `BENCH_BESIDE=HEAD~10 npm run bench`.

import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from '../src/lib/runtime/paths.ts'

export const BESIDE = process.env.BENCH_BESIDE

/** Unpacks a commit into a new folder, with the dependencies that it had. */
export function checkOut(commit: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'nines-beside-'))
  process.once('exit', () => rmSync(folder, { recursive: true }))
  execFileSync('git', ['archive', '--output', join(folder, 'all.tar'), commit], { cwd: ROOT })
  execFileSync('tar', ['-xf', 'all.tar'], { cwd: folder })
  execFileSync('npm', ['ci', '--ignore-scripts', '--prefer-offline', '--no-audit'], { cwd: folder })
  return folder
}
