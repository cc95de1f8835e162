package onsite.app.exercises.systemdesign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.answers.DebriefView.Link;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.Recommendation;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.debrief.Measured;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignTranscript;

/// The view model of a design interview's debrief.
///
/// @param shared the part that all debriefs share
/// @param onward the URL at which the mock round continues; empty if there is none
/// @param fix the deep dive to repair the design for, or an empty id; absent if the design is fine
/// @param picture the final design in its worst run
/// @param words the candidate's written answers, beside strong ones
/// @param parts empty if it has no mock round, like a repair
/// @param hidesAnswers whether its mock round goes on, where the strong answers could still be used
public record DesignDebrief(
        String address,
        DebriefView shared,
        Optional<String> onward,
        Optional<String> fix,
        Optional<Recommendation> next,
        Optional<DesignCanvas> picture,
        List<Compared> words,
        DesignSession over,
        ReferenceDesign reference,
        Optional<DebriefParts> parts,
        boolean hidesAnswers) {

    /// @param blank stands in for an empty answer
    public record Compared(String question, String yours, List<String> strong, String blank) {}

    public DesignDebrief {
        words = List.copyOf(words);
    }

    static String subject(DesignSession over) {
        return over.interview().title()
                + ", "
                + (over.isRepair() ? "repaired" : over.level().label());
    }

    static DesignDebrief of(
            Session<DesignEvent, DesignSession> session,
            Optional<String> onward,
            LessonProgress lessons,
            Optional<DebriefParts> parts,
            boolean hidesAnswers) {
        DesignSession over = session.state();
        DesignMeasurement measurement = DesignMeasurement.of(over);
        Optional<DeepDiveQuestion> dive = measurement.failedDive();
        Optional<SimulationOutcome> outcome =
                dive.map(it -> over.measured().get(it.id())).or(over::measuredPeak);
        return new DesignDebrief(
                session.address(),
                DebriefView.of(subject(over), session.score(), hidesAnswers ? List.of() : links(over, lessons)),
                onward,
                !hidesAnswers && measurement.needsRepair()
                        ? Optional.of(dive.map(DeepDiveQuestion::id).orElse(""))
                        : Optional.empty(),
                parts.flatMap(DebriefParts::next),
                outcome.map(it -> DesignCanvas.inInterview(over.board(), "", it.busy())),
                new DesignComparisons(over).all(),
                over,
                ReferenceDesign.of(over.interview(), over.scale()),
                parts,
                hidesAnswers);
    }

    private static Link tryAgain(DesignSession over) {
        return new Link(
                "Try again with new numbers",
                "/" + SystemDesignType.KIND + "/" + over.interview().slug(),
                "");
    }

    /// It has no points, and its vote only says whether the design worked.
    static SessionScore scoreOf(DesignSession over) {
        DesignMeasurement measurement = DesignMeasurement.of(over);
        Measured measured = measurement.measured();
        List<ScoreRow> rows = measured.facts().stream()
                .map(fact -> new ScoreRow(
                        fact.name() + (fact.assumed() ? " (assumed)" : ""), 0, 0, fact.value(), fact.text()))
                .toList();
        return new SessionScore(
                0,
                measurement.counts() ? Optional.of(measurement.works() ? Grade.YES : Grade.NO) : Optional.empty(),
                measured.headline(),
                Optional.empty(),
                "What Onsite measured",
                "",
                rows,
                Optional.of(measured));
    }

    /// When a piece of help came, and whether it counted.
    public String label(DesignTranscript.Help help) {
        String nudge = help.counts() ? "Nudge, counted as a hint" : "Nudge, free";
        String hint = help.counts() ? "Hint" : "Hint, free";
        String kind = help.nudge() ? nudge : hint;
        return HumanFormat.clock(Duration.between(over.began(), help.at())) + " · " + (over.isRepair() ? "Hint" : kind);
    }

    private static List<Link> links(DesignSession over, LessonProgress lessons) {
        List<Link> links = new ArrayList<>();
        Slug design = over.interview().slug();
        lessons.catalog()
                .worked(design)
                .ifPresent(worked -> links.add(new Link("Read a worked design", worked.address(), "")));
        lessons.about(new ExerciseId(SystemDesignType.KIND, design))
                .ifPresent(lesson -> links.add(new Link("Lesson: " + lesson.title(), lesson.address(), "")));
        over.interview().system().ifPresent(slug -> links.add(new Link("Break a real one", "/systems/" + slug, "")));
        links.add(tryAgain(over));
        return links;
    }

    public DesignCanvas referencePicture() {
        return DesignCanvas.of(reference.text(), "", Map.of());
    }

    public String referenceCost() {
        return MetricFormat.dollars(reference.drawing().cost());
    }
}
