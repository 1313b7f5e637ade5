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
