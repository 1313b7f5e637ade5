import { shorten } from '../../changes/record-text.ts';
import { jsonBytes } from '../../safety/safe-output.ts';
import type { AnalysisAnswer } from '../answer.ts';
import type { DigestEntry, DigestRows, Finding, TemplateRow } from '../finding.ts';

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
