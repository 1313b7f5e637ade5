import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createAnalysisStore } from '#analysis/query/analysis-store';
import type { TraceAnswer } from '#analysis/traces/answer-schema';
import { reconstructTraceInput } from '#analysis/traces/arguments';
import {
  type Reconstruction,
  reconstructTraces,
  type TraceRequest,
} from '#analysis/traces/reconstruct-traces';
import { readTraces } from '#analysis/traces/trace-input';
import { callTool } from '#app/tools/call-tool';
import { reconstructTraceTool } from '#app/tools/reconstruct-trace';
import { createSpan, type Span } from '#telemetry/spans/span';
import { buildTree, type TraceTree } from '#telemetry/spans/tree';
import { temporaryFolder } from '../../formats/files/temporary-folder.ts';

/** Shorthand for a span. Times are in microseconds. */
export type ShortSpan = Partial<Omit<Span, 'startUs' | 'durationUs'>> & {
  id: string;
  parent?: string;
  at?: number;
  for?: number;
};

export function span({ id, parent, at, for: us, ...rest }: ShortSpan): Span {
  return createSpan('t1', id, {
    service: 'shop',
    operation: `op ${id}`,
    ...rest,
    parentId: parent,
    startUs: at ?? Number.NaN,
    durationUs: us ?? Number.NaN,
  });
}

export function treeOf(...spans: ShortSpan[]): TraceTree {
  return buildTree(spans.map(span));
}

/** Writes the files to a temporary folder. Objects are written as JSON. */
function writeFiles(files: Record<string, unknown>): string {
  const folder = temporaryFolder();
  for (const [name, body] of Object.entries(files))
    writeFileSync(
      join(folder, name),
      typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body),
    );
  return folder;
}

export async function reconstruct(
  files: Record<string, unknown>,
  request: Partial<TraceRequest> = {},
): Promise<Reconstruction> {
  const args = { ...reconstructTraceInput.parse({ paths: ['.'] }), ...request };
  return reconstructTraces(
    ...(await readTraces({ from: { paths: args.paths ?? [] }, timezone: args.timezone }, args, {
      baseFolder: writeFiles(files),
    })),
    args,
  );
}

/** The answer of the tool as its caller receives it, checked against the output schema. */
export async function callTrace(files: Record<string, unknown>, args: object) {
  const context = { baseFolder: writeFiles(files), analyses: createAnalysisStore() };
  const outcome = await callTool(reconstructTraceTool, { paths: ['.'], ...args }, context);
  if (!outcome.ok) throw new Error(outcome.message);
  reconstructTraceTool.output.parse(outcome.answer.data);
  return outcome.answer;
}

export async function answerOf(
  files: Record<string, unknown>,
  request: Partial<TraceRequest> = {},
): Promise<TraceAnswer> {
  return (await reconstruct(files, request)).answer;
}
