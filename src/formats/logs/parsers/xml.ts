/**
 * Parses logs in XML: Windows events, log4j's XML layout, elements with the time and the level as attributes,
 * and log lines inside a CDATA section.
 */

import type { JsonObject } from '#common/json';
import type { Level, LogEvent } from '../event.ts';
import { createEvent, type FormatContext, type LogFormat, type ReadResult } from './format.ts';
import { recordOfMembers, timeOfValue } from './json/record.ts';
import { levelOfWord } from './text/levels.ts';

const MAX_HEAD = 4000;
const WINDOWS_LEVELS: readonly (Level | undefined)[] = [undefined, 'fatal', 'error', 'warn', 'info', 'debug'];

/** The tags before character data, such as `<system-out><![CDATA[`. */
const BEFORE_DATA = /^(?:<[A-Za-z][^<>]{0,400}>){1,4}<!\[CDATA\[/;

/** A log that is embedded as character data begins on the line of its tags. */
function readEmbedded(text: string, context: FormatContext): ReadResult {
  const [tags] = BEFORE_DATA.exec(text) ?? [];
  const data = tags === undefined ? '' : text.slice(tags.length);
  return data === '' || data.startsWith('<') ? undefined : context.readLine(data, context);
}

function readXml(text: string, context: FormatContext): ReadResult {
  const head = text.length > MAX_HEAD ? text.slice(0, MAX_HEAD) : text;
  const name = /^<([A-Za-z][\w:]{0,40})[ >]/.exec(head)?.[1];
  if (name === undefined) return undefined;
  if (/^(?:log4j:)?event$/i.test(name) && head.includes('<System>')) return readWindowsEvent(head, context);
  const fields = attributesIn(head);
  // A record needs a time, and a level or a text that states one.
  if (Object.keys(fields).length < 2) return undefined;
  const event = recordOfMembers(fields, text, context);
  if (event.timeMs === undefined || event.level === undefined) return undefined;
  if (!name.startsWith('log4j:'))
    return createEvent('xml', typeof fields.Type === 'string' ? text : event.message, event);
  return createEvent('log4j-xml', cdataIn(text) ?? '', {
    ...event,
    component: typeof fields.logger === 'string' ? fields.logger : undefined,
  });
}

function attributesIn(head: string): JsonObject {
  const fields: JsonObject = {};
  for (const match of head.matchAll(/([A-Za-z][\w:.-]{0,60})=(?:"([^"]{0,1000})"|'([^']{0,1000})')/g)) {
    const [, key = '', double, single] = match;
    fields[key] ??= double ?? single;
  }
  return fields;
}

function readWindowsEvent(head: string, context: FormatContext): ReadResult {
  const { SystemTime: time, Name: provider } = attributesIn(head);
  const timeMs = timeOfValue(time, context);
  if (timeMs === undefined) return undefined;
  const word = elementIn(head, 'Level') ?? '';
  return createEvent('windows-event', elementIn(head, 'Message') ?? head, {
    timeMs,
    level: WINDOWS_LEVELS[Number(word)] ?? levelOfWord(word),
    node: elementIn(head, 'Computer'),
    component: typeof provider === 'string' ? provider : undefined,
  });
}

function elementIn(head: string, name: string): string | undefined {
  const open = head.indexOf(`<${name}>`);
  const close = open < 0 ? -1 : head.indexOf('<', open + 1);
  return close < 0 ? undefined : head.slice(open + name.length + 2, close);
}

function cdataIn(text: string): string | undefined {
  const open = text.indexOf('<![CDATA[');
  const close = open < 0 ? -1 : text.indexOf(']]>', open);
  return close < 0 ? undefined : text.slice(open + 9, close);
}

/** Takes the message from the lines after the first. */
function finishLog4jXml(event: LogEvent): void {
  const message = cdataIn([event.raw, ...(event.rest ?? [])].join('\n'));
  if (message !== undefined) event.message = message;
}

/** log4j's XML layout, whose message is on the following lines. */
export const log4jXmlFormat: LogFormat = {
  name: 'log4j-xml',
  parse: (text, context) => (text.startsWith('<log4j:') ? readXml(text, context) : undefined),
  takesLine: (_record, text) => !text.startsWith('<log4j:event'),
  finish: finishLog4jXml,
  samples: [
    {
      text: '<log4j:event logger="app" timestamp="1705314645123" level="ERROR">\n<log4j:message><![CDATA[boom]]></log4j:message>\n</log4j:event>',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'boom',
    },
  ],
};

/** One XML element per line: Windows events and FoundationDB traces. */
export const xmlFormat: LogFormat = {
  name: 'xml',
  parse: (text, context) => readXml(text, context) ?? readEmbedded(text, context),
  samples: [
    {
      text: '<Event><System><Level>2</Level><TimeCreated SystemTime="2024-01-15T10:30:45.123Z"/><Computer>db-1</Computer></System><Message>boom</Message></Event>',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      node: 'db-1',
      message: 'boom',
    },
  ],
};
