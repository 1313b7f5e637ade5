import { layoutOf } from './request-in-text.ts';

/** Whether a line is of a request that its writer served itself: the `503` in it is no word of a server that it called. */
export function isOwnAnswer(text: string): boolean {
  const request = layoutOf(text)?.(text);
  return request !== undefined && (request.service ?? request.upstream ?? request.failure) === undefined;
}
