import { familyOf } from './family-of.ts';

/** What one process writes into several files: `web1-access.log` and `web1-error.log` are one node. */
const ROLE = /^(.+?)[._-](?:access|errors?|err|out|gc|slow|audit|general|query|console)$/i;

/** `php-error`, `mysql-slow`: a kind of log of a program, not of a numbered member. */
export function isOfProgram(stem: string): boolean {
  const base = ROLE.exec(stem)?.[1];
  return base !== undefined && familyOf(base) === base.toLowerCase();
}

/** pm2 keeps two files for each process of an application, beside its own `pm2.log`: `shop-out-1.log`, `shop-error-1.log`. */
const OF_PM2 = /^(.+)-(?:out|error)-\d+$/;

/** Stems by source; the role of a file is left off where its folder holds another file of the same base. */
export function stemsOf(sources: readonly string[]): Map<string, string> {
  const bases = new Map<string, number>();
  const underPm2 = new Set(sources.filter((source) => stemOf(source) === 'pm2').map(folderOf));
  const baseOf = (source: string): string =>
    ((underPm2.has(folderOf(source)) && OF_PM2.exec(stemOf(source))) || ROLE.exec(stemOf(source)))?.[1] ??
    stemOf(source);
  for (const source of sources) {
    const key = `${folderOf(source)}/${baseOf(source)}`;
    bases.set(key, (bases.get(key) ?? 0) + 1);
  }
  return new Map(
    sources.map((source) => {
      const shared = (bases.get(`${folderOf(source)}/${baseOf(source)}`) ?? 0) > 1;
      return [source, shared || underPm2.has(folderOf(source)) ? baseOf(source) : stemOf(source)];
    }),
  );
}

/** `sosreport-HOST-CASE-DATE-RANDOM`: the support bundle of a machine. */
const BUNDLE_OF = /(?<=^|\/)sosreport-([^/]{1,120}?)(?:-\d{5,12})?-20\d\d-\d\d-\d\d-[a-z]{7}(?=\/|$)/;

/** The folder of a log, without a slash at either end; that of a support bundle goes by its machine. */
export function folderOf(source: string): string {
  return source
    .slice(0, Math.max(0, source.lastIndexOf('/')))
    .replace(BUNDLE_OF, '$1')
    .replace(/^\//, '');
}

/** `NODE.log#PROGRAM`: one of several programs that write there. */
const PROGRAM = /#[^#/]*$/;

/** Docker names a log by its container's id, of which it shows twelve characters: these are the container's host name, too. */
const CONTAINER = /^([0-9a-f]{12})[0-9a-f]{52}-json$/;

/** The name of a log without what says only that it is one. */
export function stemOf(source: string): string {
  const base = source.slice(source.lastIndexOf('/') + 1).replace(PROGRAM, '');
  return (
    base
      .replace(/\.(?:log|syslog|txt|out|err|jsonl?|ndjson|ya?ml|gz|zst|bz2|xz)(?=\.|$)/gi, '')
      .replace(/[._-]?(?:stdout|stderr)$/i, '')
      .replace(CONTAINER, '$1') || base
  );
}
