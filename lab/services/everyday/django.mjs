// Everyday incidents of the system `django`.
import { APPS } from '../sites/site.mjs';
import { edited, everyday, SWITCH } from './shared.mjs';

const DETAIL = "return JsonResponse({'title': get_object_or_404(Play, pk=number).title})";
const PAID = "start_response('201 Created'";
const paymentsWith = (lines) => edited(['payments'], 'payments.py', [[PAID, `${lines}\n    ${PAID}`]]);

export function everydayScenarios(stop) {
  const { badRelease, goodRelease, rush, switched } = everyday({
    file: 'theatre.py',
    restart: async (lab, host) => {
      await stop(lab, host);
      await lab.startHost(host);
    },
    oddities: { 'GET /plays/?page=last': 1, 'GET /plays/undefined/': 1 },
  });
  return {
    'healthy-release-amid-errors': goodRelease([
      ["{'plays': titles", "{'count': len(titles), 'plays': titles"],
    ]),
    'release-fails-for-some': badRelease(
      'knows two of the three stages: the pages of a third of the plays throw',
      [
        [
          DETAIL,
          `play = get_object_or_404(Play, pk=number)
    stage = ('main', 'studio', 'courtyard')[play.pk % 3]
    return JsonResponse({'title': play.title, 'seats': {'main': 420, 'studio': 90}[stage]})`,
        ],
      ],
    ),
    'setting-allowed-hosts': badRelease(
      "drops the site's name from ALLOWED_HOSTS: each request is answered with 400",
      [["ALLOWED_HOSTS=['www']", "ALLOWED_HOSTS=['tickets.example.org']"]],
    ),
    'payments-key-revoked': switched({
      fault: "{culprits} no longer accepts the theatre's key and answers each charge with 401",
      pattern: 'tls-auth-failure',
      pick: 'payments',
      culpritsAccepted: ['payments', ...APPS],
      setUp: paymentsWith(
        `if os.path.exists('${SWITCH}'):\n        start_response('401 Unauthorized', [])\n        return [b'']`,
      ),
    }),
    'rush-beyond-workers': rush(
      20,
      { 'POST /plays/#/buy/': 30, 'GET /plays/': 10 },
      {
        fault:
          'a sale begins: ten times the visitors, more than twice what the workers of {culprits} can serve',
        pattern: 'throughput-collapse',
        also: ['latency-spike', 'thundering-herd', 'connection-exhaustion'],
        pick: APPS,
        culpritsAccepted: [...APPS, 'www'],
        after: 30,
        setUp: paymentsWith('time.sleep(0.9)'),
      },
    ),
  };
}
