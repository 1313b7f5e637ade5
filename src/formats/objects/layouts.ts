/** The lines by which the outputs of kubectl, Docker and systemd are recognized. Their readers are loaded only if needed. */

/** kubectl pads the first field to the longest label, so at least two spaces follow it. */
export const DESCRIBE_START = /^Name: {2,60}\S{1,260}$/;

/** `● kubelet.service - Kubernetes Kubelet`. A script may put a label before it. */
export const UNIT_START = /^(?:\w{1,20}: )?[●○×↻*x] ([\w@:.\\-]{1,200})\.(?:service|mount|socket)(?: - |$)/;

/** A line of the journal, which follows the fields. Group 1 is the host. */
export const JOURNAL_LINE =
  /^(?:\p{L}{3,5}\.? [ \d]\d|\d{4}-\d\d-\d\d)[ T]\d\d:\d\d:\d\d\S{0,16} (\S{1,253}) /u;

export const KUBECTL_HEADER = /^(?:NAMESPACE {1,80})?NAME {2}[A-Z()/ -]{0,600}?(?<= )AGE(?: |$)/;

export const DOCKER_HEADER =
  /^(?:CONTAINER ID|NAME) {2,80}(?:IMAGE {2,200})?COMMAND {2}|^ {0,40}Name {2,80}Command {2,80}State {2}/;

const EVENTS_HEADER = /^(?:NAMESPACE {1,80})?LAST SEEN {2,80}TYPE {2}/;

/** Namespace, age with that of the first occurrence (`2d (x5 over 4d)`), type, reason, kind and name. */
export const EVENT_ROW =
  /^(?:([a-z][\w-]{0,62}) {1,80})?((?:\d{1,4}[ydhms]){1,3}|<unknown>) {1,80}(?:\(x\d{1,9} over (\w{1,12})\) {1,80})?(Normal|Warning) {1,80}([A-Z]\w{1,80}) {1,80}([A-Za-z]{1,60})\/([\w.:-]{1,253})(?: {1,300}|$)/;

/** Whether a line begins a table. Events and pods are often saved without their header. */
export function beginsTable(text: string): boolean {
  return [KUBECTL_HEADER, DOCKER_HEADER, EVENTS_HEADER, EVENT_ROW, POD_ROW].some((start) => start.test(text));
}

/** A row of `kubectl get pods` without its header. Group 1 is set if it begins with a namespace. */
export const POD_ROW =
  /^([a-z][\w-]{0,62} {2,80})?[a-z\d][\w.-]{0,252} {2,260}\d{1,3}\/\d{1,3} {2,20}[A-Z][\w:/]{1,60} {2,60}\d{1,6} /;
