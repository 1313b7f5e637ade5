import type { Level } from './event.ts';

/** Whether a level tells of trouble, whatever the words: a warning or worse. */
export function isProblem(level: Level | undefined): boolean {
  return level === 'warn' || level === 'error' || level === 'fatal';
}
