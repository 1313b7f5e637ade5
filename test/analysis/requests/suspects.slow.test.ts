import { describe, expect, it } from 'vitest';
import type { Suspect } from '#analysis/traces/trace-suspects';
import { answerOf } from '../traces/fixtures.ts';
import { generate, type ScenarioName } from './telemetry/generate.ts';

const START_US = 1_700_000_000_000_000;

interface Call {
  service: string;
  /** Self time. */
  ms: number;
  /** Transit time of the call. */
  gapMs?: number;
  error?: string;
  /** The service records no span, and its caller fails. */
  silent?: boolean;
  calls?: Call[];
}

/** A Jaeger trace of sequential calls, each with a client span and a server span. */
function jaegerTrace(number: number, root: Call): unknown {
  const spans: Record<string, unknown>[] = [];
  const processes: Record<string, { serviceName: string }> = {};
  const traceID = `t${number}`;
  const add = (
    service: string,
    name: string,
    parent: string | undefined,
    kind: string,
    at: number,
  ): Record<string, unknown> => {
    processes[service] = { serviceName: service };
    const made = {
      traceID,
      spanID: `${number}-${spans.length}`,
      operationName: name,
      references: parent === undefined ? [] : [{ refType: 'CHILD_OF', traceID, spanID: parent }],
      startTime: at,
      processID: service,
      tags: [{ key: 'span.kind', value: kind }] as unknown[],
    };
    spans.push(made);
    return made;
  };
  const run = (call: Call, parent: string | undefined, at: number): number => {
    const server = add(call.service, `do ${call.service}`, parent, 'server', at);
    let now = at + (call.ms * 1000) / 2;
    for (const next of call.calls ?? []) {
      const client = add(call.service, `call ${next.service}`, String(server.spanID), 'client', now);
      const gap = (next.gapMs ?? 1) * 1000;
      const end =
        next.silent === true ? now + gap : run(next, String(client.spanID), now + gap / 2) + gap / 2;
      client.duration = end - now;
      client.tags = [
        { key: 'span.kind', value: 'client' },
        { key: 'peer.service', value: next.service },
      ];
      if (next.silent === true || next.error !== undefined)
        client.tags = [
          ...(client.tags as unknown[]),
          { key: 'error', value: true },
          { key: 'error.message', value: next.error ?? 'refused' },
        ];
      now = end;
    }
    now += (call.ms * 1000) / 2;
    server.duration = now - at;
    if (call.error !== undefined)
      server.tags = [
        ...(server.tags as unknown[]),
        { key: 'error', value: true },
        { key: 'error.message', value: call.error },
      ];
    return now;
  };
  run(root, undefined, START_US + number * 1_000_000);
  return { traceID, spans, processes };
}

/** A web shop of four services; `change` gives what differs in trace `i`. */
function shop(
  count: number,
  change: (i: number) => Partial<Record<'web' | 'cart' | 'stock' | 'bank', Partial<Call>>> = () => ({}),
): unknown {
  const data = Array.from({ length: count }, (_, i) => {
    const changed = change(i);
    const call = (service: 'web' | 'cart' | 'stock' | 'bank', ms: number, calls: Call[] = []): Call => ({
      service,
      ms: ms + (i % 5) / 10,
      calls,
      ...changed[service],
    });
    return jaegerTrace(i, call('web', 4, [call('cart', 6, [call('stock', 3)]), call('bank', 8)]));
  });
  return { data };
}

async function rank(during: unknown, before?: unknown): Promise<Suspect[]> {
  const files: Record<string, unknown> = { 'during.json': during };
  if (before !== undefined) files['before.json'] = before;
  const { suspects } = await answerOf(files, {
    paths: ['during.json'],
    ...(before !== undefined && { baseline_paths: ['before.json'] }),
  });
  return suspects ?? [];
}

async function suspectsOf(during: unknown, before?: unknown): Promise<string[]> {
  return (await rank(during, before)).filter(({ score }) => score >= 0.1).map(({ service }) => service);
}

describe('suspects against a baseline', () => {
  it('begin with the service whose self time grew', async () => {
    expect(
      (
        await suspectsOf(
          shop(30, () => ({ stock: { ms: 80 } })),
          shop(30),
        )
      )[0],
    ).toBe('stock');
    const sometimes = shop(30, (i) => (i % 4 === 0 ? { cart: { ms: 300 } } : {}));
    expect((await rank(sometimes, shop(30)))[0]?.service).toBe('cart');
  });

  it('begin with the callee whose transit time grew', async () => {
    expect(
      (
        await suspectsOf(
          shop(30, () => ({ bank: { gapMs: 200 } })),
          shop(30),
        )
      )[0],
    ).toBe('bank');
  });

  it('begin with the caller if transit time grew for all its calls', async () => {
    const slowWeb = shop(30, () => ({ cart: { gapMs: 150 }, bank: { gapMs: 150 } }));
    expect((await suspectsOf(slowWeb, shop(30)))[0]).toBe('web');
  });

  it('begin with the service in which errors originate', async () => {
    const failing = shop(30, (i) =>
      i % 3 === 0
        ? { stock: { error: 'no such row' }, cart: { error: 'stock failed' }, web: { error: 'cart failed' } }
        : {},
    );
    expect((await suspectsOf(failing, shop(30)))[0]).toBe('stock');
  });

  it('begin with the service that leaves no span when called', async () => {
    expect(
      (
        await suspectsOf(
          shop(30, (i) => (i > 15 ? { bank: { silent: true } } : {})),
          shop(30),
        )
      )[0],
    ).toBe('bank');
  });

  it('begin with the service whose logging changed, if latencies did not', async () => {
    const logs = (message: string): string =>
      Array.from({ length: 30 }, (_, i) =>
        ['web', 'cart', 'stock', 'bank']
          .map((service, s) =>
            JSON.stringify({
              time: '2026-11-02T10:00:00Z',
              level: service === 'stock' && message !== 'found' ? 'error' : 'info',
              service,
              traceId: `t${i}`,
              spanId: `${i}-${[0, 2, 4, 6][s]}`,
              msg: service === 'stock' ? message : 'served',
            }),
          )
          .join('\n'),
      ).join('\n');
    const { suspects } = await answerOf(
      { 'a.json': shop(30), 'a.log': logs('nothing there'), 'b.json': shop(30), 'b.log': logs('found') },
      { paths: ['a.json', 'a.log'], baseline_paths: ['b.json', 'b.log'] },
    );
    expect(suspects?.[0]).toMatchObject({ service: 'stock' });
    expect(suspects?.[0]?.why).toContain('nothing there');
  });

  it('begin with the consumer that loses messages, even if the baseline has none', async () => {
    const orders = (lost: (i: number) => boolean, child: string, kind: string): unknown => ({
      data: Array.from({ length: 100 }, (_, i) => {
        const span = (spanID: string, operationName: string, processID: string, parent?: string) => ({
          traceID: `m${i}`,
          spanID,
          operationName,
          processID,
          references: parent === undefined ? [] : [{ refType: 'CHILD_OF', traceID: `m${i}`, spanID: parent }],
          startTime: START_US + i * 1_000_000,
          duration: 1000 + (i % 7),
          tags: parent === undefined ? [] : [{ key: 'span.kind', value: kind }],
        });
        const spans = [span('1', 'order', 'shop'), ...(lost(i) ? [] : [span('2', child, 'mail', '1')])];
        return {
          traceID: `m${i}`,
          spans,
          processes: { shop: { serviceName: 'shop' }, mail: { serviceName: 'mail' } },
        };
      }),
    });
    const during = orders((i) => i % 9 === 0, 'consume ordered', 'consumer');
    expect(
      (
        await suspectsOf(
          during,
          orders(() => false, 'consume ordered', 'consumer'),
        )
      )[0],
    ).toBe('mail');
    expect(
      await suspectsOf(
        during,
        orders(() => false, 'POST /ordered', 'server'),
      ),
    ).toEqual(['mail']);
    expect(
      await suspectsOf(
        orders(() => false, 'consume ordered', 'consumer'),
        orders(() => false, 'POST /ordered', 'server'),
      ),
    ).toEqual([]);
  });

  it('are weak, and say so, if the samples are too small', async () => {
    const slow = shop(4, () => ({ stock: { ms: 80 } }));
    const [first] = await rank(slow, shop(4));
    expect(first?.service).toBe('stock');
    expect(first?.why).toMatch(/4 of 4 .* against 0 of 4 in the baseline \(not significant\)$/);
    expect(first?.score).toBeLessThan(0.3);
  });

  it('include a service that is no longer called', async () => {
    const skipping = shop(30, () => ({ cart: { calls: [] } }));
    expect((await rank(skipping, shop(30)))[0]?.why).toContain('skip their usual step "call stock" on cart');
  });

  it('leave out errors that the baseline has as often', async () => {
    const failing = shop(30, (i) => (i % 3 === 0 ? { stock: { error: 'no such row' } } : {}));
    expect(await suspectsOf(failing, failing)).toEqual([]);
  });

  it('are empty if nothing differs', async () => {
    expect(await suspectsOf(shop(30), shop(30))).toEqual([]);
  });
});

describe('suspects without a baseline', () => {
  it('say since when and against what', async () => {
    const [first] = await rank(shop(80, (i) => (i >= 60 ? { stock: { error: 'no such row' } } : {})));
    expect(first?.why).toBe(
      'since 22:14:20, 20 of 20 stock do stock requests fail ("no such row"), against 0 of 60 before',
    );
    expect(first?.score).toBeGreaterThan(0.7);
  });

  it('are empty if some requests were always slow', async () => {
    expect(await rank(shop(60, (i) => (i % 6 === 0 ? { stock: { ms: 90 } } : {})))).toEqual([]);
  });

  it('rank a cold start and what ended long ago below what goes on', async () => {
    const slow = { ms: 900 };
    const suspects = await rank(
      shop(900, (i) => ({
        ...(i < 20 && { cart: slow }),
        ...(i > 100 && i < 130 && { bank: slow }),
        ...(i > 880 && { stock: slow }),
      })),
    );
    expect(suspects.filter(({ score }) => score > 0.3).map(({ service }) => service)).toEqual(['stock']);
    expect(suspects.find(({ service }) => service === 'bank')?.why).toMatch(/^from 22:15:01 to 22:15:29, /);
  });

  it('include errors that fill the input, or are in one of a few traces', async () => {
    const [always] = await rank(shop(40, () => ({ stock: { error: 'no such row' } })));
    expect(always?.service).toBe('stock');
    expect(always?.score).toBeGreaterThan(0.7);
    const [once] = await rank(shop(4, (i) => (i === 1 ? { stock: { error: 'no such row' } } : {})));
    expect(once?.why).toBe('1 of 4 stock do stock requests fail ("no such row")');
  });

  it('leave out steady errors that hit a small part of the work', async () => {
    expect(await rank(shop(60, (i) => (i % 6 === 0 ? { bank: { silent: true } } : {})))).toEqual([]);
  });

  it('include a callee that was always far slower to reach than the others', async () => {
    expect((await suspectsOf(shop(30, () => ({ bank: { gapMs: 2000 } }))))[0]).toBe('bank');
    expect(await rank(shop(30, () => ({ bank: { gapMs: 30 } })))).toEqual([]);
  });

  it('mask a secret that the end of a quote would cut', async () => {
    const error = `${'no '.repeat(33)}postgres://app:hunter2hunter2@db/shop`;
    const [first] = await rank(shop(40, () => ({ stock: { error } })));
    expect(first?.why).toContain('postgres://');
    expect(first?.why).not.toContain('hunt');
  });

  it('are found by comparing periods if most traces are slow', async () => {
    expect((await suspectsOf(shop(80, (i) => (i > 30 ? { cart: { ms: 60 } } : {}))))[0]).toBe('cart');
  });

  it('are empty for uniform traces or a single trace', async () => {
    expect(await suspectsOf(shop(60))).toEqual([]);
    expect(await suspectsOf(shop(1))).toEqual([]);
  });
});

describe('suspects in generated telemetry', () => {
  async function rankScenario(name: ScenarioName) {
    const { files, truth } = generate(name, { seed: 3 });
    const { suspects = [] } = await answerOf(files, { paths: ['traces.jsonl', 'logs.jsonl'] });
    return { suspects, truth };
  }

  it.each(['two-attributes', 'slow-segment', 'dead-service', 'caller-timeout'] as const)(
    'name the origin and the affected requests of %s',
    async (name) => {
      const { suspects, truth } = await rankScenario(name);
      expect(suspects[0]?.service).toBe(name === 'slow-segment' ? 'parcels-db' : truth.service);
      expect(suspects[0]?.why).toMatch(/^since 14:/);
      for (const [key, [value]] of Object.entries(truth.where ?? {}))
        expect(suspects[0]?.why).toContain(`${key}=${value}`);
    },
    60_000,
  );

  it.each(['healthy', 'healthy-novelties', 'healthy-swell'] as const)(
    'have no high score in %s',
    async (name) => {
      expect((await rankScenario(name)).suspects.filter(({ score }) => score > 0.3)).toEqual([]);
    },
    60_000,
  );
});
