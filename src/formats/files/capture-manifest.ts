/**
 * The manifest of a capture: what was asked of a source, what came and what is missing. A capture is the folder that
 * one fetch from a source, such as Loki, stores. A gap is a part of the data that the capture lacks. A reduced capture
 * has counts and selected records in place of all records.
 */

import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { counted } from '#common/plural';
import { keepStart } from '#common/shorten';
import { MANIFEST_FILE, META_FOLDER } from './capture-layout.ts';

const MAX_MANIFEST_BYTES = 32 * 2 ** 20;
const GAPS_NAMED = 3;
const MAX_GAP_CHARS = 200;

const manifestSchema = z.object({
  format: z.literal(1),
  source: z.string(),
  kind: z.string(),
  /** A hash of the source's address and options, without credentials. */
  source_hash: z.string(),
  /** The same for the server that answered, whose address may come from a variable. */
  server_hash: z.string().optional(),
  signal: z.enum(['logs', 'traces', 'metrics']),
  /** `until` is inclusive. */
  asked: z.object({
    since: z.iso.datetime(),
    until: z.iso.datetime(),
    selector: z.string(),
    scope: z.string().optional(),
  }),
  fetched_at: z.string(),
  records: z.number(),
  /** `key` holds the path segments that the source gave, and `name` the safe path. */
  files: z.array(z.object({ name: z.string(), key: z.string(), records: z.number(), bytes: z.number() })),
  complete: z.boolean(),
  /** Gaps that continuing will not fill. */
  missing: z.array(z.object({ what: z.string(), why: z.string() })),
  /** Gaps beyond those that are listed. */
  more_missing: z.number(),
  warnings: z.array(z.string()),
  /** The size of what the source reduced to counts and samples. */
  reduced: z.object({ records: z.number(), bytes: z.number() }).optional(),
  /** Set if the fetch ended early and can be continued. */
  cut: z.object({ why: z.string(), cursor: z.record(z.string(), z.unknown()).optional() }).optional(),
});

export type Manifest = z.output<typeof manifestSchema>;

/** A capture among the inputs of a call. */
export interface Capture {
  folder: string;
  /** Undefined if it is damaged, or from a later release. */
  manifest: Manifest | undefined;
}

/** Undefined if the manifest cannot be read. */
export function readManifest(folder: string, mayRead?: (realPath: string) => boolean): Manifest | undefined {
  try {
    const path = realpathSync.native(join(folder, META_FOLDER, MANIFEST_FILE));
    const stats = statSync(path);
    if (mayRead?.(path) === false || !stats.isFile() || stats.size > MAX_MANIFEST_BYTES) return undefined;
    return manifestSchema.parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch {
    return undefined;
  }
}

/** The listed gaps of a capture. If the fetch ended early, the rest of the window comes first. */
export function listGaps({ cut, missing }: Manifest): Manifest['missing'] {
  return [...(cut ? [{ what: 'the rest of the time window', why: cut.why }] : []), ...missing];
}

/** What a capture lacks, as a clause. Undefined if it is complete. */
export function describeGaps({ folder, manifest }: Capture): string | undefined {
  if (manifest === undefined)
    return `the manifest in ${folder} cannot be read, so the capture may be incomplete`;
  const gaps = listGaps(manifest);
  if (gaps.length === 0) return undefined;
  const named = gaps
    .slice(0, GAPS_NAMED)
    .map(
      ({ what, why }) =>
        `${keepStart(what, MAX_GAP_CHARS)} (${keepStart(why, MAX_GAP_CHARS).replace(/\.$/, '')})`,
    );
  const others = gaps.length > GAPS_NAMED ? `, and more (see ${META_FOLDER}/${MANIFEST_FILE})` : '';
  return `the capture from ${keepStart(manifest.source, MAX_GAP_CHARS)} lacks ${named.join(', ')}${others}`;
}

/** How a capture was reduced, as a clause. Undefined if it holds every record. */
export function describeReduction({ manifest }: Capture): string | undefined {
  if (manifest?.reduced === undefined) return undefined;
  const all = counted(manifest.reduced.records, 'record');
  return `${keepStart(manifest.source, MAX_GAP_CHARS)} reduced ${all} to counts and ${counted(manifest.records, 'selected record')}`;
}

/** What every tool says about the captures that it reads. */
export function captureWarnings(capture: Capture): string[] {
  const gaps = describeGaps(capture);
  const reduction = describeReduction(capture);
  return [
    ...(gaps === undefined ? [] : [`Incomplete input: ${gaps}.`]),
    ...(reduction === undefined
      ? []
      : [
          `Reduced input: ${reduction}. Only analyze_logs uses the counts; the records favor what is rare, failed or slow, so their shares and percentiles are not those of the window. For all records, fetch a shorter window.`,
        ]),
  ];
}
