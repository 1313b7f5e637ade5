import { MAX_PREFIX_CHARS, unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';

/** ID, two times, source ID, source name, address, facility, severity and program, separated by tabs. */
const COLUMNS =
  /^\d{5,24}\t(\d{4}-\d\d-\d\dT[^\t]{8,24})\t[^\t]{1,40}\t\d{1,20}\t([^\t]{1,120})\t[\d.:a-f]{0,40}\t\w{0,20}\t(\w{0,20})\t([^\t]{0,120})\t/;

function readPapertrail(text: string, context: FormatContext): ReadResult {
  const match = COLUMNS.exec(text.slice(0, 2 * MAX_PREFIX_CHARS));
  if (!match || !context.time.readAt(match[1] ?? '', 0)) return undefined;
  const parts = {
    timeMs: context.time.ms,
    node: match[2],
    level: levelOfWord(match[3] ?? ''),
    component: match[4],
  };
  return unwrap(text.slice(match[0].length), 'papertrail', parts, context);
}

/** Papertrail archives. */
export const papertrailFormat: LogFormat = {
  name: 'papertrail',
  lead: /^\d\d/,
  parse: readPapertrail,
  samples: [
    {
      text: '50342052\t2024-01-15T10:30:45Z\t2024-01-15T10:30:46Z\t42\tweb-1\t10.0.0.1\tUser\tError\tapi\tboom',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      node: 'web-1',
      message: 'boom',
    },
  ],
};

/** The same where the ID has the length of an epoch time and was parsed as one. */
export const papertrailLongIdFormat: LogFormat = {
  name: 'papertrail-long-id',
  after: 'time',
  lead: /^\t\d/,
  parse: (text, _pos, context) => readPapertrail(text, context),
  samples: [
    {
      text: '1682005123456789012\t2024-01-15T10:30:45Z\t2024-01-15T10:30:46Z\t42\tweb-1\t10.0.0.1\tUser\tError\tapi\tboom',
      time: '2024-01-15T10:30:45.000Z',
      level: 'error',
      node: 'web-1',
      message: 'boom',
    },
  ],
};
