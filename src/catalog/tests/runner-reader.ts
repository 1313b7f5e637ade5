/** Follows the output of one runner, by the roles of its lines. */

import { isFrame } from '#formats/logs/stack-trace';
import {
  type Counts,
  MESSAGE_LINES,
  noCounts,
  OUTPUT_LINES,
  type TestFailure,
  type TestResults,
  testKey,
} from './results.ts';
import { matchLine, type Runner, type RunnerLine } from './runners.ts';

export interface OutputLine {
  /** As written, and then without its header if it has one. */
  readonly texts: readonly string[];
  readonly line: number;
  readonly timeMs?: number | undefined;
}

/** A test, as far as it has been read. */
interface Test {
  name: string;
  message: string[];
  /** The last line that it logged through the runner. It stands in for a message. */
  logged?: string | undefined;
  output: string[];
  startMs?: number | undefined;
  failure?: Pick<TestFailure, 'unit' | 'line' | 'period'>;
}

/** Only so many of the last failures are searched for one that is named again in other words. */
const MAX_SEARCHED = 200;
const COUNT_AFTER = /\b([a-z]{3,12})(?::? {1,3}|=)(\d{1,9})\b/gi;
const COUNT_BEFORE = /\b(\d{1,9}) ([a-z]{3,12})\b/gi;
const COUNTED = [
  ['passed', /^x?pass/i],
  ['failed', /^(?:fail|error|cancel)/i],
  ['skipped', /^(?:skip|ignor|todo|xfail)/i],
  ['flaky', /^flak/i],
  ['total', /^(?:tests?|total|run)$/i],
] as const;
/** Outside a failure, a line with one of these roles may be the program's own or tell the order of the tests. */
const OPEN_ROLES = new Set(['start', 'message', 'more']);

export class RunnerReader {
  readonly #runner: Runner;
  readonly #counts = noCounts();
  readonly #totals: Partial<Record<(typeof COUNTED)[number][0], number>> = {};
  /** The tests of the present package or suite that have not passed. */
  readonly #open = new Map<string, Test>();
  readonly #groups = new Set<string>();
  readonly #failed: Test[] = [];
  readonly #ownLines: number[] = [];
  readonly #resultLines: number[] = [];
  /** The test that the next lines are about. Between tests it has no name. */
  #test: Test = newTest('');
  /** What a line without a role is. `repeat`: a part of a report that was read already. */
  #expects: 'output' | 'message' | 'details' | 'repeat' = 'output';
  /** How many tests had failed at the end of the last package, or at the last totals. */
  #failedBefore = 0;
  #lastMessage = '';
  #suite = '';
  #hasBuildPassed = false;
  #planned = Infinity;
  #isMarked = false;
  #isComplete = false;

  constructor(runner: Runner) {
    this.#runner = runner;
  }

  add(line: OutputLine): void {
    const [text = ''] = line.texts;
    if (text === '') return;
    this.#isMarked ||= this.#runner.marker.test(text);
    const match = matchLine(this.#runner, line.texts);
    const isOfFailure = this.#test.failure !== undefined && this.#expects !== 'output';
    const { streams, fallback } = this.#runner;
    if (match ? match.role !== 'log' : isOfFailure && this.#expects === 'message')
      this.#ownLines.push(line.line);
    if (match && !OPEN_ROLES.has(match.role) ? match.role !== 'log' : isOfFailure && !streams && !fallback)
      this.#resultLines.push(line.line);
    if (match) this.#follow(match, line);
    else if (this.#expects === 'message' && !isFrame(` ${text}`)) this.#addToMessage(text);
    else if (this.#expects === 'output') this.#print(text);
  }

  #follow({ role, text, groups }: RunnerLine, line: OutputLine): void {
    const { name, message = '' } = groups;
    switch (role) {
      case 'start':
        this.#open.delete(name ?? '');
        this.#turnTo(this.#named(name ?? ''), 'output');
        this.#test.startMs = line.timeMs;
        this.#isComplete = false;
        break;
      case 'output':
        this.#turnTo(name === undefined ? this.#test : this.#named(name), 'output');
        if (this.#test.name === '') this.#test.output = [];
        break;
      case 'pass':
      case 'skip':
        this.#counts[role === 'pass' ? 'passed' : 'skipped']++;
        if (role === 'pass' && name !== undefined && !this.#runner.streams) this.#passOnRerun(name);
        this.#open.delete(name ?? this.#test.name);
        this.#turnTo(newTest(''), 'output');
        break;
      case 'fail':
        this.#fail(this.#named(name ?? ''), 'test', groups, line);
        break;
      case 'cut_off':
        this.#fail(this.#named(name ?? ''), 'test', { message: this.#lastMessage }, line);
        break;
      case 'suite_fail':
        this.#fail(this.#named(name ?? this.#suite), 'suite', groups, line);
        break;
      case 'build_pass':
        this.#hasBuildPassed = true;
        this.#endSuite();
        break;
      case 'job_fail':
        if (this.#failed.length === 0) this.#fail(this.#test, 'job', groups, line);
        break;
      case 'package_pass':
      case 'package_fail':
        this.#counts[role === 'package_pass' ? 'passedPackages' : 'failedPackages']++;
        if (role === 'package_fail' && this.#failed.length === this.#failedBefore)
          this.#failPackage(groups, line);
        this.#endSuite();
        break;
      case 'totals':
        this.#addTotals(text, groups.total);
        this.#failedBefore = this.#failed.length;
        this.#isComplete = true;
        this.#turnTo(newTest(''), 'details');
        break;
      case 'plan':
        this.#planned = Number(groups.total);
        break;
      case 'group':
        this.#groups.add(name ?? this.#test.name);
        break;
      case 'message':
      case 'more':
        this.#lastMessage = message;
        if (this.#expects !== 'repeat' && (role === 'more' || this.#test.message.length === 0))
          this.#addToMessage(message);
        break;
      case 'log':
        if (this.#test.logged !== undefined && this.#runner.streams) this.#print(this.#test.logged);
        this.#test.logged = message;
        break;
      case 'end':
        this.#suite = name ?? this.#suite;
        this.#turnTo(this.#runner.streams ? this.#test : newTest(''), 'details');
    }
  }

  #turnTo(test: Test, expects: 'output' | 'details' | 'repeat'): void {
    this.#test = test;
    this.#expects = expects;
  }

  #named(name: string): Test {
    const key = testKey(name);
    const isSame = (other: string): boolean => other.endsWith(key) || key.endsWith(other);
    // A runner that streams its output names each test in one way.
    const test =
      this.#open.get(name) ??
      (this.#runner.streams ? [] : this.#failed.slice(-MAX_SEARCHED)).find((failed) =>
        isSame(testKey(failed.name)),
      ) ??
      newTest(name);
    if (name.length > test.name.length) test.name = name;
    this.#open.set(name, test);
    return test;
  }

  /** A failure before the last totals is one of another run, and stands. */
  #passOnRerun(name: string): void {
    const index = this.#failed.findLastIndex((test) => test.name === name);
    if (index < this.#failedBefore) return;
    this.#failed.splice(index, 1);
    this.#counts.flaky++;
  }

  #print(text: string): void {
    if (/[\p{L}\d]/u.test(text) && this.#test.output.push(text) > OUTPUT_LINES) this.#test.output.shift();
  }

  /** A message that is empty or ends with a colon goes on in the next line. */
  #addToMessage(text: string): void {
    const { message } = this.#test;
    if (text !== '' && message.length < MESSAGE_LINES) message.push(text.trim());
    this.#expects = text === '' || text.endsWith(':') ? 'message' : 'details';
  }

  #fail(
    test: Test,
    unit: TestFailure['unit'],
    groups: RunnerLine['groups'],
    { line, timeMs }: OutputLine,
  ): void {
    if (this.#runner.streams && this.#test.name === '' && test.output.length === 0)
      test.output = this.#test.output;
    if (test.failure === undefined) {
      const lengthMs = Number(groups.ms ?? 1000 * Number(groups.seconds ?? 0)) || 0;
      const period =
        timeMs === undefined ? undefined : { startMs: test.startMs ?? timeMs - lengthMs, endMs: timeMs };
      test.failure = { unit, line, period };
      this.#failed.push(test);
    }
    this.#turnTo(test, test.message.length > 0 ? 'repeat' : 'details');
    if (this.#expects !== 'repeat' && groups.message !== undefined) this.#addToMessage(groups.message);
  }

  /** A panic or a timeout ends a package without a result for the test that was running. */
  #failPackage(groups: RunnerLine['groups'], line: OutputLine): void {
    const isRunning = this.#test.name !== '';
    if (!isRunning) this.#test.name = groups.name ?? '';
    this.#fail(this.#test, isRunning ? 'test' : 'package', groups, line);
  }

  #endSuite(): void {
    this.#failedBefore = this.#failed.length;
    this.#isComplete = true;
    this.#open.clear();
    this.#turnTo(newTest(''), 'output');
  }

  #addTotals(text: string, total: string | undefined): void {
    const before = Array.from(text.matchAll(COUNT_BEFORE), ([, count, word]) => ({ count, word }));
    const after = Array.from(text.matchAll(COUNT_AFTER), ([, word, count]) => ({ count, word }));
    const found =
      total === undefined ? (before.length > 0 ? before : after) : [{ count: total, word: 'total' }];
    for (const { count, word = '' } of found) {
      const [key] = COUNTED.find(([, words]) => words.test(word)) ?? [];
      if (key) this.#totals[key] = (this.#totals[key] ?? 0) + Number(count);
    }
  }

  /** Undefined if this runner did not write the output. */
  results(): TestResults | undefined {
    if (!this.#isMarked) return undefined;
    const parents = new Set(
      this.#failed.map(({ name }) => name.slice(0, Math.max(0, name.lastIndexOf('/')))),
    );
    const failures = this.#failed.flatMap(({ name, message, logged, output, failure }): TestFailure | [] => {
      const text = message.join(' | ') || (logged ?? '');
      // A group fails because a test in it does.
      const isGroup = name !== '' && (this.#groups.has(name) || (parents.has(name) && text === ''));
      return failure && !isGroup ? { ...failure, name, message: text, output } : [];
    });
    const hasTotals = Object.keys(this.#totals).length > 0;
    const {
      failed = 0,
      skipped = 0,
      total = 0,
      passed = Math.max(0, total - failed - skipped),
    } = this.#totals;
    const countOf = (unit: TestFailure['unit']): number =>
      failures.filter((failure) => failure.unit === unit).length;
    const counts: Counts = { ...this.#counts, failed: countOf('test'), failedSuites: countOf('suite') };
    if (hasTotals) {
      // Some runners count the failed attempt of a flaky test, and others do not.
      const lasting = Math.min(failed, Math.max(counts.failed, failed - counts.flaky));
      Object.assign(counts, { passed, skipped, failed: lasting, flaky: this.#totals.flaky ?? counts.flaky });
    }
    counts.passedBuilds = Number(this.#hasBuildPassed && counts.passed + counts.failed === 0);
    return {
      runner: this.#runner.name,
      counts,
      failures,
      isComplete: this.#isComplete || counts.passed + counts.failed + counts.skipped >= this.#planned,
      ownLines: this.#ownLines,
      resultLines: this.#resultLines,
    };
  }
}

function newTest(name: string): Test {
  return { name, message: [], output: [] };
}
