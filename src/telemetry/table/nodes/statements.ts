/**
 * Reads what a line says about its writer's own address, port, id or name. Such a line, like
 * `listening on 10.0.0.1:80`, is a statement. Statements link the addresses in other logs to the process that has them.
 */

import { loadCatalog } from '#catalog/patterns/load-catalog';
import { parseRegexEntry } from '#catalog/patterns/regex-entry';
import { allMatches } from '#common/text-search';
import { hostOf, isAddress, isNodeAddress, maskIpv6, unmapped } from '../../system/address.ts';

export interface StatedIdentity {
  kind: 'address' | 'port' | 'name';
  /** In lower case. */
  value: string;
}

/**
 * Keys that can only mean the writer. `node_id` is left out, because a registry logs the ids of other nodes under it.
 */
const OWN_KEY =
  /(?<![a-z\d-])(?:(?:local|my|self)[-_ .]?(?:(?:member|node|peer|server)[-_]?id|addr(?:ess)?|id|name|host)|(?:sentinel|node|server|member) id is|(?:initial[-_])?advertised?(?:[-_.](?:peer|client|rpc|http|sql))?[-_.](?:urls?|addr(?:ess)?|host|listeners)|listen[-_]peer[-_]urls?|bind[-_ ]?addr(?:ess)?|(?:re)?starting member(?= \w{1,32} in cluster)|i am|i'm|this (?:node|server|member) is)(?![a-z])/gi;
const VALUE = /"?\s{0,3}[:= ]\s{0,3}\[?"?([^\s",;[\]]{1,80}|\[[\da-f:]{2,45}\])/iy;
/** A digit tells a name or an id from the next word of a sentence, and a letter tells it from a number. */
const NAME = /^(?=.{0,80}\d)(?=.{0,80}[a-z])[a-z\d][\w.@-]{1,78}[a-z\d]$/;
const HAS_IPV4 = /\d\.\d{1,3}\.\d{1,3}\.\d/;
const HAS_PORT = /\bport\b|listen|[=" ]:\d/i;
/**
 * Fast tests that rule out most lines. A statement has one of these words, or the punctuation around a local address.
 */
const OWN_WORD =
  /listen|bound|bind|socket|serving|start|running|accept|connect|local|addr|advertise|\b(?:ip|port|endpoint|my|self|aka|i am|i'm|id is|node at|this [nsm])/i;
const OWN_PUNCTUATION =
  /->|-\\u003e|\d: [lnp]|\]:\d|127\.0\.0\.1|\b(?:eth|en[ops]|bond|[vw]lan|tun|tap|wg)\d/;

let phrases: { addresses: RegExp[]; ports: RegExp[] } | undefined;

export function statementsIn(line: string): StatedIdentity[] {
  if (!OWN_WORD.test(line) && !OWN_PUNCTUATION.test(line)) return [];
  const masked = maskIpv6(line);
  const text = masked?.text ?? unmapped(line);
  const addresses = HAS_IPV4.test(text) ? captured(text, 'addresses').filter(isNodeAddress) : [];
  const ports = HAS_PORT.test(text) ? captured(text, 'ports') : [];
  const hosts = [...addresses, ...keyedValues(text).map(hostOf)].map((host) => masked?.restore(host) ?? host);
  return [
    ...hosts.flatMap((value): StatedIdentity | [] => {
      if (isAddress(value)) return isOwnable(value) ? { kind: 'address', value } : [];
      return NAME.test(value) ? { kind: 'name', value } : [];
    }),
    ...ports.map((value): StatedIdentity => ({ kind: 'port', value })),
  ];
}

/** Whether the value of a JSON member with this name may be a statement. */
export function isOwnKey(member: string): boolean {
  return member.search(OWN_KEY) >= 0 || /^(?:local|listen\w{0,8}|addr(?:ess)?|port)$/i.test(member);
}

function isOwnable(address: string): boolean {
  return address.includes(':') ? !address.startsWith('::') : isNodeAddress(address);
}

function keyedValues(text: string): string[] {
  return allMatches(text, OWN_KEY).flatMap((key) => {
    VALUE.lastIndex = key.index + key[0].length;
    return VALUE.exec(text)?.[1] ?? [];
  });
}

/** What the catalog's phrases of one kind capture in a text. */
function captured(text: string, kind: 'addresses' | 'ports'): string[] {
  phrases ??= {
    addresses: compile(Object.values(loadCatalog().products.own_addresses).flat()),
    ports: compile(loadCatalog().products.listening_ports),
  };
  const values: string[] = [];
  for (const phrase of phrases[kind])
    for (const match of allMatches(text, phrase)) values.push(match.slice(1).find(Boolean) ?? '');
  return values;
}

function compile(entries: readonly { regex: string }[]): RegExp[] {
  return entries.flatMap(({ regex }) => {
    const parsed = parseRegexEntry(regex);
    return parsed ? new RegExp(parsed.source, `${parsed.flags}g`) : [];
  });
}
