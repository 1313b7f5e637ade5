import { unwrap } from './envelopes/unwrap.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';

function readKubectlPrefix(text: string, context: FormatContext): ReadResult {
  if (!text.startsWith('[pod/')) return undefined;
  const close = text.indexOf('] ');
  const slash = text.indexOf('/', 5);
  if (close < 0 || slash < 0 || slash > close) return undefined;
  const parts = { node: text.slice(5, slash), component: text.slice(slash + 1, close) };
  return unwrap(text.slice(close + 2), 'kubectl', parts, context);
}

/** The output of `kubectl logs --prefix`. */
export const kubectlPrefixFormat: LogFormat = {
  name: 'kubectl',
  lead: /^\[p/,
  parse: readKubectlPrefix,
  samples: [
    {
      text: '[pod/api-0/app] 2024-01-15 10:30:45,123 ERROR boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'api-0',
      message: 'boom',
    },
  ],
};
