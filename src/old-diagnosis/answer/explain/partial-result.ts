import { sumBy } from '../../../common/counting.ts';
import { percent } from '../../../common/format-numbers.ts';
import type { Omission } from '../../../common/omission.ts';
import { counted, plural } from '../../../common/plural.ts';
import { listAndCount } from '../../../common/shorten.ts';
import { describeReduction } from '../../../input/files/capture-manifest.ts';
import type { FileReport } from '../../../logs/event.ts';
import { DEFAULT_MAX_FILES, type FoundFiles } from '../../../logs/find-files.ts';
import { PARTIAL_CONFIDENCE } from '../../causes/ranking/conclusions.ts';
import type { LogScan } from '../../records/pass/log-scan.ts';
import { MAX_STREAMS } from '../../records/pass/stream-scan.ts';
import { MAX_KINDS } from '../../summary/line-kinds.ts';

/** The number of captures and recordings whose gaps the verdict names. The others are in the warnings. */
const GAPS_NAMED = 2;

/** How much of the input was read. */
interface Coverage {
  found: Pick<FoundFiles, 'unread' | 'leftOut' | 'isLate' | 'captures' | 'gaps' | 'failures'>;
  pass: {
    scan: LogScan;
    reports: readonly Pick<FileReport, 'isIncomplete' | 'misread' | 'bytes'>[];
    readShare: number;
    omissions: readonly Omission[];
  };
  signals?: { gaps: readonly string[]; spans: { sampling: number } };
  system?: { gaps: readonly string[] };
  /** What the time budget left unread. */
  omissions: readonly Omission[];
}

/** What an analysis left out. */
export interface Shortfall {
  /** Why the result is partial, for the start of the verdict. Undefined if it is complete. */
  reason: string | undefined;
  /** How a source reduced the input, for the verdict. Undefined if none did. */
  reduction: string | undefined;
  /** A sentence about the recorded commands that failed. It rules out an all-clear. */
  failure: string | undefined;
  /** Whether a file was not understood, however small. */
  hasMisread: boolean;
  /** Whether the time budget is a reason. */
  isOutOfTime: boolean;
  /** The steps that were skipped. Reading reports its own omissions. */
  omissions: Omission[];
}

/**
 * What an analysis left out, and why.
 * @param skipped the steps that the time budget left no room for
 */
export function findShortfall(input: Coverage, skipped: ReadonlySet<string>): Shortfall {
  const isOutOfTime = input.omissions.length > 0 || skipped.size > 0;
  const sampling = input.signals?.spans.sampling ?? 1;
  const { failures } = input.found;
  const reasons = [
    ...describeMisread(input),
    ...(isOutOfTime ? [describeBudget(input)] : []),
    ...describeLimits(input, isOutOfTime),
    ...(input.signals?.gaps ?? []),
    ...(input.system?.gaps ?? []),
    ...(sampling > 1
      ? [`one trace in ${sampling} was tested, and the counts of spans are of that sample`]
      : []),
  ];
  const omission = {
    what: `steps skipped because the time budget ended: ${[...skipped].join('; ')}. Pass fewer files, or "since" and "until"`,
    count: skipped.size,
  };
  return {
    reason: reasons.length > 0 ? reasons.join('; ') : undefined,
    reduction: input.found.captures.map(describeReduction).find((text) => text !== undefined),
    failure: failures.length > 0 ? `The ${listAndCount(failures, 1)}.` : undefined,
    isOutOfTime,
    hasMisread: input.pass.reports.some(({ misread }) => misread),
    omissions: skipped.size > 0 ? [omission] : [],
  };
}

/** Files that were not understood can change the result from this share of the bytes of all logs. Less is a warning. */
const MISREAD_SHARE = 0.1;

function describeMisread({ pass }: Coverage): string[] {
  const bytesOf = (reports: Coverage['pass']['reports']): number => sumBy(reports, ({ bytes }) => bytes);
  if (bytesOf(pass.reports.filter(({ misread }) => misread)) < MISREAD_SHARE * bytesOf(pass.reports))
    return [];
  const [first, ...others] = pass.reports.flatMap(({ misread }) => misread ?? []);
  if (first === undefined) return [];
  const more =
    others.length === 0
      ? ''
      : `, nor ${plural(others.length, 'was', 'were')} ${counted(others.length, 'more file')}`;
  return [`${first.file} was not understood (${first.reason})${more}`];
}

function describeBudget({ pass, found }: Coverage): string {
  const share = pass.omissions.length > 0 ? describeShare(pass.readShare) : '100%';
  const limit = `so confidence is at most ${PARTIAL_CONFIDENCE}`;
  if (found.isLate)
    return `the time budget ended before all files were opened; ${share} of the opened ones was read, ${limit}`;
  if (pass.omissions.length > 0)
    return `the time budget ended after ${share} of the input was read, ${limit}`;
  return `the time budget ended after ${share} of the input was read but before all steps ran (see omissions), ${limit}`;
}

/** The share read, as at most 99%: bytes are counted when fetched, so an incomplete reading can reach 1. */
function describeShare(share: number): string {
  return percent(Math.min(0.99, share));
}

function describeLimits({ pass: { scan, reports }, found }: Coverage, isOutOfTime: boolean): string[] {
  const number = (count: number): string => count.toLocaleString('en-US');
  const reasons = found.gaps.slice(0, GAPS_NAMED);
  if (found.leftOut > 0) reasons.push(`only ${number(DEFAULT_MAX_FILES)} files are read (see warnings)`);
  const files = found.unread - found.leftOut + reports.filter(({ isIncomplete }) => isIncomplete).length;
  if (files > 0 && !isOutOfTime)
    reasons.push(`${counted(files, 'file was', 'files were')} not read in full (see warnings)`);
  if (scan.hasTooManyStreams)
    reasons.push(`a log has more than ${number(MAX_STREAMS)} nodes, and the others are treated as one`);
  if (scan.summary.isFull)
    reasons.push(`the logs have more than ${number(MAX_KINDS)} templates, too many to list all changes`);
  return reasons;
}
