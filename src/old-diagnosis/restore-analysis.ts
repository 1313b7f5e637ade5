import { setTimeout as sleep } from 'node:timers/promises';
import { unknownAnalysis } from '../analyses/analysis-store.ts';
import type { RunContext } from '../common/run-context.ts';
import type { AnalysisContext, KeptAnalysis } from './answer/analysis-store.ts';

const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/**
 * The analysis with an id: from the store, else rebuilt from the call in the cache. Undefined if neither knows it.
 * @throws UserError if its logs can no longer be read.
 */
export async function findAnalysis(id: string, context: AnalysisContext): Promise<KeptAnalysis | undefined> {
  const { analyses } = context;
  const known = analyses.get(id);
  if (known !== undefined) return known;
  const saved = (await import('../analyses/saved-call.ts')).loadCall(id);
  if (saved === undefined) return undefined;
  const { rebuildAnalysis } = await import('./rebuild-analysis.ts');
  const running = analyses.rebuilds.get(id);
  const shared = running && (await waitFor(running, context));
  if (shared !== undefined) return shared;
  const rebuild = rebuildAnalysis(id, saved, context);
  analyses.rebuilds.set(id, rebuild);
  return rebuild.finally(() => analyses.rebuilds.delete(id));
}

/** Like `findAnalysis`. @throws UserError that lists the known ids, if the id is unknown. */
export async function restoreAnalysis(id: string, context: AnalysisContext): Promise<KeptAnalysis> {
  const found = await findAnalysis(id, context);
  if (found !== undefined) return found;
  throw unknownAnalysis(id, context.analyses);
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
