stages:
- approach: Each car owns its floor, direction, waiting riders, and passengers. The bank chooses by idleness, distance, and number. Common mistakes
    are losing a step when turning and leaving behind a rider on the current floor.
- approach: Let each car report whether it has room, counting passengers and waiting riders, and filter before choosing. Counting only the people
    inside assigns too many riders to one car.
- approach: Let each car report whether it serves a floor, and filter on both origin and destination. Movement doesn't change. Common mistakes
    are checking only the destination and allowing floor 5.
- approach: Exclude the car from dispatch, remove its waiting riders, and dispatch them again in order. Passengers finish their trips. Common
    mistakes are freezing the car and leaving riders assigned to two cars.
  followUps:
  - question: How would you handle the morning rush?
    answer: I'd return idle cars to the lobby and group riders by destination.
  - question: What if calls come from several threads?
    answer: I'd queue them and handle them between steps, so only one thread touches the cars.
