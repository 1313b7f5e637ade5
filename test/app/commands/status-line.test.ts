import { expect, it, onTestFinished, vi } from 'vitest';
import { StatusLine } from '#app/commands/record/status-line';

/** What is written in a quarter of a second after some output. */
function draw(isTerminal: boolean, output: string): string {
  vi.useFakeTimers();
  vi.stubEnv('TERM', 'xterm');
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  onTestFinished(() => {
    write.mockRestore();
    vi.useRealTimers().unstubAllEnvs();
  });
  const status = new StatusLine(isTerminal, () => '3 spans');
  status.start();
  status.yieldTo(Buffer.from(output));
  vi.advanceTimersByTime(250);
  status.stop();
  return write.mock.calls.map(([text]) => text).join('');
}

it('draws on a terminal, and erases the line at the end', () => {
  expect(draw(true, 'ready\n')).toBe('\r\x1b[K3 spans\r\x1b[K');
});

it('stays quiet in a pipe', () => {
  expect(draw(false, 'ready\n')).toBe('');
});

it('leaves a prompt alone', () => {
  expect(draw(true, 'Continue? ')).toBe('');
});
