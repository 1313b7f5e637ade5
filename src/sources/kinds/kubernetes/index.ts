/**
 * The Kubernetes source. Through the user's kubectl it fetches the events and logs of the selected pods, and the
 * objects around them. A run is one start of a container, with its own log. The cursor lets a later call continue the
 * fetch.
 */

import { z } from 'zod';
import { counted } from '#common/plural';
import { UserError } from '#common/user-error';
import type { Missing } from '#formats/captures/entry';
import type { FetchedPage, FetchRequest, SourceKind } from '../../source.ts';
import { ContainerLog, LARGE_LOG_CHARS, RESTARTED } from '../containers/container-log.ts';
import { logCursorSchema, logPages, parseCursor } from '../containers/log-pages.ts';
import { Program } from '../containers/program.ts';
import { eventEntries } from '../containers/reports.ts';
import { findDependencies, type PodSelection } from './dependencies.ts';
import { readEvents } from './events.ts';
import { describeCluster, namespacesIn, parseNamespaces } from './inventory.ts';
import { objectLists, readObjects } from './objects.ts';
import {
  type ContainerRun,
  containerName,
  existedBy,
  hasExitAfter,
  listPods,
  lostRuns,
  namespaceFlags,
  type Pod,
  podName,
  podsIn,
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
        using kubectl = connect(request.selector);
        const namespaces = namespacesIn(request.scope, configured);
        const { cluster, namespace } = await currentContext(kubectl);
        context.identify(
          `${cluster || context.env.KUBERNETES_SERVICE_HOST} ${namespaces[0] ? '' : namespace}`,
        );
        yield* pages(kubectl, { configured, namespaces, selector: request.selector }, request);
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
  const nothing = '--field-selector=metadata.name=-';
  for (const namespace of namespaces)
    await kubectl.text(['get', 'pods,events', ...namespaceFlags(namespace), nothing]);
  return `Kubernetes ${serverVersion.gitVersion}`;
}

async function* pages(
  kubectl: Program,
  selection: PodSelection,
  request: FetchRequest,
): AsyncGenerator<FetchedPage> {
  const { namespaces, selector } = selection;
  const listed = await listPods(kubectl, namespaces, selector);
  const pods = listed.filter((pod) => existedBy(pod, request));
  const runs = pods.flatMap((pod) => runsIn(pod, request));
  let at = request.cursor && parseCursor(request.cursor, cursorSchema);
  if (at === undefined) {
    const { saved, ...page } = await overview(kubectl, selection, listed, pods, request);
    at = { saved, listsDone: 0, log: '', logsLeft: runs.length, sharedNames: namesInSeveralNamespaces(pods) };
    yield { ...page, cursor: at };
  }
  const lists = objectLists(at.saved, namespaces[0] === '*');
  while (at.listsDone < lists.length) {
    const some = lists.slice(at.listsDone, at.listsDone + LISTS_PER_PAGE);
    const parts = await Promise.all(some.map((list) => readObjects(kubectl, list)));
    at = { ...at, listsDone: at.listsDone + some.length };
    const entries = parts.flatMap((part) => part.entries);
    yield { entries, missing: parts.flatMap((part) => part.missing), cursor: at };
  }
  const sharedNames = new Set(at.sharedNames);
  const logs = new Map(runs.map((run) => [run, logOf(kubectl, run, sharedNames, request)]));
  const end = yield* logPages([...logs.values()], at, request.maxRecords);
  if (end)
    yield { entries: [], cursor: end, missing: await replacedLogs(kubectl, selection, logs), isLast: true };
}

/**
 * The events, the namespaces whose objects follow, and the gaps that are known before any log is read.
 * @param pods those of the `listed` pods that existed in the window
 */
async function overview(
  kubectl: Program,
  selection: PodSelection,
  listed: readonly Pod[],
  pods: readonly Pod[],
  request: FetchRequest,
): Promise<Omit<FetchedPage, 'cursor'> & { saved: string[] }> {
  const { namespaces } = selection;
  const dependencies = await findDependencies(kubectl, selection, listed);
  const report = await readEvents(kubectl, namespaces, dependencies, listed, request);
  const empty = namespaces.filter((name) => namespaces.length > 1 && podsIn(name, listed).length === 0);
  const warnings = [
    ...dependencies.warnings,
    ...empty.map((name) => `No pod matches in namespace ${name}.`),
    ...report.warnings,
  ];
  if (listed.length > pods.length)
    warnings.push(
      `Left out the logs of ${counted(listed.length - pods.length, 'pod')} that started after the window. Those of replaced pods are gone.`,
    );
  if (pods.some((pod) => hasExitAfter(pod, request.untilMs)))
    warnings.push(
      'The objects show the pods as they are now, including containers that ended after the window. Pass "until" to analyze_logs to leave those out.',
    );
  const missing = [
    ...pods.flatMap((pod) => lostRuns(pod, request)),
    ...report.missing,
    ...dependencies.missing,
  ];
  return { saved: dependencies.saved, entries: eventEntries(report.events), missing, warnings };
}

/** The logs that a restart since the listing has replaced: kubectl can ask only for the current or the previous one. */
async function replacedLogs(
  kubectl: Program,
  { namespaces, selector }: PodSelection,
  logs: ReadonlyMap<ContainerRun, ContainerLog>,
): Promise<Missing[]> {
  const current = [...logs].filter(
    ([run, log]) => log.wasRead && !run.isPrevious && run.finishedMs === undefined,
  );
  if (current.length === 0) return [];
  const always = { sinceMs: -Infinity, untilMs: Infinity };
  const now = (await listPods(kubectl, namespaces, selector)).flatMap((pod) => runsIn(pod, always));
  const byKey = new Map(now.map((run) => [runKey(run), run]));
  return current.flatMap(([run, { firstMs }]) => {
    const nextMs = byKey.get(runKey({ ...run, number: run.number + 1 }))?.startedMs;
    const isReplaced = nextMs !== undefined && (firstMs ?? Infinity) >= nextMs;
    return isReplaced ? { what: `log of ${containerName(run)}`, why: RESTARTED } : [];
  });
}

function logOf(
  kubectl: Program,
  run: ContainerRun,
  sharedNames: ReadonlySet<string>,
  request: FetchRequest,
): ContainerLog {
  const { pod, container, number, isPrevious, startedMs, finishedMs = Infinity } = run;
  const { namespace, name, uid } = pod.metadata;
  const flags = [`--namespace=${namespace}`, `--container=${container}`, `--previous=${isPrevious}`];
  // The analysis identifies a pod by its name, so namesakes are told apart as in DNS: `db-0.eu`, `db-0.us`.
  const node = sharedNames.has(name) ? `${name}.${namespace}` : name;
  const origin = {
    key: runKey(run),
    name: `${isPrevious ? 'previous log' : 'log'} of ${containerName(run)}`,
    // The layout of the kubelet's own folder, in which the analysis takes all logs of a pod as one node.
    file: [`${namespace}_${node}_${uid}`, container, `${number}.log`],
    startsMs: startedMs === undefined ? [] : [startedMs],
    endMs: finishedMs + STATUS_TOLERANCE_MS,
    open: (since?: string) => {
      const range = since ? `--since-time=${since}` : `--limit-bytes=${LARGE_LOG_CHARS}`;
      return kubectl.stream(['logs', ...flags, '--timestamps', '--tail=-1', range, '--', name]);
    },
  };
  return new ContainerLog(origin, request);
}

function namesInSeveralNamespaces(pods: readonly Pod[]): string[] {
  const names = pods.map(({ metadata }) => metadata.name).sort();
  return [...new Set(names.filter((name, index) => name === names[index - 1]))];
}

function runKey({ pod, container, number }: ContainerRun): string {
  return `${podName(pod)}/${pod.metadata.uid}/${container}/${String(number).padStart(9, '0')}`;
}
