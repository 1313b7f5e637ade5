/**
 * Turns thread dumps into facts about each process: whether it hangs, its threads by state, and the groups of
 * threads that wait. A blind spot is a reason why the dumps cannot rule out a hang.
 */

import { soleItem } from '#common/collections';
import { overlap } from '#common/interval';
import { counted } from '#common/plural';
import type { ProblemGroup } from '../../../objects/find-problems.ts';
import { flawOf, waitingGroups } from '../../../objects/hangs.ts';
import { type DumpedProcess, processesOf } from '../../../objects/processes.ts';
import { describeAskedTime } from '../../run/asked-time.ts';
import type { FactBase, Observations } from '../../run/observations.ts';
import type { Question } from '../../run/question.ts';
import { type Place, type Run, writersOf } from '../../run/run.ts';
import { dumpPeriods } from './dump-times.ts';

export type DumpFact = FactBase & { readonly process: DumpedProcess } & (
    | { readonly type: 'hang'; readonly problem: ProblemGroup }
    | { readonly type: 'threads' }
    | { readonly type: 'waiting-threads'; readonly group: ReturnType<typeof waitingGroups>[number] }
  );

/** The most groups of waiting threads that are listed for one process. */
const MAX_GROUPS = 6;

export function observeDumps(run: Run, question: Question): Observations<DumpFact> {
  const all = run.aside.dumps.dumps;
  const periodOf = describeAskedTime(question) === '' ? undefined : dumpPeriods(run, question.timezone);
  const dumps = periodOf ? all.filter((dump) => overlap(periodOf(dump), question.period)) : all;
  const outside = `Left out ${counted(all.length - dumps.length, 'dump')} from outside "since" and "until". For a time without a zone, check "timezone".`;
  const processes = processesOf(dumps, (file) => soleWriter(run, file));
  const blindSpot = dumps.length === 0 ? 'no dump is from that time' : processes.flatMap(blindSpotOf)[0];
  return {
    facts: [
      ...processes.flatMap(hangOf),
      ...processes.map((process): DumpFact => ({ type: 'threads', ...about(process, process.dump.place) })),
      ...processes.flatMap(waitingThreads),
    ],
    warnings: dumps.length < all.length ? [outside] : [],
    ...(blindSpot !== undefined && { blindSpot }),
    counts: { dumps: dumps.length },
  };
}

function blindSpotOf({ name, dump, lastingWait }: DumpedProcess): string | [] {
  const flaw = flawOf(dump);
  if (flaw !== undefined) return `the dump of ${name} ${flaw}. Take another dump`;
  return lastingWait === undefined
    ? []
    : `${name} may hang: ${lastingWait}. Check whether its work gets done`;
}

/** The only node that logs to a file. */
function soleWriter(run: Run, name: string): string | undefined {
  const file = run.table.files.find(({ log }) => log.name === name);
  if (file === undefined || run.aside.files.has(name)) return undefined;
  const rows = run.rows.filter((row) => row >= file.firstRow && row < file.endRow);
  return soleItem(writersOf(run, rows));
}

function about(process: DumpedProcess, { file, line }: Place): FactBase & { process: DumpedProcess } {
  return { process, place: { file, line }, period: undefined, nodes: [process.name] };
}

function hangOf(process: DumpedProcess): DumpFact | [] {
  const { problem } = process;
  return problem ? { type: 'hang', problem, ...about(process, problem.evidence[0]) } : [];
}

/** The group that a hang already cites is not repeated. */
function waitingThreads(process: DumpedProcess): DumpFact[] {
  const cited = new Set(process.problem?.evidence.map(({ line }) => line));
  return waitingGroups(process.dump)
    .filter((group) => !group.some(({ place }) => cited.has(place.line)))
    .slice(0, MAX_GROUPS)
    .map((group) => ({ type: 'waiting-threads', group, ...about(process, group[0].place) }));
}
