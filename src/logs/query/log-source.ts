import { cleanName } from '../../common/safety/clean-text.ts';
import { UserError } from '../../common/user-error.ts';
import type { LogEvent, LogFile } from '../event.ts';
import type { KeptTokens } from '../templates/shape.ts';

/** The files a query reads, and how records in them are named. */
export interface LogSource {
  root: string;
  files: readonly LogFile[];
  timezone: string | undefined;
  warnings: string[];
  /** What every answer must say first. */
  notices: readonly string[];
  /** Finds the text files under the same paths that are not among `files`: spans, metrics, notes, copies. */
  findOthers?: () => Promise<LogFile[]>;
  nodeOf: (file: LogFile, event: LogEvent) => string | undefined;
  /** Resolves a host, id or address to node names. Empty if it is unknown. */
  nodesNamed?: ((name: string) => string[]) | undefined;
  /** Whether an analysis has read these files, and so has warned about them. */
  isAnalyzed: boolean;
  /** The tokens that shapes keep. Queries and analyses must agree on them to share an index. */
  kept: () => KeptTokens;
}

/** Finds a file by its name under the root, its absolute path, or a unique suffix of its path. */
export async function findFile(source: LogSource, wanted: string): Promise<LogFile> {
  const name = wanted.replace(/\\/g, '/').replace(/^\.\//, '');
  const isExact = (file: LogFile): boolean =>
    file.name === name || file.path === wanted || cleanName(file.name) === wanted;
  const files = source.files.some(isExact)
    ? source.files
    : [...source.files, ...((await source.findOthers?.()) ?? [])];
  const exact = files.find(isExact);
  if (exact !== undefined) return exact;
  const alike = files.filter(
    (file) => `/${file.name}`.endsWith(`/${name}`) || name.endsWith(`/${file.name}`),
  );
  const [only] = alike;
  if (only !== undefined && alike.length === 1) return only;
  const listed = (alike.length > 1 ? alike : files).slice(0, 8).map((file) => file.name);
  throw new UserError(
    `"around.file" ${alike.length > 1 ? 'matches several files' : 'matches no file'}: "${wanted.slice(0, 120)}"; ` +
      `expected one of: ${listed.join(', ')}${files.length > listed.length ? ', ...' : ''} (relative to ${source.root})`,
  );
}
