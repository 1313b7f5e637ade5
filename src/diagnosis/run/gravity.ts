/** How much a kind of line says that something is wrong, going by the line alone. */

import { loadCatalog } from '../../catalog/patterns/load-catalog.ts';
import type { Signal } from '../../catalog/patterns/names.ts';
import { once } from '../../common/once.ts';
import type { Level } from '../../logs/event.ts';
import type { Kind } from '../../table/kinds.ts';

/** The gravity from which a line is a complaint: a warning, or an ordinary line that is worded as a failure. */
export const COMPLAINT = 1;
/** The gravity from which a line is an error. */
export const ERROR = 2.5;

const BY_LEVEL: Record<Level, number> = {
  trace: -0.5,
  debug: -0.5,
  info: 0,
  warn: 1.5,
  error: ERROR,
  fatal: 3,
};

const failureWording = once(() => {
  const phrases = loadCatalog().words.failures.join('|');
  // Not in a path or a longer name, and not a counter or a setting: `/errors`, `on_error`, `failed=0`, `0 failed`.
  return new RegExp(
    `(?<![\\w/.-]|\\b(?:0|no|without) )(?:${phrases})(?![\\w"']{0,12}(?:=|: ?(?:0|false|null)\\b))`,
    'i',
  );
});
const EXCEPTION_CLASS = /[a-z](?:Exception|Error)\b/;

export function isWordedAsFailure(text: string): boolean {
  return failureWording().test(text) || EXCEPTION_CLASS.test(text);
}

/**
 * 0 for an ordinary line, and up to 4.5 for a fatal one with an exception. It adds up the level or the HTTP status, the
 * wording, and whether there is an exception. The wording counts most where there is no level.
 */
export function gravityOf({ level, status, template, exception }: Kind, signals: readonly Signal[]): number {
  const ofStatus = status === undefined ? -Infinity : status >= 500 ? BY_LEVEL.error : COMPLAINT;
  const base = Math.max(level === undefined ? 0 : BY_LEVEL[level], ofStatus);
  const isWorded =
    isWordedAsFailure(template) ||
    signals.some((signal) => loadCatalog().signals.get(signal)?.tone === 'bad');
  const wording = base > 0 ? 0.5 : level === undefined ? 1.5 : 1;
  return base + (isWorded ? wording : 0) + (exception === undefined ? 0 : 1);
}

const workWording = once(() => new RegExp(`\\b(?:${loadCatalog().words.work.join('|')})`, 'i'));
const FAILED_WORK: readonly Signal[] = ['request-failed', 'write-failed', 'retries-exhausted'];
const RESTART: readonly Signal[] = ['crash-loop-noted', 'startup-failed', 'panic', 'oom-killed'];

/** Whether a kind says that a request, a job or a test failed, or that something restarts. */
export function isFailedWork(kind: Kind, signals: readonly Signal[]): boolean {
  const { template, status = 0 } = kind;
  if (status >= 500 || signals.some((signal) => RESTART.includes(signal))) return true;
  if (workWording().test(template) && /\b(?:fail|restart)/i.test(template)) return true;
  return gravityOf(kind, signals) >= ERROR && signals.some((signal) => FAILED_WORK.includes(signal));
}
