<?xml version="1.0" encoding="UTF-8"?>
<testsuite version="3.0.2" name="shop.FlakyTest" time="0.026" tests="1" errors="0" skipped="0" failures="0" flakes="1">
  <testcase name="elects" classname="shop.FlakyTest" time="0.022">
    <flakyFailure message="no leader ==&gt; expected: &lt;true&gt; but was: &lt;false&gt;" type="org.opentest4j.AssertionFailedError">
      <stackTrace><![CDATA[org.opentest4j.AssertionFailedError: no leader ==> expected: <true> but was: <false>
	at org.junit.jupiter.api.AssertionFailureBuilder.build(AssertionFailureBuilder.java:151)
	at org.junit.jupiter.api.AssertionFailureBuilder.buildAndThrow(AssertionFailureBuilder.java:132)
]]></stackTrace>
    </flakyFailure>
  </testcase>
</testsuite>