import { describe, expect, it } from 'vitest';
import { timelineOf } from '../../synthetic/diagnose-logs.ts';
import { app } from '../../synthetic/routine-logs.ts';
import { atSecond, every, service } from '../../synthetic/write-log.ts';

const start = (second: number): string =>
  `${second} info "service starting"\n${second + 0.3} info "listening"`;
const work = (fromS: number, toS: number): string => every(0.5, fromS, toS, 'info "job done" "n":#');
const sparse = '20 info "cache refreshed"\n110 info "cache refreshed"';

/** The downtime of a worker next to a node that logs throughout, in whole seconds. */
function downtimeOf(...blocks: string[]) {
  const { downtime } = timelineOf({
    'worker.log': service('worker')(start(0), ...blocks),
    'api.log': app('api'),
  });
  const secondOf = (ms: number): number => Math.round((ms - atSecond(0)) / 1_000);
  return downtime.map((one) => ({
    kind: one.kind,
    node: one.node.name,
    seconds: [secondOf(one.startMs), one.endMs === undefined ? undefined : secondOf(one.endMs)],
    onResume: one.kind === 'silence' ? one.onResume.map(({ signal }) => signal) : [],
  }));
}

describe('downtime', () => {
  it('is a long gap in a busy log', () => {
    expect(downtimeOf(work(1, 50.5), work(75, 120))).toEqual([
      { kind: 'silence', node: 'worker', seconds: [50, 75], onResume: [] },
    ]);
  });

  it('keeps the report of lost time that ends such a gap', () => {
    expect(downtimeOf(work(1, 50.5), '75 warn "event loop blocked for 25s"', work(75.1, 120))).toMatchObject([
      { seconds: [50, 75], onResume: ['pause-noted'] },
    ]);
  });

  it('is the lost time that a node with a sparse log reports, however many threads report it', () => {
    const reports = '75 warn "process was paused for 12s"\n75.2 warn "event loop blocked for 12s"';
    expect(downtimeOf(sparse, reports)).toMatchObject([{ kind: 'silence', seconds: [63, 75] }]);
  });

  it('has no end if a busy log stops while another continues', () => {
    expect(downtimeOf(work(1, 70.5))).toMatchObject([{ kind: 'silence', seconds: [70, undefined] }]);
  });

  it('is an exit, and not a silence too, if the gap ends with a start', () => {
    expect(downtimeOf(work(1, 50.5), start(75), work(76, 120))).toMatchObject([
      { kind: 'exit', seconds: [50, 75] },
    ]);
  });

  it.each([
    ['a gap in a sparse log', [sparse]],
    ['a gap of a few seconds', [work(1, 50), work(53, 120)]],
    ['lost time in which the node kept logging', [work(1, 120), '75.2 warn "process was paused for 12s"']],
    ['a stall of less than a second', [sparse, '75 warn "event loop blocked for 300ms"']],
    [
      'a graceful restart',
      [work(1, 50), '50 info "received SIGTERM, shutting down"', start(75), work(76, 120)],
    ],
    ['a graceful shutdown', [work(1, 70), '70 info "received SIGTERM, shutting down"']],
  ])('is not %s', (_, blocks) => {
    expect(downtimeOf(...blocks)).toEqual([]);
  });
});
