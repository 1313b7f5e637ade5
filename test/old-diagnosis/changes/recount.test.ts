import { describe, expect, it } from 'vitest';
import { atSecond, log4j } from '../../synthetic/write-log.ts';
import { answerFor } from './answer-for.ts';

const SECONDS = 3_000;
const NODES = ['shop-1', 'shop-2', 'shop-3'];
/** The word that identifies each kind of line, and its text. */
const KINDS: Record<string, (n: number) => string> = {
  served: (n) => `INFO served order ${n}`,
  swept: () => 'INFO swept the outbox',
  declined: (n) => `ERROR card ${n} was declined`,
  unanswered: (n) => `ERROR left unanswered by the backend at /api/${['cart', 'stock', 'users'][n % 3]}/${n}`,
  corrupt: (n) => `WARN page ${n} of the ledger is corrupt`,
  Starting: () => 'INFO Starting shop server version 3.1.0',
};

/** Steady lines on three nodes, with bursts of errors, a pause of one line, a silent node and a restart. */
function plant(seed: number) {
  let state = seed * 48_271;
  const next = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  const between = (from: number, to: number) => from + next() * (to - from);
  const anyNode = () => NODES[Math.floor(between(0, NODES.length))];
  let records: { node: string; kind: string; ms: number }[] = [];
  const add = (node: string, kind: string, gap: number, from = 0, to = SECONDS) => {
    for (let at = from; at < to; at += gap * between(0.5, 1.5))
      records.push({ node, kind, ms: Math.round(at * 1000) });
  };
  const remove = (node: string, from: number, to: number, kind?: string) => {
    records = records.filter(
      (one) => one.node !== node || (kind && one.kind !== kind) || one.ms < from * 1000 || one.ms > to * 1000,
    );
  };
  for (const node of NODES) {
    add(node, 'Starting', 2 * SECONDS);
    add(node, 'served', 3, 1);
    add(node, 'swept', 10, 2);
    add(node, 'declined', 40, between(3, 30));
  }
  for (const kind of ['unanswered', 'unanswered', 'unanswered', 'declined', 'corrupt', 'corrupt']) {
    const from = between(300, SECONDS - 100);
    add(anyNode(), kind, between(0.5, 4), from, Math.min(SECONDS, from + between(10, 300)));
  }
  const [pause, silence, crash] = [between(600, 2_000), between(600, 2_500), between(600, 2_500)];
  remove(anyNode(), pause, pause + between(300, 2_000), 'swept');
  remove(anyNode(), silence, silence + between(30, 200));
  const restarted = anyNode();
  remove(restarted, crash, crash + 41);
  add(restarted, 'Starting', 2 * SECONDS, crash + 40);
  return records;
}

describe('the numbers of an answer', () => {
  it.each(Array.from({ length: 25 }, (_, i) => i + 1))(
    'equal a count of the lines, seed %i',
    async (seed) => {
      const records = plant(seed);
      const logOf = (node: string) =>
        log4j(
          ...records.flatMap((one, i) =>
            one.node === node ? `${one.ms / 1000} ${KINDS[one.kind](1_000 + i)}` : [],
          ),
        );
      const {
        changes = [],
        steady = [],
        verdict,
      } = await answerFor(Object.fromEntries(NODES.map((node) => [`${node}.log`, logOf(node)])), {
        detail: 'full',
      });
      const timesOf = (text: string, nodes: readonly string[]) =>
        records
          .flatMap(({ node, kind, ms }) =>
            nodes.includes(node) && text.includes(kind) ? atSecond(0) + ms : [],
          )
          .sort((a, b) => a - b);

      expect(changes.map(({ text }) => text).join()).toContain('unanswered');
      for (const row of changes.filter(({ change }) => change !== 'value')) {
        const [all, about] = [timesOf(row.text, row.nodes), JSON.stringify(row)];
        const from = Date.parse(row.time ?? '');
        if (row.change === 'stopped') {
          const to = row.last ? Date.parse(row.last) : Infinity;
          expect(
            all.filter((ms) => ms > from && ms < to),
            about,
          ).toEqual([]);
          continue;
        }
        const inside = all.filter((ms) => ms >= from && ms <= Date.parse(row.last ?? row.time ?? ''));
        expect([inside[0], inside.at(-1)], about).toEqual([from, Date.parse(row.last ?? row.time ?? '')]);
        expect([row.count, row.total ?? row.count], about).toEqual([inside.length, all.length]);
        expect(row.change === 'new', about).toBe(all[0] === from);
        if (row.field) expect(Number(row.during), about).toBeGreaterThan(Number(row.before));
      }
      for (const row of steady.filter((text) => text.includes('and 2 more')))
        expect(Number.parseInt(row, 10), row).toBe(timesOf(row, NODES).length);
      for (const [, time, text, count] of verdict.matchAll(
        /From ([\d:]+) [^"]+ logged "([^"]+)" \((\d+) times/g,
      )) {
        const row = changes.find((one) => one.text === text && one.time?.includes(time));
        expect(row?.count, verdict).toBeGreaterThanOrEqual(Number(count));
        expect(verdict).toMatch(new RegExp(`\\b${row?.total ?? row?.count} (?:times|in all)`));
      }
    },
  );
});
