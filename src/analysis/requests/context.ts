/** What is known about a request besides its own attributes: those of its process, its callers and the rest of its trace. */

import type { Attribute } from '#telemetry/requests/attributes';
import { isOutcome } from '#telemetry/requests/attributes';
import { entryOf, nameOf, type Request } from '#telemetry/requests/request';
import type { AttributeView } from '#telemetry/requests/split';

/** Bounds the work for a very large trace. */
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
 * Visits the attributes of a request, of its callers and of the rest of its trace, the nearest first. The release and
 * the instance of another service are named after it: `gateway service.version`.
 */
function searchContext(
  request: Request,
  isWanted: (attribute: Attribute, name: string, isRelated: boolean) => boolean,
): Attribute | undefined {
  const { operation, trace, parent } = request;
  const names: Attribute[] = [{ name: 'operation', value: operation.name, role: 'request' }];
  if (parent) names.push({ name: 'entry', value: nameOf(entryOf(request).operation), role: 'request' });
  const line = [request];
  for (let above = parent; above && line.length < MAX_RELATIVES; above = above.parent) line.push(above);
  const relatives = [
    ...line,
    ...trace.requests.slice(0, MAX_RELATIVES).filter((other) => !line.includes(other)),
  ];
  for (const attributes of [names, request.resource])
    for (const attribute of attributes) if (isWanted(attribute, attribute.name, false)) return attribute;
  for (const [i, { attributes }] of relatives.entries())
    for (const attribute of attributes)
      if (isWanted(attribute, attribute.name, i >= line.length)) return attribute;
  for (const { resource, operation: other } of relatives)
    for (const attribute of other.service === operation.service ? [] : resource)
      if (attribute.role !== 'platform' && isWanted(attribute, `${other.service} ${attribute.name}`, true))
        return attribute;
  return undefined;
}

/** The attributes by whose values requests are tested separately. They are cheaper to list than `contextOf`. */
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
