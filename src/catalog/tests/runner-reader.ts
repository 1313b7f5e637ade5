/**
 * A state machine that turns the output of one test runner into counts and failures. `patterns/runners.yaml` gives
 * each line a *role*, such as `start`, `fail` or `totals`, and has the runner's *marker*, which is text that
 * identifies its output. A runner *streams* if a test's output directly precedes its failure. A *dialect* is extra
 * code for a runner whose lines need context. A *flaky* test failed and then passed.
 */

import { isFrame, isLocation } from '#formats/logs/stack-trace';
import { AvaDialect } from './dialects/ava.ts';
import type { Dialect } from './dialects/dialect.ts';
import { MochaDialect } from './dialects/mocha.ts';
import {
  hasTests,
  joinMessage,
  MESSAGE_LINES,
  noCounts,
  OUTPUT_LINES,
  type TestFailure,
  type TestNames,
  type TestResults,
} from './results.ts';
import { RunState } from './run-state.ts';
import { matchLine, matchName, type Runner, type RunnerLine } from './runners.ts';
import { isNamedAgain } from './test-names.ts';
import { type Label, labelOf } from './totals.ts';

export interface OutputLine {
  /** The line as written, and then the line without its log header, if it has a header. */
  readonly texts: readonly string[];
  readonly line: number;
  readonly timeMs?: number | undefined;
}

/** A test, as far as it has been read. */
interface Test {
  name: string;
  message: string[];
  /** The last line that the test logged through the runner. It is used if the failure has no message. */
  logged?: string | undefined;
  output: string[];
  details: number[];
  startMs?: number | undefined;
  failure?: Pick<TestFailure, 'unit' | 'line' | 'period' | 'hasPassedLater'>;
  /** The final state of a test that failed. `rerun`: the test was tried again, and that result is not known yet. */
  outcome?: 'failed' | 'rerun' | 'flaky';
  /** Whether the runner's final summary lists the test. */
  isListed?: boolean;
}

type Groups = RunnerLine['groups'];

/**
 * When a test is named in another way, only this many of the latest failures are compared with it, which keeps the
 * time linear.
 */
const MAX_SEARCHED = 200;
/** The most line numbers that are kept for one failure. */
const MAX_DETAILS = 300;
/**
 * Outside a failure, a line with one of these roles is not a result line: the tested program may have printed it,
 * or it only shows the order of the tests.
 */
const OPEN_ROLES = new Set(['start', 'message', 'more', 'reason']);
const DIALECTS = { ava: AvaDialect, mocha: MochaDialect };

export class RunnerReader {
  readonly #runner: Runner;
  readonly #dialect: Dialect | undefined;
  readonly #run = new RunState();
  readonly #counts = noCounts();
  /** The tests of the present package or suite that have not passed. */
  readonly #open = new Map<string, Test>();
  readonly #keyed = new Map<string, Test>();
  readonly #groups = new Set<string>();
  readonly #failed: Test[] = [];
  readonly #failedByName = new Map<string, Test>();
  readonly #names: TestNames = { passed: [], skipped: [] };
  readonly #ownLines: number[] = [];
  readonly #resultLines: number[] = [];
  /** The test that the next lines are about. Between tests it is a placeholder with an empty name. */
  #test: Test = newTest('');
  /** How the next line without a role is read. `repeat`: as part of a failure's report that was read already. */
  #expects: 'output' | 'message' | 'source' | 'details' | 'repeat' = 'output';
  /** How many tests had failed at the end of the last package, or at the last totals. */
  #failedBefore = 0;
  /** The result, such as `failed` or `flaky`, of the tests that the summary lists next. */
  #list: Label | undefined;
  /** The index in `OutputLine.texts` of the text that the runner wrote, judged by the last line that had a role. */
  #reading = 0;
  #lastLine = 0;
  #lastMessage: string | undefined;
  #lastPrinted = '';
  #suite = '';
  #isMarked = false;

  constructor(runner: Runner) {
    this.#runner = runner;
    this.#dialect = runner.dialect && new DIALECTS[runner.dialect]();
  }

  /** @returns the line's role */
  add(line: OutputLine): string | undefined {
    const [text = ''] = line.texts;
    if (text === '') return undefined;
    if (this.#expects === 'source' && line.line > this.#lastLine + 1) this.#expects = 'message';
    this.#lastLine = line.line;
    this.#isMarked ||= this.#runner.marker.test(text);
    const named = matchName(this.#runner, line.texts);
    if (named) this.#names[named.role === 'passed' ? 'passed' : 'skipped'].push(named.groups.name ?? '');
    const alone = matchLine(this.#runner, line.texts);
    if (alone) this.#reading = line.texts.indexOf(alone.text);
    const written = line.texts[this.#reading] ?? text;
    if (written === '') return undefined;
    const match = this.#dialect ? this.#dialect.read(written, alone) : alone;
    const revoked = match?.revoked === undefined ? -1 : this.#names.passed.lastIndexOf(match.revoked);
    if (revoked >= 0) this.#names.passed.splice(revoked, 1);
    const isOfFailure = this.#test.failure !== undefined && this.#expects !== 'output';
    const { streams, fallback } = this.#runner;
    const isMessage = this.#expects === 'message' || this.#test.message.includes(text);
    if (match ? match.role !== 'log' : isOfFailure && isMessage) this.#ownLines.push(line.line);
    if (match && !OPEN_ROLES.has(match.role) ? match.role !== 'log' : isOfFailure && !streams && !fallback)
      this.#resultLines.push(line.line);
    if (match) {
      this.#followRun(match, line);
      this.#followTest(match, line);
    } else if (this.#expects === 'message' && !isFrame(` ${written}`)) this.#addToMessage(written);
    else if (this.#expects === 'output') this.#print(text);
    const { failure, details } = this.#test;
    if (failure && details.length < MAX_DETAILS) details.push(line.line);
    return match?.role;
  }

  /** Notes that this runner writes the output. */
  mark(): void {
    this.#isMarked = true;
  }

  /** Notes that the runner has begun, where it prints no line for that. */
  begin(): void {
    this.#isMarked = true;
    this.#run.goOn();
  }

  #followRun({ role, text, groups, key }: RunnerLine, line: OutputLine): void {
    const { name, message = '' } = groups;
    const failRun = (unit: 'build' | 'run'): void =>
      this.#run.fail({ ...failureAt(unit, line), name: this.#runner.name, message, output: [] });
    switch (role) {
      case 'begin':
      case 'progress':
        if (role === 'begin') this.#run.begin();
        else this.#run.goOn();
        this.#list = undefined;
        this.#turnTo(newTest(''), 'details');
        break;
      case 'counts':
      case 'totals':
        this.#list = this.#run.addTotals(text, groups.total);
        if (role === 'totals') this.#run.end();
        if (message !== '') failRun('run');
        this.#failedBefore = this.#failed.length;
        this.#turnTo(newTest(''), this.#runner.streams ? 'output' : 'details');
        break;
      case 'plan':
        this.#run.plan(Number(groups.total));
        break;
      case 'reason':
        this.#run.addReason(groups, line.line);
        break;
      case 'build_pass':
        this.#run.passBuild();
        this.#endSuite();
        break;
      case 'build_fail':
      case 'run_fail':
        failRun(role === 'build_fail' ? 'build' : 'run');
        break;
      case 'abort':
        this.#fail(this.#open.getOrInsert('', newTest(this.#runner.name)), 'run', groups, line);
        break;
      case 'job_fail':
        if (this.#failed.length === 0) this.#fail(this.#test, 'job', groups, line);
        break;
      case 'suite_fail':
        this.#fail(this.#named(name ?? this.#suite, key), 'suite', groups, line);
        break;
      case 'package_pass':
      case 'package_fail':
        this.#counts[role === 'package_pass' ? 'passedPackages' : 'failedPackages']++;
        if (role === 'package_fail' && this.#failed.length === this.#failedBefore)
          this.#failPackage(groups, line);
        this.#endSuite();
    }
  }

  #followTest({ role, groups, key }: RunnerLine, line: OutputLine): void {
    const { name, message = '' } = groups;
    switch (role) {
      case 'start':
        this.#open.delete(name ?? '');
        this.#turnTo(this.#named(name ?? ''), 'output');
        this.#test.startMs = line.timeMs;
        this.#run.goOn();
        break;
      case 'output':
        this.#turnTo(name === undefined ? this.#test : this.#named(name), 'output');
        if (this.#test.name === '') this.#test.output = [];
        break;
      case 'pass':
      case 'skip':
        this.#run.addResult();
        this.#counts[role === 'pass' ? 'passed' : 'skipped']++;
        if (role === 'pass' && name !== undefined) this.#passAgain(name);
        this.#open.delete(name ?? this.#test.name);
        this.#turnTo(newTest(''), 'output');
        break;
      case 'fail':
      case 'cut_off': {
        const told = role === 'cut_off' && this.#lastMessage ? { message: this.#lastMessage } : groups;
        this.#run.addResult();
        this.#fail(this.#named(name ?? '', key), 'test', told, line);
        break;
      }
      case 'rerun': {
        const test = this.#named(name ?? '');
        const { outcome = 'rerun' } = test;
        this.#fail(test, 'test', groups, line);
        test.outcome = outcome;
        break;
      }
      case 'list':
        this.#list = labelOf(name ?? '');
        this.#turnTo(newTest(''), 'details');
        break;
      case 'listed':
        this.#addListed(name ?? '', groups, line, key);
        break;
      case 'group':
        this.#groups.add(name ?? this.#test.name);
        break;
      case 'source':
        if (this.#expects !== 'repeat') this.#expects = 'source';
        break;
      case 'message':
      case 'more':
        if (role === 'message') this.#lastMessage = message;
        if (this.#expects !== 'repeat' && (role === 'more' || this.#test.message.length === 0))
          this.#addToMessage(message);
        break;
      case 'log':
        if (this.#test.logged !== undefined && this.#runner.streams) this.#print(this.#test.logged);
        this.#test.logged = message;
        break;
      case 'end':
        this.#suite = name ?? this.#suite;
        this.#lastMessage = undefined;
        this.#turnTo(this.#runner.streams ? this.#test : newTest(''), 'details');
    }
  }

  #turnTo(test: Test, expects: 'output' | 'details' | 'repeat'): void {
    this.#test = test;
    this.#expects = expects;
  }

  #named(name: string, key?: string): Test {
    if (key !== undefined) return this.#keyed.getOrInsert(key, newTest(name));
    // A runner that streams its output names each test in one way.
    const test =
      this.#open.get(name) ??
      (this.#runner.streams ? [] : this.#failed.slice(-MAX_SEARCHED)).find((failed) =>
        isNamedAgain(failed.name, name),
      ) ??
      newTest(name);
    if (name.length > test.name.length) test.name = name;
    this.#open.set(name, test);
    return test;
  }

  /**
   * Notes that a test passed under the name of an earlier failure, which makes that failure flaky. The failure
   * stands if it came before the last totals, and so in another run, or if the runner streams.
   */
  #passAgain(name: string): void {
    const test = this.#failedByName.get(name);
    if (test?.failure === undefined) return;
    if (!this.#runner.streams && this.#failed.includes(test, this.#failedBefore)) test.outcome = 'flaky';
    else test.failure = { ...test.failure, hasPassedLater: true };
  }

  #addListed(name: string, groups: Groups, line: OutputLine, key: string | undefined): void {
    if (this.#list !== 'failed' && this.#list !== 'flaky') return void this.#turnTo(newTest(''), 'repeat');
    const test = this.#named(name, key);
    const hasFailed = test.isListed && test.outcome === 'failed';
    this.#fail(test, 'test', groups, line);
    Object.assign(test, { name, isListed: true, outcome: hasFailed ? 'failed' : this.#list });
  }

  /**
   * Keeps the last lines that a test printed. Stack frames and quoted code are dropped, since they would push out
   * the reason for the failure.
   */
  #print(text: string): void {
    const [{ output }, before] = [this.#test, this.#lastPrinted];
    this.#lastPrinted = text;
    if (output.at(-1) === before && isLocation(before, '', text)) output.pop();
    if (/[\p{L}\d]/u.test(text) && !isLocation(text, before) && output.push(text) > OUTPUT_LINES)
      output.shift();
  }

  /** A message that is empty or ends with a colon goes on in the next line. */
  #addToMessage(text: string): void {
    const { message } = this.#test;
    if (text !== '' && message.length < MESSAGE_LINES) message.push(text.trim());
    this.#expects = text === '' || text.endsWith(':') ? 'message' : 'details';
  }

  #fail(test: Test, unit: TestFailure['unit'], groups: Groups, line: OutputLine): void {
    if (this.#runner.streams && this.#test.name === '' && test.output.length === 0)
      test.output = this.#test.output;
    if (test.failure === undefined) {
      const lengthMs = Number(groups.ms ?? 1000 * Number(groups.seconds ?? 0)) || 0;
      test.failure = failureAt(unit, line, test.startMs ?? (line.timeMs ?? 0) - lengthMs);
      this.#failed.push(test);
    }
    test.outcome = 'failed';
    this.#failedByName.set(test.name, test);
    this.#turnTo(test, test.message.length > 0 ? 'repeat' : 'details');
    if (this.#expects !== 'repeat' && groups.message !== undefined) this.#addToMessage(groups.message);
  }

  /** A panic or a timeout ends a package without a result for the test that was running. */
  #failPackage({ name = '', message, ...groups }: Groups, line: OutputLine): void {
    const isRunning = this.#test.name !== '';
    if (!isRunning) this.#test.name = name;
    const told = message === undefined ? groups : { message: this.#run.reasonFor(name) || message };
    this.#fail(this.#test, isRunning ? 'test' : 'package', told, line);
  }

  #endSuite(): void {
    this.#failedBefore = this.#failed.length;
    this.#run.end();
    this.#open.clear();
    this.#turnTo(newTest(''), 'output');
  }

  /** The failures that the runner names, grouped by their final state: failed, flaky or rerun. */
  #namedFailures(): Partial<Record<NonNullable<Test['outcome']>, TestFailure[]>> {
    const parents = new Set(
      this.#failed.map(({ name }) => name.slice(0, Math.max(0, name.lastIndexOf('/')))),
    );
    // A summary that lists the failed tests leaves out those that were expected to fail.
    const isSummed = this.#run.isComplete && this.#runner.lines.some(({ role }) => role === 'listed');
    const named: Partial<Record<NonNullable<Test['outcome']>, TestFailure[]>> = {};
    for (const { name, message, logged = '', output, details, failure, outcome, isListed } of this.#failed) {
      const text = joinMessage(message) || logged;
      // A group, such as a Go test with subtests, fails only because a test in it does, so the group is not listed.
      const isGroup = name !== '' && (this.#groups.has(name) || (parents.has(name) && text === ''));
      if (!failure || !outcome || isGroup || (isSummed && !isListed && failure.unit === 'test')) continue;
      named[outcome] ??= [];
      named[outcome].push({ ...failure, name, message: text, output, details });
    }
    return named;
  }

  /** Undefined if this runner did not write the output. */
  results(): TestResults | undefined {
    if (!this.#isMarked || this.#dialect?.isRecognized === false) return undefined;
    const { name: runner, flaky_apart: isFlakyApart } = this.#runner;
    const { isComplete, isSeen } = this.#run;
    const { failed = [], flaky = [], rerun = [] } = this.#namedFailures();
    const countOf = (unit: TestFailure['unit']): number =>
      failed.filter((failure) => failure.unit === unit).length;
    const counted = { ...this.#counts, failed: countOf('test'), failedSuites: countOf('suite') };
    // A rerun test counts as flaky if the run ended and the named failures account for the runner's total of
    // failures.
    const areAllNamed = this.#run.countsFrom(counted, false).failed <= counted.failed;
    const flakes = isComplete && areAllNamed && countOf('run') === 0 ? [...flaky, ...rerun] : flaky;
    const counts = this.#run.countsFrom(
      { ...counted, flaky: flakes.length, reruns: rerun.length },
      isFlakyApart,
    );
    if (this.#runner.suites_as_tests)
      counts.failed = Math.max(counted.failed, counts.failed - counted.failedSuites);
    const ofRun = failed.length + counts.failed === 0 ? this.#run.failure(runner) : undefined;
    const failures = ofRun ? [ofRun] : failed;
    if (!isSeen && failures.length === 0 && !hasTests({ counts })) return undefined;
    const [ownLines, resultLines] = [this.#ownLines, this.#resultLines];
    return { runner, counts, failures, flakes, names: this.#names, isComplete, ownLines, resultLines };
  }
}

function newTest(name: string): Test {
  return { name, message: [], output: [], details: [] };
}

function failureAt(
  unit: TestFailure['unit'],
  { line, timeMs }: OutputLine,
  startMs?: number,
): NonNullable<Test['failure']> {
  return {
    unit,
    line,
    period: timeMs === undefined ? undefined : { startMs: startMs ?? timeMs, endMs: timeMs },
  };
}
