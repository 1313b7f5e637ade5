/**
 * Decides which records the start or stop of a node excuses. Complaints about reaching that node and about
 * elections are expected while it is away. Failed work, such as a failed request or job, is never excused.
 */

import type { Signal } from '#catalog/patterns/names';
import { memoize } from '#common/collections';
import { isProbe } from '#formats/logs/requests/routes';
import { COMPLAINT, ERROR, FAILED_TO } from '../../run/error-score.ts';
import { isAboutPeer } from '../../run/form-signals.ts';
import type { NodeLog, Run } from '../../run/run.ts';
import type { PeerFinder } from './peer-finder.ts';
import { hasSignal } from './signal-rows.ts';

/** What a cluster logs when a member is away. Such a line names the leader or a candidate, and not that member. */
export const ELECTION_SIGNALS: readonly Signal[] = ['leader-lost', 'election-started', 'quorum-lost'];
/** The words with which an error, or a warning, says that work was not done. */
const UNDONE = {
  error: /\b(?:fail|abort|drop|discard|cancel|gave up|giving up|could not|cannot|unable)/i,
  warning: /\b(?:abort|drop|discard|gave up|giving up)/i,
};
/**
 * With one of these words, what failed is the connection itself or the upkeep of the cluster, and not a
 * user's work.
 */
const OF_LINK =
  /connect|dial|reach|contact|heartbeat|\bping|\bprob[ei]|health|peer|stream|socket|link|channel|lease|leader|raft|replica|sync|vot|gossip|watch|member|session (?:exp|clos)|\b(?:node|rpc)/i;
/**
 * This many parses take about 0.25 s. A further record is taken to name the same peer as the last parsed
 * record of its form.
 */
const MAX_PARSES = 3_000;

/** Whether a record says that a request, a job or a write failed. */
export function reportsFailedWork(run: Run, row: number): boolean {
  const { kind, isFailedWork, errorScore } = run.kindOf(row);
  if ((kind.status ?? 0) >= 500) return !isProbe(run.table.formOf(row).message);
  return isFailedWork && errorScore >= ERROR;
}

/**
 * Whether a report also says that something was not done: `checkout failed: connection refused`.
 * @param isOfReplica whether its writer is a replica of the node that is away. What that fails to do with it is upkeep.
 */
function reportsUndone(run: Run, row: number, isOfReplica: boolean): boolean {
  const { message, level } = run.table.formOf(row);
  const [what = ''] = message.split(': ', 1);
  if (OF_LINK.test(what) || (isOfReplica && FAILED_TO.test(what))) return false;
  return UNDONE[level === 'error' || level === 'fatal' ? 'error' : 'warning'].test(what);
}

/**
 * Returns a test for whether a record can be put down to the absence of another node.
 * It takes undefined for a time in which any node may be away, as while a cluster starts.
 */
export function absenceTest(
  run: Run,
  peers: PeerFinder,
): (row: number, away: NodeLog | undefined) => boolean {
  const { map } = run.loaded.inputs;
  const lastOfForm = new Map<number, string | undefined>();
  let parses = 0;
  const peerIn = memoize((row: number): string | undefined => {
    const event = run.access.reader.event(row);
    const matches = run.signals.matchesIn(event).filter(({ signal }) => isAboutPeer(signal));
    const peer = peers.peerOf(peers.mentionsIn(event, matches), run.nodeOf(row).name);
    parses++;
    lastOfForm.set(run.table.formOf(row).id, peer);
    return peer && peers.nodeNamed(peer);
  });
  const nodeIn = (row: number): string | undefined => {
    const { id } = run.table.formOf(row);
    return parses < MAX_PARSES || !lastOfForm.has(id)
      ? peerIn(row)
      : peers.nodeNamed(lastOfForm.get(id) ?? '');
  };
  return (row, away) => {
    if (run.kindOf(row).errorScore < COMPLAINT || hasSignal(run, row, ELECTION_SIGNALS)) return true;
    if (reportsFailedWork(run, row)) return false;
    const named = nodeIn(row);
    const other = named ?? away?.name;
    const isOfReplica =
      other === undefined || map.serviceOf(other) === map.serviceOf(run.nodeOf(row).name ?? '');
    if (reportsUndone(run, row, isOfReplica)) return false;
    if (named === undefined) return run.signals.of(row).some(isAboutPeer);
    return away?.name === undefined || named === away.name || named === map.serviceOf(away.name);
  };
}
