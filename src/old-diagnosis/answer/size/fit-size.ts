import { groupBy, soleItem } from '../../../common/collections.ts';
import { sumBy } from '../../../common/counting.ts';
import { type Omission, OmissionList } from '../../../common/omission.ts';
import type { SuggestedCall } from '../../../common/safety/markup.ts';
import { jsonBytes } from '../../../common/safety/safe-output.ts';
import { truncateText } from '../../../common/shorten.ts';
import { fitToSize, MAX_ANSWER_BYTES } from '../../../common/size/fit-to-size.ts';
import type { AnalysisAnswer, ShownFinding } from '../answer-schema.ts';
import type { Analysis } from '../types.ts';
import { applyCaps } from './apply-caps.ts';
import { CONCISE_CAPS, DEFAULT_BYTES, FULL_CAPS, REDUCTIONS, type SizeCaps } from './size-caps.ts';

export interface FitOptions {
  detail: 'concise' | 'full';
  /** The maximum size of the answer as JSON. */
  maxBytes: number;
  /** The original arguments, from which the calls in `omissions` are built. */
  call: Record<string, unknown>;
  /** The original arguments that only shape the output. A suggestion to repeat the call includes them. */
  output?: Record<string, unknown>;
}

/**
 * Fits an analysis into `maxBytes`, in the order of `REDUCTIONS`. `omissions` lists what is missing, how much, and
 * which call shows it, with one row for each call.
 */
export function fitSize(analysis: Analysis, options: FitOptions): AnalysisAnswer {
  const { omissions: given = [] } = analysis;
  const { maxBytes, detail } = options;
  const complete = (omission: Omission): Omission => completeCall(omission, options);
  const isDefault = detail === 'concise' && maxBytes <= DEFAULT_BYTES.concise;
  return fitToSize<SizeCaps, AnalysisAnswer>(maxBytes, {
    caps: isDefault ? CONCISE_CAPS : { ...FULL_CAPS, everything: detail === 'full' },
    reductions: REDUCTIONS,
    build(caps): AnalysisAnswer {
      const omitted = new OmissionList();
      const answer = applyCaps(analysis, caps, omitted);
      // If findings were cut for size, count the weaker ones with them: raising `max_findings` would not help.
      const weaker =
        answer.findings.length < analysis.findings.length
          ? given.find(({ see }) => see?.arguments.max_findings)
          : undefined;
      omitted.count('findings', weaker?.count ?? 0);
      const byCall = groupBy(omitted.items, ({ what }) => JSON.stringify(followUp(what, analysis, options)));
      const omissions = [
        ...given.filter((one) => one !== weaker).map(complete),
        ...[...byCall.values()].map(
          (alike): Omission => ({
            what: soleItem(alike)?.what ?? alike.map(({ what, count }) => `${what} (${count})`).join(', '),
            count: sumBy(alike, ({ count = 0 }) => count),
            see: followUp(alike[0]?.what ?? '', analysis, options),
          }),
        ),
      ];
      return omissions.length > 0 ? { ...answer, omissions } : answer;
    },
    measure: jsonBytes,
    lastResorts(smallest) {
      const most = { what: 'most of the answer; raise max_bytes', see: fullCall(options) };
      const short = { ...smallest, omissions: [most] };
      return [
        { ...smallest, omissions: [...given.filter(isRepeat).map(complete), most] },
        short,
        // Only very long names get here. Drop the evidence and truncate the names.
        ...[60, 24].map((chars) => ({
          ...short,
          verdict: truncateText(short.verdict, 5 * chars),
          findings: short.findings.map((one) => shortenNames(one, chars)),
        })),
      ];
    },
  });
}

function shortenNames(finding: ShownFinding, chars: number): ShownFinding {
  const truncate = (name: string): string => truncateText(name, chars);
  return {
    ...finding,
    title: truncateText(finding.title, 2 * chars),
    summary: truncateText(finding.summary, 2 * chars),
    evidence: [],
    culprits: finding.culprits.slice(0, 2).map(truncate),
    nodes: finding.nodes.slice(0, 2).map(truncate),
  };
}

/** Adds the original arguments to a suggested `analyze_logs` call, except those that it overrides. */
export function completeCall(omission: Omission, { call, output }: FitOptions): Omission {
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
  if (options.detail === 'concise') return fullCall(options);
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

/** The query for the evidence lines that a full answer leaves out: the nodes and time of the first finding. */
function evidenceCall(analysis: Analysis, options: FitOptions): SuggestedCall {
  const [first] = analysis.findings;
  if (first === undefined) return fullCall(options);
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
