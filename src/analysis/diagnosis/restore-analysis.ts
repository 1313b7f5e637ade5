/**
 * Finds an analysis by its id. If this process does not hold the analysis, it is run again from the call
 * saved in the cache.
 */

import { UserError } from '#common/user-error';
import { unknownAnalysis } from '../query/analysis-store.ts';
import type { SavedCall } from '../query/saved-call.ts';
import { analyzeLogsInput } from './arguments.ts';
import type { AnalysisContext, KeptAnalysis } from './memory/kept-analysis.ts';

const CHANGED =
  'The files have changed since this analysis ran. It was rebuilt from their current content, so its findings, node names and line numbers may differ.';
const NO_BASELINE = 'This analysis was rebuilt without its baseline, which can no longer be read.';
const NO_EARLIER_RUN = 'This analysis was rebuilt without the earlier run, which can no longer be read.';
const ALL_NODES = 'This analysis was rebuilt for all nodes, because the cache stores no node names.';
const NO_SYMPTOM =
  'This analysis was rebuilt without its symptom, which the cache does not store, so its findings may be in another order.';
const PARTIAL =
  'The time budget ended while this analysis was rebuilt, so its findings are incomplete. Repeat the call to try again.';

/**
 * Undefined if neither the process nor the cache knows the id.
 * @throws UserError if its logs can no longer be read.
 */
export async function findAnalysis(id: string, context: AnalysisContext): Promise<KeptAnalysis | undefined> {
  const known = context.analyses.get(id);
  if (known !== undefined) return known;
  const saved = (await import('../query/saved-call.ts')).loadCall(id);
  if (saved === undefined) return undefined;
  try {
    const kept = await rebuild(id, saved, context);
    if (!kept.warnings?.includes(PARTIAL)) context.analyses.put(kept);
    return kept;
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    throw new UserError(`analysis_id "${id}" cannot be rebuilt from its logs: ${error.message}`);
  }
}

/** Like `findAnalysis`. @throws UserError that lists the known ids, if the id is unknown. */
export async function restoreAnalysis(id: string, context: AnalysisContext): Promise<KeptAnalysis> {
  const found = await findAnalysis(id, context);
  if (found !== undefined) return found;
  throw unknownAnalysis(id, context.analyses);
}

/** Runs a saved call within the allowed folders and the budget of `context`. */
async function rebuild(id: string, saved: SavedCall, context: AnalysisContext): Promise<KeptAnalysis> {
  const { diagnose } = await import('./diagnose.ts');
  const { readableVersion } = await import('./memory/register.ts');
  const { absoluteArguments } = await import('#formats/logs/times/time-range');
  const { sinceMs, untilMs, baseline_paths, before_paths, ...named } = saved.request;
  const [version, baselineVersion, earlierVersion] = await Promise.all(
    [named.paths, baseline_paths, before_paths].map((paths) => readableVersion(paths, context)),
  );
  const args = analyzeLogsInput.safeParse({
    ...named,
    ...absoluteArguments({
      ...(sinceMs !== undefined && { sinceMs }),
      ...(untilMs !== undefined && { untilMs }),
    }),
    ...(baselineVersion && { baseline_paths }),
    ...(earlierVersion && { before_paths }),
    format: 'text',
    detail: 'full',
  }).data;
  if (args === undefined)
    throw new UserError('a later release saved it with an argument that this one does not know');
  const { kept } = await diagnose(named.paths, args, context, id);
  const isChanged =
    version !== saved.version || (baselineVersion ?? saved.baselineVersion) !== saved.baselineVersion;
  const warnings = [
    kept.gaps.length > 0 && performance.now() > (context.deadlineMs ?? Infinity) && PARTIAL,
    isChanged && CHANGED,
    baseline_paths && !baselineVersion && NO_BASELINE,
    before_paths && !earlierVersion && NO_EARLIER_RUN,
    saved.hadSymptom && NO_SYMPTOM,
    saved.hadNodes && ALL_NODES,
  ].filter((warning) => typeof warning === 'string');
  return { ...kept, warnings };
}
