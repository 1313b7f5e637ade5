/** The warnings about the records of each file, of which an answer picks those that it needs. */

import type { WarningTopic } from '#formats/logs/event';
import { groupWarnings } from '#formats/logs/group-warnings';

export interface FileWarning {
  /** The sentence, which starts with the file's name. */
  readonly text: string;
  readonly topic?: WarningTopic | undefined;
}

export interface FileWarnings {
  readonly name: string;
  readonly warnings: readonly FileWarning[];
}

/** The sentences for some files, without those of some topics. The same warning of several files is given once. */
export function listFileWarnings(
  files: readonly FileWarnings[],
  without: readonly WarningTopic[] = [],
): string[] {
  return groupWarnings(
    files.map(({ name, warnings }) => ({
      name,
      warnings: warnings.flatMap(({ text, topic }) =>
        topic !== undefined && without.includes(topic) ? [] : text,
      ),
    })),
  );
}
