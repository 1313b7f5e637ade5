import type { FormatContext } from './formats/format.ts';
import type { RecordJoiner } from './formats/records/joiner.ts';

/** The start of a file shows how the rest is parsed. */
const HEAD_CHARS = 16_384;
/** The lines before a record decide whether it continues another. */
const LEAD_LINES = 16;

/**
 * Passes lines to a joiner, but leaves out most of those before `fromLine`. The records before that line are then
 * incomplete, and the later ones are as in a full reading.
 */
export function skipLines(
  fromLine: number,
  joiner: RecordJoiner,
  context: FormatContext,
): RecordJoiner['push'] {
  if (fromLine <= LEAD_LINES) return joiner.push;
  let chars = 0;
  return (text, line) => {
    const isSkipped =
      line < fromLine - LEAD_LINES &&
      chars > HEAD_CHARS &&
      !context.time.sawDateless &&
      !joiner.isHolding() &&
      !mayEnclose(text);
    chars += text.length;
    return isSkipped || joiner.push(text, line);
  };
}

/** Whether a line may be part of an indented document, or a heading that names the origin of the lines below it. */
function mayEnclose(text: string): boolean {
  return (
    text.length <= 2 ||
    text.startsWith(' ') ||
    text.startsWith('\t') ||
    text.endsWith('==') ||
    text.endsWith('>>')
  );
}
