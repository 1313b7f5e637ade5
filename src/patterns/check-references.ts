import type { Catalogue } from './catalogue.ts';

/** One problem for each reference from a pattern or hint to a signal or pattern that does not exist. */
export function checkReferences(catalogue: Catalogue): string[] {
  const problems = catalogue.hints.flatMap(({ signal }, index) =>
    catalogue.signals.has(signal)
      ? []
      : `hints.yaml: [${index}].signal: no signal ${signal} in signals/*.yaml`,
  );
  for (const pattern of catalogue.patterns.values()) {
    const name = `${pattern.category}/${pattern.id}.yaml`;
    for (const key of ['signals', 'reasons'] as const)
      pattern[key].forEach(({ signal }, index) => {
        if (!catalogue.signals.has(signal))
          problems.push(`${name}: ${key}[${index}].signal: no signal ${signal} in signals/*.yaml`);
      });
    const slugs = [
      ...pattern.causes.map((slug, index) => ({ slug, key: `causes[${index}]` })),
      ...pattern.confusable.map(({ pattern: slug }, index) => ({
        slug,
        key: `confusable[${index}].pattern`,
      })),
    ];
    pattern.cases.confusable.forEach(({ expect: slug }, index) => {
      if (!catalogue.patterns.has(slug))
        problems.push(`${name}: cases.confusable[${index}].expect: no pattern ${slug} in the catalogue`);
    });
    for (const { slug, key } of slugs) {
      if (slug === pattern.id) problems.push(`${name}: ${key}: names the pattern itself`);
      else if (!catalogue.patterns.has(slug))
        problems.push(`${name}: ${key}: no pattern ${slug} in the catalogue`);
    }
  }
  return problems;
}
