import { unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

/** The job and the step, before the runner's timestamp. The log of each starts with a byte order mark. */
const PREFIX = /^([^\t]{1,256})\t([^\t]{1,256})\t\uFEFF?(?=\d{4}-\d\d-\d\dT[\d:]{8}\.\d{7}Z(?: |$))/;

function readRunLog(text: string, context: FormatContext): ReadResult {
  const [prefix, node, component] = (text.includes('\t') && PREFIX.exec(text)) || [];
  if (prefix === undefined) return undefined;
  return unwrap(text.slice(prefix.length), 'github-actions', { node, component }, context);
}

/** The output of `gh run view --log`. Each job is a node. */
export const githubActionsFormat: LogFormat = {
  name: 'github-actions',
  lead: /^[^ \t]/,
  parse: readRunLog,
  samples: [
    {
      text: 'build\tRun tests\t2024-01-15T10:30:45.1230000Z ##[error]boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'build',
      message: 'boom',
    },
  ],
};
