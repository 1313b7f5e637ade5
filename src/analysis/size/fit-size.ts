import { shorten } from '../../changes/record-text.ts';
import { truncateText } from '../../safety/quote-line.ts';
import { jsonBytes } from '../../safety/safe-output.ts';
import type {
  Analysis,
  AnalysisAnswer,
  DigestEntry,
  DigestRows,
  Finding,
  Omission,
  TemplateRow,
} from '../types.ts';
import { applyCaps, type Cut } from './apply-caps.ts';
import { CAP_STEPS, START_CAPS, tightenCaps } from './size-caps.ts';

export interface FitOptions {
  detail: 'concise' | 'full';
  /** Most bytes of the answer as JSON. */
  maxBytes: number;
  /** The call as it was made, so that an omission can say how to see the rest. */
  call: Record<string, unknown>;
}

/** No answer is larger. */
const MOST_BYTES = 40_000;
/** Room for what comes after fitting: the path of a report, a mask longer than what it masks. */
const MARGIN_BYTES = 200;

/**
 * An analysis cut to `maxBytes`. The other parts give way, the least valuable first (templates, node counts, the
 * timeline, evidence beyond a few lines), until `changes` has its share of the room; it then takes all that is left.
 * `omissions` says of each part what is missing, how much, and which call shows it.
 */
export function fitSize(analysis: Analysis, options: FitOptions): AnalysisAnswer {
  const { digest } = analysis;
  const { wanted, wantedBytes } = wantedEntries(digest, options);
  let caps = START_CAPS[options.detail];
  for (const step of [{}, ...CAP_STEPS]) {
    caps = tightenCaps(caps, step);
    const { answer, cuts } = applyCaps(analysis, caps);
    const answerWith = (filled: AnalysisAnswer): AnalysisAnswer => {
      const count = (digest?.total ?? 0) - (filled.changes?.length ?? 0);
      return cutAnswer(
        analysis,
        { answer: filled, cuts: count > 0 ? [{ what: 'changes', count }, ...cuts] : cuts },
        options,
      );
    };
    const roomBytes = options.maxBytes - MARGIN_BYTES - jsonBytes(answerWith(answer));
    if (roomBytes >= Math.min(wantedBytes, (options.maxBytes * caps.changesPercent) / 100))
      return answerWith(digest ? withDigest(answer, digest, wanted, roomBytes) : answer);
  }
  const { answer } = applyCaps(analysis, caps);
  const omissions = [{ what: 'most of the answer; raise max_bytes', see: fullCall(options) }];
  const short = { ...answer, omissions };
  if (jsonBytes(short) <= options.maxBytes) return short;
  // Names of hundreds of characters: the finding goes without its lines, names are cut.
  return { ...short, findings: answer.findings.map(withShortNames) };
}

function cutAnswer(
  analysis: Analysis,
  { answer, cuts }: ReturnType<typeof applyCaps>,
  options: FitOptions,
): AnalysisAnswer {
  const given = (analysis.omissions ?? []).map((omission) => completed(omission, options));
  const omissions = [...given, ...cuts.map((cut) => omissionOf(cut, analysis, options))];
  return omissions.length > 0 ? { ...answer, omissions } : answer;
}

function withShortNames(finding: Finding): Finding {
  const cut = (name: string): string => truncateText(name, 60);
  return {
    ...finding,
    title: truncateText(finding.title, 120),
    evidence: [],
    culprits: finding.culprits.slice(0, 2).map(cut),
    nodes: finding.nodes.slice(0, 2).map(cut),
  };
}

/** A call of `analyze_logs` proposed by the analysis keeps the arguments of this one, but for those it changes. */
function completed(omission: Omission, { call }: FitOptions): Omission {
  const { see } = omission;
  if (see?.tool !== 'analyze_logs') return omission;
  return { ...omission, see: { ...see, arguments: { ...call, ...see.arguments } } };
}

function omissionOf({ what, count }: Cut, analysis: Analysis, options: FitOptions): Omission {
  const { analysis_id } = analysis;
  switch (what) {
    case 'templates':
      return { what, count, see: { tool: 'query_logs', arguments: { analysis_id, group_by: 'template' } } };
    case 'nodes':
    case 'files of nodes':
      return { what, count, see: { tool: 'query_logs', arguments: { analysis_id, group_by: 'node' } } };
    case 'evidence lines':
      return { what, count, see: evidenceCall(analysis, options) };
    default:
      return { what, count, see: fullCall(options) };
  }
}

/** Where the full answer was asked for already, the lines themselves are the place to look. */
function evidenceCall(analysis: Analysis, options: FitOptions): NonNullable<Omission['see']> {
  const [first] = analysis.findings;
  if (options.detail === 'concise' || first === undefined) return fullCall(options);
  const args: Record<string, unknown> = { analysis_id: analysis.analysis_id, nodes: first.nodes };
  const [since, until] = [first.start, first.end].filter((time) => typeof time === 'string').sort();
  if (since !== undefined) args.since = since;
  if (until !== undefined) args.until = until;
  return { tool: 'query_logs', arguments: args };
}

/** Where no larger answer can be had, a report holds the rest. */
function fullCall({ call, detail, maxBytes }: FitOptions): NonNullable<Omission['see']> {
  const largest = detail === 'full' && maxBytes >= MOST_BYTES;
  const room = largest ? { report_path: 'dsdebug-report.md' } : { detail: 'full', max_bytes: MOST_BYTES };
  return { tool: 'analyze_logs', arguments: { ...call, ...room } };
}

/** A concise answer lists no more changes that are neither errors nor warnings. */
const MAX_MINOR_ROWS = 35;
/** Enough to recognize a line that a finding quotes in full. */
const REMINDER_CHARS = 80;

/** The whole input is shown where it takes no more than this share of an answer. */
const WHOLE_SHARE = 0.8;

/** The entries that an answer would show if it had room, the most important first, and the bytes that they need. */
export function wantedEntries(
  digest: DigestRows | undefined,
  { detail, maxBytes }: { detail: 'concise' | 'full'; maxBytes: number },
): { wanted: DigestEntry[]; wantedBytes: number } {
  if (digest === undefined) return { wanted: [], wantedBytes: 0 };
  const { changes, otherLines } = digest;
  const wholeBytes = jsonBytes({ changes: changes.map(({ row }) => row), other_lines: otherLines });
  if (otherLines !== undefined && wholeBytes <= maxBytes * WHOLE_SHARE)
    return { wanted: changes, wantedBytes: wholeBytes };
  let minor = 0;
  const wanted = changes.filter(
    ({ isProblem }) => isProblem || detail === 'full' || minor++ < MAX_MINOR_ROWS,
  );
  return { wanted, wantedBytes: jsonBytes({ changes: wanted.map(({ row }) => row) }) };
}

/**
 * An answer with as many changes as `roomBytes` holds, in time order, and with all other lines where these fit as well.
 * Errors and warnings are always quoted in full; another line that a finding quotes is shortened, and the lists of
 * templates do not quote what `changes` does.
 */
export function withDigest(
  answer: AnalysisAnswer,
  digest: DigestRows,
  wanted: readonly DigestEntry[],
  roomBytes: number,
): AnalysisAnswer {
  const quotedBy = quotingFindings(answer.findings);
  const shown: DigestEntry[] = [];
  let leftBytes = roomBytes - jsonBytes({ changes: [] });
  for (const entry of wanted) {
    // A line that was not written here is the baseline's, whatever its file is called.
    const finding = entry.row.count > 0 ? quotedBy.get(placeOf(entry.row)) : undefined;
    const text = finding && !entry.isProblem ? shorten(entry.row.text, REMINDER_CHARS) : entry.row.text;
    const row = { ...entry.row, text, ...(finding && { finding }) };
    const bytes = jsonBytes(row) + 1;
    if (bytes > leftBytes) break;
    leftBytes -= bytes;
    shown.push({ ...entry, row });
  }
  const changes = shown.sort((a, b) => a.order - b.order).map(({ row }) => row);
  const { otherLines: other_lines = [] } = digest;
  const isWhole = shown.length === digest.total && jsonBytes({ other_lines }) <= leftBytes;
  const quoted = new Set(changes.map(placeOf));
  const { verdict, analysis_id, root, templates, ...rest } = answer;
  return {
    verdict,
    analysis_id,
    root,
    ...(changes.length > 0 && { changes }),
    ...rest,
    ...(isWhole && other_lines.length > 0 && { other_lines }),
    templates: {
      ...templates,
      ...(templates.rare && { rare: templates.rare.map((row) => withoutQuote(row, quoted)) }),
      ...(templates.surging && { surging: templates.surging.map((row) => withoutQuote(row, quoted)) }),
    },
  };
}

function placeOf({ file, line }: { file: string; line: number }): string {
  return `${file}:${line}`;
}

function quotingFindings(findings: readonly Finding[]): Map<string, string> {
  return new Map(
    findings.toReversed().flatMap(({ id, evidence }) => evidence.map((line) => [placeOf(line), id] as const)),
  );
}

function withoutQuote(row: TemplateRow, quoted: ReadonlySet<string>): TemplateRow {
  const { file, line } = row.first;
  return quoted.has(placeOf(row.first)) ? { ...row, first: { file, line } } : row;
}
