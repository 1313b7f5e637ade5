import { describe, expect, it } from 'vitest';
import { livesOf } from '../../../src/diagnosis/lives/lives.ts';
import { caseOf, nodeNamed } from '../diagnose-logs.ts';
import { every, service } from '../write-log.ts';

const talk = (from: number, to: number): string => every(2, from, to, 'info "profile kept" "n":#');
const missed = (error: string): string =>
  every(3, 42, 58, `error "call to d1 failed" "err":"${error} d1:70"`);
const REFUSED = missed('connect ECONNREFUSED');
const TIMED_OUT = missed('connect ETIMEDOUT');

/** The seconds of the log at which d1 is taken to start again, while d2 says something of it. */
function restarts(own: string, heard = ''): number[] {
  const other = [talk(0, 40), heard, talk(60, 100)].filter((lines) => lines !== '').join('\n');
  const input = caseOf({ 'd1.log': service('d1')(own), 'd2.log': service('d2')(other) });
  return livesOf(input, nodeNamed(input, 'd1'))
    .slice(1)
    .map(({ startMs }) => Math.round((startMs - input.startMs) / 1_000));
}

describe('a start in words that are not known, in a log that begins amid a life', () => {
  const SETTINGS = '60 info "Loading configuration..."';
  const PARTS = ['block store', 'table of peers', 'metrics']
    .map((part, i) => `60.${i + 1} info "Initializing ${part}"`)
    .join('\n');
  const REST = '60.5 info "Copyright the relay authors"\n60.6 info "relay online"';
  const back = (words: string, last = ''): string =>
    [talk(0, 40), last, words, talk(62, 100)].filter((lines) => lines !== '').join('\n');

  it('is one where its port was closed meanwhile', () => {
    expect(restarts(back(SETTINGS), REFUSED)).toEqual([60]);
  });
  it('is one after a goodbye, where many parts start', () => {
    expect(restarts(back(`${SETTINGS}\n${PARTS}`, '40.5 info "received SIGTERM, shutting down"'))).toEqual([
      60,
    ]);
  });
  it('is one where a single word of it is the first after a goodbye', () => {
    expect(restarts(back(SETTINGS, '40.5 info "received SIGTERM, shutting down"'))).toEqual([60]);
  });
  it('is none where one part starts, and it had worked on after the goodbye', () => {
    expect(restarts(back(SETTINGS, '30.5 info "received SIGTERM, shutting down"'))).toEqual([]);
  });
  it('is one where others only waited for it, and it takes several steps', () => {
    expect(restarts(back(`${SETTINGS}\n${PARTS}`), TIMED_OUT)).toEqual([60]);
  });
  it('is one where its connections were closed', () => {
    expect(restarts(back(SETTINGS), missed('read ECONNRESET'))).toEqual([60]);
  });
  it('is one where nobody missed it, and it takes nearly all steps', () => {
    expect(restarts(back(`${SETTINGS}\n${PARTS}\n${REST}`))).toEqual([60]);
  });
  it('is one each time that its first word comes again', () => {
    const tries = [43, 49, 55].map((s) => `${s} info "Loading configuration..."`).join('\n');
    expect(restarts(back(tries), every(1, 41, 55, 'error "d1:70: connect ECONNREFUSED"'))).toEqual([
      43, 49, 55,
    ]);
  });
  it('is none where nobody missed it, and many parts take one step', () => {
    expect(restarts(back(PARTS))).toEqual([]);
  });
  it('is none without the banner that a fellow starts with', () => {
    expect(restarts(back(`${SETTINGS}\n${PARTS}`), `${TIMED_OUT}\n95.5 info "service starting"`)).toEqual([]);
  });
  it('is none where it had lost the others before its silence', () => {
    const cut = '39 error "call to d2 failed" "err":"connect ETIMEDOUT d2:70"';
    expect(restarts(back(`${SETTINGS}\n${PARTS}`, cut), TIMED_OUT)).toEqual([]);
  });
  it('is none where others only waited for it', () => {
    expect(restarts(back(SETTINGS), TIMED_OUT)).toEqual([]);
  });
  it('is none where it wakes to a broken connection', () => {
    expect(restarts(back(`60 error "lost d2" "err":"read ECONNRESET"\n${SETTINGS}`), REFUSED)).toEqual([]);
  });
  it('is none in words that it has said before', () => {
    const own = `${talk(0, 18)}\n19 info "Loading configuration..."\n${talk(20, 40)}\n${SETTINGS}\n${talk(62, 100)}`;
    expect(restarts(own, REFUSED)).toEqual([]);
  });
});

describe('the first lines of a log that come again', () => {
  /** A log that is often silent for as long as before they come again. */
  const again = (lines: (s: number) => string): string => `${lines(0)}
${every(11, 7, 41, 'info "profile kept" "n":#')}
${lines(52)}
90 info "profile kept"`;
  const saying =
    (...messages: string[]) =>
    (s: number): string =>
      messages.map((message, i) => `${s + i / 10} info "${message}"`).join('\n');
  const sweep = saying('sweep of old entries', 'entries counted', 'sweep over');

  it('are no start where they are everyday work', () => {
    expect(restarts(again(sweep))).toEqual([]);
  });
  it('are one where its port was closed before them', () => {
    expect(
      restarts(
        again(sweep),
        every(3, 42, 50, 'error "call to d1 failed" "err":"connect ECONNREFUSED d1:70"'),
      ),
    ).toEqual([52]);
  });
  it('are one where they sound like it', () => {
    expect(restarts(again(saying('relay online', 'entries counted', 'sweep over')))).toEqual([52]);
  });
});
