"""RQ's worker, with Django's models."""

import django
from rq import Worker

django.setup()

import orders  # noqa: E402 - Django must be set up before its models are imported.

Worker([orders.queue], connection=orders.queue.connection).work()
