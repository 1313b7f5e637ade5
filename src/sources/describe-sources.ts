/**
 * Builds the answer of `fetch_telemetry` with `describe`: the labels and scopes (namespaces, tables and the like) that
 * each source holds, and the call that would fetch its records.
 */

import type { NextStep } from '#common/answer-fields';
import { errorMessage } from '#common/errors';
import { iso } from '#common/iso';
import { maskSecrets } from '#common/safety/mask-secrets';
import { jsonBytes } from '#common/safety/safe-output';
import { truncateText } from '#common/shorten';
import { fitToSize } from '#common/size/fit-to-size';
import { UserError } from '#common/user-error';
import type { Manifest } from '#formats/files/capture-manifest';
import type { FetchAnswer } from './answer-schema.ts';
import { requestOf } from './arguments.ts';
import { connect, type SourceConnection } from './connection.ts';
import { describeSource, listingRow, suggestNames } from './discovery.ts';
import { type FetchContext, stopSignal } from './fetch-capture.ts';
import { type SourceConfig, type SourceDescription, type SourceKind, UnknownName } from './source.ts';

const MAX_BYTES = 10_000;
const MAX_WARNING_CHARS = 500;
/** The most labels of a source, and values of a label, that are shown before the answer is shrunk to `MAX_BYTES`. */
const CAPS = { labels: 40, values: 40 };

type Described = SourceDescription & { config: SourceConfig; kind: SourceKind };

/**
 * Asks all sources at once. A source that fails becomes a warning.
 * @throws UserError if all fail
 */
export async function describeSources(
  configs: readonly SourceConfig[],
  asked: Manifest['asked'],
  run: Pick<FetchContext, 'signal' | 'deadlineMs'>,
): Promise<FetchAnswer> {
  const stop = stopSignal(run);
  const results = await Promise.all(configs.map((config) => ask(config, asked, stop.signal)));
  stop.release();
  const described = results.filter((result) => typeof result !== 'string');
  const failures = results.filter((result) => typeof result === 'string');
  if (described.length === 0) throw new UserError(failures.join(' '));
  const warnings = [
    ...failures,
    ...described.flatMap(({ config, warnings = [] }) => warnings.map((text) => `${config.name}: ${text}`)),
  ];
  const { since, until, selector: given } = asked;
  const steps = described.flatMap(
    ({ config, kind, selector = given, scope = asked.scope, newestMs = Infinity, nextScopes }) => {
      const step = (more: object, why: string): NextStep => ({
        tool: 'fetch_telemetry',
        arguments: { source: config.name, since, until, ...more },
        why,
      });
      if (nextScopes)
        return nextScopes.map((next) => step({ describe: true, scope: next }, `describe this ${kind.scope}`));
      return newestMs < Date.parse(since) ? [] : step({ selector, scope }, `fetch these ${kind.signal}`);
    },
  );
  const isStale = described.some(({ newestMs = Infinity }) => newestMs < Date.parse(since));
  return fitToSize(MAX_BYTES, {
    caps: CAPS,
    reductions: [
      { shrink: 'values', to: 6 },
      { shrink: 'labels', to: 3 },
      { shrink: 'values', to: 1 },
    ],
    build: (caps, omitted): FetchAnswer => ({
      summary: `Described ${since} to ${until}; nothing was fetched. ${isStale ? 'A source whose newest record is older has nothing in this window. ' : ''}To see more values, describe one source with a "selector".`,
      sources: described.map(({ config, kind, labels, scopes, newestMs }) => ({
        name: config.name,
        kind: config.kind,
        signal: kind.signal,
        selector: kind.selectorHelp,
        ...(newestMs !== undefined && { newest: iso(newestMs) }),
        ...(scopes && { scopes: listingRow(scopes, Math.max(caps.values, CAPS.values / 2)) }),
        labels: omitted.head('labels', labels, caps.labels).map((label) => listingRow(label, caps.values)),
      })),
      warnings: warnings.map((text) => truncateText(text, MAX_WARNING_CHARS)),
      next_steps: steps,
    }),
    measure: jsonBytes,
  });
}

/** The description of a source, or why there is none. */
async function ask(
  config: SourceConfig,
  asked: Manifest['asked'],
  signal: AbortSignal,
): Promise<Described | string> {
  let connection: SourceConnection | undefined;
  try {
    connection = await connect(config, process.env, signal);
    const description = await describeSource(connection, requestOf(asked, connection.kind));
    const { kind, scrub } = connection;
    return { ...description, warnings: description.warnings?.map(scrub) ?? [], config, kind };
  } catch (error) {
    const hints =
      connection && error instanceof UnknownName
        ? await suggestNames(connection, requestOf(asked, connection.kind))
        : [];
    const advice = connection?.rateLimit ?? 'try a shorter window';
    const why = signal.aborted ? `It did not answer in time; ${advice}.` : errorMessage(error);
    return [`${config.name}:`, (connection?.scrub ?? maskSecrets)(why), ...hints].join(' ');
  }
}
