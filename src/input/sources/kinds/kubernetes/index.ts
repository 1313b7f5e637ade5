/** Kubernetes, through the user's kubectl: the events, descriptions and container logs of the selected pods. */

import { z } from 'zod';
import { counted } from '../../../../common/plural.ts';
import { UserError } from '../../../../common/user-error.ts';
import type { Missing } from '../../../captures/entry.ts';
import type { FetchRequest, Page, SourceKind } from '../../source.ts';
import { ContainerLog, LARGE_LOG_CHARS, RESTARTED } from '../containers/container-log.ts';
import { logCursorSchema, logPages, parseCursor } from '../containers/log-pages.ts';
import { Program } from '../containers/program.ts';
import { eventEntries } from '../containers/reports.ts';
import { describePods } from './describe.ts';
import { readEvents, readNodeEvents } from './events.ts';
import { describeCluster, namespacesIn, parseNamespaces } from './inventory.ts';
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
  STATUS_TOLERANCE_MS,
} from './pods.ts';

const PODS_PER_DESCRIBE = 50;
/** The characters of a label selector. The API server checks the grammar. */
const SELECTOR = /^[\w./=!<>(), -]{0,4096}$/;
const SELECTOR_HELP =
  'A label selector such as "app=web,tier in (api,db)"; without one, all pods. "scope" is a namespace, or several.';

/** Events come first, then descriptions and logs in the order of their keys. */
const cursorSchema = logCursorSchema.extend({
  /** The key of the last pod that was described. */
  described: z.string(),
  /** The pod names that occur in several namespaces. */
  sharedNames: z.array(z.string()),
});
type Progress = z.infer<typeof cursorSchema>;

export const kubernetesSource: SourceKind = {
  signal: 'logs',
  program: 'kubectl',
  scope: 'namespace',
  selectorHelp: SELECTOR_HELP,
  emptyHelp:
    'No selected pod logged in this window: check the labels and "scope"; the logs of deleted pods are gone.',
  options: ['namespace', 'kubectl'],
  open({ address, options }, context) {
    if (/^https?:\/\//.test(address))
      throw new UserError(
        'The address of a Kubernetes source is the name of a context, not a URL. Take one from "kubectl config get-contexts", or leave it empty for the current one.',
      );
    const configured = parseNamespaces(options.namespace ?? '', 'The option "namespace"');
    const flags = address === '' ? [] : [`--context=${address}`];
    const connect = (selector = ''): Program => {
      if (!SELECTOR.test(selector))
        throw new UserError(`"selector" has characters that no label has, or is too long. ${SELECTOR_HELP}`);
      return new Program('kubectl', options.kubectl, ([verb, ...args]) => [verb, ...flags, ...args], context);
    };
    return {
      async *fetch(request) {
        const kubectl = connect(request.selector);
        const namespaces = namespacesIn(request.scope, configured);
        try {
          const { cluster, namespace } = await currentContext(kubectl);
          context.identify(
            `${cluster || context.env.KUBERNETES_SERVICE_HOST} ${namespaces[0] ? '' : namespace}`,
          );
          yield* new PodFetch(kubectl, namespaces, request).pages();
        } finally {
          kubectl.close();
        }
      },
      async describe(request) {
        const kubectl = connect(request.selector);
        return describeCluster(kubectl, configured, request, (await currentContext(kubectl)).namespace);
      },
      check: () => check(connect(), configured),
    };
  },
};

/** What the kubeconfig selects now. It sends no request, and is empty in a pod that has only its service account. */
async function currentContext(kubectl: Program): Promise<{ cluster: string; namespace: string }> {
  const fields = '{.contexts[0].context.namespace} {.contexts[0].name} {.clusters[0].cluster.server}';
  const text = await kubectl
    .text(['config', 'view', '--minify', `--output=jsonpath=${fields}`])
    .catch(() => '');
  const [namespace = '', ...cluster] = text.trimEnd().split(' ');
  return { cluster: cluster.join(' '), namespace };
}

async function check(kubectl: Program, namespaces: readonly string[]): Promise<string> {
  const versions = z.object({ serverVersion: z.object({ gitVersion: z.string() }) });
  const { serverVersion } = kubectl.parse(await kubectl.text(['version', '--output=json']), versions);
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
  readonly #kubectl: Program;
  readonly #namespaces: readonly string[];
  readonly #request: FetchRequest;
  #sharedNames: ReadonlySet<string> = new Set();

  constructor(kubectl: Program, namespaces: readonly string[], request: FetchRequest) {
    this.#kubectl = kubectl;
    this.#namespaces = namespaces;
    this.#request = request;
  }

  async *pages(): AsyncGenerator<Page> {
    const { cursor } = this.#request;
    const listed = await this.#listPods();
    const pods = listed.filter((pod) => existedBy(pod, this.#request));
    const sharedNames = namesInSeveralNamespaces(pods);
    const runs = pods.flatMap((pod) => runsIn(pod, this.#request));
    const at = cursor
      ? parseCursor(cursor, cursorSchema)
      : { described: '', log: '', logsLeft: runs.length, sharedNames };
    this.#sharedNames = new Set(at.sharedNames);
    if (cursor === undefined) yield { ...(await this.#overview(listed, pods)), cursor: at };
    const undescribed = pods
      .filter((pod) => podKey(pod) > at.described)
      .sort((a, b) => (podKey(a) < podKey(b) ? -1 : 1));
    yield* this.#descriptions(undescribed, at);
    const logs = new Map(runs.map((run) => [run, this.#logOf(run)]));
    const from = { ...at, described: undescribed.map(podKey).at(-1) ?? at.described };
    const end = yield* logPages([...logs.values()], from, this.#request.maxRecords);
    if (end) yield { entries: [], cursor: end, missing: await this.#replacedLogs(logs), isLast: true };
  }

  /** The events, and the gaps that are known before any log is read. */
  async #overview(listed: readonly Pod[], pods: readonly Pod[]): Promise<Omit<Page, 'cursor'>> {
    const found = [];
    const warnings = new Set<string>();
    for (const namespace of this.#namespaces) {
      const own = listed.filter(({ metadata }) => ['', '*', metadata.namespace].includes(namespace));
      if (own.length === 0 && this.#namespaces.length > 1)
        warnings.add(`No pod matches in namespace ${namespace}.`);
      found.push(await readEvents(this.#kubectl, namespace, own, this.#request));
    }
    // The machine of a pod that is gone is unknown, so then all count.
    const uids = new Set(listed.map(({ metadata }) => metadata.uid));
    const isAnyGone = found.some(({ events }) =>
      events.some(({ involvedObject: { kind, uid } }) => kind === 'Pod' && uid && !uids.has(uid)),
    );
    found.push(await readNodeEvents(this.#kubectl, isAnyGone ? [] : listed, this.#request));
    for (const warning of found.flatMap((one) => one.warnings)) warnings.add(warning);
    const later = listed.length - pods.length;
    if (later > 0)
      warnings.add(
        `Left out ${counted(later, 'pod')} that started after the window. The logs of replaced pods are gone.`,
      );
    if (pods.some((pod) => hasExitAfter(pod, this.#request.untilMs)))
      warnings.add(
        'Descriptions show the pods as they are now, including containers that ended after the window. Pass "until" to analyze_logs to leave those out.',
      );
    const items = found
      .flatMap(({ events }) => events)
      .map(({ involvedObject: about, ...event }) => ({
        involvedObject: { ...about, name: about.kind === 'Pod' ? this.#nodeName(about) : about.name },
        ...event,
      }));
    const missing = [
      ...pods.flatMap((pod) => lostRuns(pod, this.#request)),
      ...found.flatMap((one) => one.missing),
    ];
    return { entries: eventEntries(items), missing, warnings: [...warnings] };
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

  /** kubectl can ask only for the current or the previous log, so a restart since the listing changes which one comes. */
  async #replacedLogs(logs: ReadonlyMap<Run, ContainerLog>): Promise<Missing[]> {
    const current = [...logs].filter(
      ([run, log]) => log.wasRead && !run.isPrevious && run.finishedMs === undefined,
    );
    if (current.length === 0) return [];
    const always = { sinceMs: -Infinity, untilMs: Infinity };
    const now = (await this.#listPods()).flatMap((pod) => runsIn(pod, always));
    const byKey = new Map(now.map((run) => [runKey(run), run]));
    return current.flatMap(([run, { firstMs }]) => {
      const nextMs = byKey.get(runKey({ ...run, number: run.number + 1 }))?.startedMs;
      const isReplaced = nextMs !== undefined && (firstMs ?? Infinity) >= nextMs;
      return isReplaced ? { what: `log of ${containerName(run)}`, why: RESTARTED } : [];
    });
  }

  #logOf(run: Run): ContainerLog {
    const { pod, container, number, isPrevious, startedMs, finishedMs = Infinity } = run;
    const { namespace, name, uid } = pod.metadata;
    const flags = [`--namespace=${namespace}`, `--container=${container}`, `--previous=${isPrevious}`];
    const origin = {
      key: runKey(run),
      name: `${isPrevious ? 'previous log' : 'log'} of ${containerName(run)}`,
      // The layout of the kubelet's own folder, in which the analysis takes all logs of a pod as one node.
      file: [`${namespace}_${this.#nodeName(pod.metadata)}_${uid}`, container, `${number}.log`],
      startsMs: startedMs === undefined ? [] : [startedMs],
      endMs: finishedMs + STATUS_TOLERANCE_MS,
      open: (since?: string) => {
        const range = since ? `--since-time=${since}` : `--limit-bytes=${LARGE_LOG_CHARS}`;
        return this.#kubectl.stream(['logs', ...flags, '--timestamps', '--tail=-1', range, '--', name]);
      },
    };
    return new ContainerLog(origin, this.#request);
  }

  /** The analysis identifies a pod by its name, so namesakes are told apart as in DNS: `db-0.eu`, `db-0.us`. */
  #nodeName({ name, namespace }: { name: string; namespace: string }): string {
    return this.#sharedNames.has(name) ? `${name}.${namespace}` : name;
  }

  #listPods(): Promise<Pod[]> {
    return listPods(this.#kubectl, this.#namespaces, this.#request.selector);
  }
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
