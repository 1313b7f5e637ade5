import type { FindingSpec } from './pattern-schema.ts';

/** The sentences of a finding about an object, whatever its pattern. The check of the object words the problem. */
export const OBJECT_FINDING: FindingSpec = {
  score: { base: 0.9 },
  title: '<object> <problem>',
  summary: [
    '<!isOver?>This is the state when it was saved.',
    '<isOver?>It was over when the state was saved.',
    'As a result, <effect>.',
    'Last change, <rollout>.',
    '<affected> logged errors.',
  ],
  advice: {
    lasting: [
      '<isDeadlock?>make the code that waits in <object> take its locks in one order and release them; a restart ends it for now',
      '<isQueue?>take another dump of <object>; if the same ones still wait, find out why the holder does not let go',
      '<isUnit?>find out why <object> is down (journalctl -u), and start it',
      '<isNode?>check whether <object> is up and reachable; if so, read its kubelet log (journalctl -u kubelet)',
      '<hasRollout?>correct or roll back the last change (kubectl rollout undo)',
      '<isSetting?>correct <object> or what refers to it, also in the manifests',
      'fix the reason that is reported for <object>',
    ],
    over: 'read what <node> logged before it (for a pod: kubectl logs --previous)',
  },
};
