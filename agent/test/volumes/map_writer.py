"""Writes the first byte of each line of its input to the file 'map', through a memory map."""

import mmap
import sys

with open("map", "r+b") as file:
    memory = mmap.mmap(file.fileno(), 0)
    for line in sys.stdin:
        memory[:1] = line[:1].encode()
        print(flush=True)
