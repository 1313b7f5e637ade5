import { buildEvidence } from '../../evidence/build-evidence.ts';
import { inferDateOrders } from '../../logs/date-orders.ts';
import { findFiles } from '../../logs/files/find-files.ts';
import { counted } from '../../logs/plural.ts';
import { UserError } from '../../logs/user-error.ts';
import { loadCatalogue } from '../../patterns/load-catalogue.ts';
import type { ScanVocabulary } from '../../scan/log-scan.ts';
import type { Run } from '../baseline.ts';
import type { AnalyzeRequest, Omission, RunContext } from '../types.ts';
import { lookCloser } from './rescan.ts';
import { scanFiles } from './scan-files.ts';

/**
 * Reads the healthy run, whole whatever `since` and `until` say. Undefined where none was asked for, or where the time
 * budget ended before both runs were read: against half a run everything seems new or gone.
 * @throws UserError where it holds no record
 */
export async function readBaseline(
  request: AnalyzeRequest,
  context: RunContext,
  words: ScanVocabulary,
  notes: { warnings: string[]; omissions: Omission[] },
): Promise<(Run & { root: string }) | undefined> {
  if (request.baselinePaths === undefined) return undefined;
  const found = await findFiles(request.baselinePaths, context);
  found.files = await inferDateOrders(found.files, request.dateOrder, context);
  const whole: AnalyzeRequest = { ...request };
  delete whole.sinceMs;
  delete whole.untilMs;
  const complete = notes.omissions.length === 0;
  const pass = complete ? await scanFiles(found.files, whole, context, words) : undefined;
  if (pass === undefined || pass.omissions.length > 0) {
    notes.omissions.push({
      what: 'the baseline comparison: the time budget ended before both runs were read. Pass fewer files for each',
      count: found.files.length,
    });
    return undefined;
  }
  notes.warnings.push(...found.warnings, ...pass.warnings);
  if (pass.scan.streams.size === 0) {
    throw new UserError(
      `no records found in ${counted(found.files.length, 'file')} of "baseline_paths"; pass the logs of a healthy run, or omit it`,
    );
  }
  const built = buildEvidence(pass.scan, loadCatalogue());
  built.systems = await lookCloser(built, pass, whole, context);
  return { scan: pass.scan, built, root: found.root };
}
