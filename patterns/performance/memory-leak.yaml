id: memory-leak
title: Memory leak
status: stable
severity: high
summary: Memory use grows steadily under a steady load until GC pauses get long or the process crashes.
sign: memory left after each collection grows under a steady load
aliases: [heap growth, leaking memory, unbounded cache]
signals:
  - { signal: out-of-memory, from: culprit, weight: 2 }
  - { signal: gc-pause, from: culprit, weight: 2 }
  - { signal: oom-killed, from: any, weight: 2 }
  - { signal: memory-pressure, from: culprit, weight: 1 }
expects:
  - reported memory rises over many samples while the load does not
  - memory falls only with a restart
  - the count of one kind of object (listeners, goroutines, sessions) grows with memory
contradicts:
  - memory follows the load and comes down again
  - memory levels off at a set cache size
causes: [memory-exhaustion, process-pause, node-crash, crash-loop, latency-spike]
confusable:
  - { pattern: memory-exhaustion, tell: 'A sudden rise with a burst of work is not a leak.' }
  - { pattern: process-pause, tell: "Long GC pauses late in the process's lifetime are a consequence of the leak." }
  - { pattern: crdt-merge-conflict, tell: 'If the growth is tombstones in a replicated document, they are kept by design until every replica has seen them.' }
collect:
  - memory and load over the lifetime of the process
  - two heap dumps some time apart
  - version and configuration changes since the growth began
mitigations:
  - restart the process before it reaches the limit, one instance at a time
  - compare heap dumps to find what grows
  - roll back the version in which the growth began
  - bound caches and listeners
advice:
  lasting: take a heap dump of <node>, then restart it before it reaches the limit, one instance at a time
  over:
    - watch whether the memory of <node> grows again as it did from <time> on, and compare two heap dumps if so
    - roll back the version in which the growth began
    - bound caches and listeners
verify:
  - memory after garbage collection is flat over several hours of normal load
  - restarts that hide the leak; more misses in caches that were shrunk
provoke: |
  // node --expose-gc leak.test.mjs: memory after a full collection must not grow with the rounds.
  const heapAfter = async (rounds) => {
    for (let i = 0; i < rounds; i++) await handleRequest(sampleRequest());
    global.gc();
    return process.memoryUsage().heapUsed;
  };
  await heapAfter(1000);                       // warm up caches
  const early = await heapAfter(1000);
  const late = await heapAfter(10_000);
  assert(late - early < 1024 * 1024, `${(late - early) / 10_000} bytes are kept per request`);
  // To make it fail: add `emitter.on('change', () => request)` in the handler and never remove it.
metrics: [resident memory over the life of the process, heap after full collection, object counts by kind, 'goroutines, threads or listeners', time in garbage collection]
alerts:
  - memory after collection has grown for six hours while the request rate has not. A warm cache has stopped growing by then.
  - at the last day's growth rate the limit is reached within two days. That leaves a working day for a planned restart.
incidents:
  - { title: 'Memory leak when many clients watch events', url: "https://github.com/hashicorp/consul/issues/3941", system: Consul }
  - { title: 'Memory and goroutines leak until the process is killed', url: "https://github.com/gitpod-io/gitpod/issues/3107", system: Gitpod }
  - { title: 'Millions of goroutines wait for a lock after twelve hours', url: "https://github.com/centrifugal/centrifugo/issues/207", system: Centrifugo }
references:
  - { title: 'How a leak was narrowed down with a heap profile', url: "https://github.com/hashicorp/consul/issues/3941" }
false_positives:
  - the operating system's page cache, which is released under pressure
  - a heap that grows to its configured size because nothing forces a collection
cases:
  fires:
    - symptoms: Memory of the gateway grows by 50 MB an hour and never goes down until it is restarted.
    - symptoms: Each reconnect leaks a goroutine, so the heap grows without end.
  quiet:
    - symptoms: A large query used up all memory at once and the server was killed.
    - symptoms: The disk fills up with logs.
  confusable:
    - symptoms: One huge request made the process run out of memory and it was killed by the OOM killer.
      expect: memory-exhaustion
