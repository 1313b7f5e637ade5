/**
 * Reads the state among some files, and starts the map of their system from it. State is a listing of cluster objects,
 * such as the output of `kubectl get`.
 *
 * The map (`SystemMap`) lists the components of the system, their addresses and the calls between them.
 */

import { counted } from '#common/plural';
import type { RunContext } from '#common/run-context';
import { listAndCount } from '#common/shorten';
import type { LogFile } from '#formats/logs/event';
import { fileHead } from '#formats/logs/parsers/probe/file-ends';
import { isFrame } from '#formats/logs/stack-trace';
import { readTimeSpans } from '#formats/logs/times/time-spans';
import { emptySnapshot } from '#formats/objects/api-object';
import { hasMarker } from '../dumps/load-dumps.ts';
import { SystemMap } from '../map.ts';
import type { Cluster } from './cluster.ts';

export interface LoadedSystem {
  readonly map: SystemMap;
  /** Undefined if there is no state. */
  readonly cluster: Cluster | undefined;
  /** The files with logs. Of a file that also holds state, only the logs are read. */
  readonly logs: LogFile[];
  /** The files that hold state, and the other output beside them. Queries read them, and an analysis of logs does not. */
  readonly aside: LogFile[];
  /** The number of lines of state. */
  readonly lines: number;
  readonly warnings: string[];
  /** What was not read completely, as clauses. */
  readonly gaps: string[];
}

const NAMES_SHOWN = 3;

export async function loadSystem(
  files: readonly LogFile[],
  context: RunContext,
  timezone?: string,
): Promise<LoadedSystem> {
  const map = new SystemMap();
  const states = files.filter(({ state }) => state);
  if (states.length === 0)
    return { map, cluster: undefined, logs: [...files], aside: [], lines: 0, warnings: [], gaps: [] };
  const [{ readState }, { Cluster }, { mapCluster }, { firstReadyTimes, statusesOf }] = await Promise.all([
    import('#formats/objects/read-state'),
    import('./cluster.ts'),
    import('./fill-map.ts'),
    import('./pods.ts'),
  ]);
  const snapshot = emptySnapshot();
  const [warnings, cut, mixed] = [[] as string[], [] as string[], new Set<LogFile>()];
  let lines = 0;
  for (const file of states) {
    const listings = snapshot.listings.length;
    const report = await readState(file, snapshot, {
      deadlineMs: context.deadlineMs,
      ...(context.signal && { signal: context.signal }),
    });
    warnings.push(...report.warnings);
    lines += report.lines - report.logLines;
    if (report.logLines > 0) mixed.add(file);
    if (!report.isIncomplete) continue;
    cut.push(file.name);
    snapshot.listings.length = listings;
  }
  const written = files.flatMap((file): LogFile | [] =>
    mixed.has(file) ? { ...file, state: { onlyLogs: true } } : file.state ? [] : file,
  );
  const ends = (await readTimeSpans(written, timezone, context)).map(({ endMs }) => endMs);
  const cluster = new Cluster(snapshot, ends.length > 0 ? ends.reduce((a, b) => Math.max(a, b)) : undefined);
  mapCluster(cluster, map);
  const others = new Set(
    cluster.objects.length > 0 ? written.filter((file) => isOtherOutput(file, map)) : [],
  );
  const readyMsOf = firstReadyTimes(cluster, map);
  // A `previous` log is set aside only if the state shows a restart. Otherwise the state is older than that log.
  const restarted = new Set(
    cluster.pods
      .filter((pod) => statusesOf(pod).some(({ restartCount }) => restartCount))
      .map((pod) => map.serviceOf(cluster.nameOf(pod))),
  );
  const early = new Set(
    written.filter(
      (file) =>
        PREVIOUS_RUN.test(file.name) &&
        restarted.has(map.serviceOf(ownerOf(file))) &&
        readyMsOf(ownerOf(file)) !== undefined &&
        !others.has(file),
    ),
  );
  const { nowMs, basis } = cluster.clock;
  const damaged = [...snapshot.damage, ...cut];
  if (snapshot.damage.length > 0)
    warnings.push(
      `${listAndCount(snapshot.damage, NAMES_SHOWN)}: not valid JSON or YAML from this line, so its objects were left out. Save the output again.`,
    );
  if (others.size > 0)
    warnings.push(
      `${listAndCount([...others], NAMES_SHOWN, ({ name }) => name)}: neither state nor a log, so not analyzed; query_logs can search it.`,
    );
  if (early.size > 0)
    warnings.push(
      `${listAndCount([...early], NAMES_SHOWN, ({ name }) => name)}: from the first start of a pod that has been ready since, so not analyzed; query_logs can search it.`,
    );
  return {
    map,
    cluster,
    logs: written
      .filter((file) => !others.has(file) && !early.has(file))
      .map((file) => withContainerName(file, map)),
    aside: [
      ...states.map((file) => ({ ...file, state: basis === 'none' ? {} : { takenMs: nowMs } })),
      ...others,
      ...early,
    ],
    lines,
    warnings,
    gaps:
      damaged.length > 0
        ? [`${counted(damaged.length, 'part')} of the state could not be read (see warnings)`]
        : [],
  };
}

const PREVIOUS_RUN = /(?:^|[/._-])previous\.\w{1,8}(?:\.gz)?$/;

/** The pod or workload that a log is named after. */
function ownerOf({ name, source = name }: LogFile): string {
  return source.slice(source.lastIndexOf('/') + 1).split('.', 1)[0] ?? '';
}

const CLOCK = /\d\d:\d\d:\d\d|(?<![\w.])1\d{9}/;
/** What support bundles and must-gather say about themselves. */
const BUNDLE_NOTES = /(?:^|\/)(?:cluster-info\/|timestamp$|version$)/;
const LOG_NAME = /(?:^|[/._-])logs?(?:[._-]|\d|$)|\.(?:out|err)$/i;

/** Whether a file beside the state is the output of another command: it has no times, no stack trace, and no log's name. */
function isOtherOutput(file: LogFile, map: SystemMap): boolean {
  if (file.state || file.bytes === 0) return false;
  const head = fileHead(file);
  // kubectl's answer if it has no log to give.
  if (/^Error from server.{0,1000}\s{0,4}$/.test(head)) return true;
  if (LOG_NAME.test(file.name.slice(file.name.lastIndexOf('/') + 1)) || map.get(ownerOf(file))) return false;
  if (hasMarker(Buffer.from(head))) return false;
  return BUNDLE_NOTES.test(file.name) || !(CLOCK.test(head) || head.split('\n').some(isFrame));
}

/** Makes `web-0.istio-proxy.log` a log of `web-0`, if the map has that component. */
function withContainerName(file: LogFile, map: SystemMap): LogFile {
  const [, folder = '', owner = '', container] =
    /^(.{0,4096}\/)?([^/.]{1,253})\.([a-z][a-z\d-]{0,62})\.log$/.exec(file.source ?? file.name) ?? [];
  if (container === undefined || !map.get(owner) || map.get(`${owner}.${container}`)) return file;
  return { ...file, source: `${folder}${owner}.log#${container}` };
}

/** All files of a system as queries read them: each once, with its events and journal lines. */
export function queriedFiles(logs: readonly LogFile[], { aside }: Pick<LoadedSystem, 'aside'>): LogFile[] {
  const states = new Map(aside.map((file) => [file.path, file.state]));
  const paths = new Set(logs.map(({ path }) => path));
  return [
    ...logs.map(({ dumpLines: _skipped, ...file }) =>
      file.state ? { ...file, state: states.get(file.path) ?? {} } : file,
    ),
    ...aside.filter(({ path }) => !paths.has(path)),
  ];
}
