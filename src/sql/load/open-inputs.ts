import type { RunContext } from '../../common/run-context.ts';
import { ignoreUserError, UserError } from '../../common/user-error.ts';
import { inferDateOrders } from '../../logs/times/date-orders.ts';
import { inferTimeZones } from '../../logs/times/time-zones.ts';
import { inferYears } from '../../logs/times/years.ts';
import type { StoredAnalysis } from '../../old-diagnosis/answer/analysis-store.ts';
import { withCurrentFiles } from '../../old-diagnosis/answer/reuse/current-files.ts';
import { nameNodes } from '../../old-diagnosis/answer/reuse/node-names.ts';
import { sourceFromAnalysis } from '../../old-diagnosis/answer/reuse/open-log-source.ts';
import { findTelemetry } from '../../old-diagnosis/read/other-telemetry.ts';
import type { Inputs } from './fill-tables.ts';

export const PARTIAL = 'Partial: some input was not read (see "warnings").';

/**
 * The logs, spans and metrics of an earlier analysis, or those under some paths.
 * @throws UserError if a path cannot be used
 */
export async function openInputs(
  from: StoredAnalysis | { paths: readonly string[] },
  context: RunContext,
): Promise<Inputs> {
  if (!('paths' in from)) {
    const found = from.inputs && (await findTelemetry(from.inputs.paths, context).catch(ignoreUserError));
    const others = found?.others ?? [];
    const logs = sourceFromAnalysis(await withCurrentFiles(from, context));
    const otherPaths = new Set(others.map(({ path }) => path));
    return {
      logs: { ...logs, files: logs.files.filter(({ path }) => !otherPaths.has(path)) },
      others,
      map: from.map,
    };
  }
  const { root, others, warnings, unread, isLate, ...found } = await findTelemetry(from.paths, context);
  if (isLate)
    throw new UserError(
      'The files cannot be opened within the time budget. Unpack archives, or pass fewer files.',
    );
  const named = await nameNodes(
    inferTimeZones(inferYears(await inferDateOrders(found.files, undefined, context))),
    context,
  );
  const notices = unread > 0 ? [PARTIAL] : [];
  return {
    logs: {
      ...sourceFromAnalysis({ id: '', root, ...named, warnings, notices }),
      isAnalyzed: false,
    },
    others,
    map: named.map,
  };
}
