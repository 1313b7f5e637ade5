/**
 * Answers `prompts/get`: finds an MCP prompt, a workflow that a user starts by name, and checks and fills in its
 * arguments.
 */

import { nearestName } from '#common/nearest-name';
import { UserError } from '#common/user-error';
import { PROMPTS, type PromptText } from './definitions.ts';

/** Fills in a prompt. Throws a `UserError` for an unknown prompt, or an unknown or missing argument. */
export function fillPrompt(name: string, given: Readonly<Record<string, string>>): PromptText {
  const prompt = PROMPTS.find((candidate) => candidate.name === name);
  if (prompt === undefined) {
    const names = PROMPTS.map((candidate) => candidate.name);
    const near = nearestName(name, names);
    throw new UserError(
      `there is no prompt "${name.slice(0, 60)}"${near ? `; did you mean ${near}?` : ''} Prompts: ${names.join(', ')}`,
    );
  }
  const known = prompt.arguments.map((argument) => argument.name);
  const filled = Object.fromEntries(Object.entries(given).filter(([, value]) => value.trim() !== ''));
  const unknown = Object.keys(given).find((key) => !known.includes(key));
  if (unknown !== undefined)
    throw new UserError(`${name}: unknown argument "${unknown.slice(0, 60)}"; it takes ${known.join(', ')}`);
  const missing = prompt.arguments.find(
    (argument) => argument.required && filled[argument.name] === undefined,
  );
  if (missing !== undefined)
    throw new UserError(`${name}: "${missing.name}" is missing: ${missing.description}`);
  return prompt.build(filled);
}
