/** Words what the dumps of each process show: its hang, its threads by state, and the groups that wait. */

import { soleItem } from '../../../common/collections.ts';
import { overlap } from '../../../common/interval.ts';
import { counted } from '../../../common/plural.ts';
import type { Difference } from '../../../requests/difference.ts';
import { countStates, describeGroup, flawOf, waitingGroups } from '../../../system/dumps/hangs.ts';
import { type DumpedProcess, processesOf } from '../../../system/dumps/processes.ts';
import { isFirm } from '../../../system/objects/find-problems.ts';
import { describeAskedTime } from '../../run/asked-time.ts';
import type { Question } from '../../run/question.ts';
import { type Place, type Run, writersOf } from '../../run/run.ts';
import type { Observations, Statement } from '../../run/statement.ts';
import { shortSentence } from '../short-sentence.ts';
import { dumpPeriods } from './dump-times.ts';
import type { NamedProblem } from './named-problem.ts';

/**
 * By the certainty of a hang. A deadlock is deeper than the probes that fail because of it, and a queue may have its
 * cause elsewhere.
 */
const HARM = { stated: 1, likely: 0.7, weak: 0.15, leftover: 0.15 };
/** Of each process. */
const MAX_GROUPS = 4;

export function observeDumps(run: Run, question: Question): Observations & { problems: NamedProblem[] } {
  const all = run.aside.dumps.dumps;
  const periodOf = describeAskedTime(question) === '' ? undefined : dumpPeriods(run, question.timezone);
  const dumps = periodOf ? all.filter((dump) => overlap(periodOf(dump), question.period)) : all;
  const outside = `Left out ${counted(all.length - dumps.length, 'dump')} from outside "since" and "until". For a time without a zone, check "timezone".`;
  const processes = processesOf(dumps, (file) => soleWriter(run, file));
  const blindSpot = dumps.length === 0 ? 'no dump is from that time' : processes.flatMap(blindSpotOf)[0];
  return {
    statements: [
      ...processes.flatMap(hangStatement),
      ...processes.map(statesStatement),
      ...processes.flatMap(groupStatements),
    ],
    differences: processes.flatMap((process) => differenceOf(run, process)),
    problems: processes.flatMap(problemOf),
    warnings: dumps.length < all.length ? [outside] : [],
    ...(blindSpot !== undefined && { blindSpot }),
    counts: { dumps: dumps.length },
  };
}

function blindSpotOf({ name, dump }: DumpedProcess): string | [] {
  const flaw = flawOf(dump);
  return flaw === undefined ? [] : `the dump of ${name} ${flaw}`;
}

/** The only node that logs to a file. */
function soleWriter(run: Run, name: string): string | undefined {
  const file = run.table.files.find(({ log }) => log.name === name);
  if (file === undefined || run.aside.files.has(name)) return undefined;
  const rows = run.rows.filter((row) => row >= file.firstRow && row < file.endRow);
  return soleItem(writersOf(run, rows));
}

function statementOf({ name }: DumpedProcess, text: string, { file, line }: Place): Statement {
  return { topic: 'dumps', text, place: { file, line }, period: undefined, nodes: [name] };
}

function hangStatement(process: DumpedProcess): Statement | [] {
  const { name, fault } = process;
  if (fault === undefined) return [];
  const sentence = `${name} ${fault.text}`;
  const failure = isFirm(fault)
    ? { sentence: shortSentence(sentence), harm: HARM[fault.certainty] }
    : undefined;
  return { ...statementOf(process, sentence, fault.evidence[0]), failure };
}

function problemOf({ name, fault }: DumpedProcess): NamedProblem | [] {
  if (fault === undefined) return [];
  const text = `${name} ${fault.text}`;
  return { ...fault, text, culprits: [name], period: undefined, isCited: false, isOver: false };
}

function statesStatement(process: DumpedProcess): Statement {
  const { name, dump, dumpCount } = process;
  const among = dumpCount > 1 ? `, in one of ${dumpCount} dumps` : '';
  const flaw = dump.flaw === undefined ? '' : `; the dump ${dump.flaw}`;
  return statementOf(process, `${name}: ${countStates([dump])}${among}${flaw}`, dump.place);
}

/** The group that a hang already cites is not repeated. */
function groupStatements(process: DumpedProcess): Statement[] {
  const { name, dump, fault } = process;
  const cited = new Set(fault?.evidence.map(({ line }) => line));
  return waitingGroups(dump)
    .filter((group) => !group.some(({ place }) => cited.has(place.line)))
    .slice(0, MAX_GROUPS)
    .map((group) => statementOf(process, `${name}: ${describeGroup(group, dump)}`, group[0].place));
}

function differenceOf(run: Run, { name, fault }: DumpedProcess): Difference | [] {
  if (fault === undefined) return [];
  const [{ file, line }] = fault.evidence;
  return {
    measure: 'state',
    component: name,
    service: run.loaded.inputs.map.serviceOf(name),
    harm: HARM[fault.certainty],
    scope: 'own',
    period: undefined,
    why: `${name} ${fault.text}`,
    file,
    line,
  };
}
