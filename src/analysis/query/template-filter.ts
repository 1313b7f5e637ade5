/**
 * The `template` filter of `query_logs`. A *template* is a message with `<*>` for its variable parts. Where possible it
 * is tested once for each *form*, the records that differ only in their variable parts.
 */

import { REDACTED } from '#common/safety/secrets/redaction';
import { matchesParts } from '#common/text-search';
import { templatesOf } from '#telemetry/table/kinds';
import type { TableAccess } from '#telemetry/table/table-access';
import { ByteSearch } from './byte-search.ts';
import { maskPart } from './masked-part.ts';

/** A word, as `shapeOf` splits a text. */
const TOKEN = /[\w.\u0080-\uffff-]+/g;
/** A list of variable words, each replaced by `\0`. Like `shapeOf`, this counts the list as one wildcard. */
const HOLES = /\0(?:(?:[:,/]+|, )\0)*/g;

/**
 * A test for a template as shown in answers. Its fixed parts must occur in order, and `<*>` or a mask matches
 * anything. Spaces between words do not matter. A truncated template (`…`) matches as a prefix. It sees masked text.
 */
export function matchTemplate(access: TableAccess, template: string): (row: number) => boolean {
  const open = template
    .trim()
    .replace(/<?\*?…$/, '<*>')
    .replaceAll(REDACTED, '<*>');
  const parts = squeeze(open).split('<*>');
  const words = open.match(/\w+/g) ?? [];
  const matches = (text: string): boolean =>
    words.every((word) => text.includes(word)) && matchesParts(parts, squeeze(text));
  const { loaded, reader } = access;
  const bytes = new ByteSearch(access, [words.join(' ')]);
  const byForm: (boolean | undefined)[] = new Array(loaded.table.forms.length);
  return (row) => {
    const { id, message, members, isOverflow } = loaded.table.formOf(row);
    // If the message matches with its variable words blanked out, every record of the form matches.
    byForm[id] ??= matches(
      members !== undefined || isOverflow
        ? (templatesOf(loaded)[id] ?? '')
        : withoutVariables(access.mask(message)),
    );
    if (byForm[id] || !bytes.mayMatch(row)) return byForm[id];
    const event = reader.event(row);
    return [event.message, event.raw].some((text) => matches(maskPart(access, event, text)));
  };
}

function withoutVariables(message: string): string {
  return message
    .replaceAll(REDACTED, '0')
    .replace(TOKEN, (token) => (/\d/.test(token) ? '\0' : token))
    .replace(HOLES, '\0');
}

/** Removes whitespace and collapses repeated punctuation, in which templates and lines may differ. */
function squeeze(text: string): string {
  return text.replace(/\s+/g, '').replace(/\.{2,}|-{2,}|={2,}|\*{2,}/g, (marks) => marks.charAt(0));
}
