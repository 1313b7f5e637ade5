/**
 * Finds the CSV files that each hold one panel of a dashboard, before read-metrics.ts reads any file. Two files
 * with equal columns are normally taken for two nodes. Panels are named after what was measured instead:
 * `latency.csv` and `errors.csv`, each with the columns `cart` and `web`, are two metrics of two services.
 * series-names.ts uses the result.
 */

import { isNodeName } from '../labels.ts';
import type { MetricsFile } from '../metrics-file.ts';
import { findHeader } from './header.ts';
import { isQualifier, isQuantityName, mayBeOwners } from './owner-prefixes.ts';
import { isTimeName } from './time-column.ts';

/** As Grafana names an export: `TITLE-data-2026-11-03 09_00_00.csv`. */
const PANEL_EXPORT = /-data(?:-as-[a-z]{1,24})?-\d{4}-\d\d-\d\d/i;
const HEAD_LINES = 8;

/** Sets `repeatedColumns` on each panel to the columns that a panel with another title has too. */
export async function linkPanels(inputs: readonly MetricsFile[]): Promise<void> {
  const candidates = inputs.filter(
    ({ file, origin: { title } }) =>
      !isNodeName(title) &&
      (PANEL_EXPORT.test(file.name) || (isQuantityName(title) && /\.[ct]sv/i.test(file.name))),
  );
  if (new Set(candidates.map(({ origin }) => origin.title)).size < 2) return;
  const titlesByColumn = new Map<string, Set<string>>();
  const panels = new Map<MetricsFile, string[]>();
  for (const input of candidates) {
    const names = await columnsOf(input);
    // `queue.csv` with the columns `cpu` and `memory` is about a node.
    if (!PANEL_EXPORT.test(input.file.name) && !mayBeOwners(names) && !names.every(isQualifier)) continue;
    panels.set(input, names);
    for (const name of names)
      titlesByColumn.getOrInsertComputed(name, () => new Set()).add(input.origin.title);
  }
  for (const [input, names] of panels)
    input.repeatedColumns = new Set(names.filter((name) => (titlesByColumn.get(name)?.size ?? 0) > 1));
}

async function columnsOf(input: MetricsFile): Promise<string[]> {
  const lines: string[] = [];
  await input.previewLines((text) => (lines.push(text) < HEAD_LINES ? undefined : false));
  return (findHeader(lines)?.names ?? []).filter((name) => !isTimeName(name));
}
