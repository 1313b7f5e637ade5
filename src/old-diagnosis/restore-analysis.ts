import { setTimeout as sleep } from 'node:timers/promises';
import type { RunContext } from '../common/run-context.ts';
import { UserError } from '../common/user-error.ts';
import type { AnalysisContext, KeptAnalysis } from './answer/analysis-store.ts';
import { withBudgetShare } from './read/time-budget.ts';

const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/**
 * The analysis with an id: from the store, else rebuilt from the call in the cache. Undefined if neither knows it.
 * @param budgetShare the part of the remaining time that a rebuild may take
 * @throws UserError if its logs can no longer be read.
 */
export async function findAnalysis(
  id: string,
  context: AnalysisContext,
  budgetShare: number = 1,
): Promise<KeptAnalysis | undefined> {
  const { analyses } = context;
  const known = analyses.get(id);
  if (known !== undefined) return known;
  const saved = (await import('./answer/reuse/saved-call.ts')).loadCall(id);
  if (saved === undefined) return undefined;
  const { rebuildAnalysis } = await import('./rebuild-analysis.ts');
  const limited = withBudgetShare(context, budgetShare);
  const running = analyses.rebuilds.get(id);
  const shared = running && (await waitFor(running, context));
  if (shared !== undefined) return shared;
  const rebuild = rebuildAnalysis(id, saved, limited);
  analyses.rebuilds.set(id, rebuild);
  return rebuild.finally(() => analyses.rebuilds.delete(id));
}

/** Like `findAnalysis`. @throws UserError that lists the known ids, if the id is unknown. */
export async function restoreAnalysis(
  id: string,
  context: AnalysisContext,
  budgetShare?: number,
): Promise<KeptAnalysis> {
  const found = await findAnalysis(id, context, budgetShare);
  if (found !== undefined) return found;
  const known = context.analyses.list().slice(0, 5);
  throw new UserError(
    `unknown analysis_id "${id.slice(0, 60)}"${known.length === 0 ? '' : `: this session has ${known.map((one) => one.id).join(', ')}`}. ` +
      'An analysis of pasted text or piped input is not saved, and others last until they leave the cache. ' +
      'Call analyze_logs to create one, or pass "paths" instead.',
  );
}

/** The result of another call's rebuild. Undefined if that call fails or is canceled, or outlasts this one's budget. */
async function waitFor(
  rebuild: Promise<KeptAnalysis>,
  { signal, deadlineMs = Infinity }: RunContext,
): Promise<KeptAnalysis | undefined> {
  const timer = new AbortController();
  const stop = (): void => timer.abort();
  signal?.throwIfAborted();
  signal?.addEventListener('abort', stop);
  const waitMs = Math.min(Math.max(0, deadlineMs - performance.now()), MAX_TIMEOUT_MS);
  const found = await Promise.race([rebuild, sleep(waitMs, undefined, { signal: timer.signal })]).catch(
    () => undefined,
  );
  stop();
  signal?.removeEventListener('abort', stop);
  signal?.throwIfAborted();
  return found;
}
