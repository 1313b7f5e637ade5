/**
 * Looks up the *context* of a request: its own attributes and those of its process, its callers and the rest of its
 * trace. `splitByAttributes` searches the context for what sets bad requests apart, such as a tenant that only the
 * entry request names.
 */

import type { Attribute } from '#telemetry/requests/attributes';
import { isOutcome } from '#telemetry/requests/attributes';
import { entryOf, nameOf, type Request } from '#telemetry/requests/request';
import type { AttributeView } from '#telemetry/requests/split';

/** The search reads at most this number of requests up the call chain, and as many from the start of the trace. */
const MAX_RELATIVES = 24;

/** The attributes around a request, by name. */
export function contextOf(request: Request): AttributeView {
  const view = new Map<string, Attribute>();
  searchContext(request, (attribute, name, isRelated) => {
    if (!view.has(name))
      view.set(name, isRelated && !isOutcome(attribute) ? { ...attribute, role: 'related' } : attribute);
    return false;
  });
  return view;
}

/** One value of `contextOf`, without listing the others. */
export function valueInContext(request: Request, wanted: string): string | undefined {
  return searchContext(request, (_, name) => name === wanted)?.value;
}

/**
 * Returns the first wanted attribute of a request, its callers or the rest of its trace, the nearest first. The version
 * and the instance of another service have that service's name as a prefix: `gateway service.version`.
 */
function searchContext(
  request: Request,
  isWanted: (attribute: Attribute, name: string, isRelated: boolean) => boolean,
): Attribute | undefined {
  const { operation, trace, parent } = request;
  const names: Attribute[] = [{ name: 'operation', value: operation.name, role: 'request' }];
  if (parent) names.push({ name: 'entry', value: nameOf(entryOf(request).operation), role: 'request' });
  const callChain = [request];
  for (let above = parent; above && callChain.length < MAX_RELATIVES; above = above.parent)
    callChain.push(above);
  const relatives = [
    ...callChain,
    ...trace.requests.slice(0, MAX_RELATIVES).filter((other) => !callChain.includes(other)),
  ];
  for (const attributes of [names, request.resource])
    for (const attribute of attributes) if (isWanted(attribute, attribute.name, false)) return attribute;
  for (const [i, { attributes }] of relatives.entries())
    for (const attribute of attributes)
      if (isWanted(attribute, attribute.name, i >= callChain.length)) return attribute;
  for (const { resource, operation: other } of relatives)
    for (const attribute of other.service === operation.service ? [] : resource)
      if (attribute.role !== 'platform' && isWanted(attribute, `${other.service} ${attribute.name}`, true))
        return attribute;
  return undefined;
}

/**
 * The attributes by whose values requests are tested separately: those of the request, its process and its entry
 * request. This list is cheaper to build than `contextOf`.
 */
export function segmentsOf(request: Request): (readonly Attribute[])[] {
  const entry = entryOf(request);
  return [request.attributes, request.resource, entry === request ? [] : entry.attributes];
}

/** The machine on which the work was done, if it is known. */
export function hostOf({ resource }: Request): string | undefined {
  return (
    resource.find(({ name }) => name === 'k8s.node.name') ?? resource.find(({ name }) => name === 'host.name')
  )?.value;
}

/** The name of the process that did the work, if it is known. */
export function instanceOf({ resource, attributes }: Request): string | undefined {
  const isInstance = ({ role }: Attribute): boolean => role === 'instance';
  return (resource.findLast(isInstance) ?? attributes.find(isInstance))?.value;
}
