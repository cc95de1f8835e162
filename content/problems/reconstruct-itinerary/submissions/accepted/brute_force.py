class Solution:
    def find_itinerary(self, tickets: list[list[str]]) -> list[str]:
        trip = ["JFK"]

        def finish(unused: list[list[str]]) -> bool:
            for i, (origin, destination) in enumerate(unused):
                if origin == trip[-1]:
                    trip.append(destination)
                    if finish(unused[:i] + unused[i + 1 :]):
                        return True
                    trip.pop()
            return not unused

        finish(sorted(tickets))
        return trip
