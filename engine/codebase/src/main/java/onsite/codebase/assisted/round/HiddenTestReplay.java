package onsite.codebase.assisted.round;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.AssistedTestRunner;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.TestRun.Result;
import onsite.codebase.assisted.TestRun.Source;

/// The hidden test results for each code change in a round. It's stored, so a debrief never changes.
///
/// @param last the run on the final code, up to the stage that the candidate reached
/// @param answers the final code's return value for each question
/// @param exposed the ids of the wrong proposals that one of the candidate's tests exposed: the test failed after they
///     applied the proposal, and it distinguishes the proposal from the reference solution
public record HiddenTestReplay(List<Change> changes, TestRun last, List<Result> answers, List<String> exposed) {

    /// An applied or undone proposal, or all of the candidate's edits between two of those.
    ///
    /// @param from the step that has the code before it
    /// @param to the step that has the code after it
    /// @param ran false if the code didn't compile; then the next change gets the credit or blame
    /// @param failing all tests that fail after it
    public record Change(int from, int to, boolean ran, List<String> broke, List<String> fixed, List<String> failing) {}

    public static HiddenTestReplay of(AssistedRound round, AssistedTestRunner tester)
            throws IOException, InterruptedException {
        return new Run(round, tester).all();
    }

    private static final class Run {
        private final AssistedRound round;
        private final AssistedTestRunner tester;
        private final Map<List<Object>, TestRun> runs = new HashMap<>();
        private final Map<String, Boolean> passed = new HashMap<>();
        private final List<Change> changes = new ArrayList<>();
        private AssistedStep checked;

        Run(AssistedRound round, AssistedTestRunner tester) {
            this.round = round;
            this.tester = tester;
            checked = round.steps().getFirst();
        }

        HiddenTestReplay all() throws IOException, InterruptedException {
            List<AssistedStep> steps = round.coding();
            for (AssistedStep step : steps) {
                if (step.is(AssistedEvent.Applied.class)
                        || step.is(AssistedEvent.Undid.class)
                        || step.is(AssistedEvent.Advanced.class)) {
                    check(steps.get(step.number() - 1));
                    check(step);
                }
            }
            AssistedStep end = steps.getLast();
            check(end);
            var answers = new ArrayList<Result>();
            for (AssistedExercise.Question question : round.exercise().about().questions()) {
                answers.add(tester.answer(end.files(), question));
            }
            var exposed = new ArrayList<String>();
            for (PresentedProposal offer : round.offers()) {
                if (offer.isApplied() && !offer.proposal().isRight() && isExposed(offer)) {
                    exposed.add(offer.proposal().id());
                }
            }
            return new HiddenTestReplay(changes, run(end), answers, exposed);
        }

        private void check(AssistedStep step) throws IOException, InterruptedException {
            if (!program(step).equals(program(checked))) {
                TestRun before = run(checked);
                if (before.messages().isEmpty()) {
                    before.results().forEach(each -> passed.put(each.name(), each.passed()));
                }
                TestRun after = run(step);
                boolean ran = after.messages().isEmpty();
                changes.add(new Change(
                        checked.number(),
                        step.number(),
                        ran,
                        ran ? turned(after, false) : List.of(),
                        ran ? turned(after, true) : List.of(),
                        after.results().stream()
                                .filter(each -> !each.passed())
                                .map(Result::name)
                                .toList()));
            }
            checked = step;
        }

        private List<String> turned(TestRun run, boolean to) {
            return run.results().stream()
                    .filter(each -> each.passed() == to && passed.getOrDefault(each.name(), to) != to)
                    .map(Result::name)
                    .toList();
        }

        private SortedMap<String, String> program(AssistedStep step) {
            var files = new TreeMap<>(step.files());
            files.remove(round.exercise().dialect().ownTests());
            return files;
        }

        private TestRun run(AssistedStep step) throws IOException, InterruptedException {
            List<Object> key = List.of(program(step), step.stage());
            TestRun run = runs.get(key);
            if (run == null) {
                run = tester.all(program(step), step.stage());
                runs.put(key, run);
            }
            return run;
        }

        private boolean isExposed(PresentedProposal offer) throws IOException, InterruptedException {
            ProposedEdit wrong = offer.proposal();
            String file = round.exercise().dialect().ownTests();
            List<AssistedStep> steps = round.coding();
            var tried = new ArrayList<List<Object>>();
            for (AssistedStep step : steps.subList(
                    offer.decision().orElseThrow().number(),
                    offer.undone().map(AssistedStep::number).orElse(steps.size()))) {
                List<String> failed = step.testRun().map(run -> run.failed(Source.OWN)).orElse(List.of()).stream()
                        .map(Result::name)
                        .toList();
                String tests = step.files().getOrDefault(file, "");
                if (failed.isEmpty() || tried.contains(List.of(tests, failed))) {
                    continue;
                }
                tried.add(List.of(tests, failed));
                SortedMap<String, String> right = round.exercise().solved(wrong.stage());
                SortedMap<String, String> flawed = round.exercise().solvedWith(wrong);
                right.put(file, tests);
                flawed.put(file, tests);
                TestRun without = tester.visible(right, wrong.stage());
                if (tester.visible(flawed, wrong.stage()).failed(Source.OWN).stream()
                        .map(Result::name)
                        .anyMatch(name -> failed.contains(name) && without.passes(name))) {
                    return true;
                }
            }
            return false;
        }
    }
}
