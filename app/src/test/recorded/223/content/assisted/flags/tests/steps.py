import sys


def steps(body):
    """Counts the lines of Python that body runs. Unlike time, that's the same on every computer."""
    count = 0

    def trace(frame, event, argument):
        nonlocal count
        count += 1
        return trace

    previous = sys.gettrace()
    sys.settrace(trace)
    try:
        body()
    finally:
        sys.settrace(previous)
    return count


def at_most(factor, small, large):
    if large > factor * small:
        raise AssertionError(f"took {large / small:.0f} times as many steps under load, but the limit is {factor}")
