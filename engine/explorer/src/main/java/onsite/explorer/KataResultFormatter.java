package onsite.explorer;

import java.util.stream.Collectors;
import onsite.explorer.KataResult.Failed;
import onsite.explorer.KataResult.Passed;
import onsite.explorer.KataResult.Place;
import onsite.explorer.KataResult.Rejected;
import onsite.explorer.KataResult.Step;
import onsite.explorer.KataResult.Stuck;
import onsite.explorer.KataResult.Undecided;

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
