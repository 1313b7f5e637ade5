import { DAY_MS } from '../times/calendar.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';

export const KUBERNETES_EVENT = 'kubernetes-event';

/** A namespace if there are several, how long ago (`90s`, `3h12m`, and how often: `2d (x5 over 4d)`), type, reason, object. */
const EVENT =
  /^(?:[a-z][\w-]{0,62} +)?((?:\d{1,4}[dhms]){1,3}) +(?:\(x\d+ over \w+\) +)?(Normal|Warning) +([A-Z]\w+) +([a-z]+)\/([\w.-]+)(?: +|$)/;
const UNITS: Readonly<Record<string, number>> = {
  y: 365 * DAY_MS,
  d: DAY_MS,
  h: 3_600_000,
  m: 60_000,
  s: 1_000,
};

/**
 * Reads a line of `kubectl get events`: `12m  Warning  BackOff  pod/orders-1  Back-off restarting failed container`. Its time is
 * as long ago as it says, counted from the file's last change.
 */
export function readKubernetesEvent(text: string, context: FormatContext): ReadResult {
  const match = EVENT.exec(text);
  if (!match) return undefined;
  const [header, age = '', type, reason, kind, name] = match;
  return createEvent(KUBERNETES_EVENT, text.slice(header.length), {
    timeMs: timeAgo(age, context),
    level: type === 'Warning' ? 'warn' : 'info',
    node: isNodeKind(kind) ? name : undefined,
    component: reason,
  });
}

/** Whether objects of a kind run anything; a deployment, a service or a volume is no node. */
export function isNodeKind(kind = ''): boolean {
  return /^(?:pod|node)$/i.test(kind);
}

/** The time of an age as `kubectl` writes it (`3h12m`), counted from the file's last change. */
export function timeAgo(age: string, context: FormatContext): number {
  context.sawAges = true;
  let ms = context.writtenMs;
  for (const [, count, unit = ''] of age.matchAll(/(\d{1,4})([ydhms])/g))
    ms -= Number(count) * (UNITS[unit] ?? 0);
  return ms;
}
