/** What an analysis of logs says about state snapshots among its inputs. */

import type { Pass } from '../records/pass/scan-files.ts';
import type { NextStep } from './types.ts';

const JSON_NAME = /\.json(?:\.\w{2,3})?$/i;
const YAML_NAME = /\.ya?ml(?:\.\w{2,3})?$/i;
/** With more files, the suggested call repeats the caller's paths. */
const MAX_PATHS = 10;

interface Snapshots {
  step: NextStep;
  /** Whether the snapshots are the only files with records. */
  isAllInput: boolean;
}

/**
 * Two or more files that each hold one JSON document, or YAML without timestamps. They are still read as logs.
 * @param given the paths of the request
 */
export function findSnapshots({ files, scan, spans }: Pass, given: readonly string[]): Snapshots | undefined {
  const recordsOf = (name: string): number => scan.lengths.get(name)?.events ?? 0;
  const timed = new Set([...spans.keys()].map(({ name }) => name));
  const read = files.filter(({ name }) => recordsOf(name) > 0);
  const snapshots = read.filter(({ name }) =>
    JSON_NAME.test(name) ? recordsOf(name) === 1 : YAML_NAME.test(name) && !timed.has(name),
  );
  if (snapshots.length < 2) return undefined;
  const isAllInput = snapshots.length === read.length;
  const paths = isAllInput || snapshots.length > MAX_PATHS ? [...given] : snapshots.map(({ path }) => path);
  const why = 'where the files that look like state snapshots differ';
  return { step: { tool: 'compare_state', arguments: { paths }, why }, isAllInput };
}
