"""Makes calls one after another on the submission and on the reference solution.

Finds broken rules that have nothing to do with other threads, such as when a token comes back.
"""

from search import Contention, Search

_WAITS = object()


class BrokenRule:
    def __init__(self, name, sentence, calls, facts=()):
        self.name = name
        self.sentence = sentence
        self.calls = calls
        self.facts = facts  # more lines for `ExplorerOutputParser`


class Sequences:
    def __init__(self, submitted, reference, interrupts):
        """`interrupts` tells whether to cancel a call that waits, so that others can follow."""
        self._submitted = submitted
        self._reference = reference
        self._interrupts = interrupts

    def explore(self, all_calls):
        """Returns a broken rule, or None. Calls are given by their position in the program."""
        for calls in all_calls:
            rest = list(calls)
            while rest:
                right = self._right(rest)
                if right != self._made(self._submitted, rest):
                    return self._explain(self._shortened(rest))
                if right.replies[-1] is not _WAITS:
                    break
                del rest[len(right.replies) - 1]  # others may show something without it
        return None

    def _made(self, program, calls):
        alone = program.alone(calls, self._interrupts and program is self._submitted)
        return _Made(alone.run(Search(), Contention()))

    def _right(self, calls):
        """What the reference does. A call that's cancelled must have no effect, so we leave it out."""
        made = self._made(self._reference, calls)
        last = len(made.calls) - 1
        if not self._interrupts or not calls or made.replies[last] is not _WAITS:
            return made
        waiting = made.calls[last]
        waiting.cancelled, waiting.end = True, 1
        rest = self._right(calls[:last] + calls[last + 1 :])
        rest.calls.insert(last, waiting)
        rest.replies.insert(last, _reply(waiting))
        return rest

    def _differs(self, calls):
        return self._right(calls) != self._made(self._submitted, calls)

    def _shortened(self, calls):
        """Leaves out each call that isn't needed to see the difference."""
        for i in reversed(range(len(calls))):
            shorter = calls[:i] + calls[i + 1 :]
            if self._differs(shorter):
                calls = shorter
        return calls

    def _explain(self, order):
        right, actual = self._right(order), self._made(self._submitted, order)
        pairs = list(zip(actual.replies, right.replies))
        last = next((i for i, (one, other) in enumerate(pairs) if one != other), None)
        if last is None:
            facts = [("printed", *actual.printed), ("expected", *right.printed)]
            return BrokenRule("Wrong output", "", actual.calls, facts)
        calls = actual.calls[: last + 1]
        call, wanted = actual.calls[last], right.calls[last]
        if call.threw and not wanted.threw:
            return BrokenRule("Exception", f"{call.text} raises {call.result}.", calls)
        if not call.returned() and not call.cancelled:
            sentence = f"{call.text} waits forever, but it should return{_value(wanted)}."
            return BrokenRule("Endless wait", sentence, calls)
        if not wanted.returned():
            sentence = f"{call.text} returns{_value(call)}, but it should wait."
        elif _value(call):
            sentence = f"{call.text} returns{_value(call)} instead of{_value(wanted) or ' None'}."
        else:
            sentence = f"{call.text} returns, but it should return{_value(wanted)}."
        return BrokenRule("Wrong result", sentence, calls)


class _Made:
    """Calls of one thread. The last one may still wait."""

    def __init__(self, run):
        made = run.calls[0]
        waits = next((i for i, each in enumerate(made) if not each.end), len(made) - 1)
        self.calls = made[: waits + 1]
        self.printed = run.execution.printed
        self.replies = [_reply(call) for call in self.calls]

    def __eq__(self, other):
        return self.replies == other.replies and self.printed == other.printed


def _reply(call):
    """What can be compared with the reference: exceptions may differ."""
    if not call.end:
        return _WAITS
    return ("cancelled",) if call.cancelled else ("raises",) if call.threw else call.result


def _value(call):
    if call.threw:
        return " an exception"
    return "" if call.result == "None" else f" {call.result}"


def step(call):
    """Completes a sentence that starts with the thread."""
    if call.cancelled:
        return f"waits in {call.text}, and is cancelled"
    if not call.end:
        return f"calls {call.text}, and waits forever"
    if call.threw:
        return f"calls {call.text}, which raises {call.result}"
    return f"gets {call.result} from {call.text}" if _value(call) else f"calls {call.text}"
