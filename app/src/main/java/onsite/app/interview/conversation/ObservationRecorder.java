package onsite.app.interview.conversation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import onsite.app.interview.mock.RoundExerciseRequest;
import onsite.app.platform.refusal.RefusalException;
import onsite.app.platform.rounds.RoundObservations;
import onsite.app.platform.rounds.StoredObservation;
import onsite.app.platform.rounds.StoredObservation.About;
import onsite.catalog.InputNotation;
import onsite.catalog.InputNotationException;
import onsite.exercise.Example;
import onsite.exercise.Problem;
import onsite.interviewer.Evidence;
import onsite.interviewer.Hearing;
import onsite.interviewer.Observation;

/// Turns what the interviewer heard into the form in which a round stores it.
record ObservationRecorder(RoundExerciseRequest request) {
    private static final Pattern EXAMPLE = Pattern.compile("example (\\d)");
    private static final int DRY_RUNS_MAX = 10;

    /// A trace has more values than its input, which is near its start.
    private static final int VALUES_MAX = 8;

    List<StoredObservation> of(Hearing heard) {
        return heard.observations().stream()
                .flatMap(each -> stored(each).stream())
                .filter(each -> each.evidence().source() == Evidence.Source.CONFIRMED
                        || !request.item().observations().wasDismissed(each))
                .toList();
    }

    private Optional<StoredObservation> stored(Observation observation) {
        if (observation instanceof Observation.Plan plan) {
            return Optional.of(new StoredObservation(About.APPROACH, "", "", plan.evidence()));
        }
        if (observation instanceof Observation.Complexity complexity) {
            return Optional.of(StoredObservation.of(complexity));
        }
        if (observation instanceof Observation.DryRun dryRun) {
            return request.mock()
                    .problem(request.item())
                    .map(problem -> dryRun(dryRun, problem))
                    .filter(this::isNewDryRun);
        }
        return Optional.empty();
    }

    private boolean isNewDryRun(StoredObservation dryRun) {
        List<StoredObservation> earlier = request.item()
                .observations()
                .about(About.DRY_RUN)
                .map(RoundObservations.Entry::noted)
                .toList();
        return earlier.size() < DRY_RUNS_MAX
                && earlier.stream()
                        .noneMatch(each -> each.value().equals(dryRun.value())
                                && each.detail().equals(dryRun.detail())
                                && (each.counts() || !dryRun.counts()));
    }

    private StoredObservation dryRun(Observation.DryRun dryRun, Problem problem) {
        Matcher named = EXAMPLE.matcher(dryRun.input());
        int number = named.matches() ? Integer.parseInt(named.group(1)) : 0;
        if (number >= 1 && number <= problem.examples().size()) {
            Example example = problem.examples().get(number - 1);
            // The statement shows the answer, so "which matches" is enough.
            String expected = dryRun.expected().isEmpty() ? example.answer() : dryRun.expected();
            return new StoredObservation(About.DRY_RUN, example.input(), expected, dryRun.evidence());
        }
        return new StoredObservation(
                About.DRY_RUN, input(dryRun.input(), problem).orElse(""), dryRun.expected(), dryRun.evidence());
    }

    /// The first run of lines that has the problem's parameters, if it meets the constraints.
    private Optional<String> input(String said, Problem problem) {
        List<String> lines = said.lines().limit(VALUES_MAX).toList();
        for (int first = 0; first < lines.size(); first++) {
            for (int end = first + 1; end <= lines.size(); end++) {
                String text = String.join("\n", lines.subList(first, end));
                if (fitsSignature(text, problem)) {
                    return validated(text, problem);
                }
            }
        }
        return Optional.empty();
    }

    private static boolean fitsSignature(String text, Problem problem) {
        try {
            String sample = problem.examples().getFirst().input();
            return InputNotation.parseInputs(problem.signature(), sample, text).size() == 1;
        } catch (InputNotationException _) {
            return false;
        }
    }

    private Optional<String> validated(String text, Problem problem) {
        try {
            return Optional.of(
                    request.mock().app().inputCheck().inputs(problem, text, 1).getFirst());
        } catch (RefusalException _) {
            return Optional.empty(); // the page asks for the input, and its form says what's wrong
        }
    }
}
