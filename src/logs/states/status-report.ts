import type { LogEvent, LogFile } from '../event.ts';
import { headOf } from '../formats/file-ends.ts';
import type { FormatContext } from '../formats/format.ts';
import { KUBERNETES_EVENT } from '../formats/kubernetes-events.ts';
import { isProblem } from '../is-problem.ts';
import { apiObjects } from './api-objects.ts';
import { describedObjects } from './described-objects.ts';
import { inspectedContainers } from './inspected-containers.ts';
import { fitsOutline, Outline } from './outline.ts';
import { POD_STATUS, toldAt } from './pod-records.ts';
import { POD_ROW, POD_TABLE, podTable } from './pod-table.ts';

const DESCRIBED = /^Name: {1,40}\S{1,260}\r?\n(?:Namespace|Roles): /;
const AS_YAML = /^apiVersion: v1\r?\n(?:items:|kind: Pod)\r?\n/;
const AS_JSON = /^\{\r?\n(?: {1,8}"kind": "\w{1,60}",\r?\n)? {1,8}"apiVersion": "v1",/;
const INSPECTED = /^\[\r?\n {1,8}\{\r?\n {1,16}"Id": "[0-9a-f]{64}",\r?\n {1,16}"Created"/;
/** It is held in memory as a whole. */
const MOST_BYTES = 64 * 2 ** 20;

/** Whether a file begins with what `kubectl` or `docker inspect` print of objects. That is no log, and tells what no log does: why a container ended. */
export function isStatusReport(file: Pick<LogFile, 'path' | 'bytes'>): boolean {
  return file.bytes <= MOST_BYTES && beginsWithStatus(headOf(file));
}

/** The same of a text. */
export function beginsWithStatus(text: string): boolean {
  return [DESCRIBED, AS_YAML, AS_JSON, POD_TABLE, INSPECTED].some((begins) => begins.test(text));
}

/** Whether records of a format are not their node's own, but what Kubernetes or Docker says of it. */
export function isSaidOfNode(format: string): boolean {
  return format === POD_STATUS || format === KUBERNETES_EVENT;
}

type Reported = Pick<LogFile, 'name' | 'sinceMs'>;

/** Takes the lines of a status report from the top of a file, and gives its records, in order of time, where it ends. */
export class StatusReport {
  readonly #context: FormatContext;
  readonly #file: Reported;
  readonly #onRecord: (event: LogEvent) => void;
  #outline: Outline | undefined = new Outline();
  /** What was left out; known at its end. */
  readonly warnings: string[] = [];

  constructor(file: Reported, context: FormatContext, onRecord: (event: LogEvent) => void) {
    this.#file = file;
    this.#context = context;
    this.#onRecord = onRecord;
  }

  /** False for a line behind the report: logs may follow it. */
  takes(text: string, line: number): boolean {
    const outline = this.#outline;
    if (outline === undefined) return false;
    const fits = fitsOutline(text) || POD_TABLE.test(text) || POD_ROW.test(text);
    if (fits) outline.push(text, line);
    else this.end();
    return fits;
  }

  end(): void {
    const root = this.#outline?.root;
    if (root === undefined) return;
    this.#outline = undefined;
    const records = [describedObjects, apiObjects, podTable, inspectedContainers].flatMap((read) =>
      read(root, this.#context),
    );
    const { name, sinceMs = 0 } = this.#file;
    const recent = records.filter(({ timeMs = sinceMs }) => timeMs >= sinceMs);
    for (const record of inOrder(recent)) this.#onRecord(record);
    const [top] = root.entries;
    if (records.length === 0 && top)
      this.#onRecord(toldAt(top, 'a status in which no container has ended or waits', {}));
    if (records.some(({ level, timeMs = sinceMs }) => level === 'fatal' && timeMs < sinceMs))
      this.warnings.push(
        `${name}: tells of containers that ended long before the logs begin; give it alone to see those.`,
      );
  }
}

/** By time, those without one first; of these first what is said of pods in trouble, since only so many names are told apart. */
function inOrder(records: readonly LogEvent[]): LogEvent[] {
  const troubled = new Set(records.flatMap(({ level, node }) => (isProblem(level) ? node : [])));
  const placeOf = ({ timeMs, node }: LogEvent): number => timeMs ?? (troubled.has(node) ? -1 : 0);
  return records.toSorted((a, b) => placeOf(a) - placeOf(b));
}
