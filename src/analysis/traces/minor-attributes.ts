/**
 * Picks out the OpenTelemetry attributes that add little, so that a text answer of the default size can leave them out.
 * A span's *row* is the line that the answer already shows for it.
 */

import type { Attribute } from '#telemetry/spans/readers/span-annotations';

/** SDKs set these on every span or process. They would crowd out the application's own attributes, such as a tenant. */
const BOILERPLATE = [
  'url.scheme',
  'http.scheme',
  'http.flavor',
  'http.user_agent',
  'user_agent.',
  'network.protocol.',
  'network.transport',
  'network.peer.port',
  'net.transport',
  'net.host.port',
  'client.port',
  'server.port',
  'process.',
  'host.arch',
  'host.id',
  'os.',
];

/** These say what was called and how it answered, as the row of a span often does. */
const OF_THE_CALL = [
  'http.method',
  'http.request.method',
  'http.route',
  'http.target',
  'http.url',
  'url.full',
  'url.path',
  'http.status_code',
  'http.response.status_code',
  'error.type',
  'server.address',
  'client.address',
  'network.peer.address',
];

const isAmong = (prefixes: readonly string[], key: string): boolean =>
  prefixes.some((prefix) => key.startsWith(prefix));

export function isBoilerplate([key]: Attribute): boolean {
  return isAmong(BOILERPLATE, key);
}

/**
 * Drops each attribute of a call whose value is already in the row or in an earlier attribute. URLs are compared
 * without their scheme.
 */
export function beyondRow(attributes: readonly Attribute[], row: string): Attribute[] {
  const told = new Set<string>();
  return attributes.filter(([key, value]) => {
    if (!isAmong(OF_THE_CALL, key)) return true;
    const isTold = told.has(value) || row.includes(value.replace('https://', '').replace('http://', ''));
    told.add(value);
    return !isTold;
  });
}
