import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { lookUpPattern } from '#analysis/match/look-up';
import { type MatchRequest, matchPatterns } from '#analysis/match/match-patterns';
import { createMatcher } from '#analysis/match/matcher';
import { readCatalog } from '#catalog/patterns/read-catalog';
import { textOf } from '../../common/text-of.ts';

const matcher = createMatcher(readCatalog(fileURLToPath(new URL('../../../patterns', import.meta.url))));
const match = (request: Partial<MatchRequest>) =>
  matchPatterns(matcher, { limit: 5, max_bytes: 16_000, ...request });
const first = (request: Partial<MatchRequest>) => match(request).matches?.[0];

const lookUp = (slug: string, maxBytes = 16_000) => lookUpPattern(matcher.catalog, [], slug, maxBytes);

const FLAPPING = [
  '10:00:00 seed gossip: node-2 is now DOWN',
  '10:00:12 seed gossip: node-2 is now UP',
  '10:01:40 seed gossip: node-2 is now DOWN',
  '10:01:52 seed gossip: node-2 is now UP',
].join('\n');

describe('a sure match', () => {
  const answer = (line: string) =>
    match({ logs: Array(6).fill(`2026-03-01T10:00:00Z ERROR ${line}`).join('\n') });

  it.each([
    'Connection is not available, request timed out after 30000ms',
    'raft: leadership lost while committing log',
    'java.lang.OutOfMemoryError: unable to create native thread',
    'java.lang.OutOfMemoryError: unable to create new native thread',
    'could not fork new process for connection: Resource temporarily unavailable',
  ])('is not made from a sign that several patterns share: %s', (line) => {
    expect(answer(line).verdict).toBe('weak');
  });

  it.each([
    ['sorry, too many clients already', 'connection-exhaustion'],
    ['deadlock detected', 'distributed-deadlock'],
    ['java.lang.OutOfMemoryError: Java heap space', 'memory-exhaustion'],
    ['accept4: too many open files', 'connection-exhaustion'],
    ['write failed: No space left on device', 'disk-full'],
  ])('is made from a sign of one pattern: %s', (line, pattern) => {
    const { verdict, matches } = answer(line);
    expect([verdict, matches?.[0]?.pattern]).toEqual(['match', pattern]);
  });
});

describe('the fault of a match', () => {
  it('names the two operations, and says what to inject, start and assert', () => {
    expect(lookUp('task-double-claim').matches?.[0]?.fault).toBe(
      'First try race() on two operations: one worker claiming a free task, and another claiming it. Or inject: hold the write that marks the task as taken. Scenario: start two workers together with one free task. Assert: exactly one of them does it.',
    );
  });

  it('names the action that a search does not try by itself', () => {
    const { fault } = lookUp('retry-after-lost-reply').matches?.[0] ?? {};
    expect(fault).toMatch(/^Inject: cut the reply .* only with the actions cut\.$/);
  });

  it('is absent if no fault provokes the pattern', () => {
    const found = first({ logs: 'ERROR write /data/wal: no space left on device' });
    expect(found).toMatchObject({ pattern: 'disk-full', mitigations: expect.any(Array) });
    expect(found).not.toHaveProperty('fault');
  });
});

describe('matchPatterns', () => {
  it.each([
    { symptoms: 'node is up but does not take part, the log shows java.net.UnknownHostException' },
    {
      symptoms: 'The process is alive and passes health checks but does not participate in the quorum',
      logs: 'java.net.UnknownHostException: zk-1.zk',
    },
    { symptoms: 'Requests time out' },
  ])('has no clear match where only the wording fits the first pattern: $symptoms', (request) => {
    expect(match(request).verdict).toBe('weak');
  });

  it('has a clear match for an error that names the failure', () => {
    const { verdict, matches } = match({ logs: 'java.net.UnknownHostException: zk-1.zk' });
    expect([verdict, matches?.[0]?.pattern]).toEqual(['match', 'dns-failure']);
  });

  it.each([
    [
      'a process that takes the lease of its group',
      [
        'I0403 06:25:56.899467       1 leaderelection.go:205] attempting to acquire leader lease  ops/scheduler...',
        'I0403 06:26:14.145302       1 leaderelection.go:214] successfully acquired lease ops/scheduler',
        'I0403 06:26:15.234291       1 plugins.go:103] No cloud provider specified.',
      ],
    ],
    [
      'a consumer that leaves its group and one that joins it',
      [
        '[2026-11-20 10:00:22,974] INFO [GroupCoordinator 1]: Member c-1 has left group orders through explicit LeaveGroup',
        '[2026-11-20 10:00:24,989] INFO [GroupCoordinator 1]: Dynamic member with unknown member id joins group orders',
      ],
    ],
  ])('has no match for normal cluster operation: %s', (_name, lines) => {
    expect(match({ logs: lines.join('\n') }).verdict).toBe('none');
  });

  it.each([
    ['writes vanish after failover', 'lost-update'],
    ['two pods both think they are primary', 'split-brain'],
    ['everything hangs but CPU is idle', 'distributed-deadlock'],
    ['the same email was sent twice', 'message-duplication'],
    ['cluster has no leader', 'quorum-loss'],
  ])('recognizes a plain-language description: %s', (symptoms, pattern) => {
    const answer = match({ symptoms });
    expect(answer.verdict).not.toBe('none');
    expect(answer.matches?.[0]?.pattern).toBe(pattern);
  });

  it.each([
    'there is a typo in my config file',
    'please add dark mode to the web interface',
    'how do I configure replication?',
    'the upgrade went fine',
    'this message should be logged at debug',
    'kafka',
    'Nothing crashed, no message was lost and no node was down.',
    'Add a metric for the replication lag of each standby.',
    'feat(pool): make the number of retries configurable. Retries are now limited to five.',
    'Document what happens when the quorum is lost.',
    'The lag metric keeps its last value after the partition was reassigned; incorrect metric.',
  ])('has no match for: %s', (symptoms) => {
    const answer = match({ symptoms });
    expect(answer.verdict).toBe('none');
    expect((answer.matches ?? []).filter(({ score }) => score > 0.5)).toEqual([]);
    expect(answer.hint).toContain('analyze_logs');
  });

  it.each([
    ['We grepped for "deadlock detected" and found 40 lines.', 'distributed-deadlock'],
    ['It does not start: "no space left on device".', 'disk-full'],
    ['Two pods both think they are primary. Please add a check for that.', 'split-brain'],
    ['Add a node to the ring. Then acknowledged writes are missing on the new node.', 'lost-update'],
  ])('finds a failure next to a change request: %s', (symptoms, pattern) => {
    const answer = match({ symptoms });
    expect(answer.verdict).not.toBe('none');
    expect(answer.matches?.[0]?.pattern).toBe(pattern);
  });

  it('treats a single role change without errors as healthy', () => {
    const role =
      'INFO ha.ZKFailoverController: Successfully transitioned NameNode at nn1/10.0.0.1:8020 to active state';
    expect(match({ logs: role }).verdict).toBe('none');
    expect(match({ logs: `${role}\nERROR two masters detected` }).verdict).not.toBe('none');
  });

  it('quotes matches verbatim with their location', () => {
    const symptoms = 'We upgraded on Monday.\nSince then it logs "no space left on device".';
    expect(first({ symptoms })?.matched).toContainEqual(
      expect.objectContaining({
        where: 'symptoms',
        quote: 'Since then it logs "no space left on device".',
      }),
    );
    const logs = 'all is well\n2026-03-01 10:00:01 FATAL:  sorry, too many clients already';
    expect(first({ logs })?.pattern).toBe('connection-exhaustion');
    expect(first({ logs })?.matched[0]).toMatchObject({
      signal: 'connections-exhausted',
      where: 'logs:2',
      quote: expect.stringContaining('sorry'),
    });
  });

  it('reads errors that are quoted in a description', () => {
    const symptoms = 'Since noon the app only says "FATAL: sorry, too many clients already".';
    expect(first({ symptoms })?.pattern).toBe('connection-exhaustion');
  });

  it('recognizes a sequence of events across lines', () => {
    const shape = first({ logs: FLAPPING });
    expect(shape?.pattern).toBe('membership-flapping');
    expect(shape?.matched.map(({ signal }) => signal)).toContain('members repeatedly leave and rejoin');
    const once = match({ logs: FLAPPING.split('\n').slice(0, 1).join('\n') });
    expect(once.matches?.flatMap(({ matched }) => matched.map(({ signal }) => signal))).not.toContain(
      'members repeatedly leave and rejoin',
    );
  });

  it('combines symptoms and logs', () => {
    const symptoms = 'The node froze for some seconds and then went on.';
    const logs =
      '10:00:01 INFO Detected pause in JVM or host machine (eg GC): pause of approximately 38211ms';
    const alone = first({ logs });
    const both = first({ symptoms, logs });
    expect(both?.pattern).toBe('process-pause');
    expect(both?.score).toBeGreaterThanOrEqual(alone?.score ?? 1);
  });

  it('takes the findings of an analysis as evidence, its root cause first', () => {
    const finding = { title: 'disk of db-1 full', evidence: [{ text: 'No space left on device' }] };
    const findings = [
      { ...finding, id: 'F1', pattern: 'disk-full', role: 'root-cause' as const, confidence: 0.9 },
      { ...finding, id: 'F2', pattern: 'node-crash', role: 'consequence' as const, confidence: 0.9 },
    ];
    const [cause, effect] = match({ findings }).matches ?? [];
    expect(cause).toMatchObject({ pattern: 'disk-full', matched: [{ where: 'F1' }] });
    expect(effect).toMatchObject({ pattern: 'node-crash', matched: [{ where: 'F2' }] });
    expect(match({ findings: [] }).verdict).toBe('none');
  });

  it('gives checks and advice for a match, but not for a low-scoring pattern', () => {
    const split = first({
      symptoms: 'two masters at the same time, both take writes: "two masters detected"',
    });
    expect(split).toMatchObject({ pattern: 'split-brain', name: 'Split brain', category: 'consensus' });
    expect(split?.missing?.length).toBeGreaterThan(1);
    expect(split?.rules_out?.length).toBeGreaterThan(1);
    expect(split?.mitigations?.length).toBeGreaterThan(1);
    expect(split?.incidents?.[0]?.url).toMatch(/^https:/);
    const faint = match({ symptoms: 'our node was replaced by a larger one last week' });
    expect(faint.verdict).toBe('none');
    for (const each of faint.matches ?? []) expect(each.mitigations).toBeUndefined();
  });

  it('respects the category and the limit', () => {
    const symptoms = 'after the failover the writes are gone and two nodes claim to be leader';
    const consensus = match({ symptoms, category: 'consensus', limit: 2 }).matches ?? [];
    expect(consensus.length).toBeLessThanOrEqual(2);
    expect(new Set(consensus.map(({ category }) => category))).toEqual(new Set(['consensus']));
  });

  it('respects the size limit and reports omissions', () => {
    const symptoms = 'two masters, writes lost, messages twice, the disk is full and the network was cut';
    const whole = match({ symptoms, limit: 20, max_bytes: 40_000 });
    const short = match({ symptoms, limit: 20, max_bytes: 3400 });
    expect(whole.omissions).toBeUndefined();
    expect(Buffer.byteLength(JSON.stringify(short))).toBeLessThanOrEqual(3400);
    expect(short.omissions?.[0]?.what).toContain('max_bytes');
    expect(short.matches?.map(({ pattern }) => pattern)).toEqual(
      whole.matches?.map(({ pattern }) => pattern).slice(0, short.matches?.length),
    );
    const least = match({ symptoms, limit: 20, max_bytes: 1000 });
    expect(Buffer.byteLength(JSON.stringify(least))).toBeLessThanOrEqual(1000);
    expect(least.omissions?.at(-1)?.count).toBeGreaterThan(0);
    const [omission] = match({ logs: 'x\n'.repeat(600_000) }).omissions ?? [];
    expect(omission).toMatchObject({ count: 200_000, what: expect.stringContaining('analyze_logs') });
  });

  it('cleans and masks what it quotes', () => {
    const logs = '10:00:00 ERROR \u001b[31mtoo many open files\u001b[0m password=hunter2hunter2';
    const quotes = (match({ logs }).matches ?? []).flatMap(({ matched }) =>
      matched.map(({ quote }) => quote),
    );
    expect(quotes.length).toBeGreaterThan(0);
    expect(quotes.join('\n')).not.toMatch(/\u001b|hunter2/);
  });
});

describe('the catalog', () => {
  it.each([
    ['weak', 'writes vanish after failover, and two masters'],
    ['none', 'please add dark mode to the web interface'],
  ])(
    'comes with the verdict %s, in a line for each pattern and each further candidate',
    (verdict, symptoms) => {
      const answer = match({ symptoms });
      const { catalog = [], matches = [] } = answer;
      expect(answer).toMatchObject({ verdict, hint: expect.stringContaining('"pattern"') });
      expect(answer.omissions).toBeUndefined();
      expect(catalog.map((line) => line.split(': ')[0])).toEqual([...matcher.catalog.patterns.keys()]);
      expect(catalog.filter((line) => line.length > 80)).toEqual([]);
      const lines = textOf(answer).split('\n');
      for (const { pattern, mitigations } of matches.slice(verdict === 'weak' ? 1 : 0)) {
        expect(mitigations).toBeUndefined();
        expect(lines.some((line) => line.includes(pattern))).toBe(true);
      }
    },
  );

  it('does not come with a match', () => {
    expect(match({ logs: 'java.net.UnknownHostException: zk-1.zk' })).not.toHaveProperty('catalog');
  });

  it('has only the category that was asked for', () => {
    const { catalog } = match({ symptoms: 'something is odd', category: 'liveness' });
    expect(catalog).toContainEqual(expect.stringMatching(/^livelock: /));
    expect(catalog).not.toContainEqual(expect.stringMatching(/^disk-full: /));
  });

  it('gives up its signs before its slugs, and says so', () => {
    const answer = match({ symptoms: 'something is odd', max_bytes: 4_000 });
    expect(answer.catalog).toEqual([...matcher.catalog.patterns.keys()]);
    expect(answer.omissions).toMatchObject([{ what: expect.stringContaining('signs') }]);
  });
});

describe('a pattern that is asked for', () => {
  it('is given in full, and is not said to fit', () => {
    for (const entry of matcher.catalog.patterns.values()) {
      const { matches, omissions, catalog, hint } = lookUp(entry.id, 13_000);
      const { id: pattern, summary, expects, collect: missing, mitigations, incidents } = entry;
      expect(matches).toMatchObject([{ pattern, summary, expects, missing, mitigations, incidents }]);
      expect([omissions, catalog]).toEqual([undefined, undefined]);
      expect(hint).toContain('No evidence was compared');
    }
  });

  it('names the parts that do not fit', () => {
    const answer = lookUp('split-brain', 1_700);
    expect(JSON.stringify(answer).length).toBeLessThanOrEqual(1_700);
    expect(answer.omissions?.[0]?.what).toMatch(/^alerts, .*max_bytes/);
  });

  it('must exist', () => {
    expect(() => lookUp('split-brian')).toThrow('Did you mean split-brain?');
  });
});

describe('the text', () => {
  it('renders the facts of the answer', () => {
    const answer = match({ symptoms: 'two masters at the same time', logs: FLAPPING });
    const text = textOf(answer);
    for (const { pattern, name, score, matched, mitigations = [] } of answer.matches ?? []) {
      for (const word of [pattern, name, String(score), ...mitigations]) expect(text).toContain(word);
      for (const { quote, where, signal } of matched) {
        expect(text).toContain(quote);
        expect(text).toContain(where);
        expect(text).toContain(signal);
      }
    }
  });
});

describe('words alone', () => {
  it('give candidates, each with a check against the next', () => {
    const { verdict, matches = [] } = match({ symptoms: 'writes vanish after failover, and two masters' });
    expect(verdict).toBe('weak');
    expect(matches.length).toBeGreaterThan(2);
    for (const [rank, { score, check }] of matches.slice(0, -1).entries()) {
      expect(score).toBeLessThan(0.6);
      expect(check).toMatch(new RegExp(`^(?:Against ${matches[rank + 1]?.pattern}: |Probably an effect)`));
    }
  });

  it.each([
    ['weak', 'Postgres has too many clients already.'],
    ['weak', 'My boss says it is "sorry, too many clients already".'],
    ['match', 'Postgres says "sorry, too many clients already".'],
    ['match', "It's failing with 'sorry, too many clients already'."],
    ['match', 'Logins fail with FATAL: sorry, too many clients already'],
    ['match', 'Logins fail.\n2026-03-01 10:00:01 sorry, too many clients already'],
  ])('are told from a quoted error, for the verdict %s: %s', (verdict, symptoms) => {
    const answer = match({ symptoms });
    expect([answer.verdict, answer.matches?.[0]?.pattern]).toEqual([verdict, 'connection-exhaustion']);
  });

  it('do not become a match through an unrelated log line', () => {
    const logs = '10:00:00 api INFO served 12 requests';
    expect(match({ symptoms: 'two masters at the same time, both take writes', logs }).verdict).toBe('weak');
  });
});

describe('what is guessed or ruled out', () => {
  const SEEN = 'The same email was sent twice';
  const ranking = (symptoms: string) =>
    match({ symptoms }).matches?.map(({ pattern, score }) => [pattern, score]);

  it.each([
    ['; ', 'we suspect a full disk, or a split brain'],
    [', ', 'maybe a network partition'],
    ['. ', 'Could it be "no space left on device"'],
    ['. ', 'We ruled out clock skew, DNS and memory leaks'],
    [', ', 'the firewall is off'],
    [', ', 'the disk isn’t full'],
    ['. ', 'There is no "No space left on device" in the logs'],
    ['. ', 'We never saw "deadlock detected"'],
    ['. ', 'We grepped for "deadlock detected" and found nothing'],
    ['. ', 'Split brain was our first theory'],
    ['. ', 'Memory is flat'],
    ['; ', 'DNS resolves fine'],
    ['. ', 'Host names resolve correctly from every pod'],
    [', ', 'the clocks sync without problems'],
    ['. ', 'It is not a DNS problem'],
    ['. ', 'This has nothing to do with a full disk'],
  ])('changes nothing, and is listed: %s%s', (separator, aside) => {
    const symptoms = `${SEEN}${separator}${aside}.`;
    expect(ranking(symptoms)).toEqual(ranking(`${SEEN}.`));
    expect(match({ symptoms }).not_evidence).toEqual([aside]);
  });

  it.each([
    ['Maybe it is DNS, but the same email was sent twice.', 'message-duplication'],
    ['DNS does not resolve correctly.', 'dns-failure'],
    ['The network is fine and the disk is full.', 'disk-full'],
    ['We grepped for "deadlock detected" and found 40 lines.', 'distributed-deadlock'],
    ['It does not start: "no space left on device".', 'disk-full'],
    ['Two pods both think they are primary.', 'split-brain'],
    ['It logs "write failed, probably fatal: no space left on device".', 'disk-full'],
  ])('leaves the observation: %s', (symptoms, pattern) => {
    expect(first({ symptoms })?.pattern).toBe(pattern);
  });

  it('matches nothing by itself, and is masked', () => {
    const answer = match({ symptoms: 'I think it is a split brain with password=hunter2hunter2' });
    expect(answer.verdict).toBe('none');
    expect(answer.not_evidence?.[0]).toMatch(/^I think(?!.*hunter2)/);
  });
});

describe('unexplained errors', () => {
  const LOOKUP = '10:00:00 api ERROR dial tcp: lookup db.internal: no such host';
  const LEDGER = '10:00:01 api ERROR ledger 7 is sealed';

  it('keep a pattern from being a clear match, and the first is quoted', () => {
    const answer = match({ logs: [LOOKUP, LEDGER, LEDGER.replace('7', '8')].join('\n') });
    expect(answer.verdict).toBe('weak');
    expect(answer.matches?.[0]).toMatchObject({
      pattern: 'dns-failure',
      check: `Does not explain logs:2: ${LEDGER}`,
    });
    expect(textOf(answer)).toContain(LEDGER);
  });

  it('limit a pattern that only the description supports', () => {
    const symptoms = 'two masters at the same time, both take writes: "two masters detected"';
    expect(match({ symptoms }).verdict).toBe('match');
    expect(match({ symptoms, logs: LEDGER }).verdict).toBe('weak');
  });

  it.each([
    ['a timeout', ['10:00:01 api ERROR request timed out']],
    ['an error of a pattern that it causes', ['10:00:01 db FATAL:  sorry, too many clients already']],
    ['an unknown warning', [LEDGER.replace('ERROR', 'WARN')]],
    [
      'one unknown error in four',
      [LEDGER, '10:00:02 web ERROR getaddrinfo ENOTFOUND db', '10:00:03 job ERROR UnknownHostException: db'],
    ],
  ])('do not include %s', (_name, lines) => {
    const top = first({ logs: [LOOKUP, ...lines].join('\n') });
    expect(top?.score).toBeGreaterThanOrEqual(0.4);
    expect(top?.pattern).toBe('dns-failure');
    expect(JSON.stringify(top)).not.toMatch(/unexplained|Does not explain/);
  });
});

describe('effects', () => {
  const LOOKUPS = Array(4).fill('10:00:09 api ERROR dial tcp: lookup db.shop.svc: no such host');

  it('rank below a cause that has less evidence, and name it', () => {
    const deletion = '10:00:00 flux INFO garbage collection completed: Service/shop/db deleted';
    const answer = match({ logs: [deletion, ...LOOKUPS].join('\n') });
    const [cause, effect] = answer.matches ?? [];
    expect([cause?.pattern, cause?.effect]).toEqual(['automated-deletion', undefined]);
    expect(effect?.pattern).toBe('dns-failure');
    expect(effect?.score).toBeLessThan(0.6);
    expect(textOf(answer)).toContain('Probably an effect of automated-deletion');
  });

  it('of any fault rank below a pattern that the same line names', () => {
    const logs = '10:00:02 ERROR dial tcp: lookup db on 10.96.0.10:53: read udp 10.96.0.10:53: i/o timeout';
    expect(first({ symptoms: 'Checkout returns 502 now and then.', logs })?.pattern).toBe('dns-failure');
  });

  it('are not marked if the input shows no cause', () => {
    const { verdict, matches } = match({ logs: LOOKUPS.join('\n') });
    expect([verdict, matches?.[0]?.effect]).toEqual(['match', undefined]);
  });

  it.each([
    ['refused connections', 'ERROR connect to 10.0.0.4:5432: connection refused'],
    ['timeouts', 'ERROR connect to 10.0.0.4:5432: connection timed out'],
    ['restarts', 'WARN Back-off restarting failed container api: CrashLoopBackOff'],
  ])('of any fault are no clear match: %s', (_name, line) => {
    const { verdict, matches } = match({ logs: Array(8).fill(`10:00:00 ${line}`).join('\n') });
    expect(verdict).toBe('weak');
    expect(matches?.[0]?.check).toContain('many faults look like this');
  });

  it('do not include the root cause of an analysis', () => {
    const crash = { id: 'F1', pattern: 'node-crash', confidence: 0.9, title: 'db-1 crashed', evidence: [] };
    const { verdict, matches } = match({ findings: [{ ...crash, role: 'root-cause' }] });
    expect([verdict, matches?.[0]?.effect]).toEqual(['match', undefined]);
  });
});
