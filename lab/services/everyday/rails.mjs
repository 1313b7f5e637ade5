// Everyday incidents of the system `rails`.
import { APPS, sql } from '../sites/site.mjs';
import { edited, everyday, SWITCH } from './shared.mjs';

const FILE = 'pottery.rb';
const SHOW = 'render json: Product.find(params[:id])';
const showing = (more) => [
  [SHOW, `product = Product.find(params[:id])\n    render json: product.as_json.merge(${more})`],
];

export function everydayScenarios(release) {
  const { badRelease, goodRelease, scenario, switched } = everyday({
    file: FILE,
    hosts: ['worker', ...APPS],
    restart: (lab, host) => release(lab, host, ''),
    oddities: { 'GET /products?page=last': 2, 'GET /products/undefined': 2, 'POST /orders?quantity=1': 1 },
  });
  return {
    'healthy-release-amid-errors': goodRelease(showing("currency: 'EUR'")),
    'release-rejects-orders': badRelease(
      'validates a field that no client sends: each order is answered with 422',
      [
        [
          'belongs_to :product',
          'belongs_to :product\n  attr_accessor :phone\n  validates :phone, presence: true, on: :create',
        ],
      ],
    ),
    'release-breaks-job': badRelease(
      'calls a method that is not there in the job for receipts: each job fails on {culprits}, the pages work',
      [['order.product.price *', 'order.product.gross_price *']],
      { pick: 'worker', also: ['poison-message'] },
    ),
    'import-leaves-nulls': scenario({
      fault:
        'an import on {culprits} empties half of the prices, on which unchanged pages and jobs throw; later mended',
      pattern: 'data-corruption',
      also: ['poison-message'],
      pick: 'db',
      culpritsAccepted: ['db', 'worker', ...APPS],
      setUp: edited(APPS, FILE, showing('gross: product.price * 1.19')),
      inject: (lab) => sql(lab, 'pottery', 'update products set price = null where id % 2 = 1'),
      heal: (lab) => sql(lab, 'pottery', 'update products set price = 10 + id'),
    }),
    'flag-switched-on': switched({
      fault:
        'a feature flag is switched on at {culprits}, without a restart: the code behind it throws; later off',
      pattern: 'faulty-release',
      pick: APPS,
      setUp: edited(APPS, FILE, [
        [
          SHOW,
          `return render json: Recommendations.for(params[:id]) if File.exist?('${SWITCH}')\n    ${SHOW}`,
        ],
      ]),
    }),
  };
}
