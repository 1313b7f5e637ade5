import { newSpeakerScan, type SpeakerScan } from './speaker-scan.ts';

/** Further nodes of a file, and further logs that were gathered into it, are taken for the file itself. */
const MAX_SPEAKERS = 2_000;

/** The speakers of a pass. Those of one file take turns, so that the last file's are found without making a key. */
export class SpeakerTable {
  readonly byKey = new Map<string, SpeakerScan>();
  #last: SpeakerScan | undefined;
  /** Speakers of the file at hand, by node. */
  readonly #ofNode = new Map<string | undefined, SpeakerScan>();
  readonly #isLong: boolean;

  /** `isLong`: whether a sample of the records is enough to learn what their numbers do. */
  constructor(isLong: boolean) {
    this.#isLong = isLong;
  }

  /** Finds or makes the speaker of a file's record that names `node`. `source`: the file's name without rotation suffix. */
  of(file: string, source: string, node: string | undefined): SpeakerScan {
    const last = this.#last;
    if (last !== undefined && last.source === source && last.file === file) {
      if (last.rawNode === node) return last;
    } else this.#ofNode.clear();
    const speaker = this.#ofNode.get(node) ?? this.#open(file, source, node);
    this.#last = speaker;
    return speaker;
  }

  /** Finds or makes the speaker of a further server in the log of another. */
  carve({ key: from, file, source, rawNode }: SpeakerScan, server: string): SpeakerScan {
    const key = carvedKey(from, server);
    const speaker = this.byKey.get(key) ?? newSpeakerScan(key, file, source, rawNode, this.#isLong);
    if (speaker.carvedFrom === undefined) this.byKey.set(key, speaker);
    speaker.carvedFrom = from;
    return turnTo(speaker, file);
  }

  /** The speaker, if it has written in the file at hand. */
  find(file: string, source: string, node: string | undefined): SpeakerScan | undefined {
    const last = this.#last;
    if (last === undefined || last.source !== source || last.file !== file) return undefined;
    return last.rawNode === node ? last : this.#ofNode.get(node);
  }

  /** Puts a speaker in the place of the one with its key. */
  put(speaker: SpeakerScan): void {
    this.byKey.set(speaker.key, speaker);
    this.#last = undefined;
    this.#ofNode.clear();
  }

  #open(file: string, source: string, node: string | undefined): SpeakerScan {
    const key = node === undefined ? source : `${source}\0${node}`;
    let speaker = this.byKey.get(key);
    if (speaker === undefined && key !== file && this.byKey.size >= MAX_SPEAKERS)
      return this.#open(file, node === undefined ? file : source, undefined);
    if (speaker === undefined) {
      speaker = newSpeakerScan(key, file, source, node, this.#isLong);
      this.byKey.set(key, speaker);
    }
    this.#ofNode.set(speaker.rawNode, speaker);
    return turnTo(speaker, file);
  }
}

/** The key of a further server in the log of a speaker: `syslog#etcd`, and behind it what the records call their node. */
export function carvedKey(key: string, server: string): string {
  const at = key.indexOf('\0');
  return at < 0 ? `${key}#${server}` : `${key.slice(0, at)}#${server}${key.slice(at)}`;
}

function turnTo(speaker: SpeakerScan, file: string): SpeakerScan {
  speaker.file = file;
  speaker.facts.turnTo(file);
  speaker.files.add(file);
  return speaker;
}
