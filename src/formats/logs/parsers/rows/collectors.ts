/**
 * The formats of log collectors and process launchers, which put a prefix before another program's line. Each
 * format is a row: a regular expression for the prefix, with sample lines. `rest: 'line'` parses the text
 * after the prefix as a log line. `row.ts` explains the other members.
 */
import type { FormatRow } from './row.ts';

/**
 * ID, two times, source ID, source name, address, facility, severity and program, separated by tabs. It matches both
 * before and after the ID.
 */
const PAPERTRAIL =
  /\d{0,24}(?<=^\d{5,24})\t(?<time>\d{4}-\d\d-\d\dT[^\t]{8,24})\t[^\t]{1,40}\t\d{1,20}\t(?<node>[^\t]{1,120})\t[\d.:a-f]{0,40}\t\w{0,20}\t(?<level>\w{0,20})\t(?<component>[^\t]{0,120})\t/y;

/** A step's number, before the seconds since it started or before its outcome. */
const BUILD_STEP =
  /(?:^|(?!^) )#\d{1,4} (?:\d{1,5}\.\d{1,3}(?: |$)|(?=(?:ERROR|WARN|DONE|CACHED|CANCELED)\b))/y;

/** The prefixes that log collectors and process launchers put before the lines of other programs. */
export const COLLECTOR_ROWS: readonly FormatRow[] = [
  // Kubernetes container runtimes. `envelopes/partial-lines.ts` joins `P` lines beforehand.
  {
    name: 'cri',
    after: 'time',
    pattern: / std(?:out|err) [FP](?: |$)/y,
    rest: 'line',
    samples: [
      {
        text: '2024-01-15T10:30:45.123456789Z stdout F listening',
        time: '2024-01-15T10:30:45.123Z',
        message: 'listening',
      },
    ],
  },
  // `kubectl logs --prefix`.
  {
    name: 'kubectl',
    pattern: /\[pod\/(?<node>(?:[^/\]]|\](?! ))*)\/(?<component>.*?)\] /sy,
    rest: 'line',
    samples: [
      {
        text: '[pod/api-0/app] 2024-01-15 10:30:45,123 ERROR boom',
        time: '2024-01-15T10:30:45.123Z',
        level: 'error',
        node: 'api-0',
        message: 'boom',
      },
    ],
  },
  // The output of a step in `docker build --progress=plain`.
  {
    name: 'buildkit',
    pattern: BUILD_STEP,
    rest: 'line',
    samples: [{ text: '#10 1.515 ERROR: boom', level: 'error', message: 'ERROR: boom' }],
  },
  // BuildKit's output in a CI log, which puts a timestamp before each line.
  {
    name: 'buildkit-stamped',
    after: 'time',
    pattern: BUILD_STEP,
    rest: 'line',
    family: 'buildkit',
    samples: [
      {
        text: '2024-01-15T10:30:45.123Z #10 1.515 linking',
        time: '2024-01-15T10:30:45.123Z',
        message: 'linking',
      },
    ],
  },
  // Papertrail archives.
  {
    name: 'papertrail',
    pattern: PAPERTRAIL,
    rest: 'line',
    samples: [
      {
        text: '50342052\t2024-01-15T10:30:45Z\t2024-01-15T10:30:46Z\t42\tweb-1\t10.0.0.1\tUser\tError\tapi\tboom',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        node: 'web-1',
        message: 'boom',
      },
    ],
  },
  // Papertrail archives whose ID has the length of an epoch time, and was parsed as a timestamp.
  {
    name: 'papertrail-long-id',
    family: 'papertrail',
    after: 'time',
    pattern: PAPERTRAIL,
    rest: 'line',
    samples: [
      {
        text: '1682005123456789012\t2024-01-15T10:30:45Z\t2024-01-15T10:30:46Z\t42\tweb-1\t10.0.0.1\tUser\tError\tapi\tboom',
        time: '2024-01-15T10:30:45.000Z',
        level: 'error',
        node: 'web-1',
        message: 'boom',
      },
    ],
  },
  // The annotations of GitHub Actions and Azure Pipelines.
  {
    name: 'ci-annotation',
    pattern: /##\[(?<level>error|warning|notice|debug)\]/y,
    samples: [{ text: '##[error]boom', level: 'error', message: 'boom' }],
  },
  {
    name: 'pm2',
    pattern: /(?<id>\d{1,4})\|(?<app>[\w.@-]{1,60}) {1,40}\|(?: |$)/y,
    templates: { node: '{app}-{id}' },
    rest: 'line',
    samples: [{ text: '0|api      | listening', node: 'api-0', message: 'listening' }],
  },
  // `mpirun --tag-output`.
  {
    name: 'mpirun',
    pattern: /\[\d{1,10},(?<rank>\d{1,6})\]<std(?:out|err)>: ?/y,
    templates: { node: 'rank-{rank}' },
    rest: 'line',
    samples: [{ text: '[1,3]<stderr>:listening', node: 'rank-3', message: 'listening' }],
  },
  // PyTorch's distributed package.
  {
    name: 'torch-rank',
    pattern: /\[rank(?<rank>\d{1,6})\]: ?/y,
    templates: { node: 'rank-{rank}' },
    rest: 'line',
    samples: [{ text: '[rank3]: listening', node: 'rank-3', message: 'listening' }],
  },
  {
    name: 'ray',
    pattern: /\((?<component>raylet|[\w.]{1,60}(?= pid=))(?: pid=\d{1,8})?(?:, ip=[\d.]{7,15})?\) /y,
    rest: 'line',
    samples: [
      { text: '(Trainer pid=812, ip=10.0.0.3) listening', message: 'listening' },
      { text: '(raylet) listening', message: 'listening' },
    ],
  },
  {
    name: 'dapr',
    pattern: /== APP (?:- (?<node>[\w.-]{1,60}) )?== /y,
    rest: 'line',
    samples: [{ text: '== APP - orders == listening', node: 'orders', message: 'listening' }],
  },
  // Fluentd's file output: time, tag and a JSON record, separated by tabs.
  {
    name: 'fluentd',
    after: 'time',
    pattern: /\t[^\t]{0,300}\t(?=\{)/y,
    rest: 'line',
    samples: [
      {
        text: '2024-01-15T10:30:45+00:00\tapp.web\t{"log":"listening"}',
        time: '2024-01-15T10:30:45.000Z',
        message: 'listening',
      },
    ],
  },
];
