<?xml version="1.0" encoding="utf-8"?>
<testsuites>
	<testcase name="ok" time="0.018246" classname="test" file="/shop/a.test.mjs"/>
	<testcase name="b.test.mjs" time="0.388335" classname="test" file="/shop/b.test.mjs">
		<failure type="testCodeFailure" message="test failed">
[Error: test failed] { code: 'ERR_TEST_FAILURE', failureType: 'testCodeFailure', cause: 'test failed', exitCode: 1, signal: null }
		</failure>
	</testcase>
	<!-- tests 2 -->
	<!-- suites 0 -->
	<!-- pass 1 -->
	<!-- fail 1 -->
	<!-- cancelled 0 -->
	<!-- skipped 0 -->
	<!-- todo 0 -->
	<!-- duration_ms 1051.646767 -->
</testsuites>
