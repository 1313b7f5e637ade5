import { createEvent, type FormatContext, type ReadResult } from './format.ts';

/** Reads the Linux audit log: `type=SYSCALL msg=audit(1364481363.243:24287): pairs`, with or without `node=host`. */
export function readAudit(text: string, context: FormatContext): ReadResult {
  const open = text.indexOf('msg=audit(');
  if (open < 0 || open > 120 || !context.time.readAt(text, open + 10)) return undefined;
  const node = /^node=(\S+) /.exec(text)?.[1];
  const component = /(?:^| )type=(\S+)/.exec(text.slice(0, open))?.[1];
  const close = text.indexOf('):', open);
  return createEvent('audit', text.slice(close < 0 ? open : close + 2).trim(), {
    timeMs: context.time.ms,
    node,
    component,
  });
}
