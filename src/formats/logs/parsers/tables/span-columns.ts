/** Recognizes a table of spans by its header. */

import { splitHeader } from '../../../tables/delimiter.ts';

/** The names of each column in lower case and without punctuation, the most specific first. */
const NAMES = {
  trace: ['traceid', 'contexttraceid', 'trace'],
  span: ['spanid', 'contextspanid', 'span', 'id'],
  parent: ['parentspanid', 'parentid', 'parentspan', 'parent'],
  service: [
    'servicename',
    'service',
    'localendpointservicename',
    'processservicename',
    'resourceservicename',
  ],
  pod: ['podname', 'pod', 'k8spodname', 'cmdbid'],
  operation: ['resourcename', 'operationname', 'spanname', 'operation', 'name', 'methodname'],
  kind: ['spankind', 'kind'],
  status: ['statuscode', 'otelstatuscode', 'status'],
  error: ['error', 'iserror', 'haserror'],
  message: ['statusmessage', 'statusdescription', 'errormessage', 'message', 'msg'],
  attributes: ['spanattributes', 'attributes', 'tags'],
  resource: ['resourceattributes', 'processtags', 'resource'],
  start: ['starttime', 'starttimestamp', 'start', 'timestamp', 'time'],
  end: ['endtime', 'endtimestamp', 'end', 'finishtime'],
  duration: ['duration', 'elapsedtime', 'elapsed', 'latency'],
} as const;
const LOG_NAME = /^(?:log|body|line|(?:log)?level|severity(?:text|number)?)$/;
/** The name of a time or a duration, and its unit. */
const TIME_NAME = new RegExp(
  `^(${[...NAMES.start, ...NAMES.end, ...NAMES.duration].join('|')})(?:unix|utc|in)?([num]?s|(?:nano|micro|milli)(?:s|seconds)?|sec|secs|seconds)?$`,
);

export type SpanColumn = keyof typeof NAMES;

export interface SpanHeader {
  readonly separator: string;
  readonly names: readonly string[];
  /** The index of each column; -1 if the table lacks it. */
  readonly at: Readonly<Record<SpanColumn, number>>;
  /** The unit in the name of the duration. */
  readonly unit: string | undefined;
  /** The indexes of the remaining columns, apart from further times. */
  readonly others: readonly number[];
}

/** Reads the first line of a text. Undefined unless it names both ids, a start, and an end or a duration. */
export function findSpanHeader(head: string): SpanHeader | undefined {
  const [line = ''] = head.split(/[\r\n]/, 1);
  const header = /^[^{[]{0,2000}trace/i.test(line) ? splitHeader(line) : undefined;
  return header && spanHeaderOf(header.names, header.delimiter);
}

/** Like `findSpanHeader`, for the names of the columns. */
export function spanHeaderOf(names: readonly string[], separator: string): SpanHeader | undefined {
  const keys = names.map((name) =>
    name
      .toLowerCase()
      .replace(/[µμ]/, 'u')
      .replace(/[^a-z\d]/g, ''),
  );
  const times = keys.map((key) => TIME_NAME.exec(key));
  // A name without a unit comes first: Jaeger's `startTime` is finer than its `startTimeMillis`.
  const indexOf = (name: string): number =>
    keys.includes(name) ? keys.indexOf(name) : times.findIndex((time) => time?.[1] === name);
  const find = (wanted: readonly string[]): number => wanted.map(indexOf).find((i) => i >= 0) ?? -1;
  const at = Object.fromEntries(
    Object.entries(NAMES).map(([column, wanted]) => [column, find(wanted)]),
  ) as SpanHeader['at'];
  // Log records carry ids too, and those of requests a duration.
  const hasText = keys.includes('message') || keys.includes('msg');
  const isLog = keys.some((key) => LOG_NAME.test(key)) || (hasText && Math.min(at.parent, at.operation) < 0);
  if (isLog || Math.min(at.trace, at.span, at.start, Math.max(at.end, at.duration)) < 0) return undefined;
  const used = new Set(Object.values(at));
  const others = [...keys.keys()].filter((i) => !used.has(i) && !times[i] && keys[i] !== '');
  return { separator, names, at, unit: times[at.duration]?.[2], others };
}
