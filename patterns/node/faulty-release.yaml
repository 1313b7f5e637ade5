id: faulty-release
title: Faulty release
status: stable
severity: high
summary: A new build or configuration change fails on each instance that receives it, and a rollback fixes it.
sign: only instances with the new build or setting fail
aliases: [bad deploy, bad release, bad config push, broken rollout, failed canary]
expects:
  - the first error of each instance comes after its own restart or reload
  - instances that do not have the change yet serve the same requests normally
  - the errors stop after a rollback, but not after a plain restart
contradicts:
  - unchanged instances start failing in the same way at the same time
  - the errors were there before the first instance was changed
causes: [cascading-failure, crash-loop, retry-storm, throughput-collapse, livelock, poison-message]
confusable:
  - { pattern: version-skew, tell: 'Version skew needs two versions that interact, and ends when all run the new one; a faulty release gets worse as it spreads.' }
  - { pattern: cascading-failure, tell: 'If old and new instances start failing at the same time, a dependency is the cause.' }
  - { pattern: crash-loop, tell: 'In a crash loop the new process does not stay up; here it runs, and some of its work fails.' }
collect:
  - when each instance got which build and which settings
  - the difference between the two, in code, settings, secrets and flags
  - the first error of a changed instance, with its stack trace and its route
mitigations:
  - stop the rollout and roll back the build and configuration, unless data was written that only the new version can read
  - diff the two releases (code, settings, secrets, flags) along the path of the failing requests or jobs
  - rerun work that failed or was left incomplete
  - deploy the next release to a few instances first, and compare their errors per route with the rest
advice:
  lasting: stop the rollout, and move the work of <node> to instances that it has not reached
  over:
    - block the release that <node> received from being deployed again unchanged
    - rerun work that failed or was left incomplete from <time> on
    - deploy the next release to a few instances first, and compare their errors per route with the rest
verify:
  - each instance runs the intended build and configuration, and the requests that failed succeed on all of them
  - rows, messages and cache entries that the faulty release wrote; the next deployment bringing it back
provoke: |
  # A service whose second release reads a variable that its environment lacks.
  echo 'require("http").createServer((q, r) => r.end("ok")).listen(8080)' > v1.js
  echo 'require("http").createServer((q, r) => { try { r.end(process.env.REGION.trim()) }
    catch (e) { console.error(new Date(), e); r.writeHead(500).end() } }).listen(8080)' > v2.js
  for v in v1 v2 v1; do node $v.js & sleep 1; curl -s -o /dev/null -w "$v %{http_code}\n" localhost:8080; kill $!; wait; done
  # Expected: 200, 500, 200. The process starts normally each time, and only the second one throws.
metrics: [errors and durations by route and by version, instances per version, times of deployments and configuration changes]
alerts:
  - instances with the new version fail a route several times as often as those with the old one. Both get the same requests, so the traffic is not the cause.
incidents:
  - { title: 'An image that reads a column which production lacks answers 500 for 47 minutes, until it is rolled back', url: "https://github.com/scaleapi/llm-engine/pull/817", system: LLM Engine }
  - { title: 'Requests are answered with 500 until recently deployed code is rolled back', url: "https://github.com/CrossRef/rest-api-doc/issues/147", system: Crossref }
  - { title: 'A release that needs another environment variable has to be taken back', url: "https://github.com/mozilla/webmaker-browser/issues/104", system: Webmaker }
references:
  - { title: 'The Site Reliability Workbook: Canarying Releases', url: "https://sre.google/workbook/canarying-releases" }
false_positives:
  - errors in the first seconds after a start, while caches and pools are empty
  - a deployment that happened to run while something else broke
cases:
  fires:
    - symptoms: We have had 500s since the deploy; the error rate rose with the rollout and fell with the rollback.
    - symptoms: A bad deploy, it seems. The canary has more errors than the stable pods.
  quiet:
    - symptoms: Each order is delivered twice to the consumer.
    - symptoms: How do I deploy the new release with Helm?
  confusable:
    - symptoms: In the rolling upgrade old and new nodes run together and do not understand each other.
      expect: version-skew
