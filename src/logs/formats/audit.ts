import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';

function readAudit(text: string, context: FormatContext): ReadResult {
  const isAudit = text.startsWith('type=') || text.startsWith('node=');
  const open = isAudit ? text.indexOf('msg=audit(') : -1;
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

/** The Linux audit log, with or without `node=host`. */
export const auditFormat: LogFormat = {
  name: 'audit',
  lead: /^(?:ty|no)/,
  parse: readAudit,
  samples: [
    {
      text: 'node=web-1 type=SYSCALL msg=audit(1705314645.123:24287): syscall=2 success=no',
      time: '2024-01-15T10:30:45.123Z',
      node: 'web-1',
      message: 'syscall=2 success=no',
    },
  ],
};
