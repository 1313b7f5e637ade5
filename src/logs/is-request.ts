/** The method and the target of a request (RFC 9112, 3), as access logs write them. */
const REQUEST_LINE = /(?<![\w-])(?:GET|HEAD|POST|PUT|PATCH|DELETE) (?:\/|https?:\/\/)/;

/** Whether a record is of a request that was served or passed on: everyday work, whatever words stand in it. */
export function isRequest({ text }: { text: string }): boolean {
  return REQUEST_LINE.test(text);
}
