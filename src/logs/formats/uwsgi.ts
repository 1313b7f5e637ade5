import { createEvent, type FormatContext, type ReadResult } from './format.ts';

const UWSGI =
  /^\[pid: (\d{1,8})\|app: [^\]]{1,60}\] \S{1,45} \([^)]{0,64}\) \{[^}]{1,60}\} \[([^\]]{20,30})\] /;

/** Reads the requests that uWSGI has served: `[pid: 12|app: 0|req: 1/1] 10.0.0.1 () {...} [Mon Jan 15 10:30:45 2024] GET /path => ...`. */
export function readUwsgi(text: string, context: FormatContext): ReadResult {
  const [header, pid, time = ''] = UWSGI.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(time, 0)) return undefined;
  // Its workers take turns: another pid is no restart.
  return createEvent('uwsgi', text.slice(header.length), {
    timeMs: context.time.ms,
    fields: { worker: pid },
  });
}
