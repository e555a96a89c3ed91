#!/bin/sh
exec python3 /program/report.py
