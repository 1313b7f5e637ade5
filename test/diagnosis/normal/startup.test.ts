import { describe, expect, it } from 'vitest';
import { startupEndMs } from '../../../src/diagnosis/normal/startup.ts';

const endOf = (seconds: number[], end = 3600): number =>
  startupEndMs(
    seconds.map((second) => second * 1000),
    0,
    end * 1000,
  ) / 1000;
const batches = (...seconds: number[]): number[] => seconds.flatMap((second) => [second, second, second]);

describe('startupEndMs', () => {
  it('follows batches of new templates', () => expect(endOf(batches(16, 0, 8))).toBe(21));
  it('does not follow single new templates', () => expect(endOf([...batches(0), 8, 16])).toBe(5));
  it('leaves out a batch after a pause', () => expect(endOf(batches(0, 31))).toBe(5));
  it('leaves most of a short log', () => expect(endOf(batches(0, 8, 16), 30)).toBe(10));
});
