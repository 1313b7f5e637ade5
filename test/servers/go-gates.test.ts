// The gates in Go's standard library, with the two newest releases.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { writeOverlay } from '#experiments/preloads/go/overlay';
import { FailureReader } from '#experiments/verdicts/failure';
import { temporaryFolder } from '../formats/files/temporary-folder.ts';
import { goModule, gorootOf, RELEASES, withGo } from './support/go.ts';

const ROOT = resolve(import.meta.dirname, '../..');
const GATE = join(ROOT, 'src/experiments/preloads/go/gate');
const STEPS = join(import.meta.dirname, 'go/steps');

describe.each(RELEASES)('Go %s', (release) => {
  it('has every hook, with no line moved, and the gate passes gofmt and go vet', () => {
    const [goroot, out] = [gorootOf(release), temporaryFolder()];
    const { replacements, missing } = writeOverlay(goroot, GATE, out);
    expect(missing).toEqual([]);
    const linesIn = (path) => readFileSync(path, 'utf8').split('\n').length;
    for (const [file, copy] of Object.entries(replacements))
      if (!file.includes('/dsdebug')) expect(linesIn(copy), file).toBe(linesIn(file));
    const run = (program, ...args) => {
      const { status, stdout, stderr } = spawnSync(join(goroot, 'bin', program), args, { encoding: 'utf8' });
      return [status, stdout + stderr];
    };
    expect(run('gofmt', '-l', GATE, STEPS, join(ROOT, 'sessions'))).toEqual([0, '']);
    writeFileSync(join(out, 'overlay.json'), JSON.stringify({ Replace: replacements }));
    const vet = ['vet', `-overlay=${out}/overlay.json`, 'runtime', 'os', 'net', 'testing'];
    expect(run('go', ...vet)).toEqual([0, '']);
  });

  it('holds each sort of step at its line', () => {
    const lines = readFileSync(join(STEPS, 'steps_test.go'), 'utf8').split('\n');
    const faults = lines.flatMap((line, i) =>
      (/\S +\/\/ (.+)/.exec(line)?.[1].split(', ') ?? []).map((on) => ({
        on,
        at: `steps_test.go:${i + 1}`,
        ms: 2,
      })),
    );
    const { status, runs, wire } = withGo(release, STEPS).record(faults, [], 'go', 'test');
    expect([status, faults.length > 60, runs[0].faults.filter(({ fired }) => !fired)]).toEqual([0, true, []]);
    expect(wire).toMatch(/: os\.OpenFile TMP\/001\/claim \(at steps_test\.go:\d+\) \(held \d+ ms\)/);
    expect(wire).toMatch(/: Client\.Do GET \/tasks \(at/);
  });

  it('logs only files and sockets without a fault', () => {
    const { wire } = withGo(release, STEPS).record([], [], 'go', 'test');
    expect(wire).toContain('File.Write TMP/001/claim');
    expect(wire).not.toMatch(/Mutex|channel|hidden/);
  });

  it('counts nth over all rounds of a loop, and ends a hold at its until', () => {
    const cwd = goModule({
      'a_test.go': `func TestOrder(t *testing.T) { var mu sync.Mutex; n := 0; half := make(chan int); seen := make(chan int, 1)
        go func() { <-half; time.Sleep(20 * time.Millisecond)
          mu.Lock(); seen <- n; mu.Unlock() }()
        for i := range 5000 { if i == 2999 { close(half) }
          mu.Lock(); n++; mu.Unlock() }
        fmt.Println("seen", <-seen) }`,
    });
    const until = { on: 'after Mutex.Unlock', at: 'a_test.go:4' };
    const fault = { on: 'Mutex.Lock', at: 'a_test.go:6', nth: 3_000, ms: 60_000, until };
    const { stdout, runs } = withGo(release, cwd).record([fault], [], 'go', 'test');
    expect([stdout, runs[0].faults[0].until_message.site]).toEqual([
      expect.stringContaining('seen 2999'),
      'a_test.go:4',
    ]);
  });

  it('neither allocates, nor adds a goroutine, nor advances the clock of synctest', () => {
    const cwd = goModule({
      'a_test.go': `func TestUnchanged(t *testing.T) { var mu sync.Mutex; c := make(chan int, 1)
        if n := testing.AllocsPerRun(1, func() { mu.Lock(); c <- 1; <-c; mu.Unlock() }); n > 0 { t.Fatal(n) }
        if n := runtime.NumGoroutine(); n != 2 { t.Fatal(n) }
        synctest.Test(t, func(t *testing.T) { start := time.Now()
          mu.Lock()
          time.Sleep(time.Hour)
          if time.Since(start) != time.Hour { t.Fatal(time.Since(start)) } }) }`,
    });
    const { status, stdout, runs } = withGo(release, cwd).record(
      [{ at: 'a_test.go:6', ms: 100 }],
      [],
      'go',
      'test',
    );
    expect([status, runs[0].faults[0].fired], stdout).toEqual([0, true]);
  });

  it.each([
    [
      'a deadlock',
      'var mu sync.Mutex; mu.Lock()\nmu.Lock()',
      [],
      [],
      'TestA: a_test.go:3: hangs (sync.Mutex.Lock)',
    ],
    [
      'one without a time-out',
      '\n<-make(chan int)',
      [],
      ['-timeout', '0'],
      'TestA: a_test.go:3: hangs (chan receive)',
    ],
    [
      'one in a subtest, under -json',
      't.Run("b", func(*testing.T) { var mu sync.Mutex; mu.Lock()\ngo func() { mu.Lock() }()\nselect {} })',
      [],
      ['-json'],
      'TestA: a_test.go:4: hangs (select (no cases)); other goroutines wait at a_test.go:3 (sync.Mutex.Lock)',
    ],
    [
      'a hang beside a ticker',
      'go func() { for range time.Tick(time.Millisecond) {} }()\n<-make(chan int)',
      ['--timeout', '3'],
      [],
      'TestA: a_test.go:3: hangs (chan receive)',
    ],
    ['a panic', 'c := make(chan int); close(c)\nc <- 1', [], [], 'TestA: panic: send on closed channel'],
    [
      'one of another goroutine',
      'go func() { panic("lost") }(); time.Sleep(time.Minute)',
      [],
      [],
      'TestA: panic: lost',
    ],
    [
      'the message of t.Fatal among those of t.Log',
      't.Log("before"); defer t.Log("after")\nt.Fatal("no leader")',
      [],
      [],
      'TestA: a_test.go:3: no leader',
    ],
  ])('names %s', (_, body, options, flags, line) => {
    const cwd = goModule({ 'a_test.go': `func TestA(t *testing.T) { ${body} }` });
    const { runs } = withGo(release, cwd).record(
      [{ on: 'Once.Do', ms: 1 }],
      options,
      'go',
      'test',
      ...flags,
      '.',
    );
    expect(runs[0].failure.line.slice(0, line.length)).toBe(line);
  });

  it('names a panic that follows another failed test', () => {
    const cwd = goModule({
      'a_test.go': `func TestA(t *testing.T) { t.Fatal("first") }
        func TestB(t *testing.T) { go func() { panic("lost") }(); time.Sleep(time.Minute) }`,
    });
    const { failedTests } = new FailureReader(undefined).judge(
      withGo(release, cwd).record([], [], 'go', 'test').stdout.split('\n'),
      { exit_status: 1 },
    );
    expect(failedTests.map(({ line }) => line)).toContain('TestB: panic: lost');
  });

  it('blames a panic on the test whose goroutine it is', () => {
    const cwd = goModule({
      'a_test.go': `func TestA(t *testing.T) { t.Parallel(); go func() { time.Sleep(100 * time.Millisecond); panic("lost") }() }
        func TestB(t *testing.T) { t.Parallel(); time.Sleep(time.Minute) }`,
    });
    expect(withGo(release, cwd).record([], [], 'go', 'test').runs[0].failure.line).toBe('TestA: panic: lost');
  });

  it.each([
    ['replaced', '', 'kept'],
    ['replaced and restored', 'write("kept")', 'kept'],
  ])('leaves a file that was %s before a panic as it was', (_, more, content) => {
    const cwd = goModule({
      state: 'kept',
      'a_test.go': `func write(text string) { os.WriteFile("state", []byte(text), 0o600) }
        func TestA(t *testing.T) { write("for the test"); defer write("kept"); ${more}
        go func() { panic("lost") }(); time.Sleep(time.Minute) }`,
    });
    withGo(release, cwd).record([{ on: 'goroutine start', ms: 1 }], [], 'go', 'test');
    expect(readFileSync(join(cwd, 'state'), 'utf8')).toBe(content);
  });

  it.each([
    ['os.Root empties', 'root, _ := os.OpenRoot("."); root.Create("state")'],
    ['os.Root moves', 'root, _ := os.OpenRoot("."); root.Rename("state", "moved")'],
    [
      'a child removes',
      'child, _ := os.StartProcess("/bin/rm", []string{"rm", "state"}, &os.ProcAttr{}); child.Wait()',
    ],
  ])('puts back a file that %s before a hold that outlasts the test', (_, damage) => {
    const cwd = goModule({
      state: 'kept',
      'a_test.go': `func TestA(t *testing.T) { var once sync.Once; damaged := make(chan int)
        go func() { ${damage}; close(damaged); once.Do(func() { os.WriteFile("state", []byte("new"), 0o600) }) }()
        <-damaged; time.Sleep(300 * time.Millisecond) }`,
    });
    withGo(release, cwd).record([{ on: 'Once.Do', ms: 60_000 }], [], 'go', 'test');
    expect(readFileSync(join(cwd, 'state'), 'utf8')).toBe('kept');
  });

  it('takes no wait for a timer for a deadlock', () => {
    const cwd = goModule({
      'a_test.go': 'func TestA(t *testing.T) { <-time.After(500 * time.Millisecond) }',
    });
    expect(withGo(release, cwd).record([{ on: 'Once.Do', ms: 1 }], [], 'go', 'test').status).toBe(0);
  });

  it('puts back a file that a held goroutine has left empty', () => {
    const cwd = goModule({
      'state.json': '{"kept":true}',
      'a_test.go': `func TestA(t *testing.T) {
        go func() { os.WriteFile("state.json", []byte("{}"), 0o600) }()
        for { if s, _ := os.Stat("state.json"); s.Size() == 0 { break } }
        time.Sleep(300 * time.Millisecond) }`,
    });
    const { stderr } = withGo(release, cwd).record(
      [{ on: 'File.Write state.json', ms: 60_000 }],
      [],
      'go',
      'test',
    );
    expect([stderr, readFileSync(join(cwd, 'state.json'), 'utf8')]).toEqual([
      expect.stringContaining('state.json missing, empty or unfinished, so it was put back'),
      '{"kept":true}',
    ]);
  });
});
