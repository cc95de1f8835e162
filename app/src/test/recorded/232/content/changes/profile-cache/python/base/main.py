import re
import sys

from database import Database, ProfileError
from profiles import ProfileService

SYNTAX = [
    r"(create|move|follow|unfollow) \w+ \w+",
    r"(following|delete|get) \w+",
    r"loads",
]


def run(service: ProfileService, words: list[str]) -> str:
    match words:
        case ["create", user, city]:
            service.create(user, city)
        case ["move", user, city]:
            service.move(user, city)
        case ["follow" | "unfollow" as verb, user, target]:
            service.set_following(user, target, verb == "follow")
        case ["following", user]:
            return " ".join(["following:", *service.following(user)])
        case ["delete", user]:
            service.delete(user)
        case ["get", user]:
            profile = service.get(user)
            return f"{user}: {profile.city}, followers: {profile.followers}"
        case ["loads"]:
            return f"loads: {service.loads()}"
    return "ok"


def main() -> None:
    service = ProfileService(Database())
    for line in sys.stdin:
        words = line.split()
        if not words:
            continue
        if not any(re.fullmatch(form, " ".join(words), re.ASCII) for form in SYNTAX):
            print("error: bad command")
            continue
        try:
            print(run(service, words))
        except ProfileError as error:
            print(f"error: {error}")


if __name__ == "__main__":
    main()
