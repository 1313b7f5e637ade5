/** Words in the names of programs and logs that say nothing of which service they are. */
const ANY =
  /^(?:server|service|daemon|java|python|node|bash|main|system|syslog|messages|journal|current|error|access|stdout|stderr|json|start|logs|prod)$/;

/** The words in the name of a program or the path of a log by which a service is known. */
export function serviceWords(name: string): string[] {
  return (name.toLowerCase().match(/[a-z]{4,40}/g) ?? []).filter((word) => !ANY.test(word));
}
