import { unknownAnalysis } from '../analyses/analysis-store.ts';
import type { AnalysisContext, KeptAnalysis } from './memory/kept-analysis.ts';

export async function findAnalysis(id: string, context: AnalysisContext): Promise<KeptAnalysis | undefined> {
  return context.analyses.get(id);
}

export async function restoreAnalysis(id: string, context: AnalysisContext): Promise<KeptAnalysis> {
  const found = await findAnalysis(id, context);
  if (found !== undefined) return found;
  throw unknownAnalysis(id, context.analyses);
}
