/**
 * The `fetch_telemetry` tool: lists or describes the sources, starts a fetch or continues one. A source is a configured
 * system such as Loki, and a capture is the local folder that one fetch stores.
 */

import { basename } from 'node:path';
import { UserError } from '#common/user-error';
import { listCaptures, type StoredCapture } from '#formats/captures/retention';
import { captureSettings } from '#formats/captures/settings';
import { describeCapture, listSources } from './answer.ts';
import type { FetchAnswer } from './answer-schema.ts';
import type { FetchArguments } from './arguments.ts';
import { HOW_TO_CONFIGURE, hashSource } from './config.ts';
import { describeSources } from './describe-sources.ts';
import { type FetchContext, type FetchJob, fetchCapture } from './fetch-capture.ts';
import type { SourceConfig } from './source.ts';

const DEFAULT_WINDOW_MS = 3_600_000;

/** The arguments, with the times that `since` and `until` stand for. Both ends are inclusive. */
type TimedArguments = FetchArguments & { sinceMs?: number; untilMs?: number };

export async function fetchTelemetry(
  args: TimedArguments,
  sources: readonly SourceConfig[],
  run: Omit<FetchContext, 'env' | 'settings'>,
): Promise<FetchAnswer> {
  const { source, resume, max_records: maxRecords = Infinity } = args;
  if (args.describe) {
    if (resume !== undefined) throw new UserError('Give "describe" or "resume", not both.');
    const configs = source === undefined ? sources : [sourceNamed(source, sources)];
    if (configs.length > 0) return describeSources(configs, askedFor(args), run);
  }
  if (source === undefined && resume === undefined)
    return listSources(sources, sources.length > 0 ? listCaptures(captureSettings().folder) : []);
  const settings = captureSettings();
  const job =
    resume === undefined
      ? { config: sourceNamed(source ?? '', sources), asked: askedFor(args) }
      : continuation(args, captureNamed(resume, settings.folder), sources);
  return describeCapture(await fetchCapture({ ...job, maxRecords }, { ...run, env: process.env, settings }));
}

function sourceNamed(name: string, sources: readonly SourceConfig[]): SourceConfig {
  const config = sources.find((candidate) => candidate.name === name);
  if (config !== undefined) return config;
  const problem = /^[\w.-]{1,40}$/.test(name)
    ? `There is no source '${name}'.`
    : '"source" takes the name of a configured source, never an address.';
  const known = sources.map((other) => other.name).join(', ');
  throw new UserError(
    `${problem} ${known ? `Sources: ${known}.` : `None is configured. ${HOW_TO_CONFIGURE}`}`,
  );
}

function askedFor({
  untilMs = Date.now(),
  sinceMs,
  selector = '',
  scope,
}: TimedArguments): FetchJob['asked'] {
  const startMs = sinceMs ?? untilMs - DEFAULT_WINDOW_MS;
  const [since = '', until = ''] = [startMs, untilMs].map((ms) => new Date(Math.floor(ms)).toISOString());
  if (startMs > untilMs)
    throw new UserError(`"since" (${since}) is in the future. Times without a zone are UTC.`);
  if (startMs < 0 || untilMs >= Date.UTC(2100, 0))
    throw new UserError(`"since" and "until" must be between 1970 and 2099, not ${since} and ${until}.`);
  return { since, until, selector: selector.trim(), ...(scope !== undefined && { scope: scope.trim() }) };
}

function captureNamed(path: string, folder: string): StoredCapture {
  const capture = listCaptures(folder).find((stored) => basename(stored.path) === basename(path));
  if (capture !== undefined) return capture;
  throw new UserError(
    `"resume" must be the path of a capture in ${folder}. This one does not exist or has expired; fetch the window again.`,
  );
}

function continuation(
  { source, sinceMs, untilMs, selector, scope }: TimedArguments,
  earlier: StoredCapture,
  sources: readonly SourceConfig[],
): Omit<FetchJob, 'maxRecords'> {
  const { manifest } = earlier;
  if ((sinceMs ?? untilMs ?? selector ?? scope) !== undefined)
    throw new UserError(
      '"resume" keeps the window and selector of its capture. Leave out "since", "until", "selector" and "scope".',
    );
  if (manifest.cut === undefined)
    throw new UserError(`The fetch of ${earlier.path} has finished, so there is nothing to continue.`);
  const config = sourceNamed(source ?? manifest.source, sources);
  if (hashSource(config) !== manifest.source_hash)
    throw new UserError(
      `The capture came from '${manifest.source}' with another address or other options. Configure it as before, or fetch the window again.`,
    );
  return { config, asked: manifest.asked, earlier };
}
