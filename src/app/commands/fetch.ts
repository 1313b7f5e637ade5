/**
 * `dsdebug fetch`: runs the tool `fetch_telemetry`, which downloads from a *source*, such as Loki, into a
 * *capture*, a folder of plain files.
 */

import { UserError } from '#common/user-error';
import { parseSources } from '#sources/config';
import { fetchTelemetryTool } from '../tools/fetch-telemetry.ts';
import type { CommandSpec } from './define-command.ts';
import { runTool } from './run-tool.ts';
import { SOURCE_OPTION } from './serve.ts';
import { JSON_OPTION, readArguments, toolOptions } from './tool-command.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export const command: CommandSpec = {
  name: 'fetch',
  summary: 'Download a time window of logs, traces or metrics from a source, or list the sources',
  usage: '[NAME] [options]',
  operands: '[NAME]',
  options: {
    source: { ...SOURCE_OPTION, help: `${SOURCE_OPTION.help}. A NAME alone selects one` },
    ...toolOptions(fetchTelemetryTool, ['source']),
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
    const args = readArguments(fetchTelemetryTool, input);
    const asked = Object.keys(args).filter((name) => name !== 'source');
    // A request without a name means the only source that `--source` defines, or else the only configured source.
    const implied = definitions.length > 0 ? parseSources(definitions, {}) : sources;
    const isImplied = implied.length === 1 && asked.length > 0 && !input.flag('resume');
    const broken = sources.find(({ problem }) => problem !== undefined);
    if (broken?.problem && names.length === 0) throw new UserError(broken.problem);
    const source = names[0] ?? (isImplied ? implied[0]?.name : undefined);

    // The first signal keeps what has arrived as a capture that can be continued. A second one ends the process.
    const interrupt = new AbortController();
    const onSignal = (): void => interrupt.abort();
    for (const signal of SIGNALS) process.once(signal, onSignal);
    const answer = await runTool(fetchTelemetryTool, { ...args, source }, input, terminal, {
      sources,
      signal: interrupt.signal,
    });
    for (const signal of SIGNALS) process.off(signal, onSignal);
    // 130 is the shell's status for a command that SIGINT ended.
    if (interrupt.signal.aborted) return 130;
    if (answer === undefined) return 2;
    return answer.complete === false && input.flag('fail-on-incomplete') ? 1 : 0;
  },
};
