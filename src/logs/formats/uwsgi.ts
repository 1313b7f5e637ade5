import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

const UWSGI =
  /^\[pid: (\d{1,8})\|app: [^\]]{1,60}\] \S{1,45} \([^)]{0,64}\) \{[^}]{1,60}\} \[([^\]]{20,30})\] /;

function readUwsgi(text: string, context: FormatContext): ReadResult {
  const [header, pid, time = ''] = UWSGI.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(time, 0)) return undefined;
  // Workers take turns, so the pid is a field: a new `pid` would suggest a restart.
  return createEvent('uwsgi', text.slice(header.length), {
    timeMs: context.time.ms,
    fields: { worker: pid },
  });
}

/** The request log of uWSGI. */
export const uwsgiFormat: LogFormat = {
  name: 'uwsgi',
  lead: /^\[p/,
  parse: readUwsgi,
  samples: [
    {
      text: '[pid: 12|app: 0|req: 1/1] 10.0.0.1 () {34 vars in 600 bytes} [Mon Jan 15 10:30:45 2024] GET / => generated 2 bytes',
      time: '2024-01-15T10:30:45.000Z',
      message: 'GET / => generated 2 bytes',
    },
  ],
};
