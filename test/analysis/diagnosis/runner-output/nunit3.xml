<?xml version="1.0" encoding="utf-8" standalone="no"?>
<test-run id="0" testcasecount="2" result="Failed" total="2" passed="1" failed="1">
  <test-suite type="TestFixture" name="LeaseTests" fullname="Shop.LeaseTests" result="Failed" site="Child">
    <failure><message><![CDATA[One or more child tests had errors]]></message></failure>
    <test-case name="Granted" fullname="Shop.LeaseTests.Granted" result="Passed" />
    <test-case name="OneHolder" fullname="Shop.LeaseTests.OneHolder" result="Failed" start-time="2026-11-03T08:00:01.0000000Z" end-time="2026-11-03T08:00:04.0000000Z">
      <failure>
        <message><![CDATA[  lease held by two nodes
  Expected: 1
  But was:  2
]]></message>
      </failure>
      <output><![CDATA[node-2 took the lease
]]></output>
    </test-case>
  </test-suite>
</test-run>
