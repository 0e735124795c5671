"""Serves moto's DynamoDB on a loopback port.

Requests run one at a time, because moto does not isolate concurrent transactions as DynamoDB does.
"""
import sys

from moto.server import create_backend_app
from werkzeug.serving import run_simple

run_simple("127.0.0.1", int(sys.argv[1]), create_backend_app("dynamodb"), threaded=False)
