import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { type EventParts, type FormatContext, type ReadResult } from './format.ts';

interface Launcher {
  format: string;
  prefix: RegExp;
  parts: (match: RegExpExecArray) => EventParts;
  /** Other lines begin like this too: it is the launcher's prefix once a record with a time has stood behind it. */
  isDoubtful?: boolean;
}

/** What programs that start others write before each line of these. */
const LAUNCHERS: readonly Launcher[] = [
  {
    // `0|api      | text`
    format: 'pm2',
    prefix: /^(\d{1,4})\|([\w.@-]{1,60}) {1,40}\|(?: |$)/,
    parts: ([, id, name]) => ({ node: `${name}-${id}` }),
  },
  {
    // `[1,3]<stderr>:text`, with --tag-output
    format: 'mpirun',
    prefix: /^\[\d{1,10},(\d{1,6})\]<std(?:out|err)>: ?/,
    parts: ([, rank]) => ({ node: `rank-${rank}` }),
  },
  {
    // `3: text`, with --label; the numbers are aligned to the right
    format: 'srun',
    prefix: /^ {0,4}(\d{1,5}): /,
    parts: ([, rank]) => ({ node: `rank-${rank}` }),
    isDoubtful: true,
  },
  {
    // `(Trainer pid=812, ip=10.0.0.3) text`, `(raylet) text`
    format: 'ray',
    prefix: /^\((raylet|[\w.]{1,60}(?= pid=))(?: pid=\d{1,8})?(?:, ip=[\d.]{7,15})?\) /,
    parts: ([, component]) => ({ component }),
  },
  {
    // `== APP - orders == text`
    format: 'dapr',
    prefix: /^== APP (?:- ([\w.-]{1,60}) )?== /,
    parts: ([, node]) => ({ node }),
  },
];

/** Reads a line behind the prefix of pm2, mpirun, srun, Ray or Dapr. */
export function readLaunched(text: string, context: FormatContext): ReadResult {
  for (const { format, prefix, parts, isDoubtful } of LAUNCHERS) {
    const match = prefix.exec(text);
    if (match === null) continue;
    const event = unwrap(text.slice(match[0].length), format, parts(match), context);
    if (!isDoubtful || context.labels?.has(format)) return event;
    if (event.timeMs === undefined) return rejectEnvelope(context);
    context.labels = (context.labels ?? new Set<string>()).add(format);
    return event;
  }
  return undefined;
}
