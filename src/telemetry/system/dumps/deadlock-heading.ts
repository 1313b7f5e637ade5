/**
 * Recognizes the heading of a thread dump's section on deadlocks. Tools print that heading even if the section is
 * empty, so it must not count as a report of a deadlock. A real deadlock shows in the stacks.
 */

const MAX_CHARS = 200;
const DEADLOCK = /dead[ -]?lock(?:s|ed)?/gi;
const HEADING_WORDS: ReadonlySet<string> = new Set(
  `analysis begin chain chains check checking count detection detector dump end finished for info information java level
  list monitor monitors of report result results scan section start started status summary thread threads`.split(
    /\s+/,
  ),
);
const DENIALS: ReadonlySet<string> = new Set(['0', 'false', 'no', 'none', 'not']);
/** Without a denial, these state a deadlock. */
const VERBS: ReadonlySet<string> = new Set(['are', 'detected', 'found', 'was', 'were']);

/** Whether a line only opens or closes such a section, or says that it is empty. */
export function isDeadlockHeading(text: string): boolean {
  const rest = text.length > MAX_CHARS ? text : text.replace(DEADLOCK, ' ');
  if (rest === text) return false;
  const words = rest.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  const isDenied = words.some((word) => DENIALS.has(word));
  return words.every((word) => HEADING_WORDS.has(word) || DENIALS.has(word) || (isDenied && VERBS.has(word)));
}
