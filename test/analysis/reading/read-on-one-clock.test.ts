import { describe, expect, it } from 'vitest';
import { analyzeLogs } from '../../../src/analysis/analyze-logs.ts';
import type { Analysis } from '../../../src/analysis/finding.ts';
import { iso } from '../../../src/analysis/iso.ts';
import { temporaryFolder } from '../../logs/files/temporary-folder.ts';
import { REQUEST } from '../../synthetic/diagnose-logs.ts';
import { atSecond, etcd, every, skewed } from '../../synthetic/write-log.ts';

const ELECTIONS = [10, 170, 400];

/** Three members that hear of some elections; `third` changes the lines of the last, whose disk is slow from second 300 on. */
async function analysed(
  third: (lines: string) => string,
  elections = ELECTIONS,
  asked = {},
): Promise<Analysis> {
  const lines = [
    every(1, 0.25, 480, 'info "applied request" "index":#'),
    ...elections.map((second, i) => `${second}.125 info "a1 became follower at term ${i + 2}"`),
  ].join('\n');
  const slow = every(4, 300.5, 320, 'warn "slow fdatasync" "took":"2.5s"');
  const baseFolder = temporaryFolder({
    'etcd1.log': etcd(lines),
    'etcd2.log': etcd(lines.replaceAll('applied request', 'applied entry')),
    'etcd3.log': etcd(third(`${lines}\n${slow}`)),
  });
  return (await analyzeLogs({ ...REQUEST, paths: ['.'], ...asked }, { baseFolder })).analysis;
}

const ofClocks = ({ warnings = [] }: Analysis): string[] =>
  warnings.filter((text) => text.includes('its clock'));

describe('a clock that differs from the others all the time', () => {
  it.each([
    [7, '7.0 s ahead of'],
    [-45, '45 s behind'],
    [0.8, '0.8 s ahead of'],
  ])('is put right and told where it is off by %d s', async (offS, words) => {
    const analysis = await analysed((lines) => skewed(offS, lines));
    expect(analysis.findings.map(({ role, pattern, culprits }) => `${role} ${pattern} ${culprits}`)).toEqual([
      'root-cause slow-disk etcd3',
      'background clock-skew etcd3',
    ]);
    expect(analysis.findings[0]?.evidence[0]).toMatchObject({
      time: iso(atSecond(300.5)),
      text: expect.stringContaining(iso(atSecond(300.5 + offS))),
    });
    expect(ofClocks(analysis)).toEqual([expect.stringContaining(`etcd3: its clock is ${words} the others'`)]);
  });

  it('is found by events that lie beside the time asked for', async () => {
    const asked = { sinceMs: atSecond(290), untilMs: atSecond(330) };
    const analysis = await analysed((lines) => skewed(7, lines), ELECTIONS, asked);
    expect(analysis.findings[0]?.evidence[0]?.time).toBe(iso(atSecond(300.5)));
    expect(ofClocks(analysis)).toHaveLength(1);
  });

  it('is none where the difference is what a message takes', async () =>
    expect(ofClocks(await analysed((lines) => skewed(0.2, lines)))).toEqual([]));

  it('is none where one event alone is told late', async () =>
    expect(ofClocks(await analysed((lines) => skewed(7, lines), [10]))).toEqual([]));

  it('is none where it was stepped back after them', async () => {
    const analysis = await analysed((lines) =>
      lines.replace(/^[\d.]+(?= )/gm, (second) => (Number(second) < 420 ? `${second}~45` : second)),
    );
    expect(ofClocks(analysis)).toEqual([]);
    expect(analysis.findings).toContainEqual(
      expect.objectContaining({ pattern: 'clock-skew', role: 'root-cause' }),
    );
  });

  it('is none where one event is told in time', async () => {
    const analysis = await analysed((lines) => lines.replace(/^(170|400)\.125 /gm, '$1.125~7 '));
    expect(ofClocks(analysis)).toEqual([]);
  });

  it('is none where each is told late by another time', async () => {
    const analysis = await analysed((lines) =>
      lines.replace(/^(\d+)\.125 /gm, (_, second) => `${Math.round(Number(second) * 1.1)}.125 `),
    );
    expect(ofClocks(analysis)).toEqual([]);
  });
});
