/** Writes a diagnosis to a file, as Markdown or HTML. */

import { extname } from 'node:path';
import { flagsOf } from '#common/flags';
import { commandLine } from '#common/safety/command-line';
import { writeOutput } from '#common/safety/output-file';
import { sanitize } from '#common/safety/safe-output';
import { absolutePattern } from '#formats/files/collect-paths';
import { streamName } from '#formats/files/open-inputs';
import { renderHtmlPage } from '#reports/html';
import { renderMarkdownPage } from '#reports/markdown';
import { queryLogsInput } from '../../query/arguments.ts';
import type { Diagnosis } from '../answer/diagnosis.ts';
import { buildFields } from '../answer/fields.ts';
import { aroundIncident, type Identity, listKinds } from '../answer/follow-ups.ts';
import type { AnalyzeArguments } from '../arguments.ts';
import { ContextLines } from './context-lines.ts';
import type { ReportDraft } from './draft.ts';
import { buildPostmortem } from './postmortem.ts';

/** A report is written to a file, so it may hold much more than an answer. */
const REPORT_BYTES = 1_600_000;

/** What the analysis was asked to read. */
type ReportedCall = Pick<AnalyzeArguments, 'timezone' | 'date_order' | 'node_from'> & {
  paths: readonly string[];
};

/** Writes the report atomically to a path that `checkOutputPath` returned. */
export async function writeReport(
  path: string,
  diagnosis: Diagnosis,
  identity: Identity,
  call: ReportedCall,
): Promise<void> {
  const { table, clock, context } = diagnosis.run;
  const lines = new ContextLines(table.files.map(({ log }) => log));
  const report = buildPostmortem({
    diagnosis,
    answer: sanitize(buildFields(diagnosis, identity, REPORT_BYTES)),
    lines,
    clock: (time = '') => time.replace(`${clock.day}T`, '').replace('T', ' ').replace('Z', ''),
    commands: await commandsFor(diagnosis, identity, call),
  });
  if (extname(path).toLowerCase() !== '.html')
    return writeOutput(path, renderMarkdownPage(report), 'report_path');
  const details = [...(report.details ?? []), ...(await lines.read(context))];
  await writeOutput(path, renderHtmlPage({ ...report, details }, 'incident'), 'report_path');
}

/** Commands name the logs, not the analysis, so that they still work when its id has expired. */
async function commandsFor(
  diagnosis: Diagnosis,
  identity: Identity,
  { paths, timezone, date_order, node_from }: ReportedCall,
): Promise<ReportDraft['commands']> {
  if (paths.some((path) => streamName(path) !== undefined)) return [];
  const { baseFolder } = diagnosis.run.context;
  const absolute = sanitize(await Promise.all(paths.map((path) => absolutePattern(path, baseFolder))));
  const steps = [
    { why: 'The lines around the first sign:', step: aroundIncident(diagnosis, identity) },
    { why: 'The kinds of line, with their counts:', step: listKinds(diagnosis.changes, identity) },
  ];
  return steps.flatMap(({ why, step }) => {
    if (step === undefined) return [];
    const call = sanitize({ ...step, arguments: { ...step.arguments, timezone, date_order, node_from } });
    return { why, command: commandLine(call, flagsOf(queryLogsInput), absolute) };
  });
}
