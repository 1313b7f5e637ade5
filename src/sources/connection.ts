/**
 * Opens a configured source (a system such as Loki) for one call. It collects the credentials that the source uses, so
 * that they can be removed from every message.
 */
import { errorMessage } from '#common/errors';
import { counted } from '#common/plural';
import { maskSecrets, removeSecrets } from '#common/safety/mask-secrets';
import { UserError } from '#common/user-error';
import { loadKind } from './config.ts';
import type { Environment, SourceConfig, SourceKind, SourceReader } from './source.ts';

const CHECK_TIMEOUT_MS = 15_000;

/** A source that is open for one call. */
export interface SourceConnection {
  /**
   * The source's kind. If the source reads through a delegate, as Grafana does through Loki, the signal and help texts
   * are the delegate's.
   */
  readonly kind: SourceKind;
  source: SourceReader;
  /** Says that the server limited the rate of requests, which may be why a call ran out of time. */
  rateLimit?: string;
  /**
   * The server, tenant and so on that the source has registered with `identify`. A resumed fetch must find the same.
   */
  identity: Set<string>;
  /** Removes the source's credentials, and anything else that looks like a secret, from a message. */
  scrub(text: string): string;
}

/** @throws UserError if the configuration is unusable */
export async function connect(
  config: SourceConfig,
  env: Environment,
  signal: AbortSignal,
): Promise<SourceConnection> {
  const kind = await loadKind(config);
  const secrets: string[] = [];
  const identity = new Set<string>();
  let refusals = 0;
  const connection: SourceConnection = {
    get kind(): SourceKind {
      const { signal, selectorHelp, emptyHelp } = connection.source.delegate ?? kind;
      return { ...kind, signal, selectorHelp, emptyHelp };
    },
    identity,
    scrub: (text) => maskSecrets(removeSecrets(text, secrets)),
    source: kind.open(config, {
      env,
      signal,
      onRateLimit(pauseMs) {
        const pause = pauseMs > 0 ? `at least ${Math.ceil(pauseMs / 1000)} s` : 'a while';
        connection.rateLimit = `the server's rate limit refused ${counted(++refusals, 'request')} (HTTP 429); wait ${pause} before the next call`;
      },
      addSecret: (secret) => void secrets.push(secret),
      identify: (part) => void identity.add(part),
    }),
  };
  return connection;
}

/** Tests a source for `doctor`. Never throws. */
export async function checkSource(
  config: SourceConfig,
  env: Environment,
): Promise<{ ok: boolean; text: string }> {
  const signal = AbortSignal.timeout(CHECK_TIMEOUT_MS);
  const label = config.problem ? 'sources' : `source ${config.name} (${config.kind})`;
  let connection: SourceConnection | undefined;
  try {
    connection = await connect(config, env, signal);
    return { ok: true, text: `${label}: ${connection.scrub(await connection.source.check())}` };
  } catch (error) {
    const said = errorMessage(error);
    const isLate = signal.aborted && !(error instanceof UserError);
    const late = connection?.rateLimit ?? `no answer within ${CHECK_TIMEOUT_MS / 1000} s; check its address`;
    const problem = isLate ? late : said;
    return { ok: false, text: `${label}: ${(connection?.scrub ?? maskSecrets)(problem)}` };
  }
}
