import { createEvent, type LogFormat, type ReadResult } from './format.ts';
import { levelOfSeverity } from './text/levels.ts';

// The headers that libraries write by default, whatever the program that holds them writes itself.

const RDKAFKA = /^%([0-7])\|(\d{10})\.(\d{3})\|[A-Z_]{1,24}\|([^|]{1,120})\| (?:\[thrd:[^\]]{0,200}\]: )?/;

function readRdkafka(text: string): ReadResult {
  const [header, severity, seconds, millis, component] = RDKAFKA.exec(text) ?? [];
  if (header === undefined) return undefined;
  const timeMs = Number(seconds) * 1_000 + Number(millis);
  return createEvent('librdkafka', text.slice(header.length), {
    timeMs,
    level: levelOfSeverity(Number(severity)),
    component,
  });
}

/** librdkafka, on which most Kafka clients outside Java are built. */
export const librdkafkaFormat: LogFormat = {
  name: 'librdkafka',
  lead: /^%[0-7]/,
  parse: readRdkafka,
  samples: [
    {
      text: '%3|1705314645.123|FAIL|rdkafka#producer-1| [thrd:main]: Disconnected',
      time: '2024-01-15T10:30:45.123Z',
      level: 'error',
      message: 'Disconnected',
    },
  ],
};
