import type { LogEvent } from '../event.ts';
import { type Entry, entryAt } from './outline.ts';
import { type PodStatus, podRecords, type Run } from './pod-records.ts';

const NO_RUN: Run = { reason: undefined, exitCode: undefined, startedAt: undefined, finishedAt: undefined };
/** Docker also reports `restarting` before the first restart, which is not yet a loop. */
const MIN_LOOP_RESTARTS = 2;

/** Records from `docker inspect`. Each container is treated as a pod. */
export function parseDockerInspect({ entries }: Entry): LogEvent[] {
  return entries
    .filter(({ value }) => value === '[')
    .flatMap((list) => list.entries)
    .flatMap((container) => podRecords(parseContainer(container)));
}

function parseContainer(container: Entry): PodStatus {
  const name = entryAt(container, 'Name')?.value.replace(/^\//, '') ?? '';
  const count = entryAt(container, 'RestartCount');
  const [network] = entryAt(container, 'NetworkSettings', 'Networks')?.entries ?? [];
  return {
    name,
    address: entryAt(network, 'IPAddress'),
    containers: count
      ? [{ name, restarts: Number(count.value), ...parseRuns(entryAt(container, 'State'), count) }]
      : [],
  };
}

/** Docker keeps one state. A start erases how the previous run ended, but not when. */
function parseRuns(state: Entry | undefined, count: Entry): { lastRun: Run; run: Run } {
  const status = entryAt(state, 'Status');
  const [startedAt, finishedAt] = [entryAt(state, 'StartedAt'), entryAt(state, 'FinishedAt')];
  if (status?.value === 'running' || status?.value === 'paused')
    return {
      lastRun: { ...NO_RUN, finishedAt, exitCode: { ...count, value: 'unknown' } },
      run: { ...NO_RUN, startedAt },
    };
  const killed = entryAt(state, 'OOMKilled');
  const reason = killed?.value === 'true' ? { ...killed, value: killed.key } : undefined;
  const ended = { reason, exitCode: entryAt(state, 'ExitCode'), startedAt, finishedAt };
  return status?.value === 'restarting' && Number(count.value) >= MIN_LOOP_RESTARTS
    ? { lastRun: ended, run: { ...NO_RUN, reason: { ...count, value: 'crash loop' } } }
    : { lastRun: NO_RUN, run: ended };
}
