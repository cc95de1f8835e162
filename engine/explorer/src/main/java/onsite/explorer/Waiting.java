package onsite.explorer;

import java.util.List;
import java.util.function.Predicate;
import onsite.catalog.text.Wording;
import onsite.explorer.KataResult.Step;
import onsite.explorer.KataResult.Stuck;

/// Tells why threads wait forever, as far as their steps show it.
record Waiting(List<Step> steps, List<Stuck> stuck) {
    private static final int NAMES_MAX = 4;

    /// Whether all of them wait on a condition variable, and none was ever woken.
    boolean missesSignal() {
        return stuck.stream().allMatch(each -> waitsForSignal(each) && !wasWoken(each));
    }

    /// Sentences, each after a space.
    String evidence(String bug) {
        return switch (bug) {
            case "Lost wake-up" ->
                    stuck.size() == 1
                            ? " Nobody wakes it after it starts to wait."
                            : " Nobody wakes them after they start to wait.";
            case "Lost update" -> " One thread overwrote what another one had just written.";
            case "Endless wait" ->
                    about(
                                    each -> waitsForSignal(each) && wasWoken(each),
                                    "woke up, but went back to waiting.")
                            + about(
                                    each -> each.place().line() == 0,
                                    "got stuck in the test's own code, waiting for another thread"
                                            + " to get there.");
            default -> "";
        };
    }

    private String about(Predicate<Stuck> which, String words) {
        List<String> names = stuck.stream().filter(which).map(Stuck::thread).toList();
        if (names.isEmpty()) {
            return "";
        }
        return " "
                + (names.size() > NAMES_MAX ? names.size() + " threads" : Wording.all(names))
                + " "
                + words;
    }

    private List<String> stepsOf(Stuck thread) {
        return steps.stream()
                .filter(step -> step.thread().equals(thread.thread()))
                .map(Step::what)
                .toList();
    }

    private boolean waitsForSignal(Stuck thread) {
        List<String> own = stepsOf(thread);
        return thread.place().line() > 0 && !own.isEmpty() && own.getLast().equals("waits");
    }

    /// Whether it woke up in the line where it waits now.
    private boolean wasWoken(Stuck thread) {
        return steps.stream()
                .anyMatch(step ->
                        step.thread().equals(thread.thread())
                                && step.what().equals("wakes up")
                                && step.place().line() == thread.place().line());
    }
}
