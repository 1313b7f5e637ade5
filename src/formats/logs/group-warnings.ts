/** Merges the warnings from reading many log files, so that an answer states each problem once. */
import { listAndCount } from '#common/shorten';

const MAX_NAMES = 3;

/** The warnings from reading one file. Each starts with the file's name. */
interface FileWarnings {
  name: string;
  warnings: readonly string[];
}

/**
 * Merges the same warning from several files: the first file's text, then the other files and their number.
 * Warnings that differ only in numbers are the same. The order of first occurrence is kept.
 */
export function groupWarnings(files: readonly FileWarnings[]): string[] {
  const groups = new Map<string, { warning: string; others: string[] }>();
  for (const { name, warnings } of files) {
    for (const warning of warnings) {
      const problem = warning.startsWith(name) ? warning.slice(name.length) : warning;
      const key = problem.replace(/\d+/g, '0').replace('0 lines (first: line 0) are', 'line 0 is');
      const group = groups.get(key);
      if (group === undefined) groups.set(key, { warning, others: [] });
      else group.others.push(name);
    }
  }
  return Array.from(groups.values(), ({ warning, others }) =>
    others.length === 0
      ? warning
      : `${warning} (${others.length + 1} files in total: also ${listAndCount(others, MAX_NAMES)})`,
  );
}
