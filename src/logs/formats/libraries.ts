import { codeAt } from '../times/code-at.ts';
import { readAccessLog } from './access-log.ts';
import { createEvent, type FormatContext, type ReadResult } from './format.ts';
import { readTimed } from './general.ts';
import { readKlog } from './klog.ts';
import { levelOfLetter, levelOfSeverity, levelOfWord } from './levels.ts';
import { SPACE } from './text.ts';

// The headers that libraries write by default, whatever the program that holds them writes itself.

const RDKAFKA = /^%([0-7])\|(\d{10})\.(\d{3})\|[A-Z_]{1,24}\|([^|]{1,120})\| (?:\[thrd:[^\]]{0,200}\]: )?/;

/** Reads librdkafka, which most clients of Kafka outside Java are built on: `%3|1705314645.123|FAIL|rdkafka#producer-1| [thrd:main]: text`. */
export function readRdkafka(text: string): ReadResult {
  const [header, severity, seconds, millis, component] = RDKAFKA.exec(text) ?? [];
  if (header === undefined) return undefined;
  const timeMs = Number(seconds) * 1_000 + Number(millis);
  return createEvent('librdkafka', text.slice(header.length), {
    timeMs,
    level: levelOfSeverity(Number(severity)),
    component,
  });
}

const TORNADO = /^\[[DIWEC] (\d[\d :.-]{7,26}) ([A-Za-z_][^\]]{0,120})\] /;

/** Reads Tornado and Jupyter: `[W 2024-01-15 10:30:45.123 JupyterHub app:123] text`. */
export function readTornado(text: string, context: FormatContext): ReadResult {
  const [header, time = '', component] = TORNADO.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(time, 0)) return undefined;
  const level = text[1] === 'C' ? 'fatal' : levelOfLetter(codeAt(text, 1));
  return createEvent('tornado', text.slice(header.length), { timeMs: context.time.ms, level, component });
}

const TORCH = /^(?:\[[a-z]{1,16}\d{1,6}\]: ?)?\[?(?=[IWEF]\d{3,4} \d\d:)/;

/** Reads glog as PyTorch writes it: in brackets, perhaps behind the rank, the month in one digit: `[rank3]:[E115 10:30:45.123456 file.cpp:398] text`. */
export function readTorch(text: string, context: FormatContext): ReadResult {
  const at = TORCH.exec(text)?.[0].length;
  if (at === undefined) return undefined;
  const zero = codeAt(text, at + 4) === SPACE ? '0' : '';
  return readKlog(`${text[at]}${zero}${text.slice(at + 1)}`, context);
}

const LOG15 = /^([A-Z]{1,5}) ?\[((?:\d{4}-)?\d\d-\d\d)\|([\d:.]{8,12})\] /;

/** Reads log15 and its kin (go-ethereum, CometBFT): `WARN [01-15|10:30:45.123] text`, `E[2024-01-15|10:30:45.123] text`. */
export function readLog15(text: string, context: FormatContext): ReadResult {
  const [header, word = '', date, clock] = LOG15.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(`${date} ${clock}`, 0)) return undefined;
  const event = readTimed(text, header.length - 1, false, context);
  event.level = word.length === 1 ? levelOfLetter(codeAt(word, 0)) : levelOfWord(word);
  return event;
}

const GIN =
  /^\[GIN\] ([\d/]{10}) - ([\d:]{8}) \| (\d{3}) \| {1,16}(\S{2,20}) \|[^|]{1,48}\| ([A-Z]{3,7}) {1,8}"?([^"\s]{1,2000})/;

/** Reads the requests that Gin has served: `[GIN] 2024/01/15 - 10:30:45 | 502 |  1.2ms |  10.0.0.1 | GET  "/path"`. */
export function readGin(text: string, context: FormatContext): ReadResult {
  const [header, date, clock, status, latency, method, path] = GIN.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(`${date} ${clock}`, 0)) return undefined;
  const fields = { status: Number(status), latency };
  return createEvent('gin', `${method} ${path}`, { timeMs: context.time.ms, fields });
}

const UWSGI =
  /^\[pid: (\d{1,8})\|app: [^\]]{1,60}\] \S{1,45} \([^)]{0,64}\) \{[^}]{1,60}\} \[([^\]]{20,30})\] /;

/** Reads the requests that uWSGI has served: `[pid: 12|app: 0|req: 1/1] 10.0.0.1 () {...} [Mon Jan 15 10:30:45 2024] GET /path => ...`. */
export function readUwsgi(text: string, context: FormatContext): ReadResult {
  const [header, pid, time = ''] = UWSGI.exec(text) ?? [];
  if (header === undefined || !context.time.readAt(time, 0)) return undefined;
  // Its workers take turns: another pid is no restart.
  return createEvent('uwsgi', text.slice(header.length), {
    timeMs: context.time.ms,
    fields: { worker: pid },
  });
}

const TAG = /^\[[a-z]{2,16}\] (?=\S{3,45} \S{1,64} \S{1,64} \[\d)/;

/** Reads requests behind a tag that tells them from other records of their file, as InfluxDB's: `[httpd] 10.0.0.1 - - [15/Jan/2024:10:30:45 +0000] ...`. */
export function readTaggedAccess(text: string, context: FormatContext): ReadResult {
  const tag = TAG.exec(text)?.[0];
  return tag === undefined ? undefined : readAccessLog(text.slice(tag.length), context);
}
