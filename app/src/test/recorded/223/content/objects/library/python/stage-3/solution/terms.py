from dataclasses import dataclass
from datetime import date

from item import Kind


@dataclass(frozen=True)
class Terms:
    """On what terms we lend a kind of item."""

    limit: int
    days: int
    cents_per_day_late: int

    def late_fee(self, start: date, today: date) -> int:
        days_late = (today - start).days - self.days
        return max(0, days_late) * self.cents_per_day_late


TERMS = {
    Kind.BOOK: Terms(limit=2, days=21, cents_per_day_late=25),
    Kind.FILM: Terms(limit=1, days=7, cents_per_day_late=100),
    Kind.AUDIOBOOK: Terms(limit=3, days=14, cents_per_day_late=50),
}
