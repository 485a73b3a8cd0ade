// The results of `doctor`'s checks, and the HTTP request that they use.

export interface Finding {
  /** What was looked at. */
  readonly about: string
  readonly ok: boolean
  /** What is so, or what is wrong; never a secret. */
  readonly says: string
  /** What to do, if something is wrong or could be better. */
  readonly fix?: string
  /** It works, but may not be what was meant. */
  readonly isWarning?: boolean
}

export const fine = (about: string, says: string): Finding => ({ about, ok: true, says })

export const wrong = (about: string, says: string, fix: string): Finding => ({ about, ok: false, says, fix })

/** The findings about a platform, with the time in its `Date` header. */
export interface CheckResult {
  readonly findings: readonly Finding[]
  readonly date: string | null
}

export interface ProbeResponse {
  /** 0 if nothing readable came back. */
  readonly status: number
  readonly headers: Headers
  /** Empty if it isn't an object. The caller has to tell whether it's from the platform or from a proxy. */
  readonly body: Readonly<Record<string, unknown>>
  /** Why nothing came back. */
  readonly failure?: string
}

const TIMEOUT_MS = 10_000

/** Asks once, and gives up after ten seconds. Never throws. */
export async function probe(url: string, init: RequestInit = {}): Promise<ProbeResponse> {
  try {
    const response = await fetch(url, { ...init, signal: AbortSignal.timeout(TIMEOUT_MS) })
    const { status, headers } = response
    try {
      const body: unknown = await response.json()
      return {
        status,
        headers,
        body: typeof body === 'object' && body !== null ? (body as ProbeResponse['body']) : {},
      }
    } catch {
      return { status: 0, headers, body: {}, failure: `it answered ${status} with something other than JSON` }
    }
  } catch (error) {
    const { cause, message, name } = error as Error & { cause?: { code?: string; message?: string } }
    const failure =
      name === 'TimeoutError' ? `no answer within ${TIMEOUT_MS / 1000} s` : (cause?.code ?? cause?.message ?? message)
    return { status: 0, headers: new Headers(), body: {}, failure }
  }
}

/** The finding if a platform gave no usable answer: it can't be reached, is rate limiting, fails, or a proxy answers in its place. */
export function probeFailureFinding(
  { name, statusPage }: { readonly name: string; readonly statusPage: string },
  about: string,
  url: string,
  { status, failure, headers }: ProbeResponse,
): Finding {
  const check = `${name} may be down (${statusPage}). If it's up, check ${name.toUpperCase()}_API_URL, your proxy and your firewall`
  if (failure !== undefined) return wrong(about, `can't reach ${url}: ${failure}`, check)
  const seconds = headers.get('retry-after') ?? '60'
  if (status === 429) return wrong(about, `${name} is rate limiting this bot`, `Try again in ${seconds} seconds`)
  if (status === 200) return wrong(about, `the answer from ${url} doesn't look like ${name}'s`, check)
  return wrong(about, `${url} answers ${status}`, check)
}
