<?xml version="1.0" encoding="UTF-8"?>
<testsuites tests="2" failures="2" errors="0" time="1.316903">
	<testsuite tests="0" failures="0" time="0.000000" name="" timestamp="2027-01-09T11:31:34Z">
		<properties>
			<property name="go.version" value="go1.26.3 linux/amd64"></property>
		</properties>
	</testsuite>
	<testsuite tests="1" failures="0" time="0.022000" name="shop/a" timestamp="2027-01-09T11:31:34Z">
		<properties>
			<property name="go.version" value="go1.26.3 linux/amd64"></property>
		</properties>
		<testcase classname="shop/a" name="TestOk" time="0.000000"></testcase>
	</testsuite>
	<testsuite tests="0" failures="0" time="0.000000" name="shop/b" timestamp="2027-01-09T11:31:34Z">
		<properties>
			<property name="go.version" value="go1.26.3 linux/amd64"></property>
		</properties>
		<testcase classname="" name="TestMain" time="0.000000">
			<failure message="Failed" type="">FAIL&#x9;shop/b [build failed]&#xA;</failure>
		</testcase>
	</testsuite>
	<testsuite tests="1" failures="1" time="0.011000" name="shop/c" timestamp="2027-01-09T11:31:34Z">
		<properties>
			<property name="go.version" value="go1.26.3 linux/amd64"></property>
		</properties>
		<testcase classname="shop/c" name="TestCharge" time="0.000000">
			<failure message="Failed" type="">=== RUN   TestCharge&#xA;    c_test.go:4: charging&#xA;    c_test.go:4: charged 2 times&#xA;--- FAIL: TestCharge (0.00s)&#xA;</failure>
		</testcase>
	</testsuite>
</testsuites>