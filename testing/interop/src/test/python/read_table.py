"""Reads a published table with PyIceberg and prints its rows ordered by id, with values separated by "|".

usage: read_table.py LOCATION ROW_FILTER COLUMN...
"""
import sys

from pyiceberg.table import StaticTable

sys.stdout.reconfigure(encoding="utf-8")
scan = StaticTable.from_metadata(sys.argv[1]).scan(sys.argv[2], tuple(sys.argv[3:]))
for row in sorted(scan.to_arrow().to_pylist(), key=lambda row: row["id"]):
    print("|".join(value.hex() if isinstance(value, bytes) else str(value) for value in row.values()))
