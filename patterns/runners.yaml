# yaml-language-server: $schema=runners.schema.json
# The lines of test runners and CI jobs. See "Test runners" in README.md.

- name: go test
  marker: '/--- (?:FAIL|PASS): \S|=== RUN {3}|(?:FAIL|ok {2}|\? {3})\t\S{1,200}[\t ][\d(\[]|"Action": ?"(?:run|pass|fail|start","Package)"|=== FAIL: \S|DONE \d{1,9} tests(?:, \d| in \d)/'
  streams: true
  names:
    - passed: '/^--- PASS: (?<name>\S+)/'
    - skipped: '/^--- SKIP: (?<name>\S+)/'
  lines:
    - start: '/^=== RUN +(?<name>\S+)/'
    - output: '/^=== (?:CONT|NAME) +(?<name>\S+)/'
    - fail: '/^--- FAIL: (?<name>\S+) \((?<seconds>[\d.]+)s\)/'
    # The summary of gotestsum.
    - fail: '/^=== FAIL: \S{1,300} (?<name>\S{1,300}) (?:\(re-run \d{1,9}\) )?\(/'
    - totals: '/^DONE \d{1,9} tests?\b/'
    - pass: '/^--- PASS: (?<name>\S+)/'
    - skip: '/^--- SKIP: (?<name>\S+)/'
    - cut_off: '/^(?<name>Test\S{1,300}) \(\d[\dhm.]{0,20}s\)$/'
    - package_fail: '/^FAIL\s+(?<name>\S+)\s+(?:(?<seconds>[\d.]+)s|\[(?<message>[a-z ]+)\])/'
    - totals: '/^(?:PASS$|\?\s.{1,300}\[no test files\]|ok\s.{1,300}\[no tests to run\])/'
    - run_fail: '/^FAIL$/'
    - package_pass: '/^ok\s+\S+\s+(?:[\d.]+s|\(cached\))/'
    - message: '/^(?<message>(?:panic|fatal error): .*|WARNING: DATA RACE|signal: [a-z].*)/'
    - reason: '/^# (?<name>[^\s\[]\S{0,300})(?: \[\S{1,300}\])?$/'
    - reason: '/^(?<message>\S{1,200}\.go:\d+:\d+: .*)/'
    - message: '/^Error: {2,20}\t(?<message>.*)/'
    - more: '/^(?<message>(?:expected|actual  ): .*)/'
    - more: '/^Messages: {1,20}\t(?<message>.*)/'
    - log: '/^(?<message>[\w.-]{1,100}\.go:\d+: .*)/'
    - noise: '/^(?:running tests:$|exit status \d|=== (?:PAUSE |Failed$|FAIL: )|Error Trace:|coverage: |# \[|DONE \d{1,9} runs, |[\w.-]{1,100}\.go:\d+:$)/'

- name: pytest
  marker: '/= test session starts =|= short test summary info =|(?:\d (?:passed|failed|errors?|skipped|deselected)(?:, \d{1,9} [a-z]{1,12}(?: [a-z]{1,12})?){0,8}|no tests ran) in \d{1,9}\.\d\ds|FAILED \S{1,200}\.py::/'
  names:
    - passed: '/^(?<name>[^\s:]{1,200}\.py::.{1,300}) PASSED\b/'
    - passed: '/^(?:\[gw\d{1,9}\] \[[ \d]{3}%\] )?PASSED (?<name>[^\s:]{1,200}\.py::.+)/'
    - skipped: '/^(?<name>[^\s:]{1,200}\.py::\S{1,300}) (?:SKIPPED|XFAIL|XPASS)\b/'
    - skipped: '/^(?:\[gw\d{1,9}\] \[[ \d]{3}%\] )?(?:SKIPPED|XFAIL|XPASS) (?<name>[^\s:]{1,200}\.py::\S+)/'
  lines:
    - begin: '/^={3,200} test session starts =/'
    - run_fail: '/^!{3,200} (?<message>(?:Interrupted: \d|stopping after |xdist\.dsession\.Interrupted: stopping).{0,300}) !{3,200}$/'
    - abort: '/^!{3,200} (?<message>(?:[\w.]{0,60}(?:Interrupt|Exit)|session-timeout).{0,300}) !{3,200}$/'
    - reason: '/^INTERNALERROR> (?<message>[\w.]{0,100}(?:Error|Exception)\b.*)/'
    - run_fail: '/^INTERNALERROR>/'
    - run_fail: '/^(?:ERROR: |FAIL )(?<message>(?:file or directory not found|not found: |Required test coverage).*)/'
    - reason: '/^(?:\S{1,200}\.py )?[.FEsxXR]{0,200}(?<message>Fatal Python error: .+)/'
    - reason: '/\+{5} (?<message>Timeout) \+{5}/'
    - fail: '/^(?<message>worker \S{1,20} crashed) while running ''(?<name>[^'']{1,300})''$/'
    - end: '/^_{2,200} [^\s_]\S{0,200}\.py _{2,200}$/'
    - fail: '/^_{2,200} (?:ERROR (?:at \w+ of|collecting) )?(?<name>[^\s_].{0,300}) _{2,200}$/'
    - fail: '/^(?:FAILED|ERROR) (?<name>\S{1,200}\.py(?:::[^\s\[]{1,200}(?:\[[^\]]{0,200}\])?)?)(?: - (?<message>.+))?$/'
    - fail: '/^(?<name>[^\s:]{1,200}\.py::\S{1,300}) (?:FAILED|ERROR)\b/'
    - rerun: '/^(?<name>[^\s:]{1,200}\.py::\S{1,300}) RERUN\b/'
    - rerun: '/^(?:\[gw\d{1,9}\] \[[ \d]{3}%\] )?RERUN (?<name>\S{1,200}\.py::\S{1,300})/'
    - pass: '/^(?<name>[^\s:]{1,200}\.py::\S{1,300}) PASSED\b/'
    - noise: '/^[.FEsxXR]{1,200} {1,200}\[[ \d]{3}%\]$/'
    - totals: '/^(?:={1,200} )?(?:no tests (?:ran|collected)|\d+ tests? collected|\d+ [a-z]+(?:, \d+ [a-z]+(?: (?:passed|failed|skipped))?)*) in [\d.]+s/'
    - more: '/^E {3}(?<message>.+)/'
    - output: '/^-{3,200} Captured /'
    - end: '/^(?:={3,200}|-{3,200}) [a-zA-Z]/'

- name: unittest
  marker: '/Ran \d{1,9} tests? in \d/'
  names:
    - passed: '/^(?<name>\w+ \([\w.]+\)) \.\.\. ok$/'
    - skipped: '/^(?<name>\w+ \([\w.]+\)) \.\.\. (?:skipped|expected failure)/'
  lines:
    - fail: '/^(?:FAIL|ERROR): (?<name>\w+ \([\w.]+\))/'
    - fail: '/^(?<message>UNEXPECTED SUCCESS): (?<name>\w+ \([\w.]+\))/'
    - counts: '/^Ran (?<total>\d+) tests? in /'
    - totals: '/^(?:(?:OK|NO TESTS RAN)$|(?:OK|FAILED|NO TESTS RAN) \([a-z ]+=\d)/'
    - log: '/^(?<message>[\w.]{0,100}(?:Error|Exception)\b.*)/'

- name: Jest
  marker: '/Tests: {1,9}\d{1,9} (?:failed|passed|skipped|total)|Test Suites: \d|● {2}process\.exit called|No tests found, exiting with code \d/'
  names:
    - passed: '/^[✓√] (?<name>.{1,300}?)(?: \([\d.]{1,12} m?s\))?$/'
    - skipped: '/^(?:○ skipped|✎ todo) (?<name>.+)/'
  lines:
    - abort: '/^(?:● {2})?(?<message>process\.exit called with .*|Test run was interrupted\.)/'
    - run_fail: '/^(?<message>Test Suites: \d+ failed.*|Jest: .{1,300} threshold .*)/'
    - rerun: '/^LOGGING RETRY ERRORS {2}(?<name>.+)(?<message>)/'
    - noise: '/^RETRY \d/'
    - end: '/^FAIL (?<name>\S+)/'
    - suite_fail: '/^● Test suite failed to run(?<message>)/'
    - end: '/^(?:● Console$|PASS \S|Test Suites: |Summary of all failing tests)/'
    - fail: '/^● (?<name>.+)(?<message>)/'
    - totals: '/^(?:Tests: +\d|No tests found, exiting)/'
    - more: '/^(?<message>SyntaxError: .*)/'
    - more: '/^(?<message>(?:Expected|Received)[a-z ]{0,30}: .*)/'
    - noise: '/^[✓✕○√] /'

- name: Vitest
  marker: '/Test Files {2}\d|Failed (?:Tests|Suites) \d{1,9} ⎯|RUN {2}v\d{1,3}\.\d|No test files found, exiting/'
  names:
    - passed: '/^✓ (?!.{1,300} \(\d{1,9} tests?\b)(?<name>.{1,300}) \d{1,9}ms\b/'
    - skipped: '/^[↓□] (?<name>.{1,300}?)(?: \d{1,9}ms)?(?: \[[^\]]{1,200}\])?$/'
  lines:
    - begin: '/^RUN {2}v\d/'
    - abort: '/^⎯{1,200} (?:Unhandled Error|Unhandled Rejection|Uncaught Exception|Startup Error) ⎯(?<message>)/'
    - abort: '/^Errors {2}(?<message>\d+ errors?)$/'
    - run_fail: '/^(?<message>Test Files {2}\d+ failed.*|ERROR: Coverage for .*)/'
    - rerun: '/^✓ (?<name>.{1,300}) \d{1,9}ms \(retry x\d/'
    - more: '/^Caused by: (?<message>.+)/'
    - suite_fail: '/^FAIL {2}(?<name>[^\[]{1,300}) \[ [^\]]{1,300} \]$(?<message>)/'
    - fail: '/^FAIL {2}(?<name>.+)(?<message>)/'
    - output: '/^std(?:out|err) \| (?<name>.+)/'
    - totals: '/^Tests {2}\d[^(]{1,200}\((?<total>\d+)\)/'
    - totals: '/^(?:Tests {2}(?:\d|no tests)|No test files found, exiting)/'
    - end: '/^(?:[✓×↓] |❯ .{1,300} \(\d{1,9} tests?\b|⎯|Test Files )/'
    - noise: '/^❯ /'

- name: node --test
  marker: '/ℹ (?:tests|pass|fail) \d|✖ failing tests:/'
  names:
    - passed: '/^✔ (?<name>.{1,300}) \([\d.]{1,20}ms\)$/'
    - skipped: '/^[✔﹣⚠✖] (?<name>.{1,300}) \([\d.]{1,20}ms\) # /'
  lines:
    - group: '/^▶ (?<name>.+)/'
    # A file that failed outside its tests. Its error was printed before.
    - cut_off: '/^✖ (?<name>\S{1,300}\.[cm]?[jt]s) \([\d.]{1,20}ms\)$/'
    - noise: '/^''test failed''$/'
    - fail: '/^✖ (?<name>.{1,300}) \((?<ms>[\d.]{1,20})ms\)$/'
    - totals: '/^ℹ (?:tests|pass|fail|cancelled|skipped|todo) \d+$/'
    - abort: '/^(?:⚠ )?(?<message>Interrupted while running):$/'
    - run_fail: '/^ℹ (?<message>Error: .+)/'
    - end: '/^(?:[✔﹣⚠ℹ] |✖ failing tests:|test at )/'
    - message: '/^(?<message>\[?\w{0,100}(?:Error|Exception)\b.*|''test .*)/'

- name: Mocha
  marker: '/\d passing \(\d{1,9}(?:ms|[smhd])\)|Exception during run: \w{0,40}Error\b/'
  dialect: mocha
  suites_as_tests: true
  names:
    - passed: '/^[✔✓√] (?<name>.{1,400}?)(?: \(\d{1,9}ms\)|: \d{1,9}ms)?$/'
    - skipped: '/^- (?<name>\S.{0,400})$/'
  lines:
    - pass: '/^[✔✓√] (?<name>.{1,400}?)(?: \(\d{1,9}ms\)|: \d{1,9}ms)?$/'
    - listed: '/^\d{1,9}\) (?<name>.+)/'
    - totals: '/^\d{1,9} (?:passing \(\d{1,9}(?:ms|[smhd])\)|pending|failing)$/'
    - abort: '/^Exception during run: (?<message>\w{0,40}Error\b.*)/'

- name: AVA
  marker: '/✘ (?:\[(?:fail\]: |unexpected pass\]: |postcondition failure )|Couldn’t find any |\S{1,300} exited (?:with a non-zero|due to))|\d (?:tests? (?:passed|failed|skipped|todo|remained pending)|known failures?)\b/'
  dialect: ava
  suites_as_tests: true
  names:
    - skipped: '/^(?:- \[(?:skip|todo)\]|✔ \[expected fail\]) (?<name>.{1,400}?)(?: \(\d[\d.hms ]{1,20}\))?$/'
    - passed: '/^✔ (?<name>.{1,400}?)(?: \(\d[\d.hms ]{1,20}\))?$/'
  lines:
    - skip: '/^(?:- \[(?:skip|todo)\]|✔ \[expected fail\]) /'
    - pass: '/^✔ /'
    - suite_fail: '/^✘ \[fail\]: (?<name>(?:.{1,300} › )?(?:before|after(?:\.always)?) (?:hook|function)\b.*)/'
    - suite_fail: '/^✘ \[postcondition failure after the test file\]: (?<name>.+)/'
    - fail: '/^✘ \[(?:fail|unexpected pass|postcondition failure after a test)\]: (?<name>.+)/'
    - abort: '/^(?:Uncaught exception|Unhandled rejection) in \S{1,300}\.[cm]?[jt]sx?$/'
    - abort: '/^✘ (?<message>Exiting due to process\.exit.*|\S{1,300} exited (?:with a non-zero|due to) .+)/'
    - run_fail: '/^✘ (?<message>Timed out while running tests|Exiting due to SIGINT|Couldn’t find any .+|No tests found in .+)/'
    - cut_off: '/^◌ (?<name>.+)/'
    - list: '/^─$/'
    - totals: '/^\d{1,9} (?:tests? (?:passed|failed|skipped|todo|remained pending after a timeout)|(?:hook|lifecycle function)s? failed|known failures?|unhandled rejections?|uncaught exceptions?)$/'
    - message: '/^(?<message>\w{0,100}Error(?: \[\w{1,100}\])?: .+|Difference \(- actual, \+ expected\):|Value is not .{1,40}:)/'
    - more: '/^(?<message>[-+] .+)/'
    - noise: '/^(?:› \S|ℹ |✘ \d{1,9} tests? remaining in )/'

- name: TAP
  marker: '/TAP version 1\d|(?:^|\s)not ok \d{1,9} |(?:^|\n)1\.\.\d{1,9}(?:\r?\n|$)/'
  names:
    - passed: '/^ok \d{1,9} (?!.{0,300}# (?:SKIP|TODO|skip|todo))(?:- )?(?<name>.+)/'
    - skipped: '/^(?:not )?ok \d{1,9} (?:- )?(?<name>.{1,300}) # (?:SKIP|TODO|skip|todo)/'
  lines:
    - start: '/^# Subtest: (?<name>.+)/'
    - skip: '/^(?:not )?ok \d[^#]*# (?:SKIP|TODO|skip|todo)/'
    - cut_off: '/^not ok \d{1,9} - (?<name>\S{1,300}\.[cm]?[jt]s)$/'
    - fail: '/^not ok \d{1,9} (?:- )?(?<name>.+)/'
    - fail: '/^not ok (?<name>\d{1,9})$/'
    - abort: '/^(?<message>Bail out!.*)/'
    - noise: '/^error: ''test failed''$/'
    - message: '/^# (?<message>\w{0,100}Error\b.*)/'
    - pass: '/^ok \d/'
    - totals: '/^# (?:tests|pass|fail|cancelled|skipped|skip|todo) +\d+$/'
    - group: '/^failureType: .subtestsFailed/'
    - message: '/^(?:error|message): (?:[|>]-?|[''"]?(?<message>.{0,999}[^''"])[''"]?)$/'
    - more: '/^# {1,20}(?<message>[^\s].*)/'
    - plan: '/^1\.\.(?<total>\d+)/'
    - end: '/^\.\.\.$/'
    - progress: '/^TAP version /'

- name: Maven
  marker: '/Tests run: \d{1,9}, Failures: \d|\[INFO\] (?: T E S T S|BUILD FAILURE)|\[ERROR\] Failed to execute goal /'
  lines:
    - progress: '/^(?:\[INFO\] {1,2})?T E S T S$/'
    - progress: '/^\[INFO\] (?:Running [\w.$]{1,300}$|Building .{1,300}\[\d{1,9}\/\d{1,9}\]$)/'
    - totals: '/^\[INFO\] BUILD SUCCESS/'
    - build_fail: '/^\[(?:INFO|ERROR)\] BUILD FAILURE/'
    - abort: '/^\[ERROR\] (?:.{1,400}: )?(?<message>The forked VM terminated .*|There was a timeout .*)/'
    - reason: '/^\[ERROR\] (?:\S{1,300}[\/\\])?(?<message>\w{1,100}\.(?:java|kt|scala|groovy):.+)/'
    - reason: '/^(?<message>symbol: .+)/'
    - build_fail: '/^\[ERROR\] Failed to execute goal .{0,300}on project [^\s:]{1,200}: ?(?<message>.*)/'
    - end: '/^(?:\[\w+\] )?Tests run: [\w ,:]{1,80}Time elapsed/'
    - totals: '/^(?:\[\w+\] )?Tests run: \d/'
    - fail: '/^(?:\[ERROR\] )?(?<name>[^\s\[].{0,300}?) (?:--)? Time elapsed: (?<seconds>[\d.]{1,12}) s(?:ec)? {1,2}<<< (?:FAILURE|ERROR)!(?<message>)/'
    - fail: '/^\[ERROR\] {3}(?<name>[\w$]{1,200}\.[\w$]{1,200})(?::\d{1,9}\S{0,300})? (?:» )?(?<message>.+)/'
    # Under "Flakes:", a test that passed when it was run again.
    - pass: '/^\[WARNING\] (?<name>[\w$]{1,200}\.[\w$.]{1,300}(?:[(\[].{0,300})?)$/'
    # The advice that follows a failed build, and the names in its lists.
    - noise: '/^\[ERROR\] {1,3}(?:(?:See|Please refer to) (?:dump files|\S{1,300}-reports)|To see the full stack|Re-run Maven|For more information about the errors|(?:-> )?\[Help \d|After correcting the problems|mvn <|COMPILATION ERROR|Command was |Error occurred in starting fork|Process Exit Code: |Crashed tests:|symbol: |location: |\tat |[\w$]{1,200}\.[\w$.]{1,300}(?:[(\[].{0,300})?$)/'
    - noise: '/^\[\w+\] {3}Run \d{1,9}: /'
    - end: '/^\[(?:INFO|ERROR|WARNING)\](?: Results:| Failures:| Errors:| Running |$)/'

- name: Gradle
  marker: '/\d tests? completed, \d| > [^>\n]{1,200} (?:FAILED|PASSED)(?:\r?\n|$)|> Task :(?:[\w:.-]{1,200}(?::t|T)|t)est(?:\r?\n|$)|FAILURE: Build (?:failed with an|completed with \d)/'
  names:
    - passed: '/^(?<name>[\w.$]{1,200} > .{1,300}) PASSED$/'
    - skipped: '/^(?<name>[\w.$]{1,200} > .{1,300}) SKIPPED$/'
  lines:
    - fail: '/^(?<name>[\w.$]{1,200} > .{1,300}) FAILED$(?<message>)/'
    - output: '/^(?<name>[\w.$]{1,200} > .{1,300}) STANDARD_(?:OUT|ERROR)$/'
    - pass: '/^(?<name>[\w.$]{1,200} > .{1,300}) PASSED$/'
    - skip: '/^[\w.$]{1,200} > .{1,300} SKIPPED$/'
    - totals: '/^\d+ tests? completed, /'
    - build_pass: '/^BUILD SUCCESSFUL/'
    - build_fail: '/^(?:FAILURE: Build |BUILD FAILED)/'
    - reason: '/^(?:e: )?(?:\S{1,300}[\/\\])?(?<message>\w{1,100}\.java:\d{1,9}: error: .+)/'
    - reason: '/^e: (?:\S{1,300}[\/\\])?(?<message>\w{1,100}\.kts?:.+)/'
    - reason: '/^(?:> )?(?<message>Execution failed for task .+|Process ''.{1,300} finished with non-zero .+|No tests found for .+)/'
    - progress: '/^> Task /'

- name: cargo-nextest
  marker: '/Starting \d{1,9} tests? across \d{1,9} binar|Summary \[ {0,9}[\d.]{1,12}s\] \d/'
  wraps: cargo test
  names:
    - passed: '/^(?:TRY \d{1,9} )?(?:PASS|LEAK|TIMEOUT-PASS|TMPASS) \[[ \d.]{1,20}s\] (?:\[[ \d\/]{1,20}\] )?(?:\([ \d\/─-]{1,20}\) )?(?<suite>\S{1,200}) (?<name>\S.{0,400})$/'
    - skipped: '/^SKIP \[ {1,20}\] (?:\[[ \d\/]{1,20}\] )?(?:\([ \d\/─-]{1,20}\) )?(?<suite>\S{1,200}) (?<name>\S.{0,400})$/'
  lines:
    - begin: '/^Starting \d{1,9} tests? across \d{1,9} binar/'
    - start: '/^START \[ {1,20}\] (?:\[[ \d\/]{1,20}\] )?(?:\([ \d\/─-]{1,20}\) )?(?<suite>\S{1,200}) (?<name>\S.{0,400})$/'
    - pass: '/^(?:TRY \d{1,9} )?(?:PASS|LEAK|TIMEOUT-PASS|TMPASS) \[[ \d.]{1,20}s\] (?:\[[ \d\/]{1,20}\] )?(?:\([ \d\/─-]{1,20}\) )?(?<suite>\S{1,200}) (?<name>\S.{0,400})$/'
    - skip: '/^SKIP \[ {1,20}\] /'
    - rerun: '/^FLAKY \d{1,9}\/\d{1,9} \[ {0,9}(?<seconds>[\d.]{1,12})s\] (?:\[[ \d\/]{1,20}\] )?(?:\([ \d\/─-]{1,20}\) )?(?<suite>\S{1,200}) (?<name>\S.{0,400})$/'
    - fail: '/^(?:TRY \d{1,9} )?(?:X?FAIL(?: \+ LEAK)?|FL\+LK|LEAK-FAIL|LKFAIL|TIMEOUT|TMT|ABORT|(?:ABORT )?SIG ?[A-Z\d]{1,9}|ABRT|SEGV|KILL|TERM|INT|HUP|QUIT|ILL|TRAP|BUS|FPE|PIPE|ALRM) \[ {0,9}(?<seconds>[\d.]{1,12})s\] (?:\[[ \d\/]{1,20}\] )?(?:\([ \d\/─-]{1,20}\) )?(?<suite>\S{1,200}) (?<name>\S.{0,400})$/'
    - totals: '/^(?:Summary|Stress test) \[[ \d.]{1,20}s\] (?:iteration [\d\/]{1,20}: )?(?<total>\d{1,9})(?:\/\d{1,9})? tests? run: /'
    - run_fail: '/^error: (?<message>test run failed|no tests to run)$/'
    - output: '/^(?:(?:stdout|stderr|output) ───$|[─-]{3,4} (?:STDOUT|STDERR|OUTPUT): )/'
    - message: '/^thread .{1,300} panicked at (?:\S{1,300}:$|(?<message>.+))/'
    - message: '/^(?<message>Error: .+)/'
    - message: '/^\((?<message>test (?:timed out|aborted .{1,200}))\)$/'
    - more: '/^(?<message>(?:left|right): .+)/'
    # nextest does not run the tests in documentation, so `cargo test --doc` often follows it.
    - end: '/^(?:Doc-tests |Finished `)/'
    - noise: '/^(?:running 1 test$|test result: |test \S{1,400} \.\.\. |failures:$|(?:TRY \d{1,9} )?(?:SLOW|TERMINATING|TRMNTG) \[>|Cancell?ing due to |Running \[ |Summary \[)/'

- name: cargo test
  marker: '/test result: (?:ok|FAILED)\. \d| \.\.\. FAILED|Running (?:unittests )?\S{1,200}\.rs \(|error: (?:could not compile `|test failed, to rerun)/'
  names:
    - passed: '/^test (?<name>.{1,300}) \.\.\. ok$/'
    - skipped: '/^test (?<name>.{1,300}) \.\.\. ignored\b/'
  lines:
    - begin: '/^running \d{1,9} tests?$/'
    - progress: '/^(?:Running (?:unittests )?\S{1,200}\.rs \(|Doc-tests )/'
    - build_fail: '/^error: (?<message>could not compile .+)/'
    - run_fail: '/^error: (?:doc)?test failed, to rerun/'
    - reason: '/^process didn.t exit successfully: [^(]{1,999}\((?<message>.+)\)$/'
    - reason: '/^(?<message>error\[E\d{4}\]: .+|error: (?:expected|unexpected|mismatched|cannot find|this file contains|linking with) .+|thread .{1,300} has overflowed its stack)/'
    - fail: '/^test (?<name>.{1,300}) \.\.\. FAILED$/'
    - pass: '/^test .{1,300} \.\.\. ok$/'
    - output: '/^---- (?<name>.{1,300}) stdout ----$/'
    - totals: '/^test result: /'
    - message: '/^thread .{1,300} panicked at (?:\S{1,300}:$|(?<message>.+))/'
    - message: '/^(?<message>Error: .+)/'
    - more: '/^(?<message>(?:left|right): .+)/'
    - end: '/^failures:$/'

- name: Playwright
  marker: '/Running \d{1,9} tests? using \d{1,9} worker|\.[cm]?[jt]sx?:\d{1,9}:\d{1,9} › |\d passed \(\d[\d.]{0,9}m?[smh]\)|Error: No tests found/'
  flaky_apart: true
  names:
    - passed: '/^(?:✓|ok) {1,9}\d{1,9} (?<name>.{1,400}?)(?: \(retry #\d{1,9}\))? \([\d.]{1,12}m?[smh]\)$/'
    - skipped: '/^- {1,9}\d{1,9} (?<name>.+)/'
  lines:
    - begin: '/^Running \d{1,9} tests? using /'
    - fail: '/^[✘x] {1,9}\d{1,9} (?<name>.{1,400}?)(?: \(retry #\d{1,9}\))? \([\d.]{1,12}m?[smh]\)$/'
    - pass: '/^(?:✓|ok) {1,9}\d{1,9} (?<name>.{1,400}?)(?: \(retry #\d{1,9}\))? \([\d.]{1,12}m?[smh]\)$/'
    - fail: '/^\d{1,9}\) (?<name>[^›]{1,300}› [^─]{0,400}[^─ ])(?: ─{1,200})?$(?<message>)/'
    - listed: '/^(?<name>(?:\[[^\]]{1,100}\] › )?[^\s:]{1,300}:\d{1,9}:\d{1,9} › [^─]{0,400}[^─ ])(?: ─{1,200})?$/'
    - totals: '/^(?:\d{1,9} (?:failed|flaky|skipped|passed \([\d.]{1,12}m?[smh]\))$|Error: No tests found)/'
    - abort: '/^(?<message>Timed out waiting [\d.]{1,12}s for .+)/'
    - totals: '/^(?<message>\d{1,9} (?:interrupted|did not run|errors? (?:was|were) not a part of any test))/'
    - end: '/^(?:Retry #\d{1,9} ─|attachment #\d|Error Context: )/'
    - more: '/^(?<message>(?:\w{0,100}Error|(?:Expected|Received)[a-z ]{0,30}): .*)/'

- name: RSpec
  marker: '/\d examples?, \d{1,9} failures?|Failure\/Error:|rspec \.\/\S{1,200}\.rb[:\[]\d|RSpec is shutting down/'
  lines:
    - list: '/^(?<name>Pending|Failures|Failed)(?: examples)?:(?:$| \(Failures listed)/'
    - listed: '/^(?:\d{1,9}\)|rspec \S{1,300} #) (?<name>.+)/'
    - suite_fail: '/^An error occurred (?:while loading|in an?) (?<name>\S{1,300}\.rb|`\S{1,100}` hook)/'
    - abort: '/^(?<message>RSpec is shutting down)/'
    - totals: '/^\d+ examples?, \d+ failures?(?:, \d+ pending)?(?:, (?<message>\d+ errors? occurred outside of examples))?/'
    - source: '/^Failure\/Error:$/'
    - message: '/^Failure\/Error: (?<message>)/'
    - more: '/^(?<message>(?:expected|got|received): .*)/'
    - end: '/^Finished in \d/'
    - noise: '/^# /'

- name: dotnet
  marker: '/A total of \d{1,9} test files matched|(?:Passed|Failed|Skipped)! {1,2}- Failed: |Test Run (?:Successful|Failed|Aborted)\.|Test run summary: |Test summary: total: |\): error (?:CS|FS|BC)\d{4}: /'
  names:
    - passed: '/^Passed (?<name>.{1,400}) \[(?:< )?\d[\d hms]{1,20}\]$/'
    - skipped: '/^Skipped (?<name>.{1,400}) \[(?:< )?\d[\d hms]{1,20}\]$/'
  lines:
    - begin: '/^A total of \d{1,9} test files matched/'
    - fail: '/^Failed (?<name>.{1,400}) \[(?:< )?\d[\d hms]{1,20}\]$/'
    - pass: '/^Passed .{1,400} \[(?:< )?\d[\d hms]{1,20}\]$/'
    - skip: '/^Skipped .{1,400} \[(?:< )?\d[\d hms]{1,20}\]$/'
    # The terminal logger, and Microsoft.Testing.Platform.
    - fail: '/^(?<name>.{1,400}) \(\d[\d hms]{1,20}\): Error Message: ?(?<message>.*)/'
    - fail: '/^failed (?<name>.{1,400}) \(\d[\d hms]{1,20}\)$(?<message>)/'
    - message: '/^Error Message:$(?<message>)/'
    - more: '/^(?<message>(?:Expected|Actual|But was): .*)/'
    - output: '/^Standard (?:Output|Error) Messages:$/'
    - abort: '/^(?:.{1,400}: error : )?The active test run was aborted\. Reason: (?<message>.*)/'
    - totals: '/^(?<message>Test Run (?:Failed|Aborted|Canceled)|Test run summary: (?:Failed|Aborted))/'
    - totals: '/^(?:(?:Passed|Failed|Skipped)! {1,2}- Failed: |Test Run Successful\.|Test (?:run )?summary: |No test (?:is available|matches) )/'
    - counts: '/^(?:Total tests|Passed|Failed|Skipped|total|failed|succeeded|skipped): \d+$/'
    - build_fail: '/^(?:\S{1,300}[\/\\])?(?<message>[\w.]{1,100}(?:\([\d,]{1,40}\)| ): error [A-Z]{2,6}\d{4}: [^\[]{1,400})/'
    - end: '/^(?:Results File: |\[xUnit\.net )/'
    - noise: '/^Stack Trace:$/'

- name: NUnit
  marker: '/NUnit[ -]Console (?:Runner |version )?\d|Test Count: \d{1,9}, Passed: |Tests run: \d{1,9}, Errors: \d/'
  lines:
    - begin: '/^NUnit[ -]Console /'
    - fail: '/^\d{1,9}\) (?:Failed|Error|Cancelled|Test (?:Failure|Error)) : (?<name>.+)(?<message>)/'
    - suite_fail: '/^\d{1,9}\) (?:Invalid|NotRunnable|(?:SetUp|TearDown) (?:Failed|Failure|Error)) : (?<name>.+)(?<message>)/'
    - end: '/^(?:\d{1,9}\) \w{1,20} : |Run Settings$|Tests Not Run)/'
    - run_fail: '/^(?<message>Overall result: (?:Failed|Cancelled|Error))/'
    - totals: '/^(?:Test Count|Tests run): \d/'
    - more: '/^(?<message>(?:Expected|But was): .*)/'
    - noise: '/^(?:Errors(?:, Failures and Warnings| and Failures:?)$|Failed Tests - |Not run: \d)/'

# A test that logs its own result, such as `OrderTest - deliversOnce FAILED` or `test_rejoin FAILED`.
- name: logged results
  marker: '/(?:(?:Tests?|IT|Spec)(?: - |[.#:]|: )\w{1,100}|\b[tT]est[_A-Z]\w{1,100}) FAILED/'
  fallback: true
  lines:
    - fail: '/(?:^|\s)(?<name>[\w.]{1,100}(?:Tests?|IT|Spec)(?: - |[.#:]|: )\w{1,100}|[tT]est[_A-Z]\w{1,100}) FAILED(?:$|: (?<message>.{1,300}))/'

- name: job
  marker: '/ERROR: Job failed|Process completed with exit code [1-9]|script returned exit code [1-9]|Finished: FAILURE|marked build as failure|The command exited with status [1-9]|\] (?:Error 1[2-4]\d|Killed|Terminated|Interrupt)/'
  streams: true
  lines:
    - job_fail: '/^(?:ERROR: )?Job failed(?: \([a-z ]+\))?: (?<message>.+)/'
    - job_fail: '/^(?:##\[error\]|Error: )?Process completed with (?<message>exit code [1-9]\d*)/'
    - job_fail: '/^(?:ERROR: )?script returned (?<message>exit code [1-9]\d*)/'
    - job_fail: '/^(?:🚨 )?(?:Error: )?The command exited with (?<message>status [1-9]\d*)/'
    - job_fail: '/^(?:Finished: FAILURE|Build step .{1,100} marked build as failure)/'
    # A signal ended the command, so a runner that it started may not have finished.
    - job_fail: '/^g?make(?:\[\d+\])?: \*\*\* \[.{1,200}\] (?<message>Error 1[2-4]\d|Killed|Terminated|Interrupt)$/'
    # What follows the script is clean-up.
    - end: '/^(?:section_end:\d+:(?:step|build)_script|Running after.script|Uploading artifacts for failed job|Cleaning up (?:project directory|file based)|\[Pipeline\] \{ \(Declarative: Post Actions|Stage .{1,200} skipped due to earlier failure)/'
    - output: '/^##\[endgroup\]/'
    - noise: '/^(?:section_(?:start|end):\d|##\[(?:group|debug|command)\]|\[Pipeline\] |\^\^\^ \+\+\+|~~~ |exit status \d|make(?:\[\d+\])?: (?:\*\*\* .{1,200} Error \d|Leaving )|error Command failed with exit code|info Visit https:\/\/yarnpkg|ELIFECYCLE |npm (?:ERR!|error) A complete log)/'
