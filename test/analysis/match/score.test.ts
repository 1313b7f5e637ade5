import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { type PatternEvidence, signalEvidence, weighSignals } from '#analysis/match/evidence';
import type { SignalHit } from '#analysis/match/read-log';
import { scorePatterns } from '#analysis/match/score';
import { sequenceEvidence } from '#analysis/match/sequences';
import { Vocabulary } from '#analysis/match/vocabulary';
import { countTerms, WordFit } from '#analysis/match/word-fit';
import { readCatalog } from '#catalog/patterns/read-catalog';

const catalog = readCatalog(fileURLToPath(new URL('../../../patterns', import.meta.url)));
const evidence = (pattern: string, weight: number): PatternEvidence => ({
  pattern,
  weight,
  signal: 'a sign',
  quote: 'a quote',
  where: 'symptoms',
});
const scored = (...found: PatternEvidence[]) => scorePatterns(catalog, found, new Map());

describe('scorePatterns', () => {
  it('puts the pattern with more evidence first, and scores it from 0 to 1', () => {
    const [more, less] = scored(evidence('hot-spot', 3), evidence('stale-read', 9));
    expect([more?.pattern, less?.pattern]).toEqual(['stale-read', 'hot-spot']);
    expect(more?.score).toBeGreaterThan(less?.score ?? 1);
    expect(more?.score).toBeLessThan(1);
  });

  it('lifts a cause above its consequence where both have the same evidence', () => {
    const [cause] = scored(evidence('node-crash', 6), evidence('disk-full', 6));
    expect(cause?.pattern).toBe('disk-full');
  });

  it('does not lift a cause without evidence of its own', () => {
    expect(scored(evidence('node-crash', 6)).map(({ pattern }) => pattern)).toEqual(['node-crash']);
  });

  it('lowers the score if an ordinary topic explains the text', () => {
    const alone = scored(evidence('node-crash', 6))[0]?.score ?? 0;
    const ordinary = scored(evidence('node-crash', 6), evidence('log-wording', 4))[0]?.score ?? 1;
    expect(ordinary).toBeLessThan(alone / 2);
  });
});

describe('signals', () => {
  const weights = weighSignals(catalog);
  const speak = (...signals: string[]) =>
    signalEvidence(
      signals.map((signal, index) => ({ signal, line: index + 1, text: signal, stream: '' })),
      weights,
      catalog,
      ({ line }) => `logs:${line}`,
    );
  const weightFor = (pattern: string, ...signals: string[]) =>
    speak(...signals)
      .filter((each) => each.pattern === pattern)
      .reduce((sum, { weight }) => sum + weight, 0);

  it('weigh less the more patterns they support', () => {
    const own = weights.get('clock-difference')?.get('clock-skew')?.weight ?? 0;
    const shared = weights.get('request-timeout')?.get('latency-spike')?.weight ?? 0;
    const given = (pattern: string, signal: string) =>
      catalog.patterns.get(pattern)?.signals.find((each) => each.signal === signal)?.weight ?? 1;
    expect(shared / given('latency-spike', 'request-timeout')).toBeLessThan(
      own / given('clock-skew', 'clock-difference'),
    );
  });

  it('that must repeat weigh more than twice as much when they do', () => {
    const once = weightFor('leader-election-churn', 'leader-lost');
    const twice = weightFor('leader-election-churn', 'leader-lost', 'leader-lost');
    expect(twice).toBeGreaterThan(once * 2);
  });

  it('of normal operation weigh little without a bad signal', () => {
    const benign = weightFor('membership-flapping', 'peer-reachable', 'peer-reachable');
    const withPanic = weightFor('membership-flapping', 'peer-reachable', 'peer-reachable', 'panic');
    expect(benign).toBeLessThan(withPanic / 2);
  });
});

/** Builds one hit per line from `stream signal`. */
const hits = (...lines: string[]): SignalHit[] =>
  lines.map((text, index) => {
    const [stream = '', signal = ''] = text.split(' ');
    return { signal, stream, line: index + 1, text };
  });
const sequences = (...lines: string[]) =>
  sequenceEvidence(hits(...lines), ({ line }) => `logs:${line}`).map(({ pattern, where }) => [
    pattern,
    where,
  ]);

describe('sequenceEvidence', () => {
  it('reports repeated leader changes at the last one', () => {
    const lines = ['a leader-elected', 'a leader-lost', 'b leader-elected', 'b leader-lost'];
    expect(sequences(...lines)).toEqual([['leader-election-churn', 'logs:4']]);
  });

  it('ignores a single election or handover', () => {
    expect(sequences('a election-started', 'a leader-elected')).toEqual([]);
    expect(sequences('a election-started', 'a leader-elected', 'b election-started')).toEqual([]);
    expect(sequences('a leader-elected', 'a leader-stepped-down', 'b leader-elected')).toEqual([]);
  });

  it('reports members that leave and rejoin', () => {
    expect(sequences('a peer-unreachable', 'a peer-reachable', 'a peer-unreachable')).toEqual([
      ['membership-flapping', 'logs:3'],
    ]);
  });

  it('ignores members that only join or leave permanently', () => {
    expect(sequences('a member-joined', 'a member-joined', 'a member-joined')).toEqual([]);
    expect(sequences('a member-joined', 'a member-left')).toEqual([]);
  });

  it('reports a process that restarts repeatedly', () => {
    const lines = ['a process-started', 'a panic', 'a process-started', 'a panic'];
    expect(sequences(...lines)).toEqual([['crash-loop', 'logs:4']]);
  });

  it('ignores one crash and one restart of several processes', () => {
    expect(sequences('a process-started', 'b process-started', 'b panic', 'b process-started')).toEqual([]);
  });

  it('reports two streams that are both primary', () => {
    expect(sequences('a role-primary', 'b role-primary')).toEqual([['split-brain', 'logs:2']]);
  });

  it('ignores two primaries after a step-down or without node names', () => {
    expect(sequences('a role-primary', 'a leader-stepped-down', 'b role-primary')).toEqual([]);
    expect(sequences(' role-primary', ' role-primary')).toEqual([]);
  });
});

const vocabulary = new Vocabulary(catalog.words);
const words = new WordFit(countTerms(catalog, vocabulary), vocabulary);
const bestOf = (text: string) =>
  [...words.fit(text)].filter(([, fit]) => fit === 0).map(([subject]) => subject);

describe('WordFit', () => {
  it.each([
    ['disk-full', 'The volume has no free space left and the broker refuses to write.'],
    ['clock-skew', 'The time of one machine is ahead of that of the others by some minutes.'],
    ['replication-lag', 'The secondary is hours behind its primary and does not catch up.'],
    ['usage-question', 'Can somebody explain how I add a second server?'],
  ])('fits %s best where its words prevail', (subject, text) => {
    expect(bestOf(text)).toEqual([subject]);
  });

  it('fits all patterns equally if no word is in the catalog', () => {
    expect(bestOf('').length).toBe(catalog.patterns.size + catalog.ordinary.length);
    expect(bestOf('Zwölf Boxkämpfer jagen Viktor').length).toBe(bestOf('').length);
  });

  it('counts a word once, however often it occurs', () => {
    expect(words.fit('disk disk disk').get('node-crash')).toBeCloseTo(
      words.fit('disk').get('node-crash') ?? 0,
      0,
    );
  });
});
