package onsite.concurrency;

import java.util.stream.Collectors;
import onsite.concurrency.KataResult.Failed;
import onsite.concurrency.KataResult.Passed;
import onsite.concurrency.KataResult.Place;
import onsite.concurrency.KataResult.Rejected;
import onsite.concurrency.KataResult.Step;
import onsite.concurrency.KataResult.Stuck;
import onsite.concurrency.KataResult.Undecided;

/// A result as plain text, for the terminal.
final class KataResultFormatter {
    private KataResultFormatter() {}

    static String of(KataResult result) {
        return switch (result) {
            case Passed(int orders) -> "Passed. We tried " + orders + " thread interleavings.";
            case Undecided(String reason) -> "Undecided. " + reason;
            case Rejected(var messages) ->
                messages.stream()
                        .map(message -> message.file() + ":" + message.line() + ": " + message.message())
                        .collect(Collectors.joining("\n"));
            case Failed failed ->
                failed.name()
                        + ". "
                        + failed.message()
                        + "\n"
                        + failed.program().about()
                        + "\n"
                        + failed.steps().stream().map(KataResultFormatter::line).collect(Collectors.joining())
                        + failed.stuck().stream().map(KataResultFormatter::line).collect(Collectors.joining());
        };
    }

    private static String line(Step step) {
        return row(step.thread(), step.what(), step.place());
    }

    private static String line(Stuck stuck) {
        String what = "waits forever"
                + stuck.lock().map(lock -> " for a lock of " + lock.holder()).orElse("");
        return row(stuck.thread(), what, stuck.place());
    }

    private static String row(String thread, String what, Place place) {
        String line = place.line() == 0 ? "" : "line " + place.line();
        return "  %-4s %-8s %-44s %s%n".formatted(thread, line, what, place.code());
    }
}
