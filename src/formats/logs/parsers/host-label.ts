/**
 * Parses lines that start with a label for their source: a host (`etcd-1: text`), or the rank of a Slurm
 * task, which is its number in the job (`3: text`). The label becomes the node of the record.
 */

import { rejectEnvelope, unwrap, unwrapLabeled } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { levelOfWord } from './text/levels.ts';
import { namesException } from './traces/grammar.ts';
import { startsPythonTrace } from './traces/python.ts';

const LABEL = /^(?!\d{1,5}: )([a-z\d][\w.-]{1,79}): (?=\S)/;
/** The date of Go's logger, whose prefix looks like a label: `raft: 2024/01/31`. */
const GO_DATE = /^\d{4}\/\d\d\/\d\d /;

/** A name is accepted as a label once a timestamped record has followed it. */
function readHostLabel(text: string, context: FormatContext): ReadResult {
  const match = LABEL.exec(text);
  const name = match?.[1];
  if (!match || name === undefined || context.depth > 0) return undefined;
  const inner = text.slice(match[0].length);
  if (context.labels?.has(name)) return unwrapLabeled(inner, 'labelled', name, context);
  if (levelOfWord(name) !== undefined) return undefined;
  if (GO_DATE.test(inner)) return unwrap(inner, 'go-log', { component: name }, context);
  const event = unwrapLabeled(inner, 'labelled', name, context);
  if (event.timeMs === undefined || event.format === 'labelled') return rejectEnvelope(context);
  context.labels = (context.labels ?? new Set<string>()).add(name);
  return event;
}

/** A host name or address before each line, as `clush`, `dsh` and shell loops write it. */
export const hostLabelFormat: LogFormat = {
  name: 'host-label',
  parse: readHostLabel,
  samples: [
    {
      text: 'etcd-1: 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'etcd-1',
      message: 'boom',
    },
    {
      text: '10.0.0.3: 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: '10.0.0.3',
      message: 'boom',
    },
  ],
};

const RANK = /^ {0,4}(\d{1,5}): /;

/** Other lines start like this too, so ranks are accepted only once a time or a stack trace has followed one. */
function readRank(text: string, context: FormatContext): ReadResult {
  const match = RANK.exec(text);
  if (match === null) return undefined;
  const inner = text.slice(match[0].length);
  const event = unwrapLabeled(inner, 'srun', `rank-${match[1]}`, context);
  if (context.labels?.has('srun')) return event;
  // An indented number before an exception is more often an item in a list of causes.
  const isTrace = startsPythonTrace(inner) || (text[0] !== ' ' && namesException(inner));
  if (event.timeMs === undefined && !isTrace) return rejectEnvelope(context);
  context.labels = (context.labels ?? new Set<string>()).add('srun');
  return event;
}

/** `srun --label`, which right-aligns the ranks. */
export const srunFormat: LogFormat = {
  name: 'srun',
  parse: readRank,
  samples: [
    {
      text: '3: 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'rank-3',
      message: 'boom',
    },
  ],
};
