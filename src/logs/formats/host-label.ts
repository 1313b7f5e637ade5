import { rejectEnvelope, unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';
import { MAX_PREFIX } from './grep.ts';
import { levelOfWord } from './text/levels.ts';

/** `etcd-1: text`: a name before each line, as `clush`, `dsh` and loops over hosts write it. */
const LABEL = /^([\w.-]{2,80}): (?=\S)/;
/** The prefix of a logger of Go's, before its date: `raft: 2024/01/31`. */
const GO_DATE = /^\d{4}\/\d\d\/\d\d /;

/** Reads lines behind the name of their node. One with a time of its own shows that it is such; others of that name follow suit. */
export function readHostLabel(text: string, context: FormatContext): ReadResult {
  const match = LABEL.exec(text.slice(0, MAX_PREFIX));
  const name = match?.[1];
  if (!match || name === undefined || context.depth > 0) return undefined;
  const inner = text.slice(match[0].length);
  if (context.labels?.has(name)) return unwrap(inner, 'labelled', { node: name }, context);
  if (levelOfWord(name) !== undefined) return undefined;
  if (GO_DATE.test(inner)) return unwrap(inner, 'go-log', { component: name }, context);
  const event = unwrap(inner, 'labelled', { node: name }, context);
  if (event.timeMs === undefined || event.format === 'labelled') return rejectEnvelope(context);
  context.labels = (context.labels ?? new Set<string>()).add(name);
  return event;
}
