// Writes copies of recordings as other environments deliver them, for misses.mjs to score: with color codes, in the
// envelope of a container runtime or log shipper, or merged into one file. Labels are unchanged.
// Run after a build: node eval/scripts/wrap.mjs MODE OUT [FOLDER...]
import { copyFileSync, mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { eventsOfText } from '../../dist/formats/logs/text-events.js';
import { agentNoise, syslogNoise } from './host-noise.mjs';
import { labelledIncidents } from './labelled-incidents.mjs';
import { shiftTimes, ZONE } from './timestamps.mjs';

const LEVEL = /^(.{0,60}?)\b(TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|FATAL|LOG)\b([\]:]? +)(.*)/i;
const AHEAD_MS = 8 * 3_600_000;
const KEY = / ([a-z_]{2,20})=/g;

/** Modes that keep one file per log. Each formats a line, given `{ text, time, timeMs, host }`. */
const PER_FILE = {
  plain: ({ text }) => text,
  crlf: ({ text }) => `${text}\r`,
  colors: ({ text }) => colorize(text),
  docker: ({ text, time }) => goJson({ log: `${colorize(text)}\n`, stream: 'stderr', time }),
  cri: ({ text, time }) => `${time} stderr F ${text}`,
  journal: ({ text, time, host }) => `${time.replace('001Z', '+00:00')} ${host} server[1]: ${text}`,
  /** The journal is in local time, eight hours ahead, and the server logs in UTC. `local-server` is the reverse. */
  'local-journal': ({ text, timeMs, host }) => `${syslogTime(timeMs + AHEAD_MS)} ${host} server[1]: ${text}`,
  'local-server': (line) => PER_FILE.cri({ ...line, text: inLocalTime(line.text) }),
  rsyslog: (line) => PER_FILE.journal({ ...line, text: escapeOctal(colorize(line.text)) }),
  /** The journal of a whole machine. Its other programs keep logging when the server fails. */
  machine: (line, i, lines) =>
    [PER_FILE.journal(line), ...syslogNoise(line.host, line.timeMs, lines[i + 1]?.timeMs)].join('\n'),
};

/** Modes that merge all logs into one file, in time order. */
const MERGED = {
  compose: ({ text, host }) => `${host.padEnd(12)} | ${text}`,
  kubectl: ({ text, time, host }) => `[pod/${host}/server] ${time} ${text}`,
  /** `kubectl logs --all-containers`, with a sidecar in each pod. */
  sidecar: (line, i, lines) => {
    const pods = [...new Set(lines.map(({ host }) => host))];
    const sidecarLines = pods.flatMap((pod) =>
      agentNoise(pod, line.timeMs, lines[i + 1]?.timeMs).map((text) => `[pod/${pod}/server-agent] ${text}`),
    );
    return [MERGED.kubectl(line), ...sidecarLines].join('\n');
  },
  loki: ({ text, time, host }) => goJson({ labels: { host }, line: text, timestamp: time }),
  'fluent-bit': ({ text, time, host }) =>
    JSON.stringify({ kubernetes: podMetadata(host), time, stream: 'stdout', log: text }),
  filebeat: ({ text, time, host }) =>
    JSON.stringify({ '@timestamp': time, agent: { type: 'filebeat' }, host: { name: host }, message: text }),
  csv: ({ text, time, host }, i) =>
    `${i === 0 ? 'timestamp,host,message\n' : ''}${time},${host},"${text.replaceAll('"', '""')}"`,
  'journal-json': ({ text, timeMs, host }) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${timeMs}000`, _HOSTNAME: host, PRIORITY: '6', MESSAGE: text }),
};

/** Modes that print all lines as one indented JSON document, as a log store's export does. */
const EXPORTED = {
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

/** The mode with one folder per machine, holding the server's log, a syslog and an agent's log. */
const BESIDE = 'beside-syslog';

/** Colors a line like zerolog's console writer and Rust's tracing. */
function colorize(text) {
  if (text.trimStart().startsWith('{')) return text;
  return text
    .replace(LEVEL, '$1\u001b[33m$2\u001b[0m$3\u001b[1m$4\u001b[0m')
    .replace(KEY, ' \u001b[36m$1=\u001b[0m');
}

/** `Dec 31 23:59:59` */
function syslogTime(timeMs) {
  const [, day, month, , clock] = new Date(timeMs).toUTCString().split(' ');
  return `${month} ${day} ${clock}`;
}

function inLocalTime(text) {
  return ZONE.test(text) ? text : shiftTimes(text, AHEAD_MS);
}

/** Escapes control characters like rsyslog. */
function escapeOctal(text) {
  return text.replaceAll('\u001b', '#033').replaceAll('\t', '#011');
}

/** The pod metadata that a Kubernetes log shipper adds. */
function podMetadata(name) {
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

/** Go's JSON encoder escapes the characters that are special in HTML. */
function goJson(object) {
  return JSON.stringify(object).replace(/[<>&]/g, (char) => `\\u00${char.charCodeAt(0).toString(16)}`);
}

const [mode, out, ...folders] = process.argv.slice(2);
const modes = [...Object.keys({ ...PER_FILE, ...MERGED, ...EXPORTED }), BESIDE];
if (!modes.includes(mode) || out === undefined) {
  process.stderr.write(`usage: wrap.mjs ${modes.join('|')} OUT [FOLDER...]\n`);
  process.exit(2);
}
for (const incident of labelledIncidents(folders)) wrap(incident, join(out, incident.name));

/** Skips multi-fault runs, clock faults (a collector has its own clock), hosts with several logs and untimed logs. */
function wrap({ logs, files, faults: [fault], long }, target) {
  if (long || fault?.pattern === 'clock-skew' || files.some((file) => file.includes('/'))) return;
  const all = files.map((file) => collectLines(join(logs, file), file.replace(/\.\w+$/, '')));
  if (all.some((lines) => lines.some(({ time }) => time === undefined))) return;
  const { mtime } = statSync(join(logs, files[0]));
  const write = (file, lines, format) => {
    const path = join(target, 'logs', file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, lines.map((line, i) => `${format(line, i, lines)}\n`).join(''));
    utimesSync(path, mtime, mtime);
  };
  const merged = all.flat().sort((a, b) => a.timeMs - b.timeMs);
  if (mode in PER_FILE) for (const [i, file] of files.entries()) write(file, all[i], PER_FILE[mode]);
  else if (mode === BESIDE)
    for (const [i, file] of files.entries()) {
      const [{ host } = { host: file }] = all[i];
      write(`${host}/server.log`, all[i], PER_FILE.plain);
      write(`${host}/syslog`, syslogNoise(host, merged[0].timeMs, merged.at(-1).timeMs), (line) => line);
      write(`${host}/agent.log`, agentNoise(host, merged[0].timeMs, merged.at(-1).timeMs), (line) => line);
    }
  else if (mode in MERGED) write('all.log', merged, MERGED[mode]);
  else write('all.json', [EXPORTED[mode](merged)], (answer) => JSON.stringify(answer, null, 2));
  copyFileSync(join(logs, '../truth.json'), join(target, 'truth.json'));
}

/**
 * The lines of a log with the times a collector would give them: the record's time, never decreasing. A startup banner
 * gets the time of the record that follows it.
 */
function collectLines(path, host) {
  const text = readFileSync(path, 'utf8');
  const lines = text.split('\n').slice(0, -1);
  const { events } = eventsOfText(text, { nowMs: statSync(path).mtimeMs + 60_000 });
  const timed = events.filter(({ timeMs }) => timeMs !== undefined);
  const times = new Map(timed.map(({ line, timeMs }) => [line, Math.round(timeMs)]));
  const template = (line) => line.replace(/\d+/g, '').trim();
  const banner = new Set(lines.slice(0, (timed[0]?.line ?? 1) - 1).map(template));
  banner.delete('');
  let timeMs = times.get(timed[0]?.line);
  return lines.map((line, i) => {
    const own = banner.has(template(line)) ? timed.find((event) => event.line > i)?.line : i + 1;
    timeMs &&= Math.max(timeMs, times.get(own) ?? 0);
    return {
      text: line,
      timeMs,
      time: timeMs && new Date(timeMs).toISOString().replace('Z', '000001Z'),
      host,
    };
  });
}
