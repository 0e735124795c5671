"""Runs SQLAlchemy's dialect compliance suite, and prints the outcome of each test. Usage: run.py ADDRESS"""
import collections
import contextlib
import os
import re
import sys

import psycopg
import pytest

outcomes = []


def pytest_runtest_logreport(report):
    if report.when == "call" or not report.passed:
        name = re.sub(r"_postgresql\+psycopg[_\d]+", "", report.nodeid)
        outcomes.append((name, report.outcome, report.longreprtext if report.failed else ""))


with psycopg.connect(sys.argv[1]) as db:
    db.execute("CREATE SCHEMA test_schema; CREATE SCHEMA test_schema_2")
os.chdir(os.path.dirname(os.path.abspath(__file__)))
with contextlib.redirect_stdout(sys.stderr):
    status = pytest.main(["--dburi", sys.argv[1].replace("postgresql:", "postgresql+psycopg:"), "-q", "--tb=short"],
                         plugins=[sys.modules[__name__]])
assert status in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED), status
for outcome in sorted(outcomes):
    print(*outcome)
counts = collections.Counter(outcome for _, outcome, _ in outcomes)
for outcome in ("passed", "skipped", "failed"):
    print(f"{outcome}: {counts[outcome]}")
