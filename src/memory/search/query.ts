/**
 * Turns the text of a memory search into weighted words. A *phrasing* is the query or one of its alternative wordings,
 * and a *stem* is a word without its ending. Rare words weigh more than common ones.
 */

import { once } from '#common/once';
import { identifierParts, isStopWord, stem, stemAll, tokenize } from './words.ts';

/** Limits on the length of a phrasing and on the distinct words of a search. */
const MAX_CHARS = 4000;
const MAX_WORDS = 64;
/** A part of an identifier counts less than a whole word. */
const PART_WEIGHT = 0.5;
/**
 * Ranking cost grows with the number of matches, so words are looked up rarest first until they match this many
 * memories. The remaining, common words only affect the score of memories that a rarer word found.
 */
const MAX_POSTINGS = 8_000;
/** This many of the rarest words are always looked up, whatever `MAX_POSTINGS` says. */
const MIN_WORDS = 3;

export interface QueryWord {
  stem: string;
  /** As the caller wrote it. */
  word: string;
  /** Smoothed inverse document frequency (Robertson and Spärck Jones), reduced for parts of identifiers. */
  weight: number;
  /** The number of memories that contain it. */
  documents: number;
}

/** A search: the words of all phrasings, and the words of each. */
export interface SearchQuery {
  words: ReadonlyMap<string, QueryWord>;
  /** Stems of each phrasing in order, without stop words. */
  phrasings: readonly (readonly string[])[];
  /** The words to ask the index for. */
  match: readonly string[];
}

/** The total number of memories, and the number that contain a stem. */
export interface Frequencies {
  total: number;
  documents(stem: string): number;
}

/** Parses phrasings into a query. Stop words are kept if a phrasing has no other words. */
export function readQuery(phrasings: readonly string[], frequencies: Frequencies): SearchQuery {
  const words = new Map<string, QueryWord>();
  const add = (word: string, weight: number): string => {
    const key = stem(word);
    if (words.has(key) || words.size >= MAX_WORDS) return key;
    const documents = frequencies.documents(key);
    words.set(key, { stem: key, word, weight: weight * rarity(documents, frequencies.total), documents });
    return key;
  };
  const read = phrasings.map((phrasing) => {
    const all = tokenize(phrasing.slice(0, MAX_CHARS));
    const significant = all.filter((word) => !isStopWord(word));
    return (significant.length > 0 ? significant : all).map((word) => add(word, 1));
  });
  for (const phrasing of phrasings)
    for (const part of identifierParts(phrasing.slice(0, MAX_CHARS)))
      if (!isStopWord(part)) add(part, PART_WEIGHT);
  return {
    words,
    phrasings: read.map((stems) => stems.filter((key) => words.has(key))),
    match: wordsToMatch([...words.values()].filter(({ documents }) => documents > 0)).map(({ word }) => word),
  };
}

function rarity(documents: number, total: number): number {
  return Math.log(1 + (total - documents + 0.5) / (documents + 0.5));
}

/** The words to look up, rarest first. */
function wordsToMatch(words: readonly QueryWord[]): QueryWord[] {
  let postings = 0;
  return words
    .toSorted((a, b) => a.documents - b.documents)
    .filter(({ documents }, i) => {
      postings += documents;
      return i < MIN_WORDS || postings <= MAX_POSTINGS;
    });
}

/** Synonyms in descriptions of distributed systems, one group per line. */
const GROUPS = `
leader primary master elected coordinator active
follower replica secondary standby slave
node member server host machine box instance broker peer
cluster quorum ensemble
crash die exit abort panic segfault killed oomkilled
restart reboot recreate relaunch
slow latency delay lag late
stuck hang freeze stall blocked pause
lost lose missing disappear gone vanish drop
duplicate twice double again redeliver
disagree diverge differ inconsistent mismatch
reorder order sequence swapped
partition split isolated divided island netsplit
timeout deadline expired elapsed
disk volume storage drive filesystem
full space nospace quota enospc
certificate cert tls ssl x509 ca
memory oom heap rss
connection connect socket session
pool pooler pgbouncer connections
dns resolver resolve lookup coredns name
clock time skew ntp drift chrony
election vote campaign candidate term epoch
lock lease mutex
deadlock cycle circle wait
conflict concurrent race contention
write update commit store persist
read query fetch get
consumer subscriber reader
producer publisher sender
message event record
queue topic stream backlog
shard partition range region tablet
heartbeat keepalive ping probe
retry resend repeat attempt
overload saturated busy pegged throttle
upgrade update rollout deploy deployment
network link cable route connectivity
failover promotion promote takeover switchover
log journal wal
snapshot checkpoint dump rdb
fsync sync flush aof
leave depart removed evicted dead down offline
join rejoin return bootstrap
client user caller application
container pod docker
gc garbage collection
cpu processor core
compaction compact cleanup trim
watch watcher subscription listen sentinel
config configuration setting option
fail error broken refuse reject
`;

const stemmedGroups = once(() => GROUPS.trim().split('\n').map(stemAll));

/** The stems of all synonym groups that contain the stem `key`. Ranking weighs them less than the word itself. */
export function synonyms(key: string): string[] {
  return stemmedGroups()
    .filter((group) => group.includes(key))
    .flat();
}
