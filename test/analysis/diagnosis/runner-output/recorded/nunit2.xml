<?xml version="1.0" encoding="utf-8" standalone="no"?>
<!--This file represents the results of running a test suite-->
<test-results name="/shop/Shop.dll" total="3" errors="1" failures="1" not-run="1" inconclusive="0" ignored="1" skipped="0" invalid="0" date="2027-01-09" time="11:31:34">
  <environment nunit-version="2.6.4.0" clr-version="4.0.30319.42000" os-version="Unix 7.3.0.892" platform="Unix" cwd="/shop" machine-name="ci" user="ci" user-domain="ci" />
  <culture-info current-culture="" current-uiculture="" />
  <test-suite type="Assembly" name="/shop/Shop.dll" executed="True" result="Failure" success="False" time="0.525" asserts="0">
    <results>
      <test-suite type="Namespace" name="Shop" executed="True" result="Failure" success="False" time="0.497" asserts="0">
        <results>
          <test-suite type="TestFixture" name="LeaseTests" executed="True" result="Failure" success="False" time="0.492" asserts="0">
            <results>
              <test-case name="Shop.LeaseTests.Expires" executed="False" result="Ignored">
                <reason>
                  <message><![CDATA[later]]></message>
                </reason>
              </test-case>
              <test-case name="Shop.LeaseTests.Granted" executed="True" result="Success" success="True" time="0.078" asserts="0" />
              <test-case name="Shop.LeaseTests.OneHolder" executed="True" result="Failure" success="False" time="0.056" asserts="1">
                <failure>
                  <message><![CDATA[  lease held by two nodes
  Expected: 1
  But was:  2
]]></message>
                  <stack-trace><![CDATA[at Shop.LeaseTests.OneHolder () [0x0000a] in <c6852b0f05084de4a6defa88d88fcbda>:0
at (wrapper managed-to-native) System.Reflection.RuntimeMethodInfo.InternalInvoke(System.Reflection.RuntimeMethodInfo,object,object[],System.Exception&)
at System.Reflection.RuntimeMethodInfo.Invoke (System.Object obj, System.Reflection.BindingFlags invokeAttr, System.Reflection.Binder binder, System.Object[] parameters, System.Globalization.CultureInfo culture) [0x0007c] in <12b418a7818c4ca0893feeaaf67f1e7f>:0
]]></stack-trace>
                </failure>
              </test-case>
              <test-case name="Shop.LeaseTests.Rejoins" executed="True" result="Error" success="False" time="0.002" asserts="0">
                <failure>
                  <message><![CDATA[System.TimeoutException : member list has 2 of 3]]></message>
                  <stack-trace><![CDATA[at Shop.LeaseTests.Rejoins () [0x00000] in <c6852b0f05084de4a6defa88d88fcbda>:0
at (wrapper managed-to-native) System.Reflection.RuntimeMethodInfo.InternalInvoke(System.Reflection.RuntimeMethodInfo,object,object[],System.Exception&)
at System.Reflection.RuntimeMethodInfo.Invoke (System.Object obj, System.Reflection.BindingFlags invokeAttr, System.Reflection.Binder binder, System.Object[] parameters, System.Globalization.CultureInfo culture) [0x0007c] in <12b418a7818c4ca0893feeaaf67f1e7f>:0
]]></stack-trace>
                </failure>
              </test-case>
            </results>
          </test-suite>
        </results>
      </test-suite>
    </results>
  </test-suite>
</test-results>