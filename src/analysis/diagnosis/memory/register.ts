/**
 * Gives an analysis the id by which later calls find it. If its files are on disk, the call is also saved in
 * the cache, so that another process can rebuild the analysis.
 */

import { randomBytes } from 'node:crypto';
import type { RunContext } from '#common/run-context';
import { ignoreUserError } from '#common/user-error';
import { absolutePattern } from '#formats/files/collect-paths';
import { streamName } from '#formats/files/open-inputs';
import { type FileVersions, fileVersions, stampTails } from '#formats/logs/file-versions';
import type { TimeRange } from '#formats/logs/times/parse-time';
import type { Inputs } from '#telemetry/table/inputs';
import type { AnalyzedFiles } from '../../query/analysis-store.ts';
import { saveCall } from '../../query/saved-call.ts';
import type { AnalyzeArguments } from '../arguments.ts';

interface Analyzed {
  readonly paths: readonly string[];
  readonly args: AnalyzeArguments;
  readonly timezone: string | undefined;
  /** The time in question, in absolute terms. */
  readonly range: TimeRange;
  readonly inputs: Inputs;
  /** The versions of the files before they were read. Undefined for pasted text and pipes. */
  readonly versions: FileVersions | undefined;
}

/** @param knownId of an analysis that is rebuilt. Its saved call stays as it is. */
export async function register(
  { paths: given, args, timezone, range, inputs: { root, files, others }, versions }: Analyzed,
  context: RunContext,
  knownId: string | undefined,
): Promise<AnalyzedFiles> {
  const id = knownId ?? `an-${randomBytes(4).toString('hex')}`;
  const analyzed = { id, root, files, nodeFrom: args.node_from, ...(timezone !== undefined && { timezone }) };
  if (versions === undefined) return { ...analyzed, others };
  // A pasted or piped run is not saved: it cannot be read again, and a paste's path is a digest of its text.
  const onDisk = async (given: readonly string[]): Promise<string[]> =>
    given.some(streamName) ? [] : Promise.all(given.map((path) => absolutePattern(path, context.baseFolder)));
  const { baseline_paths, before_paths, date_order, node_from, check, max_findings } = args;
  const paths = await onDisk(given);
  if (knownId === undefined)
    saveCall(id, {
      request: {
        paths,
        baseline_paths: baseline_paths && (await onDisk(baseline_paths)),
        before_paths: before_paths && (await onDisk(before_paths)),
        sinceMs: range.sinceMs,
        untilMs: range.untilMs,
        timezone,
        date_order,
        node_from,
        check,
        max_findings,
      },
      hadNodes: args.nodes !== undefined,
      hadSymptom: args.symptom !== undefined,
      version: versions.stable,
      baselineVersion: await readableVersion(baseline_paths, context),
    });
  return { ...analyzed, inputs: { paths, dateOrder: date_order, stamps: stampTails(versions, files) } };
}

/** The `stable` version of the files under some paths. Undefined if there is no file that may be read. */
export async function readableVersion(
  paths: readonly string[] | undefined,
  context: RunContext,
): Promise<string | undefined> {
  const versions = paths?.length ? await fileVersions(paths, context).catch(ignoreUserError) : undefined;
  return versions?.stamps.size === 0 ? undefined : versions?.stable;
}
