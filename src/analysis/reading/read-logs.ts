import { type BuiltEvidence, buildEvidence } from '../../evidence/build-evidence.ts';
import { type ClusterEvidence, factsOf, type WrongClock } from '../../evidence/evidence.ts';
import type { Observation } from '../../evidence/observation.ts';
import { contains, type Interval } from '../../evidence/time.ts';
import { wrongClocks } from '../../evidence/wrong-clocks.ts';
import { candidateTitle } from '../../explain/explain.ts';
import { duration } from '../../explain/format.ts';
import type { LogFile } from '../../logs/event.ts';
import type { Catalogue } from '../../patterns/catalogue.ts';
import type { Ranked } from '../../ranking/rank.ts';
import type { ScanVocabulary } from '../../scan/log-scan.ts';
import type { Node } from '../../topology/node.ts';
import { iso } from '../iso.ts';
import type { AnalyzeRequest, Evidence, Finding, RunContext } from '../types.ts';
import { type Pass, scanFiles } from './scan-files.ts';

/** What was read of the time asked for, and of the minutes around it that it is judged with. */
interface Reading {
  pass: Pass;
  built: BuiltEvidence;
  around: Pass | undefined;
  judged: BuiltEvidence;
}

/**
 * Reads logs onto one time line. Where the clock of a node differs from the others' all the time, they are read once more with
 * its times put right, and a warning says so: else what it tells seems to come before its cause. Not where a file holds the
 * records of other nodes too, or the time budget ends meanwhile.
 */
export async function readOnOneClock(
  files: readonly LogFile[],
  request: AnalyzeRequest,
  context: RunContext,
  words: ScanVocabulary,
  catalogue: Catalogue,
): Promise<Reading> {
  const read = async (logs: readonly LogFile[], told: RunContext): Promise<Reading> => {
    const pass = await scanFiles(logs, request, told, words);
    const built = buildEvidence(pass.scan, catalogue, files);
    const around = await readAround(pass, request, told, words);
    return { pass, built, around, judged: around ? buildEvidence(around.scan, catalogue, files) : built };
  };
  const first = await read(files, context);
  const { pass, judged } = first;
  const wrong = judged.systems.flatMap((input) =>
    wrongClocks(input).filter(({ node }) => writesAlone(judged, node.name) && !wasStepped(input, node)),
  );
  if (wrong.length === 0 || pass.omissions.length > 0) return first;
  const putRight = pass.files.map((file) => {
    const clock = wrong.find(({ node }) => filesOf(judged, (name) => name === node.name).includes(file.name));
    return clock ? { ...file, clockAheadMs: clock.aheadMs } : file;
  });
  const again = await read(putRight, { ...context, onProgress: () => undefined });
  if (again.pass.omissions.length > 0) return first;
  again.pass.warnings.unshift(...wrong.map(tell));
  return {
    ...again,
    judged: withWrongClocks(
      again.judged,
      wrong.map((clock) => onCommonLine(clock, wrong)),
    ),
  };
}

/** A case that knows which clocks were put right for it; these may be of another reading of the same logs. */
function withWrongClocks(built: BuiltEvidence, wrong: readonly WrongClock[]): BuiltEvidence {
  const knowing = (input: ClusterEvidence): ClusterEvidence => ({
    ...input,
    wrongClocks: wrong.flatMap((clock) => {
      const node = input.nodes.find(({ name }) => name === clock.node.name);
      return node ? { ...clock, node } : [];
    }),
  });
  return { ...built, input: knowing(built.input), systems: built.systems.map(knowing) };
}

function filesOf({ streamsOf }: BuiltEvidence, isMeant: (name: string) => boolean): string[] {
  return [...streamsOf].flatMap(([{ name }, streams]) =>
    isMeant(name) ? streams.flatMap(({ files }) => [...files]) : [],
  );
}

/** A clock that was stepped was right for a time, in which its node may have told nothing that others tell. */
function wasStepped(input: ClusterEvidence, node: Node): boolean {
  return [...factsOf(input, 'time-backwards'), ...factsOf(input, 'time-forwards')].some(
    (fact) => fact.node === node,
  );
}

function writesAlone(built: BuiltEvidence, name: string): boolean {
  const ofOthers = filesOf(built, (other) => other !== name);
  return !filesOf(built, (other) => other === name).some((file) => ofOthers.includes(file));
}

/** A clock with the records that show it at their places on the common time line. */
function onCommonLine(clock: WrongClock, wrong: readonly WrongClock[]): WrongClock {
  const placed = (seen: Observation): Observation => ({
    ...seen,
    timeMs: seen.timeMs - (wrong.find(({ node }) => node === seen.observer)?.aheadMs ?? 0),
  });
  return {
    ...clock,
    moments: clock.moments.map((moment) => ({
      ...moment,
      one: placed(moment.one),
      other: placed(moment.other),
    })),
  };
}

function tell({ node, aheadMs }: WrongClock): string {
  const [is, put] = aheadMs > 0 ? ['ahead of', 'back'] : ['behind', 'forward'];
  return `${node.name}: its clock is ${duration(Math.abs(aheadMs))} ${is} the others'. Its times were shifted ${put} by ${Math.abs(aheadMs)} ms; quoted lines and queries by path show the original times.`;
}

/** Enough for the calm to compare with, the stop before a start, and the way in which a silence ends. */
const AROUND_MS = 300_000;

/**
 * Reads the time asked for once more, with some minutes on either side: what is within it cannot be judged without them.
 * Undefined where the logs hold nothing there, or the time budget ends meanwhile.
 */
export async function readAround(
  within: Pass,
  request: AnalyzeRequest,
  context: RunContext,
  words: ScanVocabulary,
): Promise<Pass | undefined> {
  const { sinceMs = -Infinity, untilMs = Infinity, aroundMs = AROUND_MS } = request;
  const wider = { ...request, sinceMs: sinceMs - aroundMs, untilMs: untilMs + aroundMs };
  const margins = [
    { fromMs: wider.sinceMs, toMs: sinceMs - 1 },
    { fromMs: untilMs + 1, toMs: wider.untilMs },
  ];
  const hasMore = [...within.indexes.values()].some((index) => index.linesOf(margins) !== undefined);
  if (aroundMs === 0 || !hasMore || within.omissions.length > 0) return undefined;
  const quiet = { ...context, onProgress: () => undefined };
  const around = await scanFiles(within.files, wider, quiet, words, within.indexes);
  return around.omissions.length === 0 ? around : undefined;
}

const MOST_OUTSIDE = 2;

/** Warnings of what lies outside the time asked for: lines that findings quote, and faults that are no findings. */
export function tellOutside(
  requested: Interval,
  outside: readonly Ranked[],
  findings: readonly Finding[],
): string[] {
  const isOutside = ({ time = '' }: Evidence): boolean =>
    time !== '' && !contains(requested, Date.parse(time), 1);
  const ids = findings.filter(({ evidence }) => evidence.some(isOutside)).map(({ id }) => id);
  const quoted = `Evidence for ${ids.join(', ')} extends beyond the requested time: ${AROUND_MS / 60_000} minutes on either side were read for context. Counts cover only the requested time.`;
  const faults = outside
    .slice(0, MOST_OUTSIDE)
    .map(({ lead }) => ({ title: candidateTitle(lead), startMs: lead.candidate.interval.startMs }))
    .map(
      ({ title, startMs }) =>
        `${startMs < requested.startMs ? 'Before' : 'After'} the requested time, from ${iso(startMs)}: ${title}. Widen "since" and "until" to see it.`,
    );
  return ids.length > 0 ? [quoted, ...faults] : faults;
}
