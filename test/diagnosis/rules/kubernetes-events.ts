import { atSecond } from '../write-log.ts';

/** Events of one object as `kubectl get events -o yaml` prints them: each its second, a blank and its message. */
export function eventsOf(kind: string, name: string, ...events: string[]): string {
  const items = events.map((event) => {
    const time = new Date(atSecond(Number.parseInt(event, 10))).toISOString();
    return `- involvedObject:
    kind: ${kind}
    name: ${name}
  lastTimestamp: "${time}"
  message: '${event.slice(event.indexOf(' ') + 1)}'
`;
  });
  return `apiVersion: v1\nitems:\n${items.join('')}`;
}
