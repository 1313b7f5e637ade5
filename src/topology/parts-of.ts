import { groupBy } from '../statistics/collections.ts';
import type { HintedStream } from './group-streams.ts';
import { KNOWN_SERVERS, type KnownServer, serverCalled } from './known-servers.ts';
import type { Node } from './node.ts';
import { tellsOfMembers } from './tells-of-members.ts';

/** One server of a machine. */
export interface Part {
  machine: Node;
  /** Undefined for a member of some cluster whose logs are called after no server. */
  server: KnownServer | undefined;
  streams: HintedStream[];
  /** Whether some of its logs may be those of another program: it is then not to be called after its server. */
  isMixed?: boolean;
}

/** What every machine logs, and what any server may write beside its log. */
const OF_ANY =
  /(?:^|[/_-])(?:syslog|messages|journal|kern|kernel|dmesg|auth|secure|cron|daemon|user|debug|dpkg|mail|gc|console|stdout|stderr)(?:\.\w{1,8})?$/i;

/** The servers of a machine, the main one first: what is of none, as the machine's own log, is that one's. */
export function partsOf(machine: Node, streams: readonly HintedStream[]): Part[] {
  const byServer = groupBy(streams, (stream) => serverOf(stream, machine));
  const parts: Part[] = [...new Set([...KNOWN_SERVERS, ...byServer.keys()])].flatMap((server) => {
    const own = server && byServer.get(server);
    return own ? { machine, server, streams: own } : [];
  });
  const rest = byServer.get(undefined) ?? [];
  const [main] = parts;
  const isMember = (logs: readonly HintedStream[]): boolean =>
    logs.some(({ rates }) => rates && tellsOfMembers(rates));
  if (main === undefined || (main.server?.role === 'coordinator' && isMember(main.streams) && isMember(rest)))
    return [{ machine, server: undefined, streams: rest }, ...parts];
  main.streams.push(...rest);
  main.isMixed = rest.some(({ source, rawNode }) => rawNode === undefined && !OF_ANY.test(source));
  return parts;
}

/** By the tag of its records, else by its path below the machine's own name, which may be that of any of its servers. */
function serverOf({ server, source, isSpokenFor }: HintedStream, { name }: Node): KnownServer | undefined {
  if (isSpokenFor === true || server !== undefined) return server;
  const path = source.split('/');
  const at = path.findLastIndex((part) => part === name || part.startsWith(`${name}.`));
  return serverCalled(
    path
      .slice(at + 1)
      .join('/')
      .replaceAll(name, ''),
  );
}
