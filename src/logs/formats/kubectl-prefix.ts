import { unwrap } from './envelopes/unwrap.ts';
import { type FormatContext, type ReadResult } from './format.ts';

/** Reads the prefix of `kubectl logs --prefix`: `[pod/name/container] text`. */
export function readKubectlPrefix(text: string, context: FormatContext): ReadResult {
  if (!text.startsWith('[pod/')) return undefined;
  const close = text.indexOf('] ');
  const slash = text.indexOf('/', 5);
  if (close < 0 || slash < 0 || slash > close) return undefined;
  const parts = { node: text.slice(5, slash), component: text.slice(slash + 1, close) };
  return unwrap(text.slice(close + 2), 'kubectl', parts, context);
}
