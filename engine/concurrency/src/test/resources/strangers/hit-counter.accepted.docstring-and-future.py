"""Counts hits."""

from __future__ import annotations

import threading


class HitCounter:
    def __init__(self) -> None:
        self.lock = threading.Lock()
        self.hits = 0

    def hit(self) -> None:
        with self.lock:
            self.hits += 1

    def total(self) -> int:
        with self.lock:
            return self.hits
