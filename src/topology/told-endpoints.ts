import { matchesIn } from '../logs/matches-in.ts';
import type { AddressMention } from './address.ts';

/** `http://stock:7000/`, `redis:6379`: a host name with its port. */
const NAME_PORT = /(?<![\w.-])([a-z][\w.-]{1,60}):(\d{2,5})(?![\w.]|:\S)/gi;
/** `host='stock', port=7000`, `"host":"stock","port":7000`. */
const HOST_PORT = /host"?[=:] ?["']?([a-z][\w.-]{1,60})["']?,? ?"?port"?[=:] ?["']?(\d{2,5})(?!\d)/gi;

/**
 * The host name and the address of one peer that a line names both: `Post "http://stock:7000/take": dial tcp
 * 10.0.0.3:7000: connection refused`. They bear the same port, and no other name or address of the line does, so that a
 * list of members pairs nobody.
 */
export function peerToldTwice(
  line: string,
  addresses: readonly AddressMention[],
): { name: string; address: string } | undefined {
  for (const port of new Set(addresses.flatMap((mention) => mention.port ?? []))) {
    const [address, ...moreAddresses] = new Set(
      addresses.filter((mention) => mention.port === port).map(({ host }) => host),
    );
    const [name, ...moreNames] = new Set(namesWithPort(line, port));
    const isOne = moreAddresses.length === 0 && moreNames.length === 0;
    if (isOne && address !== undefined && name !== undefined) return { name, address };
  }
  return undefined;
}

function namesWithPort(line: string, port: number): string[] {
  return [NAME_PORT, HOST_PORT].flatMap((pattern) =>
    matchesIn(line, pattern).flatMap(([, name = '', at]) =>
      Number(at) === port && name.toLowerCase() !== 'localhost' ? [name.toLowerCase()] : [],
    ),
  );
}
