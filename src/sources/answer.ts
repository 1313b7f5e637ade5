/**
 * Builds the answers of `fetch_telemetry` that list the sources or describe a capture. A capture is the folder of files
 * that one fetch stored. It is "cut" if the fetch ended early and can be resumed.
 */

import type { NextStep } from '#common/answer-fields';
import { counted } from '#common/plural';
import { truncateText } from '#common/shorten';
import type { TelemetrySignal } from '#formats/captures/entry';
import { type StoredCapture, sizeOf } from '#formats/captures/retention';
import { MANIFEST_FILE, META_FOLDER } from '#formats/files/capture-layout';
import { describeReduction, listGaps } from '#formats/files/capture-manifest';
import type { FetchAnswer } from './answer-schema.ts';
import { HOW_TO_CONFIGURE, loadKind } from './config.ts';
import type { SourceConfig } from './source.ts';

const GAPS_SHOWN = 8;
const CUT_CAPTURES_SHOWN = 3;
const READERS: Readonly<Record<TelemetrySignal, { tool: string; why: string }>> = {
  logs: { tool: 'analyze_logs', why: 'what broke first' },
  traces: { tool: 'reconstruct_trace', why: 'the slow or failing service' },
  metrics: { tool: 'analyze_metrics', why: 'what moved first' },
};

/**
 * Lists the configured sources without sending a request. Cut captures are offered too, since a canceled call returns
 * no path.
 */
export async function listSources(
  configs: readonly SourceConfig[],
  captures: readonly StoredCapture[],
): Promise<FetchAnswer> {
  if (configs.length === 0) return { summary: `No source is configured. ${HOW_TO_CONFIGURE}` };
  const sources = await Promise.all(
    configs
      .filter(({ problem }) => problem === undefined)
      .map(async (config) => {
        const { signal, selectorHelp } = await loadKind({ ...config, options: {} });
        return { name: config.name, kind: config.kind, signal, selector: selectorHelp };
      }),
  );
  const cut = captures.filter(
    ({ manifest }) => manifest.cut && configs.some(({ name }) => name === manifest.source),
  );
  return {
    summary: `${counted(sources.length, 'source is', 'sources are')} configured. Nothing was fetched: name one, with a time window. With "describe", they list what they hold.`,
    sources,
    warnings: configs.flatMap(({ problem }) => problem ?? []),
    next_steps: cut.slice(0, CUT_CAPTURES_SHOWN).map(resumeStep),
  };
}

export function describeCapture(capture: StoredCapture): FetchAnswer {
  const { path, manifest } = capture;
  const { source, signal, records, complete, asked } = manifest;
  const gaps = listGaps(manifest);
  const files = manifest.files.filter(({ name }) => !name.startsWith(`${META_FOLDER}/`)).length;
  const size = `${counted(files, 'file')}, ${Number((sizeOf(manifest) / 1e6).toPrecision(3))} MB`;
  const reduction = describeReduction({ folder: path, manifest });
  return {
    summary: [
      ...(complete ? [] : ['Incomplete: see what is missing.']),
      `Fetched ${counted(records, 'record')} (${size}) from ${source} for ${asked.since} to ${asked.until}.`,
      ...(reduction ? [`The window is large, so ${reduction}.`] : []),
    ].join(' '),
    path,
    signal,
    records,
    complete,
    reduced: reduction !== undefined,
    missing: gaps.slice(0, GAPS_SHOWN).map(({ what, why }) => ({ what: truncateText(what, 300), why })),
    warnings: manifest.warnings.map((warning) => truncateText(warning, 400)),
    next_steps: [
      ...(manifest.cut ? [resumeStep(capture)] : []),
      ...(files > 0
        ? [{ tool: READERS[signal].tool, arguments: { paths: [path] }, why: READERS[signal].why }]
        : []),
    ],
    ...(gaps.length > GAPS_SHOWN && {
      omissions: [
        {
          what: `gaps (see ${META_FOLDER}/${MANIFEST_FILE})`,
          count: gaps.length + manifest.more_missing - GAPS_SHOWN,
        },
      ],
    }),
  };
}

function resumeStep({ path, manifest: { source, asked } }: StoredCapture): NextStep {
  const why = `continue the fetch of ${asked.since} to ${asked.until}`;
  return { tool: 'fetch_telemetry', arguments: { source, resume: path }, why };
}
