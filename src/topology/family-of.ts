import { addressSpeltBy } from './address.ts';

/**
 * What Kubernetes adds to the name of a workload for each pod: a random part of digits and consonants, and before it one for
 * the template of a deployment (`orders-7f9c8d6b5-x2k4q`).
 */
const POD = /(?:-[bcdfghjklmnpqrstvwxz2456789]{8,10})?-[bcdfghjklmnpqrstvwxz2456789]{5}$/;

/** The workload that a pod is of; a name that is no pod's stays as it is. */
export function workloadOf(name: string): string {
  return name.replace(POD, '');
}

/** Whether a name is that of a pod of a deployment or a daemon set. */
export function isPod(name: string): boolean {
  return workloadOf(name) !== name;
}

/** Whether a pod is of a deployment: it is meant to run for ever, unlike that of a job. */
export function isOfDeployment(pod: string): boolean {
  return templateOf(pod) !== workloadOf(pod);
}

/** What the pods of one release have in common: `orders-7f9c8d6b5` of `orders-7f9c8d6b5-x2k4q`. */
export function templateOf(pod: string): string {
  return pod.slice(0, pod.lastIndexOf('-'));
}

/** The first label of a full name, up to its number. */
const NUMBERED_HOST = /^([a-z][\w-]{0,60}?)[-_]?\d{1,4}(?=\.[a-z][\w-]{0,62}\.[a-z])/i;

/** `redis` of `redis3`, `db.prod.example` of `db-2.prod.example`: numbered members of one kind. */
export function familyOf(name: string): string {
  if (addressSpeltBy(name) !== undefined) return name;
  if (NUMBERED_HOST.test(name)) return name.toLowerCase().replace(NUMBERED_HOST, '$1');
  return workloadOf(name.toLowerCase()).replace(/(?:[-_.]?\d{1,20}|[-_.][a-z]\d{0,2})$/, '');
}
