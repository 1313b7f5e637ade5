import { UserError } from '../../common/user-error.ts';
import { parseSources } from '../../input/sources/config.ts';
import { fetchTelemetryTool } from '../tools/fetch-telemetry.ts';
import { defineCommand } from './define-command.ts';
import { forwardOptions, JSON_OPTION, SOURCE_OPTION } from './options.ts';
import { runTool } from './run-tool.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export const command = defineCommand({
  name: 'fetch',
  summary: 'Download a time window of logs, traces or metrics from a source, or list the sources',
  usage: '[NAME] [options]',
  options: {
    source: { ...SOURCE_OPTION, help: `${SOURCE_OPTION.help}. A NAME alone selects one` },
    since: {
      type: 'string',
      value: 'TIME',
      help: 'Start time: ISO 8601, 15m or yesterday (default: 1h before --until)',
    },
    until: { type: 'string', value: 'TIME', help: 'End time, inclusive (default: now)' },
    selector: { type: 'string', value: 'TEXT', help: "What to fetch, in the source's language" },
    'max-records': { type: 'string', value: 'N', help: 'Stop after about this many records' },
    resume: { type: 'string', value: 'PATH', help: 'Continue a capture that was cut' },
    'fail-on-incomplete': { type: 'boolean', help: 'Exit with status 1 if anything is missing' },
    json: JSON_OPTION,
  },
  async run(input, terminal) {
    const isName = (value: string): boolean => /^[\w.-]+$/.test(value);
    const definitions = input.all('source').filter((value) => !isName(value));
    const sources = parseSources(definitions, process.env);
    const names = [...input.positionals, ...input.all('source').filter(isName)];
    if (names.length > 1)
      throw new UserError('fetch takes one source name. Usage: dsdebug fetch NAME --since 15m');
    const args = forwardOptions(input, ['source', 'fail-on-incomplete']);
    // A request without a name means the one source that this command defines, or else the only one there is.
    const implied = definitions.length > 0 ? parseSources(definitions, {}) : sources;
    const isImplied = implied.length === 1 && Object.keys(args).length > 0 && args.resume === undefined;
    const source = names[0] ?? (isImplied ? implied[0]?.name : undefined);
    if (source !== undefined) args.source = source;

    // The first signal keeps what has arrived as a capture that can be continued. A second one ends the process.
    const interrupt = new AbortController();
    const onSignal = (): void => interrupt.abort();
    for (const signal of SIGNALS) process.once(signal, onSignal);
    const answer = await runTool(fetchTelemetryTool, args, input, terminal, {
      sources,
      signal: interrupt.signal,
    });
    for (const signal of SIGNALS) process.off(signal, onSignal);
    if (interrupt.signal.aborted) return 130;
    if (answer === undefined) return 2;
    return 'complete' in answer.data && !answer.data.complete && input.flag('fail-on-incomplete') ? 1 : 0;
  },
});
