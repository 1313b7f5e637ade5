/**
 * Keeps `match_failure_pattern` from repeating the catalog, which is most of an answer without a match. An
 * MCP connection gets the list once, and again only by asking. A sign is a pattern's line in that list, and a
 * slug is its id.
 */

import type { Category } from '#catalog/patterns/categories';
import type { MatchAnswer } from './answer-schema.ts';

/** The value of `pattern` that asks for the catalog. No slug can have it. */
export const WHOLE_CATALOG = '*';

/**
 * The signs that an answer lists, or else the omission that stands for them.
 * @param listed the signs that the connection got earlier. One that got only a category, or only slugs, gets them all.
 */
export function catalogOnce(
  signs: string[],
  category: Category | undefined,
  listed: ReadonlySet<string> | undefined,
): Pick<MatchAnswer, 'catalog' | 'omissions'> {
  if (listed === undefined || !signs.every((sign) => listed.has(sign))) return { catalog: signs };
  const see = {
    tool: 'match_failure_pattern',
    arguments: { pattern: WHOLE_CATALOG, ...(category && { category }) },
  };
  return {
    omissions: [
      { what: 'patterns of the catalog, which an earlier answer listed', count: signs.length, see },
    ],
  };
}
