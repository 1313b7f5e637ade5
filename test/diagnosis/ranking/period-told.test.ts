import { expect, it } from 'vitest';
import { periodTold } from '../../../src/diagnosis/ranking/period-told.ts';

const toldOf = (...seconds: number[]): string => periodTold(seconds.map((s) => s * 1_000));

it('tells the period of a fault that comes at even steps', () =>
  expect(toldOf(0, 61, 120, 180)).toContain('every 60 s'));
it('tells none where the steps differ', () => expect(toldOf(0, 60, 100, 180)).toBe(''));
it('tells none of three times', () => expect(toldOf(0, 60, 120)).toBe(''));
