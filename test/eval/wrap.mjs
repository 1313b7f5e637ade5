// The lab's programs write to files of their own; elsewhere their lines come in colours, in the envelope of a container
// runtime or a shipper, or all in one file. Writes copies of recordings in such a form, with the truth unchanged, for
// misses.mjs to judge. Run after a build: node test/eval/wrap.mjs WAY OUT [FOLDER...]
import { copyFileSync, mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventsOfText } from '../../dist/logs/read-events.js';
import { labelledIncidents } from './labelled-incidents.mjs';
import { agentBetween, machineBetween } from './machine-between.mjs';
import { moved, ZONE } from './written-times.mjs';

const LEVEL = /^(.{0,60}?)\b(TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|LOG)\b([\]:]? +)(.*)/i;
const AHEAD_MS = 8 * 3_600_000;
const KEY = / ([a-z_]{2,20})=/g;

/** A line of a log, given `{ text, time, timeMs, host }`, where each log stays a file. */
const EACH = {
  plain: ({ text }) => text,
  crlf: ({ text }) => `${text}\r`,
  colours: ({ text }) => painted(text),
  docker: ({ text, time }) => goJson({ log: `${painted(text)}\n`, stream: 'stderr', time }),
  cri: ({ text, time }) => `${time} stderr F ${text}`,
  journal: ({ text, time, host }) => `${time.replace('001Z', '+00:00')} ${host} server[1]: ${text}`,
  /** The journal of a machine that keeps local time, eight hours ahead, whose server logs in UTC; and the other way round. */
  'local-journal': ({ text, timeMs, host }) => `${classic(timeMs + AHEAD_MS)} ${host} server[1]: ${text}`,
  'local-server': (line) => EACH.cri({ ...line, text: inLocalTime(line.text) }),
  rsyslog: (line) => EACH.journal({ ...line, text: inOctal(painted(line.text)) }),
  /** The journal of a whole machine, whose other programs write on whatever becomes of the server. */
  machine: (line, i, lines) =>
    [EACH.journal(line), ...machineBetween(line.host, line.timeMs, lines[i + 1]?.timeMs)].join('\n'),
};

/** The same where the lines of all logs stand in one file, in order of time. */
const MERGED = {
  compose: ({ text, host }) => `${host.padEnd(12)} | ${text}`,
  kubectl: ({ text, time, host }) => `[pod/${host}/server] ${time} ${text}`,
  /** The same with `--all-containers`, where each pod has a sidecar. */
  sidecar: (line, i, lines) => {
    const pods = [...new Set(lines.map(({ host }) => host))];
    const beside = pods.flatMap((pod) =>
      agentBetween(pod, line.timeMs, lines[i + 1]?.timeMs).map((text) => `[pod/${pod}/server-agent] ${text}`),
    );
    return [MERGED.kubectl(line), ...beside].join('\n');
  },
  loki: ({ text, time, host }) => goJson({ labels: { host }, line: text, timestamp: time }),
  'fluent-bit': ({ text, time, host }) =>
    JSON.stringify({ kubernetes: podOf(host), time, stream: 'stdout', log: text }),
  filebeat: ({ text, time, host }) =>
    JSON.stringify({ '@timestamp': time, agent: { type: 'filebeat' }, host: { name: host }, message: text }),
  csv: ({ text, time, host }, i) =>
    `${i === 0 ? 'timestamp,host,message\n' : ''}${time},${host},"${text.replaceAll('"', '""')}"`,
  'journal-json': ({ text, timeMs, host }) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${timeMs}000`, _HOSTNAME: host, PRIORITY: '6', MESSAGE: text }),
};

/** The same where a log store prints its answer as one indented document, given all lines. */
const PRINTED = {
  gcloud: (lines) =>
    lines.toReversed().map(({ text, time, host }) => ({
      resource: { labels: { container_name: 'server', pod_name: host }, type: 'k8s_container' },
      severity: 'INFO',
      textPayload: text,
      timestamp: time,
    })),
  cloudwatch: (lines) => ({
    events: lines.map(({ text, timeMs, host }) => ({
      logStreamName: host,
      timestamp: timeMs,
      message: text,
      ingestionTime: timeMs + 300,
    })),
    searchedLogStreams: [],
  }),
  elasticsearch: (lines) => ({
    took: 3,
    hits: {
      hits: lines
        .toReversed()
        .map((line) => ({ _index: 'logs', _source: JSON.parse(MERGED.filebeat(line)) })),
    },
  }),
};

/** A folder a machine, with its syslog and the log of an agent beside the server's own log. */
const BESIDE = 'beside-syslog';

/** As zerolog's console and Rust's tracing paint a line. */
function painted(text) {
  if (text.trimStart().startsWith('{')) return text;
  return text
    .replace(LEVEL, '$1\u001b[33m$2\u001b[0m$3\u001b[1m$4\u001b[0m')
    .replace(KEY, ' \u001b[36m$1=\u001b[0m');
}

/** `Dec 31 23:59:59` */
function classic(timeMs) {
  const [, day, month, , clock] = new Date(timeMs).toUTCString().split(' ');
  return `${month} ${day} ${clock}`;
}

function inLocalTime(text) {
  return ZONE.test(text) ? text : moved(text, AHEAD_MS);
}

/** As rsyslog spells control characters. */
function inOctal(text) {
  return text.replaceAll('\u001b', '#033').replaceAll('\t', '#011');
}

/** What a shipper in Kubernetes says of a pod. */
function podOf(name) {
  return {
    pod_name: name,
    namespace_name: 'prod',
    host: 'ip-10-0-3-17.ec2.internal',
    container_name: 'server',
    labels: { 'app.kubernetes.io/managed-by': 'Helm' },
    annotations: {
      'prometheus.io/scrape': 'true',
      'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false',
    },
  };
}

/** Go escapes what HTML would read. */
function goJson(object) {
  return JSON.stringify(object).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`);
}

const [way, out, ...folders] = process.argv.slice(2);
const ways = [...Object.keys({ ...EACH, ...MERGED, ...PRINTED }), BESIDE];
if (!ways.includes(way) || out === undefined) {
  process.stderr.write(`usage: wrap.mjs ${ways.join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) wrap(incident, join(out, incident.name));

/** Left out are long runs, wrong clocks (a collector has its own), and hosts with several logs or one without times. */
function wrap({ logs, files, faults: [fault], long }, target) {
  if (long || fault?.pattern === 'clock-skew' || files.some((file) => file.includes('/'))) return;
  const all = files.map((file) => linesOf(join(logs, file), file.replace(/\.\w+$/, '')));
  if (all.some((lines) => lines.some(({ time }) => time === undefined))) return;
  const { mtime } = statSync(join(logs, files[0]));
  const write = (file, lines, format) => {
    const path = join(target, 'logs', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, lines.map((line, i) => `${format(line, i, lines)}\n`).join(''));
    utimesSync(path, mtime, mtime);
  };
  const merged = all.flat().sort((a, b) => a.timeMs - b.timeMs);
  if (way in EACH) for (const [i, file] of files.entries()) write(file, all[i], EACH[way]);
  else if (way === BESIDE)
    for (const [i, file] of files.entries()) {
      const [{ host } = { host: file }] = all[i];
      write(`${host}/server.log`, all[i], EACH.plain);
      write(`${host}/syslog`, machineBetween(host, merged[0].timeMs, merged.at(-1).timeMs), (line) => line);
      write(`${host}/agent.log`, agentBetween(host, merged[0].timeMs, merged.at(-1).timeMs), (line) => line);
    }
  else if (way in MERGED) write('all.log', merged, MERGED[way]);
  else write('all.json', [PRINTED[way](merged)], (answer) => JSON.stringify(answer, null, 2));
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}

/**
 * The lines of a log, each with the time at which a collector took it: that of its record, and never before the last. What
 * a program prints before its first record is of the record after it, at each start.
 */
function linesOf(path, host) {
  const text = readFileSync(path, 'utf8');
  const lines = text.split('\n').slice(0, -1);
  const { events } = eventsOfText(text, { nowMs: statSync(path).mtimeMs + 60_000 });
  const timed = events.filter(({ timeMs }) => timeMs !== undefined);
  const times = new Map(timed.map(({ line, timeMs }) => [line, Math.round(timeMs)]));
  const kindOf = (line) => line.replace(/\d+/g, '').trim();
  const banner = new Set(lines.slice(0, (timed[0]?.line ?? 1) - 1).map(kindOf));
  banner.delete('');
  let timeMs = times.get(timed[0]?.line);
  return lines.map((line, i) => {
    const own = banner.has(kindOf(line)) ? timed.find((event) => event.line > i)?.line : i + 1;
    timeMs &&= Math.max(timeMs, times.get(own) ?? 0);
    return {
      text: line,
      timeMs,
      time: timeMs && new Date(timeMs).toISOString().replace('Z', '000001Z'),
      host,
    };
  });
}
