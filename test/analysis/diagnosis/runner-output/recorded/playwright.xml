<testsuites id="" name="" tests="5" failures="1" skipped="1" errors="1" time="24.856188000000003">
<testsuite name="cart.spec.js" timestamp="2027-01-09T11:30:11.580Z" hostname="api" tests="5" failures="1" skipped="1" time="0.901" errors="1">
<testcase name="Cart › adds an item" classname="cart.spec.js" time="0.021">
</testcase>
<testcase name="Cart › keeps the coupon" classname="cart.spec.js" time="0.126">
<system-out>
<![CDATA[coupon applied

[[ATTACHMENT|../test-results/cart-Cart-keeps-the-coupon-api/error-context.md]]
coupon applied

[[ATTACHMENT|../test-results/cart-Cart-keeps-the-coupon-api-retry1/error-context.md]]
]]>
</system-out>
<failure message="expect(received).toBe(expected) // Object.is equality" type="expect.toBe">
<![CDATA[  [api] › cart.spec.js:4:3 › Cart › keeps the coupon ───────────────────────────────────────────────

    Error: expect(received).toBe(expected) // Object.is equality

    Expected: 1
    Received: 2

      2 | test.describe('Cart', () => {
      3 |   test('adds an item', () => {});
    > 4 |   test('keeps the coupon', () => { console.log('coupon applied'); expect(2).toBe(1); });
        |                                                                             ^
      5 |   test('waits', async () => { test.setTimeout(300); await test.step('pay', () => new Promise(() => {})); });
      6 |   test('elects', ({}, info) => { expect(info.retry, 'no leader').toBe(1); });
      7 |   test.skip('later', () => {});
        at /shop/cart.spec.js:4:77

    Error Context: ../../test-results/cart-Cart-keeps-the-coupon-api/error-context.md

    Retry #1 ───────────────────────────────────────────────────────────────────────────────────────

    Error: expect(received).toBe(expected) // Object.is equality

    Expected: 1
    Received: 2

      2 | test.describe('Cart', () => {
      3 |   test('adds an item', () => {});
    > 4 |   test('keeps the coupon', () => { console.log('coupon applied'); expect(2).toBe(1); });
        |                                                                             ^
      5 |   test('waits', async () => { test.setTimeout(300); await test.step('pay', () => new Promise(() => {})); });
      6 |   test('elects', ({}, info) => { expect(info.retry, 'no leader').toBe(1); });
      7 |   test.skip('later', () => {});
        at /shop/cart.spec.js:4:77

    Error Context: ../../test-results/cart-Cart-keeps-the-coupon-api-retry1/error-context.md
]]>
</failure>
</testcase>
<testcase name="Cart › waits" classname="cart.spec.js" time="0.611">
<system-out>
<![CDATA[
[[ATTACHMENT|../test-results/cart-Cart-waits-api/error-context.md]]

[[ATTACHMENT|../test-results/cart-Cart-waits-api-retry1/error-context.md]]
]]>
</system-out>
<error message="Test timeout of 300ms exceeded." type="Error">
<![CDATA[  [api] › cart.spec.js:5:3 › Cart › waits ──────────────────────────────────────────────────────────

    Test timeout of 300ms exceeded.

    Error Context: ../../test-results/cart-Cart-waits-api/error-context.md

    Retry #1 ───────────────────────────────────────────────────────────────────────────────────────

    Test timeout of 300ms exceeded.

    Error Context: ../../test-results/cart-Cart-waits-api-retry1/error-context.md
]]>
</error>
</testcase>
<testcase name="Cart › elects" classname="cart.spec.js" time="0.143">
<system-out>
<![CDATA[
[[ATTACHMENT|../test-results/cart-Cart-elects-api/error-context.md]]
]]>
</system-out>
</testcase>
<testcase name="Cart › later" classname="cart.spec.js">
<skipped>
</skipped>
</testcase>
</testsuite>
</testsuites>