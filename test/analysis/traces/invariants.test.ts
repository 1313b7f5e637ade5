import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findAnomalies } from '#analysis/traces/anomalies';
import { adjustSkew, SkewMeter } from '#analysis/traces/clock-skew';
import { describeTrace } from '#analysis/traces/describe-trace';
import { UsualWork } from '#analysis/traces/usual-work';
import { selfUs } from '#telemetry/spans/tree';
import { call, serve, spansOf } from '../requests/table/build-spans.ts';
import { answerOf, type ShortSpan, treeOf } from './fixtures.ts';

const EPOCH_US = Date.UTC(2026, 10, 3) * 1000;
const RUNS = { seed: 151, numRuns: 400 };
const upTo = (max: number, min = 0): fc.Arbitrary<number> => fc.integer({ min, max });

/** The units in which an exporter writes starts and durations. */
const anyExporter = fc.constantFrom([1, 1], [1e3, 1], [1e3, 1e3], [1e6, 1], [1e6, 1e3]);

function exported(span: ShortSpan, [startUnit = 1, durationUnit = 1]: readonly number[]): ShortSpan {
  return {
    ...span,
    at: Math.floor((EPOCH_US + (span.at ?? 0)) / startUnit) * startUnit,
    for: Math.round((span.for ?? 0) / durationUnit) * durationUnit,
  };
}

describe('clock skew', () => {
  const anyCall = fc.record({
    way: fc.constantFrom('answered', 'timed out', 'queued', 'polled', 'unmarked'),
    at: upTo(60e6),
    wayUs: upTo(20_000, 1),
    workUs: upTo(400_000, 1),
    extraUs: upTo(3e6),
  });
  const anyRun = [fc.array(anyCall, { minLength: 1, maxLength: 6 }), anyExporter, anyExporter] as const;

  /** The trees of some calls to a service whose clock is ahead by `skewUs`. */
  function treesOf(
    skewUs: number,
    calls: { way: string; at: number; wayUs: number; workUs: number; extraUs: number }[],
    ofCaller: readonly number[],
    ofCallee: readonly number[],
  ) {
    return calls.map(({ way, at, wayUs, workUs, extraUs }) => {
      const late = { at: at + extraUs, for: workUs };
      const ways: Record<string, Partial<ShortSpan>[]> = {
        answered: [
          { kind: 'client', for: 2 * wayUs + workUs },
          { kind: 'server', at: at + wayUs, for: workUs + extraUs },
        ],
        'timed out': [
          { kind: 'client', error: true },
          { kind: 'server', ...late },
        ],
        queued: [{ kind: 'producer' }, { kind: 'consumer', ...late }],
        polled: [{ kind: 'producer' }, { kind: 'consumer', at: at - extraUs, for: extraUs + wayUs }],
        unmarked: [{}, late],
      };
      const [caller, callee] = ways[way] ?? [];
      return treeOf(
        exported({ id: 'a', at, for: wayUs, ...caller }, ofCaller),
        exported(
          { id: 'b', parent: 'a', service: 'db', ...callee, at: (callee?.at ?? 0) + skewUs },
          ofCallee,
        ),
      );
    });
  }

  function measure(trees: ReturnType<typeof treesOf>) {
    const meter = new SkewMeter();
    for (const tree of trees) meter.add(tree);
    return meter.rows()[0];
  }

  it('is never stated or adjusted if the clocks agree', async () => {
    const property = fc.property(...anyRun, (...run) => {
      const trees = treesOf(0, ...run);
      expect(measure(trees)).not.toHaveProperty('skew_ms');
      for (const tree of trees) {
        expect(adjustSkew(tree).shifts?.size).toBe(0);
        expect(findAnomalies(tree, new UsualWork(), []).map(({ type }) => type)).not.toContain('clock-skew');
      }
    });
    await fc.assert(property, RUNS);
  });

  it('lies within its bounds, and is found if one of several calls was answered', async () => {
    const property = fc.property(upTo(9e6, -9e6), ...anyRun, (skewUs, ...run) => {
      const { min_ms = -Infinity, max_ms = Infinity, skew_ms } = measure(treesOf(skewUs, ...run)) ?? {};
      expect(min_ms).toBeLessThanOrEqual(skewUs / 1000);
      expect(max_ms).toBeGreaterThanOrEqual(skewUs / 1000);
      if (
        Math.abs(skewUs) > 3e6 &&
        run[0].length > 1 &&
        run[0].some(({ way, wayUs }) => way === 'answered' && wayUs > 500)
      )
        expect(Math.sign(skew_ms ?? 0)).toBe(Math.sign(skewUs));
    });
    await fc.assert(property, RUNS);
  });
});

it('the critical path never outlasts its trace', async () => {
  const anySpan = fc.record({
    parent: fc.nat(),
    link: fc.constantFrom('child', 'child', 'root', 'orphan'),
    at: upTo(9000),
    for: upTo(6000, -100),
    operation: fc.constantFrom('a', 'b', 'c'),
  });
  const anyTrace = fc.array(anySpan, { minLength: 1, maxLength: 25 });
  const property = fc.property(anyTrace, anyExporter, fc.boolean(), (drawn, exporter, isTimed) => {
    const spans = drawn.map(({ parent, link, ...rest }, i): ShortSpan => {
      const { at, ...untimed } = exported({ id: `n${i}`, ...rest }, exporter);
      const parentId = link === 'orphan' ? 'gone' : `n${parent % (i + 1)}`;
      return { ...untimed, ...(isTimed && { at }), ...(link !== 'root' && { parent: parentId }) };
    });
    const { detail, path } = describeTrace(treeOf(...spans), new UsualWork(), false);
    for (const [i, { startUs }] of path.entries())
      expect(startUs).toBeGreaterThanOrEqual(path[i - 1]?.endUs ?? -Infinity);
    const totalMs = detail.bottlenecks.reduce((ms, { critical_ms }) => ms + critical_ms, 0);
    expect(totalMs).toBeLessThanOrEqual(detail.duration_ms + 1e-9);
    for (const { saves_ms, critical_ms } of detail.bottlenecks)
      expect(saves_ms).toBeLessThanOrEqual(critical_ms);
  });
  await fc.assert(property, RUNS);
});

describe('repeated calls', () => {
  const anyCalls = fc.array(fc.record({ gapUs: upTo(100), us: upTo(900, 50) }), {
    minLength: 10,
    maxLength: 200,
    size: 'max',
  });

  function inRow(calls: { gapUs: number; us: number }[], startUs: number, exporter: readonly number[]) {
    let at = startUs;
    const children = calls.map(({ gapUs, us }, i): ShortSpan => {
      at += gapUs + us;
      return { id: `c${i}`, parent: 'a', operation: 'get', at: at - us, for: us };
    });
    const spans = [{ id: 'a', at: startUs, for: at - startUs }, ...children];
    return treeOf(...spans.map((span) => exported(span, exporter)));
  }

  const typesOf = (tree: ReturnType<typeof treeOf>): string[] =>
    findAnomalies(tree, new UsualWork(), []).map(({ type }) => type);

  it('in a row are never called parallel, however their times are rounded', async () => {
    const property = fc.property(anyCalls, upTo(2e6), anyExporter, (calls, startUs, exporter) => {
      const types = typesOf(inRow(calls, startUs, exporter));
      if (exporter[0] !== 1e6 && calls.length >= 80) expect(types).toEqual(['n-plus-1']);
      else expect(types).not.toContain('fan-out');
    });
    await fc.assert(property, RUNS);
  });

  it('in a row leave their parent its self time, if their starts are cut to milliseconds', async () => {
    const property = fc.property(anyCalls, upTo(2e6), (calls, startUs) => {
      const [exact = 0, cut = 0] = [1, 1e3].flatMap((unit) =>
        inRow(calls, startUs, [unit, 1]).roots.map(selfUs),
      );
      expect(Math.abs(cut - exact)).toBeLessThan(2000);
    });
    await fc.assert(property, RUNS);
  });

  it('that start together are called parallel', async () => {
    const anyStarts = fc.array(upTo(3000), { minLength: 10, maxLength: 40 });
    const property = fc.property(anyStarts, anyExporter, (starts, exporter) => {
      const calls = starts.map((at, i) => ({ id: `c${i}`, parent: 'a', operation: 'get', at, for: 40_000 }));
      const spans = [{ id: 'a', at: 0, for: 45_000 }, ...calls].map((span) => exported(span, exporter));
      expect(typesOf(treeOf(...spans))).toEqual(['fan-out']);
    });
    await fc.assert(property, RUNS);
  });
});

describe('the count of a suspect', () => {
  const whyOf = async (rootOf: (i: number, isLate: boolean) => object): Promise<string> =>
    (await answerOf({ 'spans.json': spansOf(240, rootOf) })).suspects?.[0]?.why ?? '';

  it('is that of the route that it names', async () => {
    const anyProblem = fc.constantFrom({ ms: 900 }, { status: 500, error: 'ledger locked' });
    const property = fc.asyncProperty(upTo(5, 1), upTo(7, 4), anyProblem, async (routes, share, problem) => {
      const isBad = (i: number): boolean => i >= 120 && i % 7 < share;
      const why = await whyOf((i) => serve('bank', `/r${i % routes}`, isBad(i) ? problem : {}));
      const [, count, route] = /(\d+) of (?:them|\d+ bank)[^;]*GET \/r(\d)/.exec(why) ?? [];
      const truth = Array.from({ length: 240 }, (_, i) => isBad(i) && i % routes === Number(route));
      expect(Number(count), why).toBe(truth.filter(Boolean).length);
    });
    await fc.assert(property, { ...RUNS, numRuns: 16 });
  });

  it('is that of the callee that it names', async () => {
    const why = await whyOf((i, isLate) =>
      serve('web', '/', {
        parts: [call('web', serve(i % 20 ? 'stock' : 'rates', '/'), { ms: isLate ? 900 : 1 })],
      }),
    );
    expect(why).toMatch(/114 of [^;]* in transit to stock/);
  });
});
