/** Kubernetes, through the user's kubectl: the events, descriptions and container logs of the selected pods. */

import { z } from 'zod';
import { counted } from '../../../../common/plural.ts';
import { UserError } from '../../../../common/user-error.ts';
import type { Entry, Missing } from '../../../captures/entry.ts';
import type { FetchRequest, Page, SourceKind } from '../../source.ts';
import { advance, type Batch, ContainerLog, positionSchema, RESTARTED, START } from './container-log.ts';
import { describePods } from './describe.ts';
import { type Event, readEvents } from './events.ts';
import { Kubectl } from './kubectl.ts';
import {
  containerName,
  existedBy,
  hasExitAfter,
  listPods,
  lostRuns,
  namespaceFlags,
  type Pod,
  podName,
  type Run,
  runsIn,
} from './pods.ts';

/** The number of logs that are requested at a time. */
const CONCURRENCY = 4;
const PODS_PER_DESCRIBE = 50;
const NAMESPACE = /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/;
/** The characters of a label selector. The API server checks the grammar. */
const SELECTOR = /^[\w./=!<>(), -]{0,4096}$/;
const SELECTOR_HELP =
  'A label selector such as "app=web,tier in (api,db)"; without one, all pods of the namespaces of the source.';

/** Events come first, then descriptions and logs in the order of their keys. Pods are listed anew in every call. */
const cursorSchema = z.object({
  /** The key of the last pod that was described. */
  described: z.string(),
  /** The key of the last log that was begun, and the position in it unless it was finished. */
  log: z.string(),
  position: positionSchema.optional(),
  /** The number of unfinished logs, which shows whether some vanish before the next call. */
  logsLeft: z.number(),
  /** The pod names that occur in several namespaces. */
  sharedNames: z.array(z.string()),
});
type Progress = z.infer<typeof cursorSchema>;

export const kubernetesSource: SourceKind = {
  signal: 'logs',
  program: 'kubectl',
  selectorHelp: SELECTOR_HELP,
  emptyHelp:
    'No selected pod logged in this window: check the labels and the "namespace" option of the source; the logs of deleted pods are gone.',
  options: ['namespace', 'kubectl'],
  open({ address, options }, context) {
    if (/^https?:\/\//.test(address))
      throw new UserError(
        'The address of a Kubernetes source is the name of a context, not a URL. Take one from "kubectl config get-contexts", or leave it empty for the current one.',
      );
    const namespaces = parseNamespaces(options.namespace ?? '');
    const connect = (signal: AbortSignal): Kubectl =>
      new Kubectl(options.kubectl || 'kubectl', address, { ...context, signal });
    return {
      async *fetch(request) {
        if (!SELECTOR.test(request.selector))
          throw new UserError(
            `"selector" has characters that no label has, or is too long. ${SELECTOR_HELP}`,
          );
        // Ends the requests that were started ahead, if the caller stops early.
        const done = new AbortController();
        const abort = (): void => done.abort(context.signal.reason);
        context.signal.throwIfAborted();
        context.signal.addEventListener('abort', abort);
        try {
          yield* new PodFetch(connect(done.signal), namespaces, request).pages();
        } finally {
          context.signal.removeEventListener('abort', abort);
          done.abort();
        }
      },
      check: () => check(connect(context.signal), namespaces),
    };
  },
};

/** The namespaces as `namespaceFlags` takes them. */
function parseNamespaces(option: string): string[] {
  if (option === '') return [''];
  if (option === '*' || option === 'all') return ['*'];
  const names = [...new Set(option.split(',').map((name) => name.trim()))];
  if (names.every((name) => NAMESPACE.test(name))) return names;
  throw new UserError(
    `The option "namespace" is "${option.slice(0, 100)}". Expected a name, names separated by commas, or "all".`,
  );
}

async function check(kubectl: Kubectl, namespaces: readonly string[]): Promise<string> {
  const versions = z.object({ serverVersion: z.object({ gitVersion: z.string() }) });
  const { serverVersion } = await kubectl.json(['version'], versions);
  // No object has this name, so the request tests the right to list and transfers nothing.
  for (const namespace of namespaces)
    await kubectl.text([
      'get',
      'pods,events',
      ...namespaceFlags(namespace),
      '--field-selector=metadata.name=-',
    ]);
  return `Kubernetes ${serverVersion.gitVersion}`;
}

/** One call of a fetch. */
class PodFetch {
  readonly #kubectl: Kubectl;
  readonly #namespaces: readonly string[];
  readonly #request: FetchRequest;
  #sharedNames: ReadonlySet<string> = new Set();

  constructor(kubectl: Kubectl, namespaces: readonly string[], request: FetchRequest) {
    this.#kubectl = kubectl;
    this.#namespaces = namespaces;
    this.#request = request;
  }

  async *pages(): AsyncGenerator<Page> {
    const { cursor } = this.#request;
    const listed = await this.#listPods();
    const pods = listed.filter((pod) => existedBy(pod, this.#request));
    const sharedNames = namesInSeveralNamespaces(pods);
    const from = cursor ? parseCursor(cursor) : { described: '', log: '', logsLeft: 0, sharedNames };
    this.#sharedNames = new Set(from.sharedNames);
    const runs = sortedBy(runKey, this.#runsOf(pods)).filter((run) =>
      from.position ? runKey(run) >= from.log : runKey(run) > from.log,
    );
    const at: Progress = { ...from, logsLeft: runs.length };
    if (cursor === undefined) yield { ...(await this.#overview(listed, pods)), cursor: at };
    else if (runs.length < from.logsLeft) {
      const what = counted(from.logsLeft - runs.length, 'container log');
      const why = 'Pods were deleted or restarted before the fetch was continued.';
      yield { entries: [], cursor: at, missing: [{ what, why }] };
    }
    const undescribed = sortedBy(podKey, pods).filter((pod) => podKey(pod) > at.described);
    yield* this.#descriptions(undescribed, at);
    yield* this.#logs(runs, { ...at, described: undescribed.map(podKey).at(-1) ?? at.described });
  }

  /** The events, and the gaps that are known before any log is read. */
  async #overview(listed: readonly Pod[], pods: readonly Pod[]): Promise<Omit<Page, 'cursor'>> {
    const items: Event[] = [];
    const missing = pods.flatMap((pod) => lostRuns(pod, this.#request));
    const warnings = new Set<string>();
    for (const namespace of this.#namespaces) {
      const own = listed.filter(({ metadata }) => ['', '*', metadata.namespace].includes(namespace));
      if (own.length === 0 && this.#namespaces.length > 1)
        warnings.add(`No pod matches in namespace ${namespace}.`);
      if (own.length === 0 && this.#request.selector !== '') continue;
      const found = await readEvents(this.#kubectl, namespace, own, this.#request);
      for (const event of found.events) {
        const about = event.involvedObject;
        const name = about.kind === 'Pod' ? this.#nodeName(about) : about.name;
        items.push({ ...event, involvedObject: { ...about, name } });
      }
      for (const gap of found.missing) missing.push(gap);
      for (const warning of found.warnings) warnings.add(warning);
    }
    const later = listed.length - pods.length;
    if (later > 0)
      warnings.add(
        `Left out ${counted(later, 'pod')} that started after the window. The logs of replaced pods are gone.`,
      );
    if (pods.some((pod) => hasExitAfter(pod, this.#request.untilMs)))
      warnings.add(
        'Descriptions show the pods as they are now, including containers that ended after the window. Pass "until" to analyze_logs to leave those out.',
      );
    const text = JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 2);
    const entries = items.length === 0 ? [] : [{ file: ['events.json'], text, records: 0 }];
    return { entries, missing, warnings: [...warnings] };
  }

  async *#descriptions(pods: readonly Pod[], at: Progress): AsyncGenerator<Page> {
    for (let start = 0; start < pods.length; ) {
      const namespace = pods[start]?.metadata.namespace ?? '';
      const some = pods
        .slice(start, start + PODS_PER_DESCRIBE)
        .filter(({ metadata }) => metadata.namespace === namespace);
      start += some.length;
      const names = some.map(({ metadata }) => metadata.name);
      const { description, refusal } = await describePods(this.#kubectl, namespace, names);
      const text = description.replace(/(?<=^Name: {1,40})\S{1,253}/gm, (name) =>
        this.#nodeName({ name, namespace }),
      );
      yield {
        entries: text === '' ? [] : [{ file: ['describe-pods.txt'], text, records: 0 }],
        cursor: { ...at, described: some.map(podKey).at(-1) },
        missing: refusal ? [{ what: `descriptions of pods in namespace ${namespace}`, why: refusal }] : [],
      };
    }
  }

  async *#logs(runs: readonly Run[], from: Progress): AsyncGenerator<Page> {
    const logs = runs.map((run) => {
      const start = (runKey(run) === from.log && from.position) || START;
      const log = new ContainerLog(this.#kubectl, run, this.#request, start);
      return { run, start, log, batches: new ReadAhead(log.read()) };
    });
    let recordsLeft = this.#request.maxRecords;
    const { described, sharedNames } = from;
    let cursor = from;
    for (const [index, { run, start, batches }] of logs.entries()) {
      for (const next of logs.slice(index, index + CONCURRENCY)) next.batches.start();
      const finished = { described, sharedNames, log: runKey(run), logsLeft: runs.length - index - 1 };
      const progress = index / runs.length;
      let position = start;
      for await (const { lines, missing, warnings } of batches) {
        const taken = lines.slice(0, recordsLeft);
        recordsLeft -= taken.length;
        position = advance(position, taken);
        const isCut = taken.length < lines.length;
        const entries = taken.length === 0 ? [] : [this.#logEntry(run, taken)];
        yield {
          entries,
          cursor: { ...finished, position, logsLeft: finished.logsLeft + 1 },
          missing,
          warnings,
          progress,
        };
        if (isCut) return;
      }
      cursor = finished;
      yield { entries: [], cursor, progress };
    }
    yield { entries: [], cursor, missing: await this.#replacedLogs(logs), isLast: true };
  }

  /** kubectl can ask only for the current or the previous log, so a restart since the listing changes which one comes. */
  async #replacedLogs(logs: readonly { run: Run; log: ContainerLog }[]): Promise<Missing[]> {
    const current = logs.filter(({ run }) => !run.isPrevious && run.finishedMs === undefined);
    if (current.length === 0) return [];
    const always = { sinceMs: -Infinity, untilMs: Infinity };
    const now = (await this.#listPods()).flatMap((pod) => runsIn(pod, always));
    const byKey = new Map(now.map((run) => [runKey(run), run]));
    return current.flatMap(({ run, log: { firstMs = Infinity } }) => {
      const nextMs = byKey.get(runKey({ ...run, number: run.number + 1 }))?.startedMs;
      const isReplaced = nextMs !== undefined && firstMs >= nextMs;
      return isReplaced ? { what: `log of ${containerName(run)}`, why: RESTARTED } : [];
    });
  }

  /** The layout of the kubelet's own log folder, in which the analysis takes all runs and containers of a pod as one node. */
  #logEntry({ pod: { metadata }, container, number }: Run, lines: readonly string[]): Entry {
    const file = [
      `${metadata.namespace}_${this.#nodeName(metadata)}_${metadata.uid}`,
      container,
      `${number}.log`,
    ];
    return { file, text: lines.join('\n'), records: lines.length };
  }

  /** The analysis identifies a pod by its name, so namesakes are told apart as in DNS: `db-0.eu`, `db-0.us`. */
  #nodeName({ name, namespace }: { name: string; namespace: string }): string {
    return this.#sharedNames.has(name) ? `${name}.${namespace}` : name;
  }

  #listPods(): Promise<Pod[]> {
    return listPods(this.#kubectl, this.#namespaces, this.#request.selector);
  }

  #runsOf(pods: readonly Pod[]): Run[] {
    return pods.flatMap((pod) => runsIn(pod, this.#request));
  }
}

/** Lets a log's first batch be requested before its turn. An error is thrown only when the batch is read. */
class ReadAhead {
  readonly #batches: AsyncGenerator<Batch>;
  #next: Promise<IteratorResult<Batch>> | undefined;

  constructor(batches: AsyncGenerator<Batch>) {
    this.#batches = batches;
  }

  start(): void {
    this.#next ??= this.#batches.next();
    this.#next.catch(() => {});
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Batch> {
    const first = await (this.#next ?? this.#batches.next());
    this.#next = undefined;
    if (!first.done) yield first.value;
    yield* this.#batches;
  }
}

function parseCursor(cursor: unknown): Progress {
  const { data } = cursorSchema.safeParse(cursor);
  if (data === undefined)
    throw new UserError('The position of the earlier fetch cannot be read. Fetch anew.');
  return data;
}

function namesInSeveralNamespaces(pods: readonly Pod[]): string[] {
  const names = pods.map(({ metadata }) => metadata.name).sort();
  return [...new Set(names.filter((name, index) => name === names[index - 1]))];
}

function podKey(pod: Pod): string {
  return `${podName(pod)}/${pod.metadata.uid}`;
}

function runKey({ pod, container, number }: Run): string {
  return `${podKey(pod)}/${container}/${String(number).padStart(9, '0')}`;
}

function sortedBy<Item>(keyOf: (item: Item) => string, items: readonly Item[]): Item[] {
  return items.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}
