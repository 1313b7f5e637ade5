/** Numbers as people and spreadsheets write them, with a decimal comma or with marks between groups of digits. */

export type DecimalMark = '.' | ',';

export interface PlainDigits {
  /** With a decimal point and no grouping. */
  readonly digits: string;
  /** The decimal mark that the spelling proves; `either` for `1,234` and `1.234`. */
  readonly mark: DecimalMark | 'either' | undefined;
}

/** With one mark and three digits after it, the mark may be either. */
const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/;
/** Groups of three digits, or of two before the last as in India. */
const GROUPED = /^[1-9]\d{0,2}(?:([.,' ])(?:\d{2}\1){0,6}\d{3}(?:\1\d{3})*)$/;

/**
 * Reads digits with marks between them, such as `1.200,5`. Undefined if they are no number, such as `10.0.0.1`.
 * @param decimal decides what can be read in two ways. Without it, a single mark is the decimal one.
 */
export function readDigits(written: string, decimal: DecimalMark | undefined): PlainDigits | undefined {
  if (decimal !== undefined && AMBIGUOUS.test(written))
    return { digits: written.replace(/[.,]/, (mark) => (mark === decimal ? '.' : '')), mark: 'either' };
  const group = decimal === undefined ? undefined : GROUPED.exec(written)?.[1];
  if (group !== undefined)
    return {
      digits: written.replaceAll(group, ''),
      mark: group === '.' ? ',' : group === ',' ? '.' : undefined,
    };
  const at = Math.max(written.lastIndexOf('.'), written.lastIndexOf(','));
  if (at < 0) return /^\d+$/.test(written) ? { digits: written, mark: undefined } : undefined;
  const [whole, fraction] = [written.slice(0, at), written.slice(at + 1)];
  const mark = written[at] === ',' ? ',' : '.';
  if (!/^\d*$/.test(fraction) || whole.includes(mark)) return undefined;
  if (!/^\d*$/.test(whole) && !GROUPED.test(whole)) return undefined;
  return { digits: `${whole.replace(/\D/g, '')}.${fraction}`, mark };
}

/** Digits with a comma or a space among them. Points alone may be those of an address or a version. */
const FORMATTED = /^(-?)(\d[\d.]{0,29}[,\s][\d.,\s]{0,29}\d)$/;

/**
 * Respells a cell that holds a formatted number: `1,200.5` is `1200.5`. Spreadsheets separate cells by semicolons where
 * the comma is the decimal mark, so only there `1.200,5` and `1 200,5` are numbers. Other text is returned as it is.
 */
export function respellNumber(cell: string, delimiter: string): string {
  const [, sign, written] = FORMATTED.exec(cell) ?? [];
  if (written === undefined) return cell;
  const hasDecimalComma = delimiter === ';';
  const plain = readDigits(
    hasDecimalComma ? written.replace(/\s/g, ' ') : written,
    hasDecimalComma ? ',' : '.',
  );
  const fits = hasDecimalComma || (plain?.mark !== ',' && !written.includes(' '));
  return plain !== undefined && fits ? sign + plain.digits : cell;
}
