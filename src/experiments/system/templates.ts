/** The templates in the commands of a cluster, such as `{{peer.listen}}` and `{{each etcd}}…{{end}}`. */

import { nearestName } from '#common/nearest-name';
import { UserError } from '#common/user-error';
import { type CommandSpec, groupsOf, type ServiceSpec, type SystemSpec } from './spec.ts';

export const HOST = '127.0.0.1';
const FOLDERS = ['folder', 'shared', 'run'] as const;
/** A port cannot have one of these names. */
export const RESERVED_NAMES: readonly string[] = [...FOLDERS, 'name', 'index', 'each', 'end'];
const TEMPLATE = /\{\{([^{}]{0,200})\}\}/;

/** What the templates stand for in one start of a system. */
export interface Values {
  readonly folders: Readonly<Partial<Record<(typeof FOLDERS)[number], string | undefined>>>;
  /** Undefined before the ports are chosen. */
  readonly portsOf?: (service: string, port: string) => { tap: number; listen: number } | undefined;
  /** Called with each name that is filled in. */
  onUse?(name: string): void;
}

/** Where in the system file a text stands. */
interface Place {
  /** For messages: `service etcd`. */
  readonly what: string;
  /** The service that the text belongs to. */
  readonly service?: ServiceSpec | undefined;
}

export class Templates {
  readonly #system: SystemSpec;
  readonly #values: Values;

  constructor(system: SystemSpec, values: Values) {
    this.#system = system;
    this.#values = values;
  }

  /** @throws UserError if a name is wrong */
  command<Run extends CommandSpec['run']>(run: Run, place: Place): Run {
    const filled =
      typeof run === 'string'
        ? this.#fill(run, place, escapeForShell)
        : run.map((word) => this.#fill(word, place, String));
    return filled as Run;
  }

  /** @throws UserError if a name is wrong */
  variables(env: CommandSpec['env'], place: Place): Record<string, string> {
    const entries = Object.entries(env ?? {});
    return Object.fromEntries(entries.map(([name, value]) => [name, this.#fill(value, place, String)]));
  }

  /** @param quote gets a value, and the text before it */
  #fill(text: string, { what, service }: Place, quote: (value: string, before: string) => string): string {
    const refuse = (problem: string): UserError => new UserError(`${what}: ${problem}`);
    // After the split, literal texts are at even indexes and template names at odd indexes.
    const parts = text.split(TEMPLATE).map((part, i) => (i % 2 === 0 ? part : part.trim()));
    let filled = '';
    const add = (some: readonly string[], subject: ServiceSpec | undefined): void => {
      for (const [i, part] of some.entries())
        filled += i % 2 === 0 ? part : quote(this.#valueOf(part, subject, refuse), filled);
    };
    const find = (from: number, isWanted: (name: string) => boolean): number =>
      parts.findIndex((part, i) => i >= from && i % 2 === 1 && isWanted(part));
    const isEach = (name: string): boolean => name.startsWith('each ');
    let at = 0;
    for (let each = find(at, isEach); each >= 0; each = find(at, isEach)) {
      const end = find(each + 1, (name) => name === 'end' || isEach(name));
      if (parts[end] !== 'end')
        throw refuse(`{{${parts[each]}}} needs an {{end}}, before any other {{each}}.`);
      add(parts.slice(at, each), service);
      for (const [i, replica] of this.#replicasOf(
        parts[each]?.slice('each '.length).trim(),
        refuse,
      ).entries()) {
        if (i > 0) filled += ',';
        add(parts.slice(each + 1, end), replica);
      }
      at = end + 1;
    }
    add(parts.slice(at), service);
    return filled;
  }

  #replicasOf(group: string | undefined, refuse: (problem: string) => UserError): ServiceSpec[] {
    const replicas = this.#system.services.filter(({ replica }) => replica?.group === group);
    if (replicas.length > 0) return replicas;
    const groups = [...groupsOf(this.#system).keys()].join(', ');
    throw refuse(`{{each ${group}}} names no service with "ports". These have some: ${groups}.`);
  }

  #valueOf(name: string, subject: ServiceSpec | undefined, refuse: (problem: string) => UserError): string {
    const known = this.#namesFor(subject);
    const value = known.get(name);
    this.#values.onUse?.(name);
    if (value !== undefined) return value;
    if (this.#values.portsOf === undefined)
      throw refuse(
        `{{${name}}} is not known here. Before the first start, there are only {{folder}} and {{shared}}.`,
      );
    if (name === 'end') throw refuse('{{end}} has no {{each NAME}} before it.');
    const owner = this.#system.services.find((service) => this.#namesFor(service).has(name));
    const example = `{{each ${owner?.replica?.group}}}{{${name}}}{{end}}`;
    if (owner) throw refuse(`{{${name}}} belongs to a replica. Name one, or write ${example}.`);
    const near = nearestName(name, [...known.keys()]);
    const main = [...known.keys()].filter((one) => !/\.(?:listen|host|port)$/.test(one));
    throw refuse(
      `{{${name}}} is not known${near === undefined ? '.' : `; did you mean {{${near}}}?`} The names are ${main.join(', ')}; a port also has .listen, .host and .port.`,
    );
  }

  #namesFor(subject: ServiceSpec | undefined): Map<string, string> {
    const { folders, portsOf } = this.#values;
    const names = new Map(Object.entries(folders).map(([name, path = '']) => [name, path]));
    if (subject) names.set('name', subject.name);
    if (subject?.replica) names.set('index', String(subject.replica.index));
    const addAddress = (name: string, port: number): void =>
      void names.set(name, `${HOST}:${port}`).set(`${name}.host`, HOST).set(`${name}.port`, String(port));
    for (const service of portsOf ? this.#system.services : [])
      for (const port of service.replica?.ports ?? []) {
        const { tap = 0, listen = 0 } = portsOf?.(service.name, port) ?? {};
        for (const name of [...(service === subject ? [port] : []), `${service.name}.${port}`]) {
          addAddress(name, tap);
          addAddress(`${name}.listen`, listen);
        }
      }
    return names;
  }
}

/** Quotes a value, such as a folder with spaces, for the shell. The form depends on which quote is open in `before`. */
function escapeForShell(value: string, before: string): string {
  if (/^[\w./:-]*$/.test(value)) return value;
  if (process.platform === 'win32') return before.split('"').length % 2 === 0 ? value : `"${value}"`;
  let open = '';
  for (let i = 0; i < before.length; i++) {
    const char = before.charAt(i);
    if (char === '\\' && open !== "'") i++;
    else if (char === open) open = '';
    else if (open === '' && (char === '"' || char === "'")) open = char;
  }
  const quoted = value.replaceAll("'", "'\\''");
  return open === '"' ? value.replace(/["$`\\]/g, '\\$&') : open === "'" ? quoted : `'${quoted}'`;
}
