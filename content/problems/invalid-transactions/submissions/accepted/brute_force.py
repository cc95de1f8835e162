class Solution:
    def invalid_transactions(self, transactions: list[str]) -> list[str]:
        parsed = [text.split(",") for text in transactions]
        result = []
        for text, (name, time, amount, city) in zip(transactions, parsed):
            conflicts = any(
                name == other_name and city != other_city and abs(int(time) - int(other_time)) <= 60
                for other_name, other_time, _, other_city in parsed
            )
            if int(amount) > 1000 or conflicts:
                result.append(text)
        return result
