/** The output of `kubectl describe pods`, without the parts that may hold credentials. */

import type { Program } from '../containers/program.ts';

// These are lists of what is kept. Environment values, annotations, commands, arguments, probes and volumes are not.
const POD_FIELDS = new Set([
  'Name',
  'Namespace',
  'Node',
  'Start Time',
  'Labels',
  'Status',
  'Reason',
  'Message',
  'IP',
  'Controlled By',
  'Conditions',
  'QoS Class',
]);
const CONTAINER_LISTS = new Set(['Init Containers', 'Containers', 'Ephemeral Containers']);
const CONTAINER_FIELDS = new Set(['Image', 'Ready', 'Restart Count']);
const STATE_FIELD = /^ {6}(?:Reason|Exit Code|Signal|Started|Finished): /;
const RESOURCE_FIELD = /^ {6}(?:cpu|memory|ephemeral-storage): /;
/** Fields of a container with fields of their own. A state's message is whatever the program left there. */
const CONTAINER_GROUPS = new Map([
  ['State', STATE_FIELD],
  ['Last State', STATE_FIELD],
  ['Limits', RESOURCE_FIELD],
  ['Requests', RESOURCE_FIELD],
]);
/** The sections between or after those that are kept. Other text at the margin continues a value of several lines. */
const OTHER_SECTIONS = new Set(['Annotations', 'IPs', 'Resources', 'Readiness Gates', 'Volumes']);
const POD_KEY = /^([A-Z][\w -]{0,40}):/;
const CONTAINER_NAME = /^ {2}[a-z\d-]{1,63}:$/;
const CONTAINER_KEY = /^ {4}([A-Z][\w ]{0,40}):/;
/** A label or a condition. */
const ROW = /^ {2,40}[\w./-]{1,320}(?:=[\w.-]{0,63}| {1,320}(?:Status|True|False|Unknown) *)$/;

/**
 * Describes pods of one namespace. Events are left out, because `describe` gives them ages instead of times.
 * @returns the descriptions that came, and kubectl's message if the cluster refused some
 */
export async function describePods(
  kubectl: Program,
  namespace: string,
  names: readonly string[],
): Promise<{ description: string; refusal: string | undefined }> {
  let refusal: string | undefined;
  const flags = [`--namespace=${namespace}`, '--show-events=false'];
  const output = await kubectl.text(['describe', 'pods', ...flags, '--', ...names], ({ reason }) => {
    refusal = reason;
  });
  return { description: keepStatus(output), refusal };
}

/** Keeps the lines of a description that tell which pod it is and how its containers fare. */
export function keepStatus(description: string): string {
  let [section, field] = ['', ''];
  const isKept = (line: string): boolean => {
    const key = POD_KEY.exec(line)?.[1];
    if (key !== undefined) {
      const isWanted = POD_FIELDS.has(key) || CONTAINER_LISTS.has(key);
      if (isWanted || OTHER_SECTIONS.has(key)) [section, field] = [key, ''];
      return isWanted;
    }
    if (section === 'Labels' || section === 'Conditions') return ROW.test(line);
    if (!CONTAINER_LISTS.has(section)) return false;
    const own = CONTAINER_KEY.exec(line)?.[1];
    if (own === undefined)
      return CONTAINER_NAME.test(line) || CONTAINER_GROUPS.get(field)?.test(line) === true;
    field = own;
    return CONTAINER_FIELDS.has(own) || CONTAINER_GROUPS.has(own);
  };
  return description.split(/\r?\n/).filter(isKept).join('\n');
}
