import type { LogEvent, LogFile } from '../event.ts';
import { isProblem } from '../event.ts';
import type { FormatContext } from '../formats/format.ts';
import { KUBERNETES_EVENT } from '../formats/kubernetes-events.ts';
import { fileHead } from '../formats/probe/file-ends.ts';
import type { RecordJoiner } from '../formats/records/joiner.ts';
import { inspectedContainers } from './docker-inspect.ts';
import { apiObjects, describedObjects, POD_ROW, POD_TABLE, podTable } from './kubectl.ts';
import { type Entry, fitsOutline, Outline } from './outline.ts';
import { POD_STATUS, toldAt } from './pod-records.ts';

const DESCRIBED = /^Name: {1,40}\S{1,260}\r?\n(?:Namespace|Roles): /;
const AS_YAML = /^apiVersion: v1\r?\n(?:items:|kind: Pod)\r?\n/;
const AS_JSON = /^\{\r?\n(?: {1,8}"kind": "\w{1,60}",\r?\n)? {1,8}"apiVersion": "v1",/;
const INSPECTED = /^\[\r?\n {1,8}\{\r?\n {1,16}"Id": "[0-9a-f]{64}",\r?\n {1,16}"Created"/;
/** It is held in memory as a whole. */
const MOST_BYTES = 64 * 2 ** 20;

/** Whether a file begins with what `kubectl` or `docker inspect` print of objects. That is no log, and tells what no log does: why a container ended. */
export function isStatusReport(file: Pick<LogFile, 'path' | 'bytes' | 'content'>): boolean {
  return file.bytes <= MOST_BYTES && beginsWithStatus(fileHead(file));
}

/** The same of a text. */
export function beginsWithStatus(text: string): boolean {
  return [DESCRIBED, AS_YAML, AS_JSON, POD_TABLE, INSPECTED].some((begins) => begins.test(text));
}

/** Whether records of a format are not their node's own, but what Kubernetes or Docker says of it. */
export function isOrchestratorFormat(format: string): boolean {
  return format === POD_STATUS || format === KUBERNETES_EVENT;
}

type Reported = Pick<LogFile, 'name' | 'sinceMs'>;

/** `describe` prints a message of several lines as it is, at the margin; one of these follows it. */
const BEHIND_MESSAGE = /^(?: {2,12}(?:Exit Code:|Normal|Warning)|Name:) {2}/;
/** A container's last words have at most 80 lines. */
const MESSAGE_LINES = 200;

/** Takes the lines of a file that begins with a status report: gives its records, and hands on the lines of logs behind it. */
export class StatusReport {
  readonly #context: FormatContext;
  readonly #file: Reported;
  readonly #joiner: Pick<RecordJoiner, 'add' | 'push'>;
  #outline: Outline | undefined = new Outline();
  /** Lines that are no part of an outline: a message within the report, or the beginning of a log. */
  #held: [text: string, line: number][] = [];
  /** What was left out; known at its end. */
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
        ? BEHIND_MESSAGE.test(text)
        : fitsOutline(text) || POD_TABLE.test(text) || POD_ROW.test(text);
    if (fits) {
      this.#held = [];
      this.#outline.push(text, line);
    } else if (this.#held.push([text, line]) > MESSAGE_LINES) this.end();
    return true;
  };

  end(): void {
    if (this.#outline !== undefined) this.#tell(this.#outline.root);
    this.#outline = undefined;
    for (const [text, line] of this.#held.splice(0)) this.#joiner.push(text, line);
  }

  #tell(root: Entry): void {
    const records = [describedObjects, apiObjects, podTable, inspectedContainers].flatMap((read) =>
      read(root, this.#context),
    );
    const { name, sinceMs = 0 } = this.#file;
    const recent = records.filter(({ timeMs = sinceMs }) => timeMs >= sinceMs);
    for (const record of inOrder(recent)) this.#joiner.add(record);
    const [top] = root.entries;
    if (records.length === 0 && top)
      this.#joiner.add(toldAt(top, 'status report with no terminated or waiting container', {}));
    if (records.some(({ level, timeMs = sinceMs }) => level === 'fatal' && timeMs < sinceMs))
      this.warnings.push(
        `${name}: reports containers that terminated long before the logs begin; analyze this file alone to see them.`,
      );
  }
}

/** By time, those without one first; of these first what is said of pods in trouble, since only so many names are told apart. */
function inOrder(records: readonly LogEvent[]): LogEvent[] {
  const troubled = new Set(records.flatMap(({ level, node }) => (isProblem(level) ? node : [])));
  const placeOf = ({ timeMs, node }: LogEvent): number => timeMs ?? (troubled.has(node) ? -1 : 0);
  return records.toSorted((a, b) => placeOf(a) - placeOf(b));
}
