id: memory-leak
title: Memory leak
status: stable
severity: high
summary: Memory use grows steadily under a steady load until GC pauses get long or the process crashes.
aliases: [heap growth, leaking memory, unbounded cache]
symptoms:
  - memory grows until the process is restarted
  - heap used rises steadily
  - process dies every few hours out of memory
  - garbage collection gets longer and longer
  - memory of a server rises for days
  - goroutines or handles grow without end
  - restart brings memory down and it grows again
  - resident memory grows while idle
  - memory usage keeps growing
  - each request leaves some memory behind
  - memory goes up until restart
  - goroutines leak
  - memory leak
  - memory consumption increases by the hour under constant load
  - number of objects grows without end
  - memory is never released
  - after days the process uses gigabytes
  - leaked listeners or handles
  - unbounded history in memory
  - garbage is not collected
  - memory climbs over days
  - heap grows after each reconnect
  - process size grows until it is killed
  - cache grows without limit
  - old sessions are never cleaned up
  - tombstones pile up in memory
  - timers or listeners are never removed
  - closed connections are kept in memory
  - growth of memory with the number of messages
  - leak of buffers
  - metadata of deleted topics or keys stays in memory
  - number of goroutines or threads always goes up
  - memory error after a long time of running
  - killed for memory regularly and memory only rises between
  - memory use goes up a little every day and never comes down
  - have to restart the service once a week before it eats all memory
  - idle server needs more and more memory
  - size of the process triples within a day without any traffic
  - garbage collection does not bring the heap back to where it was
  - number of goroutines rises all the time
  - usage climbs after each deploy until the next restart
  - objects of closed sessions stay in memory
  - the graph of the resident size is a straight line upwards
  - after a few days the machine has no free memory
  - every reconnect leaves some kilobytes behind
  - in a cluster it needs more each night, alone it stays level
  - slow growth, then killed, then it starts again from low
  - leaks memory over a few days
  - heap after collection is higher each time
  - RSS grows linearly
  - goroutine leak in the server
  - memory is not returned after clients disconnect
  - client objects pile up in the heap dump
  - must be restarted every few days because of its size
  - native memory outside the heap grows
  - usage doubles each day at constant load
accounts:
  - It needs a little more memory every day until we restart it.
  - The heap never goes down after a collection.
  - After a week the process has 12 GB, it began with 300 MB.
  - RSS grows steadily although the load is always the same.
  - The number of goroutines goes up and never down.
  - We restart the service each night, or else it would use up the machine.
  - Each connection leaves something behind that isn't freed.
  - The graph of memory looks like a staircase.
  - Since the last release usage creeps upwards, there's something that isn't cleaned up.
  - Old sessions are kept in a map for ever.
  - Heap dump shows millions of the same small object.
  - Even when idle it keeps on growing.
  - Subscriptions that are no longer used stay in memory.
  - File handles are opened and never closed.
  - It gets slower and bigger the longer it runs.
  - Memory of the broker rises by 100 MB per day, without more clients.
  - After each reconnect a bit more memory is in use, and it's never given back.
  - pprof shows a million goroutines stuck in the same function.
  - We have to restart the worker every night since it gets bigger and bigger.
  - The listener isn't removed when the client leaves, so all old ones remain in memory.
  - Heap usage after full GC climbs from week to week.
  - It's OOMKilled every five days, and the graph between is a straight line upwards.
  - The process has 60000 open files after a month.
  - Even without any traffic RSS increases.
  - The map of pending requests is never cleaned up when they time out.
  - Celery workers grow until the machine swaps; max tasks per child helps.
  - Old watchers are kept by the server after their clients have gone.
  - With the new release the container needs 2 GB after a day, earlier it was 300 MB all the time.
  - Each message leaves some bytes behind.
  - Node.js heap grows steadily, detached objects are held by a closure.
  - If the disc ripper stays on for a week it holds several gigabytes, also when there's no disc in the drive. Restarting the container gives them back.
  - With every earthquake that is processed, the server keeps a little more than it had before.
  - On my Raspberry Pi the tool starts at 25 MB. Three days later it's at 600 and I have to restart it.
  - My home automation gets heavier from day to day. If I cap it, after a few days its page comes up as text with a couple of icons.
  - The backup container makes a step upwards each night at eleven and never a step down; after a month it has gigabytes.
  - Nobody has used the new video server since I installed it yesterday, and still the curve of the mini PC has gone up ever since.
  - With more than twenty services the metrics exporter climbs in a straight line up to 1 GB and is then replaced.
  - The little containers start with 300 MB and have 500 some days later. I'd like to have them restarted by themselves, as the machine fills up.
  - After a million requests the container is three times as big as at the start, though the Java heap inside looks the same and traffic has stopped.
  - I gave each program 8 GB; the longer they run, the more their containers exceed that, one by now has 16.
  - Our tool connects, asks something and disconnects, every minute. Each time one routine remains behind.
  - After several hours with a hundred thousand short connections the little proxy is enormous, and it never shrinks.
  - On a train with bad reception the chat client reconnects all the time, and after each attempt it's a little bigger.
  - The daemon on each node starts with a hundred routines, after a week it has five hundred. Only a deployment brings the number down.
  - The number of descriptors and of routines in our service rises in step with each line "connection is ready".
  - After a day on the endurance machine the count of routines has gone from hundreds to thousands; one has been waiting for 6700 minutes.
  - Each picture opens a bit more slowly than the one before until the app crashes; after starting it again the first ones are quick.
  - Our voice bot has been online for two months, and every time its session was resumed something stayed behind.
  - I leave the monitoring page with its many panels on the office screen, refreshing every 30 seconds, and sooner or later the tab dies.
  - The little display in our workshop used to crash once a week, and as we add more pages to it, once a day. Even an empty page gains ten megabytes per hour.
  - Each morning the charts on my second monitor have given way to a white page that says the browser is out of memory.
  - On the small wall computer the log dashboard lasts half an hour, on my big workstation a few hours.
  - 'Every time the sensor page refreshes itself, the browser goes up a notch: 200 MB at first, 400 three minutes later, until the PC stands still.'
  - With two or three credentials issued per second our mediator's heap only knows one direction, and it complains about eleven listeners.
  - The same service stays flat on the old runtime. On the new one each query leaves a trace, and under steady traffic its size has no limit.
  - I open and close the event stream some hundred times per round; after each round the server is bigger than after the one before, though no client is left.
  - Each failed attempt to reach a peer leaves something registered, and relays with many dead neighbours go down after some days.
  - Nobody listens to the events of our graph store. They're queued all the same, for ever, and the import process swells up.
  - My node has 2 GB. While it's scanning blocks it warns of too many connect listeners, and some hours later I can't even run a shell command.
  - The longer the object store is under test, the more handlers hang on the same stream, and it starts to warn about that.
  - We have fifty users online, and the monitoring console lists thousands of maps, one for everybody who has ever been there.
  - Our clients hold ten connections at most; in the dump of the dead database server I counted nearly twenty thousand client objects.
  - About a thousand people visit per day, and after ten days the chat server is 700 MB bigger than it was, even at night when nobody is there.
  - The hosting chart of my little food diary climbs in a straight line from one deploy to the next.
  - Each visitor who simply closes his program costs my server 700 KB, for good. That's half a gigabyte a day.
  - The compile server starts at 12 MB. I shut all four of its clients down an hour ago and it still holds 180.
  - From 15 to 65 percent of the machine within six hours with a flat processor curve, and I'm nearly its only user.
  - After the evening rush everyone disconnects, and the server stays as big as it was at the peak, and the next evening it starts from there.
  - Players who leave the game without leaving their room first are still listed in it days later, and the list only grows.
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
findings:
  growth:
    score: { base: 0.52, growth: 0.42, monotone: 0.05, betweenCollections: -0.3, freed: -0.2 }
    title: memory use of <node> keeps growing
    summary:
      - <inBytes?>The logged value "<field>" rose from <from:bytes> to <to:bytes> (<perMinute:bytes> per minute).
      - <!inBytes?>The logged value "<field>" rose from <from> to <to> (<perMinute> per minute).
    against:
      betweenCollections: a heap also grows like this between two garbage collections
      freed: the memory was freed again without a restart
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
