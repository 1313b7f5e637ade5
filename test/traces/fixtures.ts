import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TraceAnswer } from '../../src/traces/answer.ts';
import { reconstructTraceInput } from '../../src/traces/arguments.ts';
import {
  type Reconstruction,
  reconstructTraces,
  type TraceRequest,
} from '../../src/traces/reconstruct-traces.ts';
import { createSpan, type Span } from '../../src/traces/span.ts';
import { buildTree, type TraceTree } from '../../src/traces/tree.ts';
import { temporaryFolder } from '../input/files/temporary-folder.ts';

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

/** Writes the files to a temporary folder and reconstructs them. Objects are written as JSON. */
export async function reconstruct(
  files: Record<string, unknown>,
  request: Partial<TraceRequest> = {},
): Promise<Reconstruction> {
  const folder = temporaryFolder();
  for (const [name, body] of Object.entries(files))
    writeFileSync(
      join(folder, name),
      typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body),
    );
  return reconstructTraces(
    { ...reconstructTraceInput.parse({ paths: ['.'] }), ...request },
    { baseFolder: folder },
  );
}

export async function answerOf(
  files: Record<string, unknown>,
  request: Partial<TraceRequest> = {},
): Promise<TraceAnswer> {
  return (await reconstruct(files, request)).answer;
}
