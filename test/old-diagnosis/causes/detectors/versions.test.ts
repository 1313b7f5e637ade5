import { expect, it } from 'vitest';
import { contention } from '../../../../src/old-diagnosis/causes/detectors/contention.ts';
import { json, type Line, logsOf, range } from '../../../synthetic/coordination-logs.ts';
import { diagnoseLogs } from '../../../synthetic/diagnose-logs.ts';
import { describeDetector } from './describe-detector.ts';

const saved = (page: number, revision: number, title: string): string =>
  `$ISO INFO Saved PAGE-${page}: title -> ${title} (rev ${revision})`;
/** The nth of 90 edits of five pages. */
const edit = (n: number): string => saved(n % 5, 1 + Math.ceil(n / 5), `draft${n}`);
/** Three editors take turns. */
const edits = (...more: Line[]) =>
  logsOf([...range(90).map((n): Line => [n, `editor-${n % 3}`, edit(n)]), ...more]);
const rival = (text: string, second = 51.1): Line => [second, 'editor-1', text];

describeDetector(contention, {
  fires: [
    {
      name: 'two nodes write the same version of one object',
      pattern: 'lost-update',
      culprits: ['editor-0', 'editor-1'],
      startS: 51,
      logs: edits(rival(saved(1, 12, 'other7'))),
    },
    {
      name: 'one writer creates versions twice',
      pattern: 'lost-update',
      startS: 50,
      logs: logsOf(
        range(90).flatMap((n) =>
          range(n >= 50 && n < 60 ? 2 : 1).map(
            (i): Line => [
              n + i / 10,
              'bank',
              json({ msg: 'posted', account: 4100 + (n % 5), rev: Math.ceil(n / 5), cents: n * i }),
            ],
          ),
        ),
      ),
    },
  ],
  quiet: [
    { name: 'each version has one writer', healthy: true, logs: edits() },
    { name: 'the same version is of another object', logs: edits(rival(saved(9, 12, 'other7'))) },
    { name: 'a second node stores the same change', logs: edits(rival(edit(51))) },
    {
      name: 'one of the two writes is rejected',
      logs: edits(rival(saved(1, 12, 'other7')), rival('$ISO INFO Edit of PAGE-1 rejected, reloading', 51.3)),
    },
    {
      name: 'nodes report the current version now and then',
      logs: logsOf(
        range(90).map(
          (n): Line => [
            n,
            `editor-${n % 3}`,
            `$ISO INFO ${n % 7} edits saved, doc-1 at version ${9 * (n === 51 ? 50 : n)}`,
          ],
        ),
      ),
    },
    {
      name: 'replicas each store every version',
      logs: logsOf(
        range(90).flatMap((n) =>
          range(3).map((i): Line => [n + i / 20, `replica-${i}`, `${edit(n)} slot=${i}`]),
        ),
      ),
    },
  ],
});

it('compares only the versions of one object, though other values recur too', () => {
  const revisions = new Map<number, number>();
  const lines = range(120).map((n): Line => {
    const page = (n * n + Math.floor(n / 7)) % 7;
    revisions.set(page, (revisions.get(page) ?? 10 * page) + 1);
    return [n, 'editor', `$ISO INFO Saved PAGE-${page}: size -> ${n % 3} (rev ${revisions.get(page)})`];
  });
  expect(diagnoseLogs(logsOf(lines))).toEqual([]);
});
