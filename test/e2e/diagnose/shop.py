"""A shop whose checkout fails if a release ships a price list without the cart's currency."""

import json
from pathlib import Path

import request_ids  # noqa: F401
from flask import Flask

app = Flask(__name__)
prices = json.loads(Path("/app/prices.json").read_text())


def total(cart, currency):
    return sum(prices[item][currency] for item in cart)


@app.get("/health")
def health():
    return "ok"


@app.get("/")
def catalog():
    return sorted(prices)


@app.get("/checkout")
def checkout():
    return {"total": total(["tea", "mug"], "EUR")}
