"""The queue, and its only job."""

import os

from home.models import HomePage
from redis import Redis
from rq import Queue

queue = Queue(connection=Redis.from_url(os.environ["REDIS_URL"]))


def publish(name):
    """Adds a page whose title names the service that has done the job."""
    page = HomePage(slug=name, title=f"{name} by {os.environ['COVEY_SERVICE']}")
    HomePage.objects.get(slug="home").add_child(instance=page)
