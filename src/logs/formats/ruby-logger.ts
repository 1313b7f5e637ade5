import { codeAt, OPEN_BRACKET } from '../../common/chars.ts';
import type { FormatContext, LogFormat, ReadResult } from './format.ts';
import { readUntimed } from './header/record.ts';

const HEADER_START = 'E, '.length;

function readRubyLogger(text: string, context: FormatContext): ReadResult {
  return codeAt(text, HEADER_START) === OPEN_BRACKET ? readUntimed(text, HEADER_START, context) : undefined;
}

/** The default layout of Ruby's Logger. */
export const rubyLoggerFormat: LogFormat = {
  name: 'ruby-logger',
  lead: /^[A-Z],/,
  parse: readRubyLogger,
  samples: [
    {
      text: 'E, [2024-01-15T10:30:45.123456 #812] ERROR -- : boom',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};
