/**
 * Groups thread dumps by the process that they show, and turns each process's hang into a problem like those of cluster
 * objects.
 */

import { type Dump, fileName } from '#telemetry/system/dumps/dump';
import type { ProblemGroup } from './find-problems.ts';
import { describeLastingWait, findHang, flawOf } from './hangs.ts';

/** The `kind` of the object that stands for a hung process. */
export const PROCESS = 'Process';

export interface DumpedProcess {
  readonly name: string;
  /** The process's last dump with a hang, or else its last dump. Counts are never added up over dumps. */
  readonly dump: Dump;
  readonly dumpCount: number;
  readonly problem: ProblemGroup | undefined;
  /** The threads that may hang although they wait for no lock, as a clause. */
  readonly lastingWait: string | undefined;
}

/**
 * The dumped processes, those that hang first.
 * @param writerOf the node that writes a file, if there is only one
 */
export function processesOf(
  dumps: readonly Dump[],
  writerOf: (file: string) => string | undefined,
): DumpedProcess[] {
  const byWriter = Map.groupBy(dumps, ({ place, label, noun }) => [place.file, label, noun].join('\n'));
  const processes = [...byWriter.values()].flatMap((writerDumps): DumpedProcess | [] => {
    const judged = writerDumps.map((dump) => ({ dump, hang: findHang(dump) }));
    const chosen = judged.findLast(({ hang }) => hang) ?? judged.at(-1);
    if (chosen === undefined) return [];
    const { dump, hang } = chosen;
    const name = writerOf(dump.place.file) ?? dump.label ?? nameOfFile(dump.place.file);
    // A later complete dump without a hang weakens a queue. A deadlock stays certain, since only a kill ends it.
    const isOver = judged.slice(judged.indexOf(chosen) + 1).some((later) => !flawOf(later.dump));
    const problem = hang && {
      ...hang,
      ...(isOver && { text: `${hang.text.replace(/^has/, 'had')}; a later dump shows no hang` }),
      ...(isOver && hang.certainty !== 'stated' && { certainty: 'weak' as const }),
      depth: 'other' as const,
      object: { kind: PROCESS, metadata: { name } },
      culprits: [name],
      affects: [],
    };
    return {
      name,
      dump,
      dumpCount: writerDumps.length,
      lastingWait: describeLastingWait(dump, writerDumps[writerDumps.indexOf(dump) - 1]),
      problem: problem && { ...problem, members: [problem], cause: undefined },
    };
  });
  const weight = ({ problem }: DumpedProcess): number =>
    ['weak', 'likely', 'stated'].indexOf(problem?.certainty ?? '');
  return processes.sort((a, b) => weight(b) - weight(a));
}

/** A path without its extensions. Its folder stays, since each pod's may have a `threads.txt`. */
function nameOfFile(file: string): string {
  const base = fileName(file);
  return file.slice(0, -base.length) + base.replace(/(?<=.)\.[a-z]{1,7}(?:\.(?:gz|zst|bz2|xz))?$/, '');
}
