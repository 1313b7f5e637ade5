id: stale-cache-fill
title: Stale cache fill
status: stable
severity: medium
summary: A reader misses the cache and loads a value. A writer changes the value and invalidates the cache. The reader then stores its old copy, which stays until it expires.
sign: an old value is cached just after its invalidation
aliases: [stale set, cache-aside race, cache invalidation race, stale cache repopulation]
expects:
  - the cache entry was written after the invalidation, with a value that was read before the update
  - the database is right, and the cache stays wrong until the entry expires or is deleted
contradicts:
  - the update never invalidates that key, so the cache is wrong after every update
  - the old value goes away within the replication lag, without an expiry or a delete
causes: [stale-read]
confusable:
  - { pattern: stale-read, tell: 'A lagging replica catches up by itself; a stale fill stays until the entry expires or is deleted.' }
  - { pattern: lost-update, tell: 'If the database has the old value too, the update was lost.' }
  - { pattern: thundering-herd, tell: 'A stampede of cache misses overloads the database, but returns correct values.' }
collect:
  - the order of the miss, the load, the update, the invalidation and the fill of one key
  - the cached value with its remaining lifetime, next to the value in the database
  - whether the invalidation is sent before or after the commit, and whether fills read from a replica
mitigations:
  - delete the wrong entries, and give every entry an expiry
  - let a fill succeed only if the key was not invalidated since the miss, with a lease or a generation number that is compared atomically
  - invalidate after the commit, and discard loads that are in flight
  - read permissions and other values that must be current from the database
verify:
  - the cache has the new value or none when a fill is delayed past an update
  - more misses on keys that change often; other cache layers that were filled from the wrong entry
provoke: |
  // fill.mjs: a slow reader fills the cache after the writer has invalidated it
  import { setTimeout as sleep } from 'node:timers/promises';
  for (const isGuarded of [false, true]) {
    let stored = 10, cached, generation = 0;
    const read = async () => {
      const [seen, value] = [generation, stored];
      await sleep(20);
      if (!isGuarded || seen === generation) cached = value;
    };
    const write = () => { stored = 12; cached = undefined; generation++; };
    await Promise.all([read(), sleep(5).then(write)]);
    console.log({ isGuarded, stored, cached });
  }
  // Expected: 10 is cached while 12 is stored. With the guard nothing is cached.
fault:
  operations: [reading an item that is not cached, updating it]
  inject:
    - action: hold
      what: "the database's reply to the read that follows a cache miss (reply: true), or the write that fills the cache"
  scenario: with an empty cache, start a read together with an update of the same item
  assert: a read after both have finished returns the new value
metrics: [sampled entries that differ from the database, fills rejected after an invalidation, age of entries when served]
alerts:
  - a sampled entry differs from the database twice in a row with no update in between. One difference can be an invalidation in flight.
incidents:
  - { title: 'A read that began before an update writes old configuration back to the cache for up to 30 minutes', url: "https://github.com/logto-io/logto/pull/9428", system: Logto }
  - { title: 'The table route cache is refilled with old values during an invalidation', url: "https://github.com/GreptimeTeam/greptimedb/pull/7825", system: GreptimeDB }
  - { title: 'An invalidation race leaves the client-side cache stale', url: "https://github.com/redis/lettuce/issues/3481", system: Lettuce }
false_positives:
  - a cache without invalidation, whose entries are meant to be old for their lifetime
cases:
  fires:
    - symptoms: Once in a while the cache keeps the old price after an update, although we delete the key. The database is right.
    - symptoms: A slow read put the old value back into Redis just after the invalidation, and it stayed until the TTL ran out.
  quiet:
    - symptoms: Add an option to configure the size of the cache.
    - symptoms: Reads from the replica are some seconds behind.
  confusable:
    - symptoms: When the cache entry expires, all clients hit the database at once and overload it.
      expect: thundering-herd
