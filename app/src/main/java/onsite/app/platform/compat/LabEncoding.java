package onsite.app.platform.compat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CaseResult;
import onsite.exercise.Judgement.Failure;
import onsite.exercise.Verdict;
import onsite.labs.LabResult;
import onsite.labs.world.Replay;
import onsite.labs.world.Story;

/// A lab's result is a list of cases that aren't tests:
///
/// - `story` has the story in `input`, its replay in `actual`, and a `message` if it doesn't repeat.
/// - `undecided` has the number of undecided stories in `actual`.
/// - Any other is a measurement, with the reference's value in `expected` and the unit in `message`.
final class LabEncoding {
    private static final String STORY = "story";
    private static final String UNDECIDED = "undecided";
    private static final String VARIES = "The same story doesn't always end this way.";

    private LabEncoding() {}

    static Judgement encode(Judgement judgement, LabResult.Played result) {
        var cases = new ArrayList<CaseResult>();
        switch (result) {
            case LabResult.Passed passed -> {
                passed.shown().ifPresent(shown -> cases.add(storyCase(shown, Verdict.ACCEPTED, "")));
                cases.add(numberCase(UNDECIDED, passed.undecided(), Optional.empty(), ""));
                for (LabResult.Grade grade : passed.grades()) {
                    cases.add(numberCase(grade.label(), grade.value(), grade.ours(), grade.unit()));
                }
            }
            case LabResult.Failed failed ->
                cases.add(storyCase(failed.shown(), Verdict.WRONG_ANSWER, failed.repeats() ? "" : VARIES));
        }
        return judgement.withCases(cases);
    }

    private static CaseResult storyCase(LabResult.Shown shown, Verdict verdict, String message) {
        Optional<String> story = Optional.of(shown.story().json());
        Optional<String> replay = Optional.of(shown.replay().json());
        return CaseResult.of(STORY, verdict, message).withValues(story, Optional.empty(), replay);
    }

    private static CaseResult numberCase(String name, double value, Optional<Double> reference, String unit) {
        return CaseResult.of(name, Verdict.ACCEPTED, unit)
                .withValues(Optional.empty(), reference.map(String::valueOf), Optional.of(String.valueOf(value)));
    }

    static Judgement decode(Judgement judgement) {
        if (judgement.verdict() == Verdict.ACCEPTED) {
            return judgement.withCases(List.of()).withEvidence(passed(judgement));
        }
        for (CaseResult each : judgement.cases()) {
            if (each.name().equals(STORY)) {
                return judgement.withCases(List.of()).withEvidence(failed(judgement, each));
            }
        }
        return judgement;
    }

    private static LabResult.Passed passed(Judgement judgement) {
        Optional<LabResult.Shown> shown = Optional.empty();
        int undecided = 0;
        var grades = new ArrayList<LabResult.Grade>();
        for (CaseResult each : judgement.cases()) {
            switch (each.name()) {
                case STORY -> shown = Optional.of(shown(each));
                case UNDECIDED -> undecided = (int) value(each);
                default -> grades.add(grade(each));
            }
        }
        return new LabResult.Passed(judgement.testsTotal(), undecided, grades, shown);
    }

    private static LabResult.Failed failed(Judgement judgement, CaseResult story) {
        int line = judgement.failure().flatMap(Failure::line).orElse(0);
        boolean repeats = story.message().isEmpty();
        return new LabResult.Failed(judgement.testsPassed(), judgement.testsTotal(), shown(story), line, repeats);
    }

    private static LabResult.Shown shown(CaseResult story) {
        return new LabResult.Shown(
                Story.read(story.input().orElse("")), Replay.read(story.actual().orElse("")));
    }

    private static LabResult.Grade grade(CaseResult number) {
        Optional<Double> reference = number.expected().map(Double::valueOf);
        return new LabResult.Grade(number.name(), number.message(), value(number), reference);
    }

    private static double value(CaseResult number) {
        return Double.parseDouble(number.actual().orElse(""));
    }
}
