import type { Phrase, Term } from '../../causes/detectors/detector.ts';

const TERMS: Readonly<Record<Term, string>> = {
  'tls-handshakes': 'TLS handshakes',
  logins: 'logins',
  reload: 'configuration reload',
  restart: 'restart',
  rollout: 'rollout',
  version: 'a version',
  progress: 'progress',
  'unnamed-server': 'a server',
  'unnamed-field': 'value',
};

const MAX_LISTED_IDS = 3;
/** Matches an id that is safe to list. Titles and summaries must not contain free text from a log. */
const PLAIN_ID = /^[\w:./@-]{1,64}$/;

/** The words for a phrase in a message's data. Empty if there is nothing to say. */
export function describePhrase(phrase: Phrase): string {
  switch (phrase.phrase) {
    case 'term':
      return TERMS[phrase.term];
    case 'ids':
      return listIds(phrase.ids) || (phrase.otherwise ? TERMS[phrase.otherwise] : '');
  }
}

/** `job-1, job-2, job-3 and 4 more`. Empty if none of the ids is a single token. */
function listIds(ids: readonly string[]): string {
  const all = [...new Set(ids)];
  const listed = all.filter((id) => PLAIN_ID.test(id)).slice(0, MAX_LISTED_IDS);
  const more = all.length - listed.length;
  return listed.join(', ') + (more > 0 && listed.length > 0 ? ` and ${more} more` : '');
}
