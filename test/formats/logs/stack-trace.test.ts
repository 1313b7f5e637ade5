import { expect, it } from 'vitest';
import { errorLine } from '#formats/logs/stack-trace';
import { eventsOfText } from '#formats/logs/text-events';

function errorText(...lines: string[]): string | undefined {
  const [event] = eventsOfText(`2026-11-20 10:00:00,000 ${lines.join('\n')}`).events;
  const offset = event && errorLine(event);
  return offset === undefined ? undefined : lines[offset];
}

const FRAME = '\tat org.example.Server.start(Server.java:12)';

it('gives the innermost cause of a trace of Java', () => {
  const cause = 'Caused by: java.io.IOException: Unreasonable length = 1241514046';
  const outer = [
    'java.lang.RuntimeException: Unable to run',
    FRAME,
    'Caused by: org.example.LoadException: no',
  ];
  expect(errorText('ERROR exiting', ...outer, FRAME, cause, FRAME)).toBe(cause);
});

it('gives the last exception of a trace of Python', () => {
  const frames = ['Traceback (most recent call last):', '  File "a.py", line 3, in load'];
  const during = 'During handling of the above exception, another exception occurred:';
  const last = "ValueError: invalid literal for int() with base 10: ''";
  expect(errorText('ERROR exiting', ...frames, "KeyError: 'port'", '', during, '', ...frames, last)).toBe(
    last,
  );
});

it('gives an error printed after an info record that announces it', () => {
  expect(errorText('INFO loading:', 'Error: unknown directive responde')).toBe(
    'Error: unknown directive responde',
  );
});

it('gives the record itself where an error has one line', () => {
  expect(errorText('ERROR cannot bind')).toBe('ERROR cannot bind');
});

it.each([
  ['news that speak of errors', ['INFO errors are counted from now on']],
  ['a warning with a trace', ['WARN retrying', 'java.io.IOException: Broken pipe', FRAME]],
  ['a list of settings', ['INFO settings:', '  error = ignore']],
  ['a word that merely starts with a level', ['INFO loading', 'Errorless start of 3 plugins']],
])('gives nothing for %s', (_, lines) => {
  expect(errorText(...lines)).toBeUndefined();
});
