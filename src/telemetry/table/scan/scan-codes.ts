/**
 * The constants that line-scanner.ts uses for each byte. They are in this file because the build inlines a constant
 * only if it is imported.
 *
 * A form is a group of records that differ only in their variable parts, called slots: `17` in `job 17 failed`.
 */

export const ESCAPE = 27;
export const ZERO = 48;
export const EQUALS = 61;

/** Classes of bytes, as bits. A joiner is part of a word only between its letters and digits. */
export const JOINER = 1;
export const LETTER = 2;
export const DIGIT = 4;

/** What a slot adds to the form in place of its text. A number adds the hash of its unit too. */
export const NUMBER = 0x101;
export const ID = 0x102;
export const EMPTY = 0x103;
export const LIST = 0x104;
export const AMOUNT = 0x105;
export const DURATION = 0x106;
export const WORD = 0x107;

/** The variable words after this many are hashed into the last slot. */
export const MAX_SLOTS = 48;
/** A double holds this many digits exactly. A longer number is an id. */
export const MAX_DIGITS = 15;
