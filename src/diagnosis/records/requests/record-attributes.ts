import { memoize } from '../../../common/collections.ts';
import type { LogEvent } from '../../../logs/event.ts';
import { eventAttributes, flattenFields } from '../../../logs/fields/attributes.ts';
import { getField, retain } from '../../../logs/lazy-event.ts';
import { type Attribute, AttributeTable, isVersionName } from '../../../requests/attributes.ts';
import type { Request } from '../../../requests/request.ts';

const MAX_ATTRIBUTES = 32;

/** Reads the attributes of log records, as the split by attribute needs them. */
export class RecordAttributes {
  readonly #table = new AttributeTable();
  /** The names of outcome and version fields, left out because an outcome is no cause and a version is the writer's. */
  readonly #skipped = new Set<string>();
  readonly #isVersion = memoize((name: string) => isVersionName(name.replace(/^resource\./, '')));
  readonly #resources = memoize((node: string) =>
    memoize((version: Attribute | undefined): Attribute[] => [
      ...(version ? [version] : []),
      { name: 'instance', value: node, role: 'instance' },
    ]),
  );
  readonly #upstreams = memoize(
    (value: string): Attribute => ({ name: 'upstream', value, role: 'instance' }),
  );

  /**
   * The scalar fields of a record, and the instance and release that wrote it.
   * @param upstream the server that it was sent to. It replaces the field that names it.
   */
  read(event: LogEvent, node: string, upstream?: string): Pick<Request, 'attributes' | 'resource'> {
    const attributes = upstream === undefined ? [] : [this.#upstreams(upstream)];
    for (const { name, value } of eventAttributes(event)) {
      const attribute =
        value === upstream || this.#skipped.has(name) ? undefined : this.#table.intern(name, value);
      if (attribute?.role === 'outcome' || attribute?.role === 'version') this.#skipped.add(name);
      else if (attribute && attributes.push(attribute) >= MAX_ATTRIBUTES) break;
    }
    return { attributes, resource: this.#resources(node)(this.#versionOf(event)) };
  }

  /** The value that `read` gives for one attribute. Most are found without parsing the record. */
  valueOf(name: string, event: LogEvent, node: string, upstream?: string): string | undefined {
    if (name === 'instance') return node;
    if (name === 'upstream' && upstream !== undefined) return upstream;
    const value = name === 'version' ? undefined : getField(event, name);
    if (typeof value === 'string' || typeof value === 'number') return String(value);
    const { attributes, resource } = this.read(retain(event), node, upstream);
    return [...resource, ...attributes].find((one) => one.name === name)?.value;
  }

  #versionOf({ fields, envelope }: LogEvent): Attribute | undefined {
    const isVersion = ({ name }: { name: string }): boolean => this.#isVersion(name);
    const field = flattenFields(envelope).find(isVersion) ?? flattenFields(fields).find(isVersion);
    return field && this.#table.intern('version', field.value, true);
  }
}
