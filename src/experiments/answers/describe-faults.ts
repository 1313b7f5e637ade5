/** Says what became of the faults of some runs. */

import { tally } from '#common/collections';
import { describeSelector, formatFault, untilOf } from '#common/fault';
import { counted } from '#common/plural';
import { shellQuote } from '#common/safety/command-line';
import { describeLeaders, describePartition } from '#formats/files/injected-partitions';
import { type FaultRecord, settingsOf } from '#formats/files/recording-manifest';
import { durationOf, hitsProcess } from '../faults/actions.ts';
import { sharedStart } from '../verdicts/heads.ts';

/**
 * Returns a few lines for each fault. Faults that did not fire in every run come first, with the most similar messages.
 * @param runs the fault records of each run; all runs have the same faults
 */
export function describeFaults(runs: readonly (readonly FaultRecord[])[]): string[] {
  const byFault = (runs[0] ?? []).map((_, i) => runs.flatMap((faults) => faults[i] ?? []));
  const hasMissed = (records: readonly FaultRecord[]): number => Number(records.some(({ fired }) => !fired));
  return byFault.sort((a, b) => hasMissed(b) - hasMissed(a)).flatMap(describe);
}

function describe(records: readonly FaultRecord[]): string[] {
  const missed = records.filter(({ fired }) => !fired);
  // The last run is quoted, since the first run on new services is the least typical.
  const record = missed[0] ?? records.at(-1);
  if (record === undefined) return [];
  const { action, at, unreachable } = record;
  const nearest = unreachable === undefined ? (record.nearest ?? []) : [];
  const name = `The ${action} ${describeSelector(settingsOf(record))}`;
  const among = (count: number): string =>
    records.length > 1 ? ` in ${count} of ${records.length} runs` : '';
  if (missed.length === 0) {
    const waited =
      record.until === undefined ? [] : records.filter(({ until_message }) => until_message === undefined);
    const whole = records.filter((one) => one.whole).length;
    const limit = `"${untilOf(record)?.on ?? untilOf(record)?.at}" did not complete${among(waited.length)} while it lasted, for up to ${durationOf(record)} ms.`;
    return [
      `${name} fired${among(records.length)}, at ${at}`,
      ...describeMoves(record).map((sentence) => `  ${sentence}.`),
      ...describeVictims(records),
      ...(whole > 0
        ? [
            `  Where it passed, the run was made again with the whole ${durationOf(record)} ms${among(whole)}.`,
          ]
        : []),
      ...(waited.length > 0 ? [`  ${limit}`] : []),
    ];
  }
  return [
    `${name} did not fire${among(missed.length)}: ${whyUnfired(record)}.${nearest.length > 0 ? ' The nearest:' : ''}`,
    ...nearest.map((line) => `  ${line}`),
    ...describeSuccessor(record, records),
  ];
}

/** A sentence, without a full stop, for each source line of the fault that has moved. */
export function describeMoves(record: FaultRecord): string[] {
  const pairs = [
    [record.line, record.moved?.at],
    [untilOf(record)?.at, record.moved?.until],
  ];
  return pairs.flatMap(([given, moved]) =>
    moved === undefined ? [] : `${given} has no such operation any more, so the one at ${moved} counts`,
  );
}

/** Whom a partition or a fault with a role has hit, which may differ from run to run. */
function describeVictims(records: readonly FaultRecord[]): string[] {
  const sentences = records.flatMap((record) => {
    const { hit = [], apart, leaders } = record;
    const what = `It ${apart ? describePartition(record) : `hit ${hit.join()}`}`;
    return apart || leaders ? [what, ...describeLeaders(record)].join('; ') : [];
  });
  return Array.from(
    tally(sentences),
    ([sentence, count]) => `  ${sentence}${records.length > 1 ? ` (${counted(count, 'run')})` : ''}.`,
  );
}

/**
 * Suggests a replacement for a fault if no run had its message, and each run had another about the same key or
 * resource.
 */
function describeSuccessor(fault: FaultRecord, records: readonly FaultRecord[]): string[] {
  const on = sharedStart(records.map(({ successor = '' }) => successor));
  if (on.trim() === '') return [];
  return [
    `If a fix has changed the message, use this fault in its place: --fault ${shellQuote(formatFault({ ...settingsOf(fault), on }))}`,
  ];
}

/** Why a fault did not fire, as a clause. */
export function whyUnfired(record: FaultRecord): string {
  const { action, matches = 0, nth = 1, reply, from, to, target, unreachable } = record;
  if (unreachable !== undefined)
    return `service ${unreachable} had ended, or is a daemon whose process cannot be found; run it in the foreground`;
  if (record.missed === 'released') return 'it was released before its message came';
  if (record.missed === 'overlapped') return 'another hold of the search lasted when its message came';
  if (record.missed === 'one side') return 'its roles left no service on one of its sides';
  if (record.missed === 'unsafe')
    return 'its process had emptied or removed files that were too large to be saved, and a delay could have left them so';
  if (record.missed === 'taken') return 'another fault had acted on its message';
  if (matches >= nth) return reply ? 'its message got no answer' : 'its target was not running';
  if (matches > 0) return `"nth" is ${nth}, and it had ${counted(matches, 'match', 'matches')}`;
  const needsService = hitsProcess(action) && target === undefined;
  const ends = `${from ? ` from ${from}` : needsService ? ' from a service' : ''}${to ? ` to ${to}` : ''}`;
  return `nothing${ends} matched${needsService ? '; to hit a service at a message of the command, give a "target"' : ''}`;
}
