import { describe, expect, it } from 'vitest';
import type { Absence } from '../../../src/diagnosis/absences/absences.ts';
import { isSurvivor } from '../../../src/diagnosis/links/survivor.ts';
import { caseWith, stream } from '../observe.ts';
import { atSecond } from '../write-log.ts';

const [a, b, c, shop] = [stream('m1'), stream('m2'), stream('m3'), stream('shop')];
const OUTAGE = { startMs: atSecond(30), endMs: atSecond(50) };
const dead = (node: typeof a, fromS = 20): Absence => ({
  node,
  kind: 'crash',
  fromMs: atSecond(fromS),
  toMs: atSecond(60),
  life: undefined,
  silence: undefined,
  waking: [],
});
const survives = (...crashes: Absence[]): boolean =>
  isSurvivor({ input: caseWith([a, b, c, shop], []), crashes }, a, OUTAGE);

describe('a node that clients lose', () => {
  it('is a survivor that cannot decide alone where its fellows were dead by then', () => {
    expect(survives(dead(b), dead(c))).toBe(true);
  });
  it('is none where most of its fellows live, or died only later', () => {
    expect(survives(dead(b))).toBe(false);
    expect(survives(dead(b), dead(c, 40))).toBe(false);
    expect(survives(dead(b), dead(shop))).toBe(false);
  });
});
