/**
 * Finds the peer of a log record: the other node that it is about, such as `db` in `connection to db:5432
 * refused`. Records give a peer as a name, a host or an address, and these are resolved to nodes.
 * A phrase is a text pattern of the catalog, which may capture the peer.
 */

import type { SignalMatch } from '#catalog/signals/signal';
import { distinct, memoize, soleItem } from '#common/collections';
import { once } from '#common/once';
import { quoteLine } from '#common/safety/quote-line';
import { allMatches } from '#common/text-search';
import type { LogEvent } from '#formats/logs/event';
import { addressesIn, hostOf, isAddress, joinHostPort } from '#telemetry/system/address';
import { hostInField, hostInMessage, isCommonWord, stripIncidentalNames } from '#telemetry/system/mentions';
import { ownStatements } from '#telemetry/table/nodes/own-statements';
import type { Run } from '../../run/run.ts';

/** What a record says about its peer, as it is written. */
export interface Mentions {
  /** What the catalog's phrases captured. */
  readonly captured: readonly string[];
  readonly addresses: readonly string[];
  /** The words that are names of nodes. */
  readonly names: readonly string[];
  /** The names that precede the first phrase. */
  readonly leading: readonly string[];
  /** The host that a failed lookup or a client library names. */
  readonly host: string | undefined;
}

const MAX_READ_CHARS = 2_000;
const MAX_NAME_CHARS = 80;
/** Not a step of a path: `/api/orders` names no node, but `http://orders` does. */
const WORD = /(?<![\w.-]|[^/]\/)[a-z][\w-]{0,80}(?:\.[\w-]{1,63}){0,8}/gi;
const PORT = /:(\d{2,5})$/;
/** Linux gives clients the ports from here on. */
const FIRST_CLIENT_PORT = 32_768;

export class PeerFinder {
  readonly #run: Run;
  readonly #names: ReadonlySet<string>;
  /** The nodes that a spelling stands for, such as `rabbit@mq-2`, `/10.0.0.2:3888` or `db.shop.svc`. */
  readonly #nodesNamed: (spelling: string) => string[];

  constructor(run: Run) {
    const { nodes, inputs } = run.loaded;
    const names = run.nodes.flatMap(({ name }) => name ?? []);
    this.#run = run;
    this.#names = new Set(names.flatMap((name) => [name, inputs.map.serviceOf(name)]));
    const listeners = once(() => listenersOf(run));
    // A machine may run several servers, of which only one logs the address.
    const isOthersPort = (node: string, port: string): boolean => {
      const services = listeners().get(port) ?? [];
      const isKnown = [...listeners().values()].some((services) =>
        services.includes(inputs.map.serviceOf(node)),
      );
      return isKnown && services.length > 0 && !services.includes(inputs.map.serviceOf(node));
    };
    this.#nodesNamed = memoize((spelling) => {
      const host = hostOf(spelling.slice(spelling.indexOf('@') + 1));
      const forms = [spelling.replace(/^\//, ''), host, ...(isAddress(host) ? [] : host.split('.', 1))];
      const found = forms.map((form) => nodes.named(form)).find(({ length }) => length > 0) ?? [];
      const port = isAddress(host) ? PORT.exec(spelling)?.[1] : undefined;
      return found.filter((node) => port === undefined || !isOthersPort(node, port));
    });
  }

  /** The one node that a spelling stands for. */
  nodeNamed(spelling: string): string | undefined {
    return soleItem(this.#nodesNamed(spelling));
  }

  /** @param matches the phrases of the record that are about a peer */
  mentionsIn(event: LogEvent, matches: readonly SignalMatch[]): Mentions {
    const { raw, rest = [] } = event.own ?? event;
    const further = matches.flatMap(({ lineOffset }) => rest[lineOffset - 1] ?? []);
    const text = stripIncidentalNames([raw, ...further].join('\n').slice(0, MAX_READ_CHARS));
    const words = allMatches(text, WORD).filter(
      ({ 0: word, index }) => this.#names.has(word) && !isCommonWord(text, index, word),
    );
    const phraseAt = matches.find(({ lineOffset }) => lineOffset === 0)?.start ?? 0;
    return {
      captured: matches.flatMap(({ attrs }) => attrs.peer?.replace(PORT, withoutClientPort) ?? []),
      addresses: addressesIn(text).map(({ host, port = FIRST_CLIENT_PORT }) =>
        port < FIRST_CLIENT_PORT ? joinHostPort(host, port) : host,
      ),
      names: words.map(([word]) => word),
      leading: words.filter(({ index }) => index < phraseAt).map(([word]) => word),
      host:
        matches.find(({ signal }) => signal === 'dns-failure')?.attrs.peer ??
        hostInMessage(text) ??
        hostInField(text),
    };
  }

  /**
   * A node, or else a server without a log as it is spelled, masked. Undefined if there is none or several, or if the
   * writer passes on the error of another: `orders answered 500: connect ECONNREFUSED payment:8080`.
   */
  peerOf(mentions: Mentions, writer: string | undefined): string | undefined {
    const others = (spellings: readonly string[]): string[] =>
      distinct(spellings.flatMap((spelling) => this.nodeNamed(spelling) ?? [])).filter(
        (node) => node !== writer,
      );
    const isCaptured = (address: string): boolean => mentions.captured.includes(hostOf(address));
    const leading = others(mentions.leading);
    const peer =
      others(mentions.captured)[0] ??
      this.#server([...mentions.captured, ...mentions.addresses.filter(isCaptured)], writer) ??
      soleItem(others(mentions.addresses)) ??
      soleItem(others(mentions.names)) ??
      this.#server(mentions.addresses, writer) ??
      this.#host(mentions.host, writer);
    return peer === undefined || leading.length === 0 || leading.includes(peer) ? peer : undefined;
  }

  /** The only `host:port` that is not the writer's own. */
  #server(spellings: readonly string[], writer: string | undefined): string | undefined {
    const servers = spellings.filter((spelling) => PORT.test(spelling));
    return soleItem(distinct(servers.flatMap((server) => this.#host(server, writer) ?? [])));
  }

  #host(spelling: string | undefined, writer: string | undefined): string | undefined {
    if (spelling === undefined || this.#nodesNamed(spelling).some((node) => node === writer))
      return undefined;
    const bare = spelling.slice(spelling.lastIndexOf('/') + 1);
    return this.nodeNamed(spelling) ?? quoteLine(this.#run.loaded.inputs.map.nameOf(bare), MAX_NAME_CHARS);
  }
}

/** The services that say that they listen on each port. */
function listenersOf({ table, loaded }: Run): Map<string, string[]> {
  const listeners = new Map<string, string[]>();
  for (const [stream, statements] of ownStatements(table))
    for (const { kind, value } of statements)
      if (kind === 'port')
        listeners
          .getOrInsert(value, [])
          .push(loaded.inputs.map.serviceOf(loaded.nodes.byStream[stream] ?? ''));
  return listeners;
}

function withoutClientPort(suffix: string, port: string): string {
  return Number(port) < FIRST_CLIENT_PORT ? suffix : '';
}
