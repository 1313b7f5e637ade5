/**
 * `dsdebug metrics`: runs the tool `analyze_metrics`. Its `gate` is the flag that turns a broken threshold into
 * exit status 1.
 */

import { UserError } from '#common/user-error';
import { analyzeMetricsTool } from '../tools/analyze-metrics.ts';
import { toolCommand } from './tool-command.ts';

export const command = toolCommand(analyzeMetricsTool, {
  name: 'metrics',
  summary: 'Find what changed in metrics, check thresholds, and fit how cost grows with size',
  usage: 'FILE... [options]',
  operands: '<FILE...>',
  operandNames: { paths: 'FILE' },
  read({ positionals, flag, all }) {
    if (flag('fail-on-breach') && !flag('threshold'))
      throw new UserError("--fail-on-breach needs a rule to check: add --threshold 'p99(latency_ms)<250'");
    // A comma within braces separates labels, not names.
    const series = all('series').flatMap((name) => (name.includes('{') ? name : name.split(',')));
    return { paths: positionals, ...(flag('series') && { series }) };
  },
  gate: {
    name: 'fail-on-breach',
    help: 'Exit with status 1 unless every threshold holds',
    // Broken thresholds are listed first, so the first row decides, however short the answer is.
    fails: ({ verdict, thresholds }) =>
      verdict.startsWith('Partial result') || thresholds?.[0]?.holds !== true,
  },
});
