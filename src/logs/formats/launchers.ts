import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import type { EventParts, FormatContext, LineFormat, LogFormat, ReadResult } from './format.ts';

// The prefixes that process launchers put before each line of their children.

interface Launcher extends Pick<LineFormat, 'name' | 'lead' | 'samples'> {
  prefix: RegExp;
  parts: (match: RegExpExecArray) => EventParts;
  /**
   * Other lines start like this too, so the prefix is accepted only once a timestamped record has followed
   * it.
   */
  isAmbiguous?: boolean;
}

function launcher({ name, lead, samples, prefix, parts, isAmbiguous }: Launcher): LogFormat {
  function parse(text: string, context: FormatContext): ReadResult {
    const match = prefix.exec(text);
    if (match === null) return undefined;
    const event = unwrap(text.slice(match[0].length), name, parts(match), context);
    if (!isAmbiguous || context.labels?.has(name)) return event;
    if (event.timeMs === undefined) return rejectEnvelope(context);
    context.labels = (context.labels ?? new Set<string>()).add(name);
    return event;
  }
  return { name, lead, parse, samples };
}

export const pm2Format: LogFormat = launcher({
  name: 'pm2',
  lead: /^\d[\d|]/,
  prefix: /^(\d{1,4})\|([\w.@-]{1,60}) {1,40}\|(?: |$)/,
  parts: ([, id, name]) => ({ node: `${name}-${id}` }),
  samples: [{ text: '0|api      | listening', node: 'api-0', message: 'listening' }],
});

/** `mpirun --tag-output`. */
export const mpirunFormat: LogFormat = launcher({
  name: 'mpirun',
  lead: /^\[\d/,
  prefix: /^\[\d{1,10},(\d{1,6})\]<std(?:out|err)>: ?/,
  parts: ([, rank]) => ({ node: `rank-${rank}` }),
  samples: [{ text: '[1,3]<stderr>:listening', node: 'rank-3', message: 'listening' }],
});

/** `srun --label`, which right-aligns the ranks. */
export const srunFormat: LogFormat = launcher({
  name: 'srun',
  lead: /^[ \d]/,
  prefix: /^ {0,4}(\d{1,5}): /,
  parts: ([, rank]) => ({ node: `rank-${rank}` }),
  isAmbiguous: true,
  samples: [
    {
      text: '3: 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'rank-3',
      message: 'boom',
    },
  ],
});

export const rayFormat: LogFormat = launcher({
  name: 'ray',
  lead: /^\(/,
  prefix: /^\((raylet|[\w.]{1,60}(?= pid=))(?: pid=\d{1,8})?(?:, ip=[\d.]{7,15})?\) /,
  parts: ([, component]) => ({ component }),
  samples: [
    { text: '(Trainer pid=812, ip=10.0.0.3) listening', message: 'listening' },
    { text: '(raylet) listening', message: 'listening' },
  ],
});

export const daprFormat: LogFormat = launcher({
  name: 'dapr',
  lead: /^==/,
  prefix: /^== APP (?:- ([\w.-]{1,60}) )?== /,
  parts: ([, node]) => ({ node }),
  samples: [{ text: '== APP - orders == listening', node: 'orders', message: 'listening' }],
});
