import { newStreamScan, type StreamScan } from './stream-scan.ts';

/** Further nodes of a file, and further logs that were gathered into it, are taken for the file itself. */
const MAX_STREAMS = 2_000;

/** The streams of a pass. Those of one file take turns, so that the last file's are found without making a key. */
export class StreamTable {
  readonly byKey = new Map<string, StreamScan>();
  #last: StreamScan | undefined;
  /** Streams of the file at hand, by node. */
  readonly #ofNode = new Map<string | undefined, StreamScan>();
  readonly #isLong: boolean;

  /** `isLong`: whether a sample of the records is enough to learn what their numbers do. */
  constructor(isLong: boolean) {
    this.#isLong = isLong;
  }

  /** Finds or makes the stream of a file's record that names `node`. `source`: the file's name without rotation suffix. */
  of(file: string, source: string, node: string | undefined): StreamScan {
    const last = this.#last;
    if (last !== undefined && last.source === source && last.file === file) {
      if (last.rawNode === node) return last;
    } else this.#ofNode.clear();
    const stream = this.#ofNode.get(node) ?? this.#open(file, source, node);
    this.#last = stream;
    return stream;
  }

  /** Finds or makes the stream of a further server in the log of another. */
  carve({ key: from, file, source, rawNode }: StreamScan, server: string): StreamScan {
    const key = carvedKey(from, server);
    const stream = this.byKey.get(key) ?? newStreamScan(key, file, source, rawNode, this.#isLong);
    if (stream.carvedFrom === undefined) this.byKey.set(key, stream);
    stream.carvedFrom = from;
    return turnTo(stream, file);
  }

  /** The stream, if it has written in the file at hand. */
  find(file: string, source: string, node: string | undefined): StreamScan | undefined {
    const last = this.#last;
    if (last === undefined || last.source !== source || last.file !== file) return undefined;
    return last.rawNode === node ? last : this.#ofNode.get(node);
  }

  /** Puts a stream in the place of the one with its key. */
  put(stream: StreamScan): void {
    this.byKey.set(stream.key, stream);
    this.#last = undefined;
    this.#ofNode.clear();
  }

  #open(file: string, source: string, node: string | undefined): StreamScan {
    const key = node === undefined ? source : `${source}\0${node}`;
    let stream = this.byKey.get(key);
    if (stream === undefined && key !== file && this.byKey.size >= MAX_STREAMS)
      return this.#open(file, node === undefined ? file : source, undefined);
    if (stream === undefined) {
      stream = newStreamScan(key, file, source, node, this.#isLong);
      this.byKey.set(key, stream);
    }
    this.#ofNode.set(stream.rawNode, stream);
    return turnTo(stream, file);
  }
}

/** The key of a further server in the log of a stream: `syslog#etcd`, and behind it what the records call their node. */
export function carvedKey(key: string, server: string): string {
  const at = key.indexOf('\0');
  return at < 0 ? `${key}#${server}` : `${key.slice(0, at)}#${server}${key.slice(at)}`;
}

function turnTo(stream: StreamScan, file: string): StreamScan {
  stream.file = file;
  stream.facts.turnTo(file);
  stream.files.add(file);
  return stream;
}
