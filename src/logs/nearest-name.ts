import { editDistance } from './edit-distance.ts';

/**
 * The name most like `given`, or undefined where none is near: at most a third of its letters differ
 * (see {@link editDistance}), or one begins with the other.
 */
export function nearestName(given: string, names: readonly string[]): string | undefined {
  const wanted = given.toLowerCase();
  let best: string | undefined;
  let bestDistance = Math.max(1, Math.floor(wanted.length / 3)) + 0.5;
  for (const name of names) {
    const candidate = name.toLowerCase();
    const prefix = wanted.length > 2 && (candidate.startsWith(wanted) || wanted.startsWith(candidate));
    if (candidate === wanted) return name;
    const distance = prefix ? 0.5 : editDistance(wanted, candidate);
    if (distance < bestDistance) {
      bestDistance = distance;
      best = name;
    }
  }
  return best;
}

/**
 * The error message for a value that is not one of `choices`, with the nearest choice.
 * @param subject the parameter in double quotes, or a flag
 */
export function unknownValue(subject: string, given: string, choices: readonly string[]): string {
  const shown = given.slice(0, 60);
  const near = nearestName(shown, choices);
  const suggestion = near === undefined ? '.' : `; did you mean ${near}?`;
  return `${subject}: unknown value "${shown}"${suggestion} Expected one of: ${choices.join(', ')}.`;
}
