import type { Omission } from '../../../common/omission.ts';
import type { SuggestedCall } from '../../../common/safety/markup.ts';
import { jsonBytes } from '../../../common/safety/safe-output.ts';
import { truncateText } from '../../../common/shorten.ts';
import { leadingRows } from '../../../common/size/choose-rows.ts';
import { fitToSize, MAX_ANSWER_BYTES } from '../../../common/size/fit-to-size.ts';
import { shorten } from '../../changes/record-text.ts';
import { placeOf } from '../../evidence/evidence.ts';
import type {
  Analysis,
  AnalysisAnswer,
  DigestEntry,
  DigestRows,
  Finding,
  ShownFinding,
  TemplateRow,
} from '../../types.ts';
import { applyCaps } from './apply-caps.ts';
import { CAP_STEPS, START_CAPS } from './size-caps.ts';

export interface FitOptions {
  detail: 'concise' | 'full';
  /** The maximum size of the answer as JSON. */
  maxBytes: number;
  /** The original arguments, from which the calls in `omissions` are built. */
  call: Record<string, unknown>;
  /** The original arguments that only shape the output. A suggestion to repeat the call includes them. */
  output?: Record<string, unknown>;
}

/** Reserved for what is added later, such as the path of a report. */
const MARGIN_BYTES = 200;
/** The omission that counts all changes at first, and then those for which there was no room. */
const CHANGES = 'changes';

/**
 * Fits an analysis into `maxBytes`. Other parts shrink, the least valuable first (templates, nodes, events, further
 * evidence), until `changes` has its share. It then takes all remaining space. `omissions` lists what is missing,
 * how much, and which call shows it.
 */
export function fitSize(analysis: Analysis, options: FitOptions): AnalysisAnswer {
  const { digest, omissions: given = [] } = analysis;
  const { maxBytes } = options;
  const { wanted, wantedBytes } = wantedEntries(digest, options);
  const complete = (omission: Omission): Omission => completeCall(omission, options);
  const usedBytes = (answer: AnalysisAnswer): number => jsonBytes(answer) + MARGIN_BYTES;
  return fitToSize(maxBytes, {
    caps: START_CAPS[options.detail],
    reductions: CAP_STEPS,
    build(caps, omitted): AnalysisAnswer {
      omitted.count(CHANGES, digest?.total ?? 0);
      const answer = applyCaps(analysis, caps, omitted);
      return given.length > 0 ? { ...answer, omissions: given.map(complete) } : answer;
    },
    followUp: (what) => followUp(what, analysis, options),
    measure: (answer, caps) =>
      usedBytes(answer) + Math.min(wantedBytes, (maxBytes * caps.changesPercent) / 100),
    fill: (answer) => (digest ? addDigest(answer, digest, wanted, maxBytes - usedBytes(answer)) : answer),
    lastResorts(smallest) {
      const most = { what: 'most of the answer; raise max_bytes', see: fullCall(options) };
      const short = { ...smallest, omissions: [most] };
      return [
        { ...smallest, omissions: [...given.filter(isRepeat).map(complete), most] },
        short,
        // Only very long names get here. Drop the evidence and truncate the names.
        { ...short, findings: short.findings.map(shortenNames) },
      ];
    },
  });
}

function shortenNames(finding: ShownFinding): ShownFinding {
  const truncate = (name: string): string => truncateText(name, 60);
  return {
    ...finding,
    title: truncateText(finding.title, 120),
    evidence: [],
    culprits: finding.culprits.slice(0, 2).map(truncate),
    nodes: finding.nodes.slice(0, 2).map(truncate),
  };
}

/** Adds the original arguments to a suggested `analyze_logs` call, except those that it overrides. */
function completeCall(omission: Omission, { call, output }: FitOptions): Omission {
  const { see } = omission;
  if (see?.tool !== 'analyze_logs') return omission;
  return {
    ...omission,
    see: { ...see, arguments: { ...call, ...(isRepeat(omission) && output), ...see.arguments } },
  };
}

/** Whether an omission suggests the same call again, which continues the reading. */
function isRepeat({ see }: Omission): boolean {
  return see?.tool === 'analyze_logs' && Object.keys(see.arguments).length === 0;
}

function followUp(what: string, analysis: Analysis, options: FitOptions): SuggestedCall {
  const { analysis_id } = analysis;
  switch (what) {
    case 'templates':
      return { tool: 'query_logs', arguments: { analysis_id, group_by: 'template' } };
    case 'nodes':
    case 'files of nodes':
      return { tool: 'query_logs', arguments: { analysis_id, group_by: 'node' } };
    case 'evidence lines':
      return evidenceCall(analysis, options);
    default:
      return fullCall(options);
  }
}

/** A suggested query covers all nodes rather than list more than this many. */
const MAX_QUERIED_NODES = 20;

/** If the answer is already the full one, suggests a query for the lines. */
function evidenceCall(analysis: Analysis, options: FitOptions): SuggestedCall {
  const [first] = analysis.findings;
  if (options.detail === 'concise' || first === undefined) return fullCall(options);
  const args: Record<string, unknown> = { analysis_id: analysis.analysis_id };
  if (first.nodes.length <= MAX_QUERIED_NODES) args.nodes = first.nodes;
  const [since, until] = [first.start, first.end].filter((time) => typeof time === 'string').sort();
  if (since !== undefined) args.since = since;
  if (until !== undefined) args.until = until;
  return { tool: 'query_logs', arguments: args };
}

/** Suggests the largest answer, or a report if this is already the largest. */
function fullCall({ call, detail, maxBytes }: FitOptions): SuggestedCall {
  const largest = detail === 'full' && maxBytes >= MAX_ANSWER_BYTES;
  const room = largest
    ? { report_path: 'dsdebug-report.md' }
    : { detail: 'full', max_bytes: MAX_ANSWER_BYTES };
  return { tool: 'analyze_logs', arguments: { ...call, ...room } };
}

/** The limit in a concise answer on changes that are neither errors nor warnings. */
const MAX_MINOR_ROWS = 35;
/** Enough to recognize a line that a finding quotes in full. */
const REMINDER_CHARS = 80;

/** All templates are shown if they need at most this share of the answer. */
const MAX_COMPLETE_SHARE = 0.8;

/** The entries that an answer would show if it had room, the most important first, and the bytes that they need. */
function wantedEntries(
  digest: DigestRows | undefined,
  { detail, maxBytes }: { detail: 'concise' | 'full'; maxBytes: number },
): { wanted: DigestEntry[]; wantedBytes: number } {
  if (digest === undefined) return { wanted: [], wantedBytes: 0 };
  const { changes, otherLines } = digest;
  const bytesOf = (entries: readonly DigestEntry[], others = {}): number => {
    const rows = leadingRows(entries, maxBytes, ({ row }) => row);
    return rows.length < entries.length ? Infinity : jsonBytes({ changes: rows, ...others });
  };
  if (otherLines !== undefined) {
    const completeBytes = bytesOf(changes, { other_lines: otherLines });
    if (completeBytes <= maxBytes * MAX_COMPLETE_SHARE)
      return { wanted: changes, wantedBytes: completeBytes };
  }
  let minor = 0;
  const wanted = changes.filter(
    ({ isProblem }) => isProblem || detail === 'full' || minor++ < MAX_MINOR_ROWS,
  );
  return { wanted, wantedBytes: bytesOf(wanted) };
}

/**
 * Adds as many changes as fit into `roomBytes`, in time order, and all other lines if they fit too. Errors and
 * warnings are quoted in full. Other lines that a finding quotes are shortened, and template rows drop the quotes
 * that `changes` has.
 */
function addDigest(
  answer: AnalysisAnswer,
  digest: DigestRows,
  wanted: readonly DigestEntry[],
  roomBytes: number,
): AnalysisAnswer {
  const quotedBy = quotingFindings(answer.findings);
  const rows = leadingRows(wanted, roomBytes - jsonBytes({ changes: [] }), (entry) => {
    // A row with a count of 0 refers to the baseline, whose files may have the same names.
    const finding = entry.row.count > 0 ? quotedBy.get(entry.place) : undefined;
    const text = finding && !entry.isProblem ? shorten(entry.row.text, REMINDER_CHARS) : entry.row.text;
    return { ...entry.row, text, ...(finding && { finding }) };
  });
  const changes = rows
    .map((row, i) => ({ row, order: wanted[i]?.order ?? 0 }))
    .sort((a, b) => a.order - b.order)
    .map(({ row }) => row);
  const { otherLines: other_lines = [] } = digest;
  const count = digest.total - changes.length;
  const leftBytes = roomBytes - jsonBytes({ changes }) - Math.min(1, changes.length);
  const isComplete = count === 0 && jsonBytes({ other_lines }) <= leftBytes;
  const quoted = new Set(wanted.slice(0, changes.length).map(({ place }) => place));
  const { verdict, analysis_id, root, templates, omissions: before = [], ...rest } = answer;
  const omissions = before.flatMap((one) =>
    one.what !== CHANGES ? one : count > 0 ? { ...one, count } : [],
  );
  return {
    verdict,
    analysis_id,
    root,
    ...(changes.length > 0 && { changes }),
    ...rest,
    ...(isComplete && other_lines.length > 0 && { other_lines }),
    templates: {
      ...templates,
      ...(templates.rare && { rare: templates.rare.map((row) => removeQuote(row, quoted)) }),
      ...(templates.surging && { surging: templates.surging.map((row) => removeQuote(row, quoted)) }),
    },
    ...(omissions.length > 0 && { omissions }),
  };
}

function quotingFindings(findings: readonly Finding[]): Map<string, string> {
  return new Map(
    findings.toReversed().flatMap(({ id, evidence }) => evidence.map((line) => [placeOf(line), id] as const)),
  );
}

function removeQuote(row: TemplateRow, quoted: ReadonlySet<string>): TemplateRow {
  const { file, line } = row.first;
  return quoted.has(placeOf({ ...row.first, time: row.start })) ? { ...row, first: { file, line } } : row;
}
