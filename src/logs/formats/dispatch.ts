import { codeAt, isDigit, isLower, isUpper, LETTER_T, OPEN_BRACKET } from '../../common/chars.ts';
import type { FormatContext, LogFormat, TimedFormat } from './format.ts';

/** Characters are ASCII codes here. The end of the line and all other characters have one code each. */
const END = 0;
const OTHER = 127;
const CODE_BITS = 7;
const LETTER_T_AT = '2024-01-15'.length;

function leadCode(text: string, pos: number): number {
  if (pos >= text.length) return END;
  const code = text.charCodeAt(pos);
  return code === END || code > OTHER ? OTHER : code;
}

/** Finds the formats whose `lead` matches two characters. Each pair is looked up on first use and cached. */
class DispatchTable<Format extends LogFormat> {
  readonly #formats: readonly Format[];
  readonly #byLead: (readonly Format[] | undefined)[] = new Array(1 << (2 * CODE_BITS)).fill(undefined);

  constructor(formats: readonly Format[]) {
    this.#formats = formats;
  }

  /** The candidates for the text at `pos`, in registry order. */
  at(text: string, pos: number): readonly Format[] {
    const first = leadCode(text, pos);
    const second = leadCode(text, pos + 1);
    const key = (first << CODE_BITS) | second;
    return this.#byLead[key] ?? this.#fill(key, [first, second]);
  }

  #fill(key: number, codes: readonly number[]): readonly Format[] {
    const characters = String.fromCharCode(...codes.filter((code) => code !== END));
    const candidates = this.#formats.filter(({ lead }) => lead.test(characters));
    this.#byLead[key] = candidates;
    return candidates;
  }
}

/** Builds a parser that offers a line to the formats that may match it. The first result wins. */
export function createLineParser(formats: readonly LogFormat[]): FormatContext['readLine'] {
  const timedTable = (...kinds: TimedFormat['after'][]): DispatchTable<TimedFormat> =>
    new DispatchTable(
      formats.filter((format): format is TimedFormat => kinds.some((kind) => kind === format.after)),
    );
  const afterTime = timedTable('time');
  const afterIsoTime = timedTable('time', 'iso-time');
  const afterNamedTime = timedTable('time', 'named-time');
  const afterBracketedTime = timedTable('bracketed-time');
  const atStart = new DispatchTable(formats.filter((format) => format.after === undefined));

  /** Parses the leading timestamp, if there is one, and returns the table for its kind. */
  function readLeadingTime(text: string, { time }: FormatContext): DispatchTable<TimedFormat> | undefined {
    const first = codeAt(text, 0);
    if (first === OPEN_BRACKET) return time.readAt(text, 1) ? afterBracketedTime : undefined;
    if (!isDigit(first)) return mayStartDateName(text) && time.readAt(text, 0) ? afterNamedTime : undefined;
    if (!time.readAt(text, 0)) return undefined;
    return codeAt(text, LETTER_T_AT) === LETTER_T ? afterIsoTime : afterTime;
  }

  return (text, context) => {
    const table = readLeadingTime(text, context);
    if (table === undefined) {
      for (const format of atStart.at(text, 0)) {
        const found = format.parse(text, context);
        if (found !== undefined) return found;
      }
      return undefined;
    }
    const pos = context.time.end;
    for (const format of table.at(text, pos)) {
      const found = format.parse(text, pos, context);
      if (found !== undefined) return found;
    }
    return undefined;
  };
}

/** Whether a line may start with a month or a weekday. An uppercase word is a level or a tag. */
function mayStartDateName(text: string): boolean {
  const first = codeAt(text, 0);
  const second = codeAt(text, 1);
  return isLower(first) || (isUpper(first) && (isLower(second) || second > OTHER));
}
