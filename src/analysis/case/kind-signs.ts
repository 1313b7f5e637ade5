import type { Node } from '../../nodes/node-directory.ts';
import type { KindSigns } from '../../nodes/node-kinds.ts';
import { serverThatWrote } from '../../nodes/server-that-wrote.ts';
import type { SpeakerScan } from '../../scan/speaker-scan.ts';

/** Names, formats and start banners of each node, and the server that its records look like. */
export function kindSigns(speakersOf: ReadonlyMap<Node, SpeakerScan[]>): KindSigns[] {
  const servers = new Map<string, string>();
  for (const [{ family }, speakers] of speakersOf)
    servers.set(family, servers.get(family) || (serverOf(speakers) ?? ''));
  // The few lines of a quiet member may bear no mark: its fellow is not the only database for that.
  const ofFellows = ({ family }: Node, speakers: readonly SpeakerScan[]): string =>
    bannersOf(speakers).length === 0 ? (servers.get(family) ?? '') : '';
  return [...speakersOf].map(([node, speakers]) => ({
    node,
    signs: [
      ...speakers.flatMap(usualFormats),
      // A machine is called after one of its servers at most, and its name stands in the banners of all.
      ...(node.housed && node.server
        ? [node.server.name]
        : [node.name, ...bannersOf(speakers), serverOf(speakers) ?? ofFellows(node, speakers)]),
    ],
  }));
}

function bannersOf(speakers: readonly SpeakerScan[]): string[] {
  return speakers
    .flatMap((speaker) => speaker.sightings.all())
    .filter((sighting) => sighting.signal === 'process-started')
    .slice(0, 4)
    .map((sighting) => sighting.text);
}

/** A smaller share of a log may be quoted: a client's traceback ends with the `DETAIL:` or `HINT:` of its database. */
const OWN_FORMAT = 0.25;

function usualFormats({ formats }: SpeakerScan): string[] {
  const most = Math.max(...formats.values());
  return [...formats].filter(([, records]) => records >= most * OWN_FORMAT).map(([format]) => format);
}

const FIRST_KINDS = 60;

/** The known server that wrote some logs. */
export function serverOf(speakers: readonly SpeakerScan[]): string | undefined {
  const kinds = speakers.flatMap(({ facts }) => [...facts.kinds.values()]).slice(0, FIRST_KINDS);
  return serverThatWrote(
    kinds.flatMap(({ kept, openings }) => kept[0]?.event.raw ?? openings[0]?.text ?? []),
  );
}
