import { DAY_MS } from '../times/calendar.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

export const KUBERNETES_EVENT = 'kubernetes-event';

/** Optional namespace, age (`90s`, `3h12m`, with repeats `2d (x5 over 4d)`), type, reason and object. */
const EVENT =
  /^(?:[a-z][\w-]{0,62} +)?((?:\d{1,4}[dhms]){1,3}) +(?:\(x\d+ over \w+\) +)?(Normal|Warning) +([A-Z]\w+) +([A-Za-z]+)\/([\w.-]+)(?: +|$)/;
const UNITS: Readonly<Record<string, number>> = {
  y: 365 * DAY_MS,
  d: DAY_MS,
  h: 3_600_000,
  m: 60_000,
  s: 1_000,
};

function readKubernetesEvent(text: string, context: FormatContext): ReadResult {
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

/** Whether objects of this kind run processes. Deployments, services and volumes are not nodes. */
export function isNodeKind(kind = ''): boolean {
  return /^(?:pod|node|container)$/i.test(kind);
}

/** Converts a `kubectl` age (`3h12m`) to a time, counting back from the file's modification time. */
export function timeAgo(age: string, context: FormatContext): number {
  context.sawAges = true;
  let ms = context.writtenMs;
  for (const [, count, unit = ''] of age.matchAll(/(\d{1,4})([ydhms])/g))
    ms -= Number(count) * (UNITS[unit] ?? 0);
  return ms;
}

/** The output of `kubectl get events` and `kubectl events`. */
export const kubernetesEventsFormat: LogFormat = {
  name: KUBERNETES_EVENT,
  lead: /^[a-z\d]/,
  parse: readKubernetesEvent,
  samples: [
    {
      text: '12m  Warning  BackOff  pod/orders-1  Back-off restarting failed container',
      time: '2024-05-31T23:48:00.000Z',
      level: 'warn',
      node: 'orders-1',
      message: 'Back-off restarting failed container',
    },
  ],
};
