/** Kubernetes, through the user's kubectl: the events and logs of the selected pods, and the objects around them. */

import { z } from 'zod';
import { counted } from '../../../../common/plural.ts';
import { UserError } from '../../../../common/user-error.ts';
import type { Missing } from '../../../captures/entry.ts';
import type { FetchRequest, Page, SourceKind } from '../../source.ts';
import { ContainerLog, LARGE_LOG_CHARS, RESTARTED } from '../containers/container-log.ts';
import { logCursorSchema, logPages, parseCursor } from '../containers/log-pages.ts';
import { Program } from '../containers/program.ts';
import { eventEntries } from '../containers/reports.ts';
import { findDependencies, type Selection } from './dependencies.ts';
import { readCalledEvents, readEvents, readNodeEvents } from './events.ts';
import { describeCluster, namespacesIn, parseNamespaces } from './inventory.ts';
import { objectLists, readObjects } from './objects.ts';
import {
  containerName,
  existedBy,
  hasExitAfter,
  listPods,
  lostRuns,
  namespaceFlags,
  type Pod,
  podName,
  podsIn,
  type Run,
  runsIn,
  STATUS_TOLERANCE_MS,
} from './pods.ts';

/** The number of lists of objects that are requested at a time. */
const LISTS_PER_PAGE = 4;
/** The characters of a label selector. The API server checks the grammar. */
const SELECTOR = /^[\w./=!<>(), -]{0,4096}$/;
const SELECTOR_HELP =
  'A label selector such as "app=web,tier in (api,db)"; without one, all pods. "scope" is a namespace, or several.';

/** Events come first, then objects, then logs in the order of their keys. */
const cursorSchema = logCursorSchema.extend({
  /** The namespaces whose objects are saved. A capture of an earlier release has none. */
  saved: z.array(z.string()).default([]),
  /** The number of lists of objects that were requested. */
  listsDone: z.number().default(0),
  /** The pod names that occur in several namespaces. */
  sharedNames: z.array(z.string()),
});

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
          yield* new PodFetch(
            kubectl,
            { configured, namespaces, selector: request.selector },
            request,
          ).pages();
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
  readonly #selection: Selection;
  readonly #request: FetchRequest;
  #sharedNames: ReadonlySet<string> = new Set();

  constructor(kubectl: Program, selection: Selection, request: FetchRequest) {
    this.#kubectl = kubectl;
    this.#selection = selection;
    this.#request = request;
  }

  async *pages(): AsyncGenerator<Page> {
    const { cursor } = this.#request;
    const listed = await this.#listPods();
    const pods = listed.filter((pod) => existedBy(pod, this.#request));
    const runs = pods.flatMap((pod) => runsIn(pod, this.#request));
    let at = cursor && parseCursor(cursor, cursorSchema);
    if (at === undefined) {
      const { saved, ...page } = await this.#overview(listed, pods);
      at = {
        saved,
        listsDone: 0,
        log: '',
        logsLeft: runs.length,
        sharedNames: namesInSeveralNamespaces(pods),
      };
      yield { ...page, cursor: at };
    }
    const lists = objectLists(at.saved, this.#selection.namespaces[0] === '*');
    while (at.listsDone < lists.length) {
      const some = lists.slice(at.listsDone, at.listsDone + LISTS_PER_PAGE);
      const parts = await Promise.all(some.map((list) => readObjects(this.#kubectl, list)));
      at = { ...at, listsDone: at.listsDone + some.length };
      yield {
        entries: parts.flatMap(({ entries }) => entries),
        missing: parts.flatMap(({ missing }) => missing),
        cursor: at,
      };
    }
    this.#sharedNames = new Set(at.sharedNames);
    const logs = new Map(runs.map((run) => [run, this.#logOf(run)]));
    const end = yield* logPages([...logs.values()], at, this.#request.maxRecords);
    if (end) yield { entries: [], cursor: end, missing: await this.#replacedLogs(logs), isLast: true };
  }

  /** The events, the namespaces whose objects follow, and the gaps that are known before any log is read. */
  async #overview(
    listed: readonly Pod[],
    pods: readonly Pod[],
  ): Promise<Omit<Page, 'cursor'> & { saved: string[] }> {
    const { namespaces } = this.#selection;
    const { saved, outside, ...notes } = await findDependencies(this.#kubectl, this.#selection, listed);
    const found = [];
    const warnings = new Set(notes.warnings);
    for (const namespace of namespaces) {
      const own = podsIn(namespace, listed);
      if (own.length === 0 && namespaces.length > 1)
        warnings.add(`No pod matches in namespace ${namespace}.`);
      found.push(await readEvents(this.#kubectl, namespace, own, saved, this.#request));
    }
    // The machine of a pod that is gone is unknown, so then all count.
    const isAnyGone = found.some(({ hasGonePod }) => hasGonePod);
    for (const namespace of outside)
      found.push(await readCalledEvents(this.#kubectl, namespace, this.#request));
    found.push(await readNodeEvents(this.#kubectl, isAnyGone ? [] : listed, this.#request));
    for (const warning of found.flatMap((one) => one.warnings)) warnings.add(warning);
    const later = listed.length - pods.length;
    if (later > 0)
      warnings.add(
        `Left out the logs of ${counted(later, 'pod')} that started after the window. Those of replaced pods are gone.`,
      );
    if (pods.some((pod) => hasExitAfter(pod, this.#request.untilMs)))
      warnings.add(
        'The objects show the pods as they are now, including containers that ended after the window. Pass "until" to analyze_logs to leave those out.',
      );
    const missing = [
      ...pods.flatMap((pod) => lostRuns(pod, this.#request)),
      ...found.flatMap((one) => one.missing),
      ...notes.missing,
    ];
    const entries = eventEntries(found.flatMap(({ events }) => events));
    return { saved, entries, missing, warnings: [...warnings] };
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
    return listPods(this.#kubectl, this.#selection.namespaces, this.#request.selector);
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
