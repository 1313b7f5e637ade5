/** Masks the secrets whose values the recording knows, wherever they occur in an answer. */

import { mapStrings } from '#common/safety/safe-output';
import { runSecrets } from '../events/run-secrets.ts';

export function withoutKnownSecrets<Answer>(answer: Answer): Answer {
  return mapStrings(answer, (text, field) =>
    runSecrets().hide(field.endsWith('command') ? withVariables(text) : text),
  );
}

/** Writes a secret of the environment as its variable, so that the command still runs: `--token "$API_TOKEN"`. */
function withVariables(command: string): string {
  if (process.platform === 'win32') return command;
  let [out, at] = ['', 0];
  for (const { start, end } of runSecrets().find(command)) {
    const value = command.slice(start, end);
    const name = Object.keys(process.env).find((one) => process.env[one] === value && /^\w+$/.test(one));
    if (name === undefined || start < at) continue;
    // A quote inside a quoted word is written as `'\''`.
    const isQuoted = command.slice(0, start).replaceAll("'\\''", '').split("'").length % 2 === 0;
    out += command.slice(at, start) + (isQuoted ? `'"$${name}"'` : `"$${name}"`);
    at = end;
  }
  return out + command.slice(at);
}
