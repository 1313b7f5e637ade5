// How the generated logs are written. Each service has its own JSON layout and its own text format.
import { SERVICES } from './log-messages.mjs';

const PINO_LEVELS = { debug: 20, info: 30, warn: 40, error: 50 };
const SYSLOG_PRIORITIES = { debug: 135, info: 134, warn: 132, error: 131 };

const iso = (ms) => new Date(ms).toISOString();
const pidOf = (service) => 400 + SERVICES.indexOf(service);

/** pino, Logstash, zap and the Elastic Common Schema. */
const JSON_LAYOUTS = {
  gateway: ({ level, service, text, request }, ms, node, random) => ({
    level: PINO_LEVELS[level],
    time: ms,
    pid: pidOf(service),
    hostname: node,
    name: service,
    traceId: random.hex(32),
    ...request,
    msg: text,
  }),
  orders: ({ level, module, text, stack }, ms, node, random) => ({
    '@timestamp': iso(ms),
    '@version': '1',
    message: text,
    logger_name: `com.example.${module}.Handler`,
    thread_name: `exec-${random.below(16)}`,
    level: level.toUpperCase(),
    host: node,
    trace_id: random.hex(32),
    stack_trace: stack,
  }),
  storage: ({ level, module, text }, ms, node, random) => ({
    level,
    ts: iso(ms),
    caller: `${module}/${module}.go:${20 + (text.charCodeAt(0) % 32) * 7}`,
    msg: text,
    node,
    shard: random.below(64),
    bytes: random.below(1e6),
  }),
  scheduler: ({ level, service, module, text }, ms, node, random) => ({
    '@timestamp': iso(ms),
    'log.level': level,
    message: text,
    'ecs.version': '8.11.0',
    host: { name: node },
    service: { name: service },
    log: { logger: module },
    trace: { id: random.hex(32) },
  }),
};

/** Syslog with an RFC 3339 time, Elasticsearch's Log4j layout, logfmt and RFC 5424. */
const TEXT_FORMATS = {
  gateway: ({ level, service, text, request }, ms, node) =>
    request === undefined
      ? `${iso(ms)} ${node} ${service}[${pidOf(service)}]: ${level.toUpperCase()} ${text}`
      : `${iso(ms)} ${node} nginx: ${accessLine(request, ms)}`,
  orders: ({ level, module, text, stack }, ms, node) => {
    const time = iso(ms).slice(0, -1).replace('.', ',');
    const line = `[${time}][${level.toUpperCase().padEnd(5)}][c.e.${module}.Handler] [${node}] ${text}`;
    return stack ? `${line}\n${stack}` : line;
  },
  storage: ({ level, module, text }, ms, node, random) =>
    `ts=${iso(ms)} level=${level} host=${node} component=${module} msg="${text}" shard=${random.below(64)}`,
  scheduler: ({ level, service, text }, ms, node) =>
    `<${SYSLOG_PRIORITIES[level]}>1 ${iso(ms)} ${node} ${service} ${pidOf(service)} - - ${text}`,
};

function accessLine({ client, method, path, status, bytes }, ms) {
  const [, day, month, year, clock] = new Date(ms).toUTCString().split(' ');
  const time = `${day}/${month}/${year}:${clock} +0000`;
  return `${client} - - [${time}] "${method} ${path} HTTP/1.1" ${status} ${bytes} "-" "shop-app/4.2"`;
}

export function jsonRecord(message, ms, node, random) {
  return JSON.stringify(JSON_LAYOUTS[message.service](message, ms, node, random));
}

export function textRecord(message, ms, node, random) {
  return TEXT_FORMATS[message.service](message, ms, node, random);
}
