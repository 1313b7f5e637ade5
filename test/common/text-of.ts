import { renderAnswer } from '../../src/common/render-answer.ts';
import { PLAIN_STYLE } from '../../src/common/safety/markup.ts';
import { dropEmpty } from '../../src/common/safety/safe-output.ts';

/** The text form of an answer. */
export const textOf = (answer: object): string => renderAnswer(dropEmpty(answer) ?? {}, PLAIN_STYLE);
