import { isProblem, type LogEvent, type LogFile } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { KUBERNETES_EVENT } from '../formats/kubernetes-events.ts';
import { fileHead } from '../formats/probe/file-ends.ts';
import type { RecordJoiner } from '../formats/records/joiner.ts';
import { parseDockerInspect } from './docker-inspect.ts';
import { POD_ROW, POD_TABLE, parseApiObjects, parseDescribe, parsePodTable } from './kubectl.ts';
import { type Entry, fitsOutline, Outline } from './outline.ts';
import { POD_STATUS, recordAt } from './pod-records.ts';

const DESCRIBED = /^Name: {1,40}\S{1,260}\r?\n(?:Namespace|Roles): /;
const AS_YAML = /^api(?:V|_v)ersion: v1\r?\n(?:items:|kind: Pod)\r?\n/;
const AS_JSON =
  /^\{\r?\n(?: {1,8}"kind": "\w{1,60}",\r?\n)? {1,8}"api(?:V|_v)ersion": "(?:events\.k8s\.io\/)?v1",/;
const INSPECTED = /^\[\r?\n {1,8}\{\r?\n {1,16}"Id": "[0-9a-f]{64}",\r?\n {1,16}"Created"/;
/** A status report is held in memory. */
const MAX_BYTES = 64 * 2 ** 20;

/**
 * Whether a file starts with object output of `kubectl` or `docker inspect`. Unlike a log, it shows why a container
 * exited.
 */
export function isStatusReport(file: Pick<LogFile, 'path' | 'bytes' | 'content'>): boolean {
  return file.bytes <= MAX_BYTES && beginsWithStatus(fileHead(file));
}

/** Like `isStatusReport`, for text. */
export function beginsWithStatus(text: string): boolean {
  return [DESCRIBED, AS_YAML, AS_JSON, POD_TABLE, INSPECTED].some((begins) => begins.test(text));
}

/** Whether records of a format are written by Kubernetes or Docker about a node, not by the node itself. */
export function isOrchestratorFormat(format: string): boolean {
  return format === POD_STATUS || format === KUBERNETES_EVENT;
}

type Reported = Pick<LogFile, 'name' | 'sinceMs'>;

/** `describe` prints multi-line messages without indentation. One of these lines follows such a message. */
const AFTER_MESSAGE = /^(?: {2,12}(?:Exit Code:|Normal|Warning)|Name:) {2}/;
/** A container's termination message has at most 80 lines. */
const MAX_MESSAGE_LINES = 200;

/** Converts the status report at the start of a file to records, and passes on any log lines after it. */
export class StatusReport {
  readonly #context: FormatContext;
  readonly #file: Reported;
  readonly #joiner: Pick<RecordJoiner, 'add' | 'push'>;
  #outline: Outline | undefined = new Outline();
  /** Lines that do not fit the outline: a message within the report, or the start of a log. */
  #held: [text: string, line: number][] = [];
  /** Complete after `end`. */
  readonly warnings: string[] = [];

  constructor(file: Reported, context: FormatContext, joiner: Pick<RecordJoiner, 'add' | 'push'>) {
    this.#file = file;
    this.#context = context;
    this.#joiner = joiner;
  }

  /** Takes the next line; false when no more are wanted. */
  readonly push = (text: string, line: number): boolean => {
    if (this.#outline === undefined) return this.#joiner.push(text, line);
    const fits =
      this.#held.length > 0
        ? AFTER_MESSAGE.test(text)
        : fitsOutline(text) || POD_TABLE.test(text) || POD_ROW.test(text);
    if (fits) {
      this.#held = [];
      this.#outline.push(text, line);
    } else if (this.#held.push([text, line]) > MAX_MESSAGE_LINES) this.end();
    return true;
  };

  end(): void {
    if (this.#outline !== undefined) this.#emitRecords(this.#outline.root);
    this.#outline = undefined;
    for (const [text, line] of this.#held.splice(0)) this.#joiner.push(text, line);
  }

  #emitRecords(root: Entry): void {
    const records = [parseDescribe, parseApiObjects, parsePodTable, parseDockerInspect].flatMap((read) =>
      read(root, this.#context),
    );
    const { name, sinceMs = 0 } = this.#file;
    const recent = records.filter(({ timeMs = sinceMs }) => timeMs >= sinceMs);
    for (const record of sortRecords(recent)) this.#joiner.add(record);
    const [top] = root.entries;
    if (records.length === 0 && top)
      this.#joiner.add(recordAt(top, 'status report with no terminated or waiting container', {}));
    if (records.some(({ level, timeMs = sinceMs }) => level === 'fatal' && timeMs < sinceMs))
      this.warnings.push(
        `${name}: reports containers that terminated long before the logs begin; analyze this file alone to see them.`,
      );
    else if (recent.length === 0 && records.some(({ level }) => isProblem(level)))
      this.warnings.push(
        `${name}: all that it reports is from long before the logs begin and was left out; analyze this file alone to see it.`,
      );
  }
}

/**
 * Sorts by time, undated records first. Among those, pods with problems come first, since the number of names is
 * capped.
 */
function sortRecords(records: readonly LogEvent[]): LogEvent[] {
  const unhealthy = new Set(records.flatMap(({ level, node }) => (isProblem(level) ? node : [])));
  const sortKey = ({ timeMs, node }: LogEvent): number => timeMs ?? (unhealthy.has(node) ? -1 : 0);
  return records.toSorted((a, b) => sortKey(a) - sortKey(b));
}
