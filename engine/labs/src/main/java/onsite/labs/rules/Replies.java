package onsite.labs.rules;

import java.util.Optional;
import java.util.function.Function;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Accessors and type checks for a request's arguments and its reply.
final class Replies {
    private Replies() {}

    /// @param index not counting the client's address
    static String argument(CompletedRequest answer, int index) {
        return String.valueOf(answer.request().arguments().get(index));
    }

    static int number(CompletedRequest answer, int index) {
        return Integer.parseInt(argument(answer, index));
    }

    static boolean isTrue(CompletedRequest answer) {
        return Boolean.TRUE.equals(answer.result());
    }

    /// Finds the first reply of the wrong type.
    ///
    /// @param expected such as `true or false`; empty if the reply has the right type
    static Optional<RuleViolation> malformed(SimulatedRun run, Function<CompletedRequest, String> expected) {
        return run.answers().stream()
                .filter(it -> it.isOk() && !expected.apply(it).isEmpty())
                .findFirst()
                .map(it -> RuleViolation.in(
                        it,
                        "%s responds to %s with %s instead of %s."
                                .formatted(
                                        it.server(),
                                        it.request().method(),
                                        JsonValues.text(it.result()),
                                        expected.apply(it))));
    }
}
