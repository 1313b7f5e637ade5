import type { SignalExcerpt } from '../scan/excerpt-log.ts';
import { isNeighbour, isUsualNeighbour, type Voice } from '../scan/is-neighbour.ts';
import type { StreamScan } from '../scan/stream-scan.ts';
import { serviceWords } from './service-words.ts';

/** The programs of a node's machine that are not its service, in whichever of its logs they write. */
export interface Neighbours {
  /** Whether nobody else writes in a log, but the machine's own programs. */
  fill(log: StreamScan): boolean;
  /** The name of the neighbour that wrote a record; undefined where it is none's. */
  writerOf(seen: SignalExcerpt): string | undefined;
}

const NONE: Neighbours = { fill: () => false, writerOf: () => undefined };

/** The neighbours among the logs of a node; unless one of these is of a whole machine, only those that are known by name. */
export function neighboursOf(logs: readonly StreamScan[]): Neighbours {
  const isWhole = logs.some(({ programs }) => programs.areOfWholeMachine);
  if (!isWhole && logs.length < 2) return NONE;
  const folder = sharedFolder(logs);
  const voices = new Map(logs.map((log) => [log, voicesIn(log, folder)]));
  const all = [...voices.values()].flat();
  const lesser = new Set(all.filter((voice) => (isWhole ? isNeighbour : isUsualNeighbour)(voice, all)));
  // The console and the launcher of a service say little too; they bear its name. All logs bear the machine's.
  const wordsOf = ({ name }: Voice): string[] =>
    serviceWords(name).filter((word) => !logs.every(({ source }) => source.toLowerCase().includes(word)));
  const words = new Set(all.flatMap((voice) => (lesser.has(voice) ? [] : wordsOf(voice))));
  const isNamesake = (voice: Voice): boolean => wordsOf(voice).some((word) => words.has(word));
  const isOther = (voice: Voice | undefined): voice is Voice =>
    voice !== undefined && lesser.has(voice) && !isNamesake(voice);
  return {
    fill: (log) => {
      const own = voices.get(log) ?? [];
      return (
        own.length > 0 &&
        own.every((voice) => (log.programs.areOfWholeMachine ? lesser.has(voice) : isOther(voice)))
      );
    },
    writerOf: ({ stream, program }) => {
      const log = logs.find(({ key }) => key === stream);
      const voice = log?.programs.areTagged ? log.programs.voiceOf(program) : log && voices.get(log)?.[0];
      return isOther(voice) ? voice.name : undefined;
    },
  };
}

function voicesIn({ programs, source, records, rates, isSpokenFor }: StreamScan, folder: string): Voice[] {
  if (isSpokenFor) return [];
  return programs.areTagged
    ? programs.residents
    : [{ name: source.slice(folder.length), records, signals: new Set(rates.keys()) }];
}

/** The folder that holds all logs of a node, with its slash: it names the machine (`kafka1/`), and none of its programs. */
function sharedFolder(logs: readonly StreamScan[]): string {
  const parts = logs[0]?.source.split('/').slice(0, -1) ?? [];
  const folders = parts.map((_, i) => `${parts.slice(0, i + 1).join('/')}/`);
  return folders.findLast((folder) => logs.every(({ source }) => source.startsWith(folder))) ?? '';
}
