import { matchesIn } from '../logs/matches-in.ts';
import { groupBy } from '../statistics/collections.ts';
import type { Node } from './node.ts';
import type { NodeDirectory } from './node-directory.ts';
import type { NamingLine } from './place-addresses.ts';

/** A word with a number or a last letter of its own, perhaps with a domain: `db3`, `etcd-c`, `db-0.db.svc`. */
const MEMBER = /(?<![\w.-])[a-z][\w-]{0,60}(?:\d|-[a-z])(?:\.[a-z][\w-]{0,60}){0,8}(?![\w-])/gi;
/** The member of a record that names whom its stream calls. Group 1: its key, group 2: the name. */
const CALLEE =
  /(?<![a-z])(host|peer|target|upstream|shard|callee|dependency)"?[:=] ?["']?([a-z][\w-]{1,40})(?![\w.-]|::)/gi;
/** One namesake is enough for a name with its domain, or one that is called: in a URL, with a port, or as the other end. */
const CALLED_BEFORE =
  /(?:(?<![a-z])(?:host|peer|target|upstream|server|node|shard|remote|to)"?[:=] ?["']?|:\/\/|@)$/i;
const CALLED_AFTER = /^:\d{2,5}(?!\w)/;
const NO_NAME = /^(?:localhost|null|none|nil|unknown|undefined|true|false|https?|tcp|udp|unix)$/;

/** A name that no log bears. */
interface Namesake {
  name: string;
  /** As a line has it, perhaps with a domain. */
  word: string;
  /** The nodes that speak and are named like it. */
  fellows: readonly Node[];
}

/**
 * Adds the nodes that lines of trouble name and whose logs are missing, as those of a dead machine or a deleted pod are:
 * `db3` beside the logs of db1 and db2, and `ledger` under a key whose other values are nodes. `hostNames`: what any line
 * puts beside an address. Returns a fellow that speaks for each new member.
 */
export function addUnheardByName(
  directory: NodeDirectory,
  lines: readonly NamingLine[],
  hostNames: readonly string[] = [],
): Map<Node, Node> {
  const found = namesakesIn(directory, [...lines.map(({ text }) => text), ...hostNames]);
  const fellowOf = new Map<Node, Node>();
  for (const [fellows, namesakes] of groupBy(found, (each) => each.fellows)) {
    const [fellow] = fellows;
    // Threads, shards and tasks are numbered too, and are many.
    if (fellow === undefined || new Set(namesakes.map(({ name }) => name)).size > fellows.length + 1)
      continue;
    const goByNumber = fellows.every((each) => directory.resolve(numberOf(each.name)) === each);
    for (const { name, word } of namesakes) {
      const node = directory.byHostName(name);
      node.cluster = fellow.cluster;
      fellowOf.set(node, fellow);
      for (const alias of [word, firstLabelOf(word)]) directory.addAlias(node, alias);
      if (goByNumber) directory.addAlias(node, `#${numberOf(name)}`);
    }
  }
  addCallees(directory, lines);
  return fellowOf;
}

function namesakesIn(directory: NodeDirectory, texts: readonly string[]): Namesake[] {
  const speaking = directory.nodes.filter(({ streams }) => streams.length > 0);
  const byShape = groupBy(speaking, ({ name }) => shapeOf(name.toLowerCase()));
  const isHeard = heardTest(directory);
  const found = new Map<string, Namesake>();
  for (const text of texts) {
    for (const match of matchesIn(text, MEMBER)) {
      const word = match[0].toLowerCase();
      const name = byShape.has(shapeOf(word)) ? word : firstLabelOf(word);
      const fellows = byShape.get(shapeOf(name));
      if (fellows === undefined || isHeard(name)) continue;
      if (fellows.length > 1 || name.includes('.') || isCalled(text, match.index, word.length))
        found.set(word, { name, word, fellows });
    }
  }
  return [...found.values()];
}

/** Whether a log speaks for a name. A host that speaks in several shared files is a node in each: `db1@app`, `db1@syslog`. */
function heardTest(directory: NodeDirectory): (name: string) => boolean {
  const hosts = new Set(
    directory.nodes.flatMap(({ name, streams }) =>
      streams.length > 0 ? name.toLowerCase().split('@', 1) : [],
    ),
  );
  return (name) => hosts.has(name) || Boolean(directory.resolve(name)?.streams.length);
}

function firstLabelOf(host: string): string {
  return host.split('.', 1)[0] ?? host;
}

/** What the names of numbered or lettered members have in common. */
function shapeOf(name: string): string {
  return name.replace(/\d+/g, '#').replace(/-[a-z](?=#?(?:\.|$))/, '-@');
}

/** Members are often numbered as they are named: `kafka2` is broker 2. */
function numberOf(name: string): string {
  return String(Number(/(?<!\d)\d{1,4}(?=\.|$)/.exec(name)?.[0]));
}

function isCalled(text: string, at: number, length: number): boolean {
  return (
    CALLED_BEFORE.test(text.slice(Math.max(0, at - 16), at)) ||
    CALLED_AFTER.test(text.slice(at + length, at + length + 7))
  );
}

/** Where at least half of the values of a key are other nodes that speak, the rest are nodes too. */
function addCallees(directory: NodeDirectory, lines: readonly NamingLine[]): void {
  const values = new Map<string, Set<string>>();
  for (const { observer, text } of lines) {
    for (const [, key = '', value = ''] of matchesIn(text, CALLEE)) {
      const name = value.toLowerCase();
      if (NO_NAME.test(name) || directory.resolve(name) === observer) continue;
      values.set(key, (values.get(key) ?? new Set<string>()).add(name));
    }
  }
  const isHeard = heardTest(directory);
  for (const names of values.values()) {
    const unknown = [...names].filter((name) => !isHeard(name));
    if (unknown.length * 2 <= names.size) for (const name of unknown) directory.byHostName(name);
  }
}
