import { matchesIn } from '../logs/matches-in.ts';

const HERE = /(?:127\.\d{1,3}\.\d{1,3}\.\d{1,3}|0\.0\.0\.0|localhost|\*|\[?::1?\]?)/.source;
const BEGINS = /(?<![a-z])(?:running|listen(?:ing|s)?|serv(?:ing|es)|bound|binding|started|ready|up|open)/
  .source;

/**
 * `started on port 8080`, `listen on *:9422`, `listening at http://127.0.0.1:3000`, `msg="server up" addr=:8080`: the
 * port that the stream itself serves.
 */
const SERVED = [
  /(?<![a-z])listen[-_]?port"?[=: ] ?"?(\d{4,5})(?!\d)/gi,
  /(?<![a-z])listening on :?(\d{4,5})(?![\w.:])/gi,
  new RegExp(`${BEGINS}[^\\n]{0,80}?\\bport\\b[^\\w\\n]{0,4}(\\d{3,5})(?!\\d)`, 'gi'),
  new RegExp(
    `${BEGINS}(?: [\\w-]{1,20}){0,4} (?:on|at|to):? (?:[a-z]{2,5}://)?${HERE}:(\\d{3,5})(?!\\d)`,
    'gi',
  ),
  new RegExp(
    `(?:${BEGINS}(?: [\\w-]{1,20}){0,4}",? ?"?addr(?:ess)?|(?<![a-z])listen(?:[-_]?addr(?:ess)?)?)"?[=:] ?"?${HERE}?:(\\d{3,5})(?!\\d)`,
    'gi',
  ),
];

/** The ports that a line says its stream serves. */
export function servedPortsIn(line: string): number[] {
  return SERVED.flatMap((pattern) => matchesIn(line, pattern).map(([, port]) => Number(port)));
}

/** `localhost:6379`, `http://127.0.0.1:8080/health`: an endpoint on the stream's own machine. */
const LOCAL = /(?<![\w.-])(?:localhost|127\.0\.0\.1|\[::1\]):(\d{2,5})(?!\d)/gi;

/** The ports of the stream's own machine that a text names. */
export function localPortsIn(text: string): number[] {
  return matchesIn(text, LOCAL).map(([, port]) => Number(port));
}
