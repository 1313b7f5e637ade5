# yaml-language-server: $schema=runners.schema.json
# The lines of test runners and CI jobs. See "Test runners" in README.md.

- name: go test
  marker: '/--- (?:FAIL|PASS): \S|=== RUN {3}|(?:FAIL|ok {2})\t\S{1,200}[\t ][\d(\[]|"Action": ?"(?:run|pass|fail)"/'
  streams: true
  lines:
    - start: '/^=== RUN +(?<name>\S+)/'
    - output: '/^=== (?:CONT|NAME) +(?<name>\S+)/'
    - fail: '/^--- FAIL: (?<name>\S+) \((?<seconds>[\d.]+)s\)/'
    - pass: '/^--- PASS: (?<name>\S+)/'
    - skip: '/^--- SKIP: (?<name>\S+)/'
    - cut_off: '/^(?<name>Test\S{1,300}) \(\d[\dhm.]{0,20}s\)$/'
    - package_fail: '/^FAIL\s+(?<name>\S+)\s+(?:(?<seconds>[\d.]+)s|\[(?<message>[a-z ]+)\])/'
    - package_pass: '/^ok\s+\S+\s+(?:[\d.]+s|\(cached\))/'
    - message: '/^(?<message>(?:panic|fatal error): .*|WARNING: DATA RACE|\S{1,200}\.go:\d+:\d+: .*)/'
    - message: '/^Error: {2,20}\t(?<message>.*)/'
    - more: '/^(?<message>(?:expected|actual  ): .*)/'
    - more: '/^Messages: {1,20}\t(?<message>.*)/'
    - log: '/^(?<message>[\w.-]{1,100}\.go:\d+: .*)/'
    - noise: '/^(?:PASS$|FAIL$|running tests:$|exit status \d|=== PAUSE |\?\s|Error Trace:|coverage: |# \S+$|[\w.-]{1,100}\.go:\d+:$)/'

- name: pytest
  marker: '/= test session starts =|= short test summary info =|\d (?:passed|failed|errors?)(?:, \d{1,9} [a-z]{1,12}){0,8} in \d{1,9}\.\d\ds|FAILED \S{1,200}\.py::/'
  lines:
    - fail: '/^_{2,200} (?:ERROR (?:at \w+ of|collecting) )?(?<name>[^\s_].{0,300}) _{2,200}$/'
    - fail: '/^(?:FAILED|ERROR) (?<name>\S{1,200}\.py(?:::[^\s\[]{1,200}(?:\[[^\]]{0,200}\])?)?)(?: - (?<message>.+))?$/'
    - fail: '/^(?<name>[^\s:]{1,200}\.py::\S{1,300}) (?:FAILED|ERROR|RERUN)\b/'
    - pass: '/^(?<name>[^\s:]{1,200}\.py::\S{1,300}) PASSED\b/'
    - noise: '/^[.FEsxXR]{1,200} {1,200}\[[ \d]{3}%\]$/'
    - totals: '/^(?:={1,200} )?\d+ [a-z]+(?:, \d+ [a-z]+)* in [\d.]+s/'
    - more: '/^E {3}(?<message>.+)/'
    - output: '/^-{3,200} Captured /'
    - end: '/^(?:={3,200}|-{3,200}) [a-zA-Z]/'

- name: unittest
  marker: '/Ran \d{1,9} tests? in \d/'
  lines:
    - fail: '/^(?:FAIL|ERROR): (?<name>\w+ \([\w.]+\))/'
    - totals: '/^Ran (?<total>\d+) tests? in /'
    - totals: '/^(?:OK|FAILED) \([a-z ]+=\d/'
    - log: '/^(?<message>[\w.]{0,100}(?:Error|Exception)\b.*)/'

- name: Jest
  marker: '/Tests: {1,9}\d{1,9} (?:failed|passed|skipped|total)|Test Suites: \d/'
  lines:
    - end: '/^FAIL (?<name>\S+)/'
    - suite_fail: '/^● Test suite failed to run(?<message>)/'
    - end: '/^(?:● Console$|PASS \S|Test Suites: |Summary of all failing tests)/'
    - fail: '/^● (?<name>.+)(?<message>)/'
    - totals: '/^Tests: +\d/'
    - more: '/^(?<message>(?:Expected|Received)[a-z ]{0,30}: .*)/'
    - noise: '/^[✓✕○√] /'

- name: Vitest
  marker: '/Test Files {2}\d|Failed (?:Tests|Suites) \d{1,9} ⎯/'
  lines:
    - suite_fail: '/^FAIL {2}(?<name>[^\[]{1,300}) \[ [^\]]{1,300} \]$(?<message>)/'
    - fail: '/^FAIL {2}(?<name>.+)(?<message>)/'
    - output: '/^std(?:out|err) \| (?<name>.+)/'
    - totals: '/^Tests {2}\d/'
    - end: '/^(?:[✓×❯↓] |⎯|Test Files )/'

- name: node --test
  marker: '/ℹ (?:tests|pass|fail) \d|✖ failing tests:/'
  lines:
    - group: '/^▶ (?<name>.+)/'
    - fail: '/^✖ (?<name>.{1,300}) \((?<ms>[\d.]{1,20})ms\)$/'
    - totals: '/^ℹ (?:tests|pass|fail|cancelled|skipped|todo) \d+$/'
    - end: '/^(?:[✔﹣⚠ℹ] |✖ failing tests:|test at )/'
    - message: '/^(?<message>\[?\w{0,100}(?:Error|Exception)\b.*|''test .*)/'

- name: TAP
  marker: '/TAP version 1\d|(?:^|\s)not ok \d{1,9} |(?:^|\n)1\.\.\d{1,9}(?:\r?\n|$)/'
  lines:
    - start: '/^# Subtest: (?<name>.+)/'
    - skip: '/^(?:not )?ok \d[^#]*# (?:SKIP|TODO|skip|todo)/'
    - fail: '/^not ok \d{1,9} (?:- )?(?<name>.+)/'
    - fail: '/^(?<name>Bail out!) (?<message>.+)/'
    - pass: '/^ok \d/'
    - totals: '/^# (?:tests|pass|fail|cancelled|skipped|skip|todo) +\d+$/'
    - group: '/^failureType: .subtestsFailed/'
    - message: '/^(?:error|message): (?:[|>]-?|[''"]?(?<message>.{0,999}[^''"])[''"]?)$/'
    - more: '/^# {1,20}(?<message>[^\s].*)/'
    - plan: '/^1\.\.(?<total>\d+)/'
    - end: '/^\.\.\.$/'
    - noise: '/^TAP version /'

- name: Maven
  marker: '/Tests run: \d{1,9}, Failures: \d/'
  lines:
    - end: '/^(?:\[\w+\] )?Tests run: [\w ,:]{1,80}Time elapsed/'
    - totals: '/^(?:\[\w+\] )?Tests run: \d/'
    - fail: '/^(?:\[ERROR\] )?(?<name>\S{1,300}) (?:--)? Time elapsed: (?<seconds>[\d.]{1,12}) s(?:ec)? {1,2}<<< (?:FAILURE|ERROR)!(?<message>)/'
    - fail: '/^\[ERROR\] {3}(?<name>[\w$]{1,200}\.[\w$]{1,200})(?::\d{1,9}\S{0,300})? (?:» )?(?<message>.+)/'
    # Under "Flakes:", a test that passed when it was run again.
    - pass: '/^\[WARNING\] (?<name>[\w$]{1,200}\.[\w$.]{1,300}(?:[(\[]\S{0,300})?)$/'
    - noise: '/^\[\w+\] {3}Run \d{1,9}: /'
    - end: '/^\[(?:INFO|ERROR|WARNING)\](?: Results:| Failures:| Errors:| Running | BUILD | Failed to execute goal |$)/'

- name: Gradle
  marker: '/\d tests? completed, \d| > [^>\n]{1,200} (?:FAILED|PASSED)(?:\r?\n|$)|> Task :(?:[\w:.-]{1,200}(?::t|T)|t)est(?:\r?\n|$)/'
  lines:
    - fail: '/^(?<name>[\w.$]{1,200} > .{1,300}) FAILED$(?<message>)/'
    - output: '/^(?<name>[\w.$]{1,200} > .{1,300}) STANDARD_(?:OUT|ERROR)$/'
    - pass: '/^(?<name>[\w.$]{1,200} > .{1,300}) PASSED$/'
    - skip: '/^[\w.$]{1,200} > .{1,300} SKIPPED$/'
    - totals: '/^\d+ tests? completed, /'
    - build_pass: '/^BUILD SUCCESSFUL/'
    - end: '/^(?:> Task |FAILURE: Build |BUILD FAILED)/'

- name: cargo test
  marker: '/test result: (?:ok|FAILED)\. \d| \.\.\. FAILED/'
  lines:
    - fail: '/^test (?<name>.{1,300}) \.\.\. FAILED$/'
    - pass: '/^test .{1,300} \.\.\. ok$/'
    - output: '/^---- (?<name>.{1,300}) stdout ----$/'
    - totals: '/^test result: /'
    - message: '/^thread .{1,300} panicked at (?:\S{1,300}:$|(?<message>.+))/'
    - message: '/^(?<message>Error: .+)/'
    - more: '/^(?<message>(?:left|right): .+)/'
    - end: '/^(?:failures:$|error: test failed)/'

# A test that logs its own result, such as `OrderTest - deliversOnce FAILED` or `test_rejoin FAILED`.
- name: logged results
  marker: '/(?:(?:Tests?|IT|Spec)(?: - |[.#:]|: )\w{1,100}|\b[tT]est[_A-Z]\w{1,100}) FAILED/'
  fallback: true
  lines:
    - fail: '/(?:^|\s)(?<name>[\w.]{1,100}(?:Tests?|IT|Spec)(?: - |[.#:]|: )\w{1,100}|[tT]est[_A-Z]\w{1,100}) FAILED(?:$|: (?<message>.{1,300}))/'

- name: job
  marker: '/ERROR: Job failed|Process completed with exit code [1-9]|script returned exit code [1-9]|Finished: FAILURE|marked build as failure|The command exited with status [1-9]/'
  streams: true
  lines:
    - job_fail: '/^(?:ERROR: )?Job failed(?: \([a-z ]+\))?: (?<message>.+)/'
    - job_fail: '/^(?:##\[error\]|Error: )?Process completed with (?<message>exit code [1-9]\d*)/'
    - job_fail: '/^(?:ERROR: )?script returned (?<message>exit code [1-9]\d*)/'
    - job_fail: '/^(?:🚨 )?(?:Error: )?The command exited with (?<message>status [1-9]\d*)/'
    - job_fail: '/^(?:Finished: FAILURE|Build step .{1,100} marked build as failure)/'
    # What follows the script is clean-up.
    - end: '/^(?:section_end:\d+:(?:step|build)_script|Running after.script|Uploading artifacts for failed job|Cleaning up (?:project directory|file based)|\[Pipeline\] \{ \(Declarative: Post Actions|Stage .{1,200} skipped due to earlier failure)/'
    - output: '/^##\[endgroup\]/'
    - noise: '/^(?:section_(?:start|end):\d|##\[(?:group|debug|command)\]|\[Pipeline\] |\^\^\^ \+\+\+|~~~ |exit status \d|make(?:\[\d+\])?: (?:\*\*\* .{1,200} Error \d|Leaving )|error Command failed with exit code|info Visit https:\/\/yarnpkg|ELIFECYCLE |npm (?:ERR!|error) A complete log)/'
