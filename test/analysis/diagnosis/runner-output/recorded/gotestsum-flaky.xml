<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="2" failures="1" errors="0" time="1.096746">
	<testsuite tests="2" failures="1" time="0.007000" name="shop/c" timestamp="2027-01-09T11:31:35Z">
		<properties>
			<property name="go.version" value="go1.26.3 linux/amd64"></property>
		</properties>
		<testcase classname="shop/c" name="TestLeader" time="0.000000">
			<failure message="Failed" type="">=== RUN   TestLeader&#xA;    c_test.go:6: no leader&#xA;--- FAIL: TestLeader (0.00s)&#xA;</failure>
		</testcase>
		<testcase classname="shop/c" name="TestLeader" time="0.000000"></testcase>
	</testsuite>
</testsuites>