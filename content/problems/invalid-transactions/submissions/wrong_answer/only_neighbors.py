# Wrong: compares each transaction only with the same person's previous and next ones.
from collections import defaultdict


class Solution:
    def invalid_transactions(self, transactions: list[str]) -> list[str]:
        invalid = set()
        by_name = defaultdict(list)
        for i, transaction in enumerate(transactions):
            name, time, amount, city = transaction.split(",")
            if int(amount) > 1000:
                invalid.add(i)
            by_name[name].append((int(time), city, i))
        for entries in by_name.values():
            entries.sort()
            for order in (entries, entries[::-1]):
                elsewhere = float("inf")
                for (last_time, last_city, _), (time, city, i) in zip(order, order[1:]):
                    if city != last_city:
                        elsewhere = last_time
                    if city != last_city and abs(time - elsewhere) <= 60:
                        invalid.add(i)
        return [transactions[i] for i in invalid]
