/** Tells whether the pages of a list from Langfuse's API are all in the input. */

import { asNumber, asString, isObject, type JsonObject, objectsIn } from '#common/json';
import { agentConverterOf } from './exports.ts';

/** The first version of the API numbers its pages. The second version gives a cursor on all pages but the last. */
export interface ListPage {
  number: number | undefined;
  total: number | undefined;
  hasCursor: boolean;
}

export function readListPage({ data, meta }: JsonObject): ListPage | undefined {
  if (!isObject(meta) || !objectsIn(data).some(agentConverterOf)) return undefined;
  const hasCursor = asString(meta.cursor) !== undefined;
  return { number: asNumber(meta.page), total: asNumber(meta.totalPages), hasCursor };
}

/** For each list that lacks pages, one of its files and a sentence to follow that file's name. */
export function findPartialLists<File extends { pages?: readonly ListPage[] }>(
  files: readonly File[],
): [File, string][] {
  const all = files.flatMap((file) => (file.pages ?? []).map((page) => ({ ...page, file })));
  const advice = 'so calls and tokens are missing; add the other pages to the paths';
  return [...Map.groupBy(all, ({ total }) => total)].flatMap(([total, pages]): [File, string][] => {
    const file = pages.at(-1)?.file;
    const count = new Set(pages.map(({ number }) => number)).size;
    const isPartial = total === undefined ? pages.every(({ hasCursor }) => hasCursor) : count < total;
    if (file === undefined || !isPartial) return [];
    const what =
      total === undefined ? 'not the last page (see meta.cursor)' : `${count} of the ${total} pages`;
    return [[file, `is part of a Langfuse list, and the input has ${what}, ${advice}`]];
  });
}
