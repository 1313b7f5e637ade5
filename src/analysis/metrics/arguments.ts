/** The arguments of `analyze_metrics`, for both the MCP tool and the command line. */
import { z } from 'zod';
import { maxBytesParam } from '#common/arguments';
import { flag } from '#common/flags';
import { pathsParam, timezoneParam, untilParam } from '#formats/logs/arguments';

const names = z.array(z.string().min(1));

export const analyzeMetricsInput = z.strictObject({
  paths: pathsParam.describe('Metrics files, folders or globs'),
  since: z
    .string()
    .optional()
    .describe('When the trouble began (ISO, or 1h); earlier data is the baseline')
    .register(flag, { value: 'TIME' }),
  until: untilParam,
  baseline_paths: names
    .describe('Metrics of a healthy period')
    .optional()
    .register(flag, { value: 'GLOB', form: 'repeated' }),
  series: names
    .describe('Only these names or globs')
    .optional()
    .register(flag, { value: 'GLOB', form: 'repeated', help: 'Analyze only these series' }),
  thresholds: names
    .max(100)
    .describe('Rules such as p99(latency_ms)<250, error_rate<0.01')
    .optional()
    .register(flag, {
      name: 'threshold',
      value: 'RULE',
      form: 'repeated',
      help: "A rule such as 'p99(latency_ms)<250'",
    }),
  scale_by: z
    .string()
    .min(1)
    .describe('Series, column or label of system size: fits O(1) to O(n^3)')
    .optional()
    .register(flag, { value: 'NAME' }),
  timezone: timezoneParam,
  output_path: z.string().min(1).describe('Write a report: .md or .html').optional().register(flag, {
    value: 'FILE',
    help: 'Write a report to an .md file, or with charts to an .html file',
  }),
  limit: z.int().min(1).max(1000).default(15).describe('Maximum rows per list'),
  max_bytes: maxBytesParam,
});

export type MetricsArguments = z.output<typeof analyzeMetricsInput>;
