// What sellers post; now and then spam, or an ad without a price.
const THINGS = ['Road bike', 'Oak table', 'Pram', 'Guitar', 'Winter tyres', 'Sofa', 'Camera'];
const upTo = (n) => 1 + Math.floor(Math.random() * n);

export const path = '/api/ads';

export function bodyOf(kind) {
  const title = upTo(70) === 1 ? 'Earn crypto fast' : THINGS[upTo(THINGS.length) - 1];
  return {
    seller: upTo(40_000),
    title: kind === 'odd' ? 'Sofa\u0000' : title,
    price: kind !== 'odd' && upTo(130) === 1 ? undefined : 5 * upTo(120),
    postcode: String(1000 + upTo(8000)),
    photos: upTo(6),
  };
}
