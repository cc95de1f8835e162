package onsite.labs.rules;

import java.util.Optional;
import java.util.function.Function;
import onsite.labs.world.Answer;
import onsite.labs.world.Mistake;
import onsite.labs.world.Run;
import onsite.labs.world.Values;

/// Accessors and type checks for a request's arguments and its reply.
final class Replies {
    private Replies() {}

    /// @param index not counting the client's address
    static String argument(Answer answer, int index) {
        return String.valueOf(answer.request().arguments().get(index));
    }

    static int number(Answer answer, int index) {
        return Integer.parseInt(argument(answer, index));
    }

    static boolean isTrue(Answer answer) {
        return Boolean.TRUE.equals(answer.result());
    }

    /// Finds the first reply of the wrong type.
    ///
    /// @param expected such as `true or false`; empty if the reply has the right type
    static Optional<Mistake> malformed(Run run, Function<Answer, String> expected) {
        return run.answers().stream()
                .filter(it -> it.isOk() && !expected.apply(it).isEmpty())
                .findFirst()
                .map(it -> Mistake.in(
                        it,
                        "%s responds to %s with %s instead of %s."
                                .formatted(
                                        it.server(),
                                        it.request().method(),
                                        Values.text(it.result()),
                                        expected.apply(it))));
    }
}
