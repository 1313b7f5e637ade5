/**
 * Separates a log line from what a *collector*, such as Docker or syslog, put around it. The prefix hides the
 * indentation that ties a secret to its name on an earlier line.
 */

/** A line as its program printed it. */
export interface CollectedLine {
  /** The container or process, if the log has those of several. */
  writer: string;
  text: string;
  /** Rebuilds the log line, with the collector's parts, around another text. */
  withText: (text: string) => string;
}

/** The container of `docker compose`, or the pod of `kubectl --prefix`. */
const LABEL = String.raw`([\w.-]{1,80} {1,80}\| |\[pod/\S{1,300}\] )`;
const TIME = String.raw`(?:\d{4}-\d\d-\d\dT[\d:.+Z-]{9,24}|[A-Z][a-z]{2} [ \d]\d [\d:.]{8,15}) `;
/** The stream of a container runtime, the host and process of syslog, or the padding of a level. */
const AFTER_TIME = String.raw`(?:std(?:out|err) F |([\w.-]{1,80} [\w./@-]{1,80}\[\d{1,9}\]: )| (?=INFO|WARN))`;
const PREFIX = new RegExp(`^${LABEL}?(?:${TIME}${AFTER_TIME}?)?`);

const DOCKER_START = '{"log":';
const DOCKER_END = String.raw`\n","stream":`;

/** Separates a line from what a collector added. Any other line is its own text. */
export function unwrapLine(line: string): CollectedLine {
  const entry = line.startsWith(DOCKER_START) ? unwrapDockerEntry(line) : undefined;
  if (entry !== undefined) return entry;
  const [prefix = '', label, program] = PREFIX.exec(line) ?? [];
  return {
    writer: label ?? program ?? '',
    text: line.slice(prefix.length),
    withText: (text) => prefix + text,
  };
}

/** An entry of Docker's `json-file` driver. Undefined if it is damaged. */
function unwrapDockerEntry(line: string): CollectedLine | undefined {
  const end = line.lastIndexOf(DOCKER_END);
  if (end < 0) return undefined;
  try {
    return {
      writer: '',
      text: JSON.parse(`${line.slice(DOCKER_START.length, end)}"`),
      withText: (text) => DOCKER_START + JSON.stringify(text).slice(0, -1) + line.slice(end),
    };
  } catch {
    return undefined;
  }
}
