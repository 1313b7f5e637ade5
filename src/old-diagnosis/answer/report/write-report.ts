import { extname } from 'node:path';
import { flagsOf } from '../../../common/flags.ts';
import type { RunContext } from '../../../common/run-context.ts';
import { commandLine, type Flags } from '../../../common/safety/command-line.ts';
import { writeOutput } from '../../../common/safety/output-file.ts';
import { sanitize } from '../../../common/safety/safe-output.ts';
import { absolutePattern } from '../../../input/files/collect-paths.ts';
import { streamName } from '../../../input/files/open-inputs.ts';
import { renderHtmlPage } from '../../../pages/html.ts';
import { renderMarkdownPage } from '../../../pages/markdown.ts';
import { queryLogsInput } from '../../../table/query/arguments.ts';
import { reconstructTraceInput } from '../../../traces/arguments.ts';
import type { KeptAnalysis } from '../analysis-store.ts';
import type { AnalysisAnswer } from '../answer-schema.ts';
import { fitSize } from '../size/fit-size.ts';
import type { Finding, NextStep } from '../types.ts';
import { ContextLines } from './context-lines.ts';
import { buildPostmortem, type ReportInput } from './postmortem.ts';

/** The size limit of a report. It is written to a file, so it may hold much more than an answer. */
const REPORT_BYTES = 1_600_000;

/** Writes the report atomically to a path that `checkOutputPath` returned. */
export async function writeReport(path: string, kept: KeptAnalysis, context: RunContext): Promise<void> {
  const { analysis, call } = kept;
  const fitted = fitSize(analysis, { detail: 'full', maxBytes: REPORT_BYTES, call });
  const safe = sanitize({ answer: withMatchedWords(fitted, analysis.findings), charts: kept.charts });
  const lines = new ContextLines(kept.files);
  // The answer has the leading entries, in time order.
  const { changes = [] } = safe.answer;
  const entries = analysis.changes.slice(0, changes.length);
  const inTime = entries.toSorted((a, b) => a.order - b.order);
  const ranked = entries.flatMap((entry) => changes[inTime.indexOf(entry)] ?? []);
  const precursors = changes.filter((_, i) => inTime[i]?.precursor !== undefined);
  const commandOf = await commandsFor(call, context.baseFolder);
  const report = buildPostmortem({ ...safe, ranked, precursors, commandOf }, lines);
  if (extname(path).toLowerCase() !== '.html')
    return writeOutput(path, renderMarkdownPage(report), 'report_path');
  const details = [...(report.details ?? []), ...(await lines.read(context))];
  await writeOutput(path, renderHtmlPage({ ...report, details }, 'incident'), 'report_path');
}

/** Restores the matched words of each evidence line, which an answer leaves out and a report highlights. */
function withMatchedWords(answer: AnalysisAnswer, originals: readonly Finding[]): AnalysisAnswer {
  const findings = answer.findings.map((finding) => {
    const { evidence: all = [] } = originals.find(({ id }) => id === finding.id) ?? {};
    const evidence = finding.evidence.map((quote) => {
      const words = all.find(({ file, line }) => file === quote.file && line === quote.line)?.words;
      return words === undefined ? quote : { ...quote, words };
    });
    return { ...finding, evidence };
  });
  return { ...answer, findings };
}

/** The flags of the tools whose next steps have more arguments than `paths`. */
const STEP_FLAGS: Readonly<Record<string, Flags>> = {
  query_logs: flagsOf(queryLogsInput),
  reconstruct_trace: flagsOf(reconstructTraceInput),
};

/**
 * Returns a function that turns a next step into a shell command; undefined for pasted or piped input. Commands name
 * the logs, not the analysis, so that they still work when its id has expired.
 */
async function commandsFor(
  call: KeptAnalysis['call'],
  baseFolder: string,
): Promise<ReportInput['commandOf']> {
  const given = [call.paths].flat().map(String);
  if (given.some((path) => streamName(path) !== undefined)) return undefined;
  const paths = sanitize(await Promise.all(given.map((path) => absolutePattern(path, baseFolder))));
  const { timezone, date_order } = call;
  return ({ tool, arguments: own }: NextStep) => {
    const step = { tool, arguments: tool === 'query_logs' ? { ...own, timezone, date_order } : own };
    return commandLine(step, STEP_FLAGS[tool] ?? {}, paths);
  };
}
