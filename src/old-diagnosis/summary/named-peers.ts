/** The peers that a line names, which tell apart lines that otherwise have the same words. */

const ADDRESS = /(?<![\w.-])(\d{1,3}(?:\.\d{1,3}){3}|[a-z][\w.-]{0,100}(?=:\d{2,5}\b))(?::(\d{2,5}))?/gi;
/** A numbered name after a word that introduces a peer. */
const NAMED =
  /\b(?:to|from|reach|peer|host|node|server|broker|replica|upstream)[ =:"']{1,4}([a-z][a-z_.-]{0,60}\d{1,3})(?!\w|:\d)/gi;
const URL_HOST = /:\/\/([a-z][\w.-]{0,100})(?![\w.:-])/gi;
const SOURCE_FILE = /\.(?:go|java|py|js|ts|rs|rb|cc?|cpp|kt|scala|cs|erl|ex)$/;
/** From here on a port is chosen anew for each connection. */
const FIRST_CLIENT_PORT = 32_768;

/** The addresses, numbered hosts and hosts of URLs in a message. */
export function peersIn(message: string): string[] {
  const addresses = [...message.matchAll(ADDRESS)].flatMap(([whole, host = '', port]) =>
    SOURCE_FILE.test(host) ? [] : Number(port) >= FIRST_CLIENT_PORT ? host : whole,
  );
  return [
    ...addresses,
    ...[...message.matchAll(NAMED), ...message.matchAll(URL_HOST)].map(([, name = '']) => name),
  ];
}

/** Those of some peers that a line names. `db1` is not in `db10`. */
export function peersAmong(peers: readonly string[], line: string): string[] {
  return peers.filter((peer) => {
    for (let at = line.indexOf(peer); at >= 0; at = line.indexOf(peer, at + 1))
      if (!/[\w-]/.test(line.charAt(at - 1) + line.charAt(at + peer.length))) return true;
    return false;
  });
}
