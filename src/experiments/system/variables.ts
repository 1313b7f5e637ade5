/** The environment that makes an OpenTelemetry SDK export to a recording. */

import { SIGNALS } from '#formats/otlp/schema';

type Environment = Readonly<Record<string, string | undefined>>;

const PREFIX = 'OTEL_EXPORTER_OTLP_';
const INSTANCE_ID = 'service.instance.id';
/** An SDK drops what its queue cannot hold, by default from 2,048 spans or log records. */
const QUEUE_SIZE = '262144';
const LOOPBACK = new Set(['localhost', '127.0.0.1', '[::1]']);

/** The variables to add to an environment. For OpenTelemetry, an empty variable is not set. Each SDK keeps its own protocol. */
export function exporterVariables(endpoint: string, env: Environment): Record<string, string> {
  const wanted = {
    [`${PREFIX}ENDPOINT`]: endpoint,
    OTEL_TRACES_EXPORTER: 'otlp',
    OTEL_LOGS_EXPORTER: 'otlp',
    OTEL_METRICS_EXPORTER: 'otlp',
    OTEL_BSP_SCHEDULE_DELAY: '200',
    OTEL_BLRP_SCHEDULE_DELAY: '200',
    OTEL_BSP_MAX_QUEUE_SIZE: QUEUE_SIZE,
    OTEL_BLRP_MAX_QUEUE_SIZE: QUEUE_SIZE,
    OTEL_METRIC_EXPORT_INTERVAL: '1000',
    // The JavaScript SDK rejects a timeout that is longer than the interval.
    ...(!env.OTEL_METRIC_EXPORT_INTERVAL && { OTEL_METRIC_EXPORT_TIMEOUT: '1000' }),
  };
  return Object.fromEntries(Object.entries(wanted).filter(([name]) => !env[name]));
}

/** The variable that makes the telemetry of a service carry its name as `service.instance.id`. */
export function instanceVariable(name: string, env: Environment): Record<string, string> {
  const others = (env.OTEL_RESOURCE_ATTRIBUTES ?? '')
    .split(',')
    .filter((pair) => !['', INSTANCE_ID].includes(pair.split('=')[0]?.trim() ?? ''));
  return { OTEL_RESOURCE_ATTRIBUTES: [...others, `${INSTANCE_ID}=${name}`].join(',') };
}

/** Warns of the user's variables that keep a signal from arriving. An endpoint may hold a password, so none is quoted. */
export function exporterWarnings(endpoint: string, env: Environment): string[] {
  const lost = new Map<string, string[]>();
  for (const signal of SIGNALS) {
    const upper = signal.toUpperCase();
    const address = env[`${PREFIX}${upper}_ENDPOINT`] ? `${PREFIX}${upper}_ENDPOINT` : `${PREFIX}ENDPOINT`;
    const exporter = `OTEL_${upper}_EXPORTER`;
    const causes = [
      env.OTEL_SDK_DISABLED?.toLowerCase() === 'true' && 'OTEL_SDK_DISABLED is true',
      !(env[exporter] || 'otlp').includes('otlp') && `${exporter} does not include otlp`,
      !isSameServer(env[address] || endpoint, endpoint) && `${address} is not ${endpoint}`,
    ];
    for (const cause of causes) if (cause) lost.getOrInsert(cause, []).push(signal);
  }
  return Array.from(
    lost,
    ([cause, signals]) =>
      `${cause}, so ${signals.length === SIGNALS.length ? 'nothing' : `no ${signals.join(' or ')}`} will arrive as OTLP from a program that uses it. Unset the variable.`,
  );
}

function isSameServer(given: string, endpoint: string): boolean {
  if (!URL.canParse(given)) return false;
  const [a, b] = [new URL(given), new URL(endpoint)];
  const isSameHost = a.hostname === b.hostname || (LOOPBACK.has(a.hostname) && LOOPBACK.has(b.hostname));
  return isSameHost && a.protocol === b.protocol && a.port === b.port;
}
