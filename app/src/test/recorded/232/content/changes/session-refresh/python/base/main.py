import itertools
import re
import sys

from auth import AuthError, AuthService

COMMANDS = ["(login|refresh|logout|sessions) [a-z0-9]{1,16}", "advance [0-9]{1,6}", "purge"]
SERIALS = itertools.count(1)


def run(auth: AuthService, words: list[str]) -> str:
    match words:
        case ["login", user]:
            return auth.login(user)
        case ["refresh", token]:
            return auth.refresh(token)
        case ["sessions", user]:
            return str(auth.count_sessions(user))
        case ["purge"]:
            return f"purged {auth.purge()}"
        case ["logout", token]:
            auth.logout(token)
        case ["advance", seconds]:
            auth.advance(int(seconds))
    return "ok"


def main() -> None:
    auth = AuthService(lambda: f"t{next(SERIALS)}")
    for line in sys.stdin:
        words = line.split()
        if not words:
            continue
        if not any(re.fullmatch(command, " ".join(words)) for command in COMMANDS):
            print("error: bad command")
            continue
        try:
            print(run(auth, words))
        except AuthError as error:
            print(f"error: {error}")


if __name__ == "__main__":
    main()
