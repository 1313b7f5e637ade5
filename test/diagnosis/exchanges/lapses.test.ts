// What the routine between nodes tells by staying away; the logs are written for the tests.
import { describe, expect, it } from 'vitest';
import { diagnoseLogs, type Logs } from '../diagnose-logs.ts';
import { atSecond, every, service } from '../write-log.ts';

const END_S = 140;

/** Records a second, but for a time. */
const routine = (text: string, [fromS, toS] = [END_S, END_S]): string =>
  `${every(1, 0, fromS, `info "${text}"`)}\n${every(1, toS, END_S, `info "${text}"`)}`;

/** A client that files scans at two stores, with a gap in the work with the second. */
const desk = (name: string, gap?: [number, number], ...more: string[]): string =>
  service(name)(routine('scan # filed at store1'), routine('scan # filed at store2', gap), ...more);

const store = (name: string, gap?: [number, number], ...more: string[]): string =>
  service(name)(
    every(5, 0, gap?.[0] ?? END_S, 'info "tidied"'),
    every(5, gap?.[1] ?? END_S, END_S, 'info "tidied"'),
    ...more,
  );

const first = (logs: Logs) =>
  diagnoseLogs({ 'store1.log': store('store1'), 'store2.log': store('store2'), ...logs })[0];

describe('a cut that is told late', () => {
  const complaints = (toS: number): string => every(4, 80, toS, 'error "dial store2:7000: no route to host"');
  const cut = (gap: [number, number] | undefined, toldUntilS = 100) =>
    first({
      'desk1.log': desk('desk1', gap, complaints(toldUntilS)),
      'desk2.log': desk('desk2', gap, complaints(toldUntilS)),
    });
  const secondOf = (time: string | null | undefined): number =>
    (Date.parse(time ?? '') - atSecond(0)) / 1_000;

  it('began where the usual work with that node ceased, and shows the last of it', () => {
    const finding = cut([50, 101]);
    expect(secondOf(finding?.start)).toBe(50);
    expect(finding?.evidence.map(({ text }) => text).join()).toContain('scan 50 filed at store2');
  });
  it('did not begin with a rest that was over before it', () => {
    expect(secondOf(cut([30, 60])?.start)).toBe(80);
  });
  it('is over where that work is taken up again, though the logs end soon after', () => {
    const finding = cut([50, 133], 133);
    expect(secondOf(finding?.end)).toBe(133);
    expect(finding?.summary).toContain('resumed routine activity with store2');
  });
  it('is not over where the complaints go on after that', () => {
    expect(cut([50, 125], END_S)?.end).toBeNull();
  });
});

describe('usual work that stays away without a complaint', () => {
  const GAP: [number, number] = [60, 100];
  const both = { 'desk1.log': desk('desk1', GAP), 'desk2.log': desk('desk2', GAP) };

  it('is a cut of the node that all of it was with, where that ran on, and no alarm', () => {
    expect(first(both)).toMatchObject({
      pattern: 'network-partition',
      culprits: ['store2'],
      severity: 'medium',
      title: 'traffic with store2 stopped for 40 s',
    });
  });
  const failing = (store: string, stepS = 1): Logs => {
    const errors = every(stepS, 60, 100, `error "scan # for ${store} came back with code 10"`);
    return { 'desk1.log': desk('desk1', GAP, errors), 'desk2.log': desk('desk2', GAP, errors) };
  };
  it('is work that fails, and no cut, where errors about that node stand in its place', () => {
    const finding = first(failing('store2'));
    expect(finding).toMatchObject({ pattern: 'cascading-failure', culprits: ['store2'] });
    expect(finding?.evidence.map(({ text }) => text).join()).toContain('came back with code 10');
  });
  it('stays a cut where the errors come seldom, as after a wait', () => {
    expect(first(failing('store2', 10))?.pattern).toBe('network-partition');
  });
  it('stays a cut where the errors are about another', () => {
    expect(first(failing('store1'))).toMatchObject({ pattern: 'network-partition', culprits: ['store2'] });
  });
  it('is its standstill where it wrote nothing', () => {
    expect(first({ ...both, 'store2.log': store('store2', GAP) })).toMatchObject({
      pattern: 'process-pause',
      culprits: ['store2'],
    });
  });
  it('is a broken link where both ends work on with others', () => {
    expect(first({ ...both, 'desk2.log': desk('desk2') })).toMatchObject({
      pattern: 'asymmetric-partition',
      culprits: ['desk1', 'store2'],
    });
  });
  it('is nothing where it is short', () => {
    expect(
      first({ 'desk1.log': desk('desk1', [60, 70]), 'desk2.log': desk('desk2', [60, 70]) }),
    ).toBeUndefined();
  });
  it('is nothing where the node was restarted in order', () => {
    const restart = '59.5 info "received SIGTERM, shutting down"\n98 info "starting server"';
    expect(first({ ...both, 'store2.log': store('store2', GAP, restart) })).toBeUndefined();
  });
  it('is nothing where work was announced as it began', () => {
    const plan = '58 info "starting decommission of store2"';
    expect(first({ ...both, 'store1.log': store('store1', undefined, plan) })).toBeUndefined();
  });
  it('is nothing to act upon where the only client rests from all its work', () => {
    const resting = service('desk1')(
      routine('scan # filed at store1', GAP),
      routine('scan # filed at store2', GAP),
      routine('screen refreshed'),
    );
    expect(first({ 'desk1.log': resting })?.role).toBe('background');
  });
  it('is nothing where it is that of one caller without a log', () => {
    const served = [routine('job # given to 10.0.0.7'), routine('job # given to 10.0.0.8', GAP)];
    expect(first({ 'store1.log': store('store1', undefined, ...served) })).toBeUndefined();
  });
});
