<?xml version="1.0" encoding="UTF-8"?>
<testsuite version="3.0.2" name="shop.ParamTest" time="0.025" tests="2" errors="0" skipped="0" failures="1" flakes="0">
  <testcase name="ships(int, String)[1]" classname="shop.ParamTest" time="0.246"/>
  <testcase name="ships(int, String)[2]" classname="shop.ParamTest" time="0.1">
    <failure message="parcels ==&gt; expected: &lt;1&gt; but was: &lt;2&gt;" type="org.opentest4j.AssertionFailedError"><![CDATA[org.opentest4j.AssertionFailedError: parcels ==> expected: <1> but was: <2>
	at org.junit.jupiter.api.AssertionFailureBuilder.build(AssertionFailureBuilder.java:151)
	at org.junit.jupiter.api.AssertionFailureBuilder.buildAndThrow(AssertionFailureBuilder.java:132)
]]></failure>
    <rerunFailure message="parcels ==&gt; expected: &lt;1&gt; but was: &lt;2&gt;" type="org.opentest4j.AssertionFailedError">
      <stackTrace><![CDATA[org.opentest4j.AssertionFailedError: parcels ==> expected: <1> but was: <2>
	at org.junit.jupiter.api.AssertionFailureBuilder.build(AssertionFailureBuilder.java:151)
	at org.junit.jupiter.api.AssertionFailureBuilder.buildAndThrow(AssertionFailureBuilder.java:132)
]]></stackTrace>
    </rerunFailure>
  </testcase>
</testsuite>