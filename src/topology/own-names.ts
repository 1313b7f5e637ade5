import { isAddress } from './address.ts';
import type { HintedStream } from './group-streams.ts';
import { SESSIONS } from './identity-hints.ts';

const OFTEN = 0.4;
/** Who tells several addresses under one key keeps a register of others, and speaks most of the one that is in trouble. */
const SEVERAL = 3;
const NEARLY_ALL = 0.8;

/**
 * What a node calls itself: what it says most often under one key, and each of its sessions. Where one of these values is its name with something
 * added (`orders-10` of `orders`), the others are those of whom it speaks.
 */
export function ownNames(streams: readonly HintedStream[], nodeName: string): Set<string> {
  const names = new Set<string>();
  for (const stream of streams) {
    if (stream.rawNode !== undefined) names.add(stream.rawNode.toLowerCase());
    for (const [key, values] of stream.hints.self) {
      const extended = [...values.keys()].filter((value) => extendsName(value, nodeName.toLowerCase()));
      if (extended.length > 0) {
        for (const value of extended) names.add(value);
        continue;
      }
      const total = [...values.values()].reduce((sum, n) => sum + n, 0);
      const least = [...values.keys()].filter(isAddress).length >= SEVERAL ? NEARLY_ALL : OFTEN;
      for (const [value, n] of values) if (key === SESSIONS || n / total >= least) names.add(value);
    }
  }
  return names;
}

/** Whether a name is that of a node with a number, an id or a domain added. */
function extendsName(value: string, name: string): boolean {
  return value.length > name.length && value.startsWith(name) && /^[-_.@:]/.test(value.slice(name.length));
}
