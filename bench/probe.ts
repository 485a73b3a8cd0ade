// Loaded into a measured process before it starts. For each message, it tells its memory and CPU time, after a collection if that's exposed.

function skipAhead(ms: number): void {
  const [dateNow, performanceNow] = [Date.now, performance.now.bind(performance)]
  Date.now = () => dateNow() + ms
  performance.now = () => performanceNow() + ms
  Temporal.Now.instant = () => Temporal.Instant.fromEpochMilliseconds(Date.now())
}

process.on('message', ({ skipMs }: { readonly skipMs?: number }) => {
  if (skipMs) skipAhead(skipMs)
  globalThis.gc?.()
  const { rss, heapUsed, external } = process.memoryUsage()
  const { user, system } = process.cpuUsage()
  process.send?.({ rss: rss / 1e6, heap: (heapUsed + external) / 1e6, cpu: (user + system) / 1e6 })
})
// Whoever measures may be interrupted.
process.on('disconnect', () => process.kill(process.pid, 'SIGTERM'))
// The program ends when it has stopped, not when nobody listens any more.
process.channel?.unref()
