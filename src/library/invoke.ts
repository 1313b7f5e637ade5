import { resolve } from 'node:path';
import { z } from 'zod';
import { createAnalysisStore } from '../analysis/analysis-store.ts';
import { UserError } from '../logs/user-error.ts';
import { callTool } from '../tools/call-tool.ts';
import type { ToolSpec } from '../tools/define-tool.ts';
import type { CallOptions } from './types.ts';

/** Shared by all calls, so that an `analysis_id` works in later ones. */
const analyses = createAnalysisStore();

const callOptions = z.strictObject({
  baseFolder: z.string().min(1).optional(),
  signal: z.instanceof(AbortSignal).optional(),
  timeBudgetMs: z.number().min(0).optional(),
  onProgress: z
    .custom<NonNullable<CallOptions['onProgress']>>(
      (value) => typeof value === 'function',
      'expected a function',
    )
    .optional(),
});

/** Validates an options object. Throws a `UserError` that names the problem and the valid options. */
export function parseOptions<Schema extends z.ZodObject>(schema: Schema, given: unknown): z.output<Schema> {
  const parsed = schema.safeParse(given ?? {});
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(({ path, message }) => [...path, message].join(': '));
  throw new UserError(
    `Invalid options: ${problems.join('; ')}. Valid options: ${Object.keys(schema.shape).join(', ')}.`,
  );
}

/**
 * Runs a tool and returns its sanitized, structured answer. Rejects with a `UserError` for bad input, with the signal's
 * reason when canceled, and with the original error for anything else.
 */
export async function invoke<Input extends z.ZodObject, Output extends z.ZodObject>(
  tool: ToolSpec<Input, Output>,
  args: z.input<Input> | undefined,
  options?: CallOptions,
): Promise<z.output<Output>> {
  const { baseFolder = '.', signal, timeBudgetMs, onProgress } = parseOptions(callOptions, options);
  signal?.throwIfAborted();
  const outcome = await callTool(tool, args, {
    analyses,
    baseFolder: resolve(baseFolder),
    // Every file is allowed. Setting the check at all refuses standard input and pipes, which belong to the caller.
    mayRead: () => true,
    ...(signal && { signal }),
    ...(timeBudgetMs !== undefined && { deadlineMs: performance.now() + timeBudgetMs }),
    ...(onProgress && { onProgress }),
  });
  signal?.throwIfAborted();
  if (!outcome.ok) throw outcome.unexpected ?? new UserError(outcome.message);
  // `ToolSpec` ties the handler's data to `Output`; `callTool` only masks it and omits empty values.
  return outcome.answer.data as z.output<Output>;
}
