<?xml version="1.0" encoding="utf-8"?><testsuites name="pytest tests"><testsuite name="pytest" errors="0" failures="2" skipped="1" tests="4" time="0.197" timestamp="2027-01-08T13:25:13.507936+00:00" hostname="ci"><testcase classname="test_lease" name="test_ok" time="0.001" /><testcase classname="test_lease" name="test_one_holder" time="0.002"><failure message="AssertionError: lease held by two nodes&#10;assert 2 == 1">def test_one_holder():
        print("node-2 took the lease")
&gt;       assert 2 == 1, "lease held by two nodes"
E       AssertionError: lease held by two nodes
E       assert 2 == 1

test_lease.py:5: AssertionError</failure></testcase><testcase classname="test_lease.TestJoin" name="test_rejoin[3]" time="0.002"><failure message="TimeoutError: member list has 2 of 3">self = &lt;test_lease.TestJoin object at 0x7f127f983ed0&gt;, n = 3

    @pytest.mark.parametrize("n",[3])
    def test_rejoin(self,n):
&gt;       raise TimeoutError("member list has 2 of 3")
E       TimeoutError: member list has 2 of 3

test_lease.py:9: TimeoutError</failure></testcase><testcase classname="test_lease" name="test_skip" time="0.000"><skipped type="pytest.skip" message="unconditional skip">/shop/test_lease.py:10: unconditional skip</skipped></testcase></testsuite></testsuites>