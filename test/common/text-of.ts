import { renderAnswer } from '#common/render-answer';
import { PLAIN_STYLE } from '#common/safety/markup';
import { dropEmpty } from '#common/safety/safe-output';

/** The text form of an answer. */
export const textOf = (answer: object): string => renderAnswer(dropEmpty(answer) ?? {}, PLAIN_STYLE);
