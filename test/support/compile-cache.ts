// Saves Node's compile cache after each file of tests.
//
// Otherwise a worker writes thousands of files as it stops. Vitest gives that ten seconds, and then warns that the worker doesn't end.

import { flushCompileCache } from 'node:module'
import { afterAll } from 'vitest'

afterAll(() => flushCompileCache())
