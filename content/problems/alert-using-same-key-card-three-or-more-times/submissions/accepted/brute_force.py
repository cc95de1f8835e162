class Solution:
    def alert_names(self, key_name: list[str], key_time: list[str]) -> list[str]:
        """Counts the swipes in the hour that starts at each swipe."""
        minutes = [int(clock[:2]) * 60 + int(clock[3:]) for clock in key_time]
        swipes = list(zip(key_name, minutes))
        alerted = set()
        for name, start in swipes:
            count = sum(other == name and 0 <= minute - start <= 60 for other, minute in swipes)
            if count >= 3:
                alerted.add(name)
        return sorted(alerted)
