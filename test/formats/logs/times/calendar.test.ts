import { expect, it } from 'vitest';
import { fullYear, isMonthAndDay } from '#formats/logs/times/calendar';
import { monthNamed } from '#formats/logs/times/date-names';

it('reads month names in any case, and no other words', () => {
  expect(['Jan', 'sep', 'DEC', 'Juni'].map(monthNamed)).toEqual([1, 9, 12, 6]);
  expect(['Foo', '', '12', 'J'].map(monthNamed)).toEqual([0, 0, 0, 0]);
});

it('places two-digit years in this century up to 69', () => {
  expect([fullYear(0), fullYear(69), fullYear(70), fullYear(99)]).toEqual([2000, 2069, 1970, 1999]);
});

it('knows which days a month has', () => {
  expect(isMonthAndDay(2, 29)).toBe(true);
  expect([
    isMonthAndDay(2, 30),
    isMonthAndDay(0, 1),
    isMonthAndDay(13, 1),
    isMonthAndDay(4, 31),
  ]).not.toContain(true);
});
