"""The settings that Wagtail's project template leaves to its user."""

import os

import dj_database_url

from . import base

# The build has neither secret.
SECRET_KEY = os.environ.get("SECRET_KEY", "")
DATABASES = {"default": dj_database_url.config()}

ALLOWED_HOSTS = ["*"]
SECURE_PROXY_SSL_HEADER = ("HTTP_X_FORWARDED_PROTO", "https")
MIDDLEWARE = ["whitenoise.middleware.WhiteNoiseMiddleware", *base.MIDDLEWARE]
LOGGING = {
    "version": 1,
    "handlers": {"console": {"class": "logging.StreamHandler"}},
    "root": {"handlers": ["console"]},
}
