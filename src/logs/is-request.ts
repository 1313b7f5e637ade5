/** The method and the target of a request (RFC 9112, 3), as access logs write them. */
const REQUEST_LINE = /(?<![\w-])(?:GET|HEAD|POST|PUT|PATCH|DELETE) (?:\/|https?:\/\/)/;
/** Caller, identity and user before the time: how the Common Log Format begins, whatever was asked. */
const CALLER_FIRST = /^\S{1,255} - \S{1,64} \[/;

/** Whether a record is of a request that was served or passed on: everyday work, whatever words stand in it. */
export function isRequest({ text }: { text: string }): boolean {
  return REQUEST_LINE.test(text) || CALLER_FIRST.test(text);
}
