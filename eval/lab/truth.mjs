// The truth of a recording: what was done to which host, when, and which failure pattern that is.

/**
 * What `truth.json` holds: the one fault itself, or `incidents` and `benign` operations when a run has several.
 * Times are ISO 8601 UTC; a fault that is none has the pattern `none` and no times.
 */
export function truthOf(system, lab, { version, faults, upMs, endMs }) {
  const [first] = faults;
  const run = {
    system: system.name,
    version,
    nodes: lab.nodes,
    timezone_of_logs: system.timezone ?? 'UTC',
    timeline: lab.timeline,
    log_format: system.logFormat,
  };
  if (faults.length === 1)
    return {
      ...run,
      ...truthOfFault(first, lab.nodes),
      healthy_before_s: Math.round((first.start - upMs) / 1000),
      observed_after_heal_s: Math.round((endMs - first.end) / 1000),
    };
  const [benign, incidents] = [true, false].map((wanted) =>
    faults.filter(({ scenario }) => (scenario.pattern === 'none') === wanted),
  );
  return {
    ...run,
    end: new Date(endMs).toISOString(),
    incidents: incidents.map((one) => truthOfFault(one, lab.nodes)),
    benign: benign.map(({ fault, start, end }) => ({ what: fault, start, end })),
  };
}

function truthOfFault({ scenario, fault, culprits, start, end }, nodes) {
  const healthy = scenario.pattern === 'none';
  const accepted = scenario.culpritsAccepted ?? onMachinesOf(culprits, nodes);
  return {
    fault,
    pattern: scenario.pattern,
    also: scenario.also ?? [],
    culprits: healthy ? [] : culprits,
    ...(healthy || accepted.length <= culprits.length ? {} : { culprits_accepted: accepted }),
    start: healthy ? null : start.toISOString(),
    end: healthy ? null : end.toISOString(),
    ...(scenario.notes === undefined ? {} : { notes: scenario.notes }),
  };
}

/** The culprits and whatever else runs on their machines: what befalls a machine befalls all of it. */
function onMachinesOf(culprits, nodes) {
  const addresses = culprits.flatMap((name) => nodes[name]?.ip ?? []);
  const others = Object.keys(nodes).filter((name) => addresses.includes(nodes[name].ip));
  return [...new Set([...culprits, ...others])];
}
