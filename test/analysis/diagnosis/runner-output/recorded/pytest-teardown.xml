<?xml version="1.0" encoding="utf-8"?><testsuites name="pytest tests"><testsuite name="pytest" errors="1" failures="0" skipped="1" tests="2" time="0.216" timestamp="2027-01-09T11:28:51.481485+00:00" hostname="ci"><testcase classname="test_p" name="test_ok" time="0.001" /><testcase classname="test_p" name="test_skips" time="0.002"><skipped type="pytest.skip" message="later">/shop/test_p.py:20: later</skipped><error message="failed on teardown with &quot;RuntimeError: queue still open&quot;">@pytest.fixture
    def queue():
        yield
&gt;       raise RuntimeError("queue still open")
E       RuntimeError: queue still open

test_p.py:19: RuntimeError</error></testcase></testsuite></testsuites>