# Segments and timelines of the write-ahead log, as pure functions. A place in the log is a number of bytes.

import re
from typing import NamedTuple

SEGMENT = re.compile("[0-9A-F]{24}")


def place_of(lsn):
    high, low = lsn.split("/")
    return (int(high, 16) << 32) + int(low, 16)


def lsn_of(place):
    return f"{place >> 32:X}/{place & 0xFFFFFFFF:X}"


def timeline_of(name):
    return int(name[:8], 16)


def number_of(name, segment_bytes):
    return (int(name[8:16], 16) << 32) // segment_bytes + int(name[16:], 16)


def name_of(timeline, number, segment_bytes):
    high, low = divmod(number, (1 << 32) // segment_bytes)
    return f"{timeline:08X}{high:08X}{low:08X}"


def history_name(timeline):
    return f"{timeline:08X}.history"


class History(NamedTuple):
    # The way to one timeline. `text` is PostgreSQL's history file, which the first timeline lacks.
    timeline: int
    text: str
    segment_bytes: int

    def ends(self):
        # For each earlier timeline, the place at which the next one left it.
        rows = re.findall(r"^\s*(\d+)\s+(\w+/\w+)", self.text, re.MULTILINE)
        return {int(timeline): place_of(lsn) for timeline, lsn in rows}

    def segment(self, number):
        # A new timeline copies the start of the segment in which it begins. The former timeline's file
        # with that number is incomplete, or has log that the new one never had.
        passing = (timeline for timeline, end in self.ends().items() if number < end // self.segment_bytes)
        return name_of(next(passing, self.timeline), number, self.segment_bytes)

    def leads_to(self, later):
        own = list(self.ends().items())
        timelines = [*later.ends(), later.timeline]
        return own == list(later.ends().items())[: len(own)] and timelines[len(own)] == self.timeline

    def unbroken_from(self, last, names):
        # The lowest number from which `names` has every segment up to `last`.
        while self.segment(last - 1) in names:
            last -= 1
        return last


class Manifest(NamedTuple):
    # docs/systems/own-system.md describes the fields.
    line: str
    first: int
    last: int
    until: str

    @staticmethod
    def parse(text):
        line, first, last, until = text.split()
        return Manifest(line, int(first), int(last), until)

    def text(self):
        return f"{self.line} {self.first} {self.last} {self.until}\n"

    def without(self, names, history):
        # The manifest after these segments are gone.
        numbers = {name: number_of(name, history.segment_bytes) for name in names}
        gone = [number for name, number in numbers.items() if number < self.last and history.segment(number) == name]
        return self._replace(first=max([self.first, *(number + 1 for number in gone)]))


def awaiting_backup(stored, sizes, room, history):
    # The segments that continue the log of the last backup, which ends with number `stored`, as far as they fit.
    names = []
    while (name := history.segment(stored + 1 + len(names))) in sizes and (room := room - sizes[name]) >= 0:
        names.append(name)
    return names


def surplus(sizes, room, spared):
    # The oldest segments, which must go so that the others fit into `room`.
    excess = sum(sizes.values()) - room
    names = []
    for name in sorted(sizes.keys() - set(spared), key=lambda name: (name[8:], name)):
        if excess <= 0:
            break
        excess -= sizes[name]
        names.append(name)
    return names
