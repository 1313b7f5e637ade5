/**
 * Reads from node names and label names which nodes should behave alike, for the peer comparisons of requests, logs and
 * metrics. A *family* is the nodes that do the same work, such as all pods of `cart`. A *group* is a part of a family,
 * such as the pods of `cart-v2`.
 */

import { addressInHostName, hostOf, isAddress } from '#telemetry/system/address';
import { baseName, isPod, workloadOf } from '#telemetry/system/names';

/** The end of a workload's name that tells its releases apart. */
const RELEASE = /[-_.](?:v\d{1,4}(?:[-.]\d{1,4}){0,2}|canary|stable|baseline|blue|green|old|new)$/i;
const ORDINAL = /-\d{1,4}$/;
const POD_ID_CHARS = '-x2k4q'.length;
/** The labels that divide the nodes or the requests of a service into groups which should behave alike. */
const GROUP_LABEL =
  /(?:^|[._/])(?:version|release|revision|track|variant|colou?r|image(?:[._]tags?)?|zone|az|region|rack|datacenter|dc|tenant(?:[._]?id)?)$/i;

/** The part of a node's name that its group shares: `cart-v2` for `cart-v2-69b7767d-2tm5h`, `api-eu` for `api-eu-3`. */
export function groupOfName(name: string): string | undefined {
  const workload = workloadOf(name).replace(ORDINAL, '');
  if (RELEASE.test(workload)) return workload;
  // The pods of one release of a Deployment share the hash of their template.
  if (isPod(name)) return name.slice(0, -POD_ID_CHARS);
  const host = hostOf(name);
  return isAddress(host) || baseName(host) === host ? undefined : baseName(host);
}

/** A key that is equal for names that differ only in an instance number or a release. Empty for all IP addresses. */
export function familyOfName(name: string): string {
  const host = hostOf(name);
  if (isAddress(host) || addressInHostName(host) !== undefined) return '';
  const workload = workloadOf(host).replace(ORDINAL, '');
  return RELEASE.test(workload) ? withoutRelease(workload).toLowerCase() : baseName(host);
}

export function withoutRelease(service: string): string {
  return service.replace(RELEASE, '');
}

export function isGroupLabel(name: string): boolean {
  return GROUP_LABEL.test(name);
}
