class Solution:
    def car_fleet(self, target: int, position: list[int], speed: list[int]) -> int:
        cars = [(target - start, kmh) for start, kmh in zip(position, speed)]
        fleets = 0
        for distance, kmh in cars:
            # distance / kmh <= other_distance / other_kmh, without dividing
            is_held_up = any(
                distance * other_kmh <= other_distance * kmh
                for other_distance, other_kmh in cars
                if other_distance < distance
            )
            if not is_held_up:
                fleets += 1
        return fleets
