id: faulty-release
title: Faulty release
status: stable
severity: high
summary: A new build or a changed setting fails by itself, on each instance from the moment that it has it, and is mended by taking it back.
aliases: [bad deploy, bad release, bad config push, broken rollout, failed canary]
symptoms:
  - bad deploy
  - bad config push
  - 500s since the deploy
  - error rate rose with the rollout and fell with the rollback
  - canary has more errors than the stable pods
  - rolling back the deploy ended the outage
  - environment variable missing in production after the deploy
accounts:
  - We deployed at two, and a minute later a third of all checkouts were answered with 500. The rollback ended it.
  - The error rate climbs in steps, one for each pod that the rollout replaces.
  - Only the canary throws; the pods with yesterday's image serve the same requests well.
  - The new build reads an environment variable that staging has and production lacks.
  - Somebody pushed a config with a wrong host name to all instances, and each failed from its reload on.
  - The deploy renamed a route, and the app that still calls it gets 404.
  - Since this morning's deploy one page takes six seconds, because it runs a query for each row.
  - The deploy went through and all health checks are green, yet every order throws a null pointer exception.
  - We switched the feature flag on for everybody, the code behind it threw, and we switched it off again.
  - Reverting the commit and deploying once more brought production back.
expects:
  - the first error of each instance comes after its own restart or reload
  - instances that do not have the change yet serve the same requests well
  - it ends where the change is taken back, and not with a mere restart
contradicts:
  - instances that were not changed fail in the same way from the same moment on
  - the errors were there before the first instance was changed
causes: [cascading-failure, crash-loop, retry-storm, throughput-collapse, livelock, poison-message]
confusable:
  - { pattern: version-skew, tell: 'Skew needs two versions that meet, and ends when all have the new one; a faulty release gets worse as it spreads.' }
  - { pattern: cascading-failure, tell: 'If old and new instances fail alike from one moment on, it is something that they call.' }
  - { pattern: crash-loop, tell: 'There the new process does not stay up; here it runs, and fails some of its work.' }
collect:
  - when each instance got which build and which settings
  - the difference between the two, in code, settings, secrets and flags
  - the first error of a changed instance, with its stack trace and its route
mitigations:
  - stop the rollout and go back to the build and the settings before it, unless data was written that only the new ones read
  - compare the two (code, settings, secrets, flags) where the failing requests or jobs pass
  - repeat the work that failed or was half done meanwhile
  - give the next one to a few instances first, and compare their errors by route with those of the rest
advice:
  lasting: stop the rollout where it has not come yet, and move the work of <node> there
  over:
    - keep what <node> got from going out again as it is
    - repeat the work that failed or was half done from <time> on
    - give the next release to a few instances first, and compare their errors by route with those of the rest
verify:
  - each instance runs the build and the settings that it should, and the requests that failed succeed on all of them
  - rows, messages and cache entries that the faulty release wrote; the next deployment bringing it back
provoke: |
  # A service whose second release reads a variable that its environment lacks.
  echo 'require("http").createServer((q, r) => r.end("ok")).listen(8080)' > v1.js
  echo 'require("http").createServer((q, r) => { try { r.end(process.env.REGION.trim()) }
    catch (e) { console.error(new Date(), e); r.writeHead(500).end() } }).listen(8080)' > v2.js
  for v in v1 v2 v1; do node $v.js & sleep 1; curl -s -o /dev/null -w "$v %{http_code}\n" localhost:8080; kill $!; wait; done
  # To see: 200, 500, 200. The process starts well each time, and only the second one throws.
metrics: [errors and durations by route and by version, instances per version, times of deployments and of changed settings]
alerts:
  - instances with the new version fail a route several times as often as those with the old one. Both get the same requests, so it is not the users.
incidents:
  - { title: 'An image that reads a column which production lacks answers 500 for 47 minutes, until it is rolled back', url: "https://github.com/scaleapi/llm-engine/pull/817", system: LLM Engine }
  - { title: 'Requests are answered with 500 until recently deployed code is rolled back', url: "https://github.com/CrossRef/rest-api-doc/issues/147", system: Crossref }
  - { title: 'A release that needs another environment variable has to be taken back', url: "https://github.com/mozilla/webmaker-browser/issues/104", system: Webmaker }
references:
  - { title: 'The Site Reliability Workbook: Canarying Releases', url: "https://sre.google/workbook/canarying-releases" }
false_positives:
  - errors of the first seconds after a start, while caches and pools are empty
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
