import { describe, expect, it } from 'vitest';
import { lineNumberAt } from '#formats/logs/event';
import { readFile } from '../read-file.ts';

const HEADER = '2024-01-15 10:30:45,123 ERROR boom';
const FRAME = '\tat a.B.c(B.java:1)';
const read = (lines) => readFile(`${lines.join('\n')}\n`);
const linesOf = (event) => [event.line, ...(event.rest ?? []).map((_, i) => lineNumberAt(event, i + 1))];

describe('a record', () => {
  it.each([
    ['a deeply indented date', [HEADER, `            ${HEADER}`], [1, 2]],
    ['a date after a tab', [HEADER, `\t${HEADER}`], [1, 2]],
    ['an indented klog line', [HEADER, '    E0115 10:30:46.000000 1 a.go:1] lost'], [1, 2]],
    ['an indented label', [HEADER, `  db-1  | ${HEADER}`], [1, 2]],
    ['a second exception', [HEADER, 'a.FooException: x', FRAME, 'a.BarException: y', FRAME], [1, 4]],
    ['padded numbers', ['packets', '    9 sent a', '   10 got b', '  100 reset'], [1, 2, 3, 4]],
    ['equally indented lines', ['  pulled a', '  pushed b', '    in detail'], [1, 2]],
    ['no cause', [HEADER, 'a.FooException: x', FRAME, 'Caused by: a.BarException: y', FRAME], [1]],
    ['no nested error', [HEADER, 'AggregateError: x', '  [errors]: [', '    Error: y', '  ]'], [1]],
    ['no row of a table', [HEADER, '  id  | name', '  12  | bob'], [1]],
  ])('ends at %s', async (_, lines, starts) => {
    expect((await read(lines)).events.map(({ line }) => line)).toEqual(starts);
  });

  it.each([
    ['Compose', (n) => `web-${n}  | `],
    ['kubectl', (n) => `[pod/web-${n}/app] `],
    ['mpirun', (n) => `[1,${n}]<stderr>:`],
    ['srun', (n) => `${n}: `],
  ])('gets its own trace among the writers of %s', async (_, label) => {
    const java = [HEADER, 'a.FooException: x', FRAME, FRAME, HEADER];
    const python = [
      HEADER,
      'Traceback (most recent call last):',
      '  File "a.py", line 1, in f',
      '    g()',
      'KeyError: 3',
    ];
    const { events } = await read(java.flatMap((line, i) => [label(1) + line, label(2) + python[i]]));
    expect(events.map(linesOf)).toEqual([[1, 3, 5, 7], [2, 4, 6, 8, 10], [9]]);
  });
});

describe('a file with far more lines than records', () => {
  const many = (line) => Array.from({ length: 60 }, (_, i) => line(i));

  it('is not understood', async () => {
    const { report } = await read(['capture', ...many((i) => `  IP a > b length ${i}`)]);
    expect(report.misread?.reason).toBe('61 lines were read as 1 record');
  });

  it.each([
    ['a stack trace', [HEADER, ...many(() => FRAME)]],
    ['settings', ['services:', ...many((i) => `  port${i}: 80`)]],
  ])('is understood if they are %s', async (_, lines) => {
    expect((await read(lines)).report.misread).toBeUndefined();
  });
});

describe('an id', () => {
  const IDS = [
    'd3f1a09c22be',
    '33f1a09c22be',
    'a597fb7c-1e97-495b-87fb-e490e48a23de',
    'req-8f3a2b1c',
    'k3j2h1x9w8v7',
  ];

  it.each(IDS)('is no logger: %s', async (id) => {
    const texts = [`${id}: done`, `INFO ${id} - done`, `INFO [${id}] done`, `${id} INFO done`];
    const { events } = await read(texts.map((text) => `2024-01-15T10:30:45.123Z ${text}`));
    expect(events.map(({ component }) => component)).toEqual(texts.map(() => undefined));
    expect(events.map(({ message }) => message)).toEqual([`${id}: done`, `${id} - done`, 'done', 'done']);
  });

  it.each(['log4j2', 'Http2Server', 'ec2.client', 'k8s_api'])('is not seen in %s', async (name) => {
    expect((await read([`2024-01-15T10:30:45.123Z INFO ${name}: done`])).events[0]?.component).toBe(name);
  });
});
