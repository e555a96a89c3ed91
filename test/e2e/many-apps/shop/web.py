"""Wagtail by ASGI, with a WebSocket that echoes, and with POST /orders/NAME, which queues a job."""

import asyncio
import os

from django.core.asgi import get_asgi_application

wagtail = get_asgi_application()

import orders  # noqa: E402 - Django must be set up before its models are imported.


async def application(scope, receive, send):
    if scope["type"] == "websocket":
        await echo(receive, send)
    elif scope["method"] == "POST" and scope["path"].startswith("/orders/"):
        await asyncio.to_thread(orders.queue.enqueue, orders.publish, scope["path"].removeprefix("/orders/"))
        await send({"type": "http.response.start", "status": 202})
        await send({"type": "http.response.body"})
    else:
        await wagtail(scope, receive, send)


async def echo(receive, send):
    await receive()
    await send({"type": "websocket.accept"})
    while (event := await receive())["type"] == "websocket.receive":
        await send({"type": "websocket.send", "text": f"{os.environ['COVEY_SERVICE']} {event['text']}"})
