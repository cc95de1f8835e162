package onsite.app.systemdesign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.context.UserContext;
import onsite.app.drawing.DesignCanvas;
import onsite.app.practice.Recommendation;
import onsite.app.rounds.DebriefView;
import onsite.app.rounds.DebriefView.Link;
import onsite.app.session.Session;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.ScoreRow;
import onsite.design.DeepDiveQuestion;
import onsite.design.DesignEvent;
import onsite.design.DesignInterview;
import onsite.design.DesignScorecard;
import onsite.design.DesignScorecard.Flaw;
import onsite.design.DesignScorecard.Topic;
import onsite.design.DesignSession;
import onsite.design.MetricFormat;
import onsite.design.ReferenceDesign;
import onsite.design.SimulationOutcome;
import onsite.design.WalkthroughQuiz;
import onsite.exercise.text.HumanFormat;

/// The view model of a design interview's debrief.
///
/// @param shared the part that all debriefs share
/// @param onward the URL at which the mock round continues; empty if there is none
/// @param fix the deep dive to repair the design for, or an empty id; absent if the design is fine
/// @param picture the final design in its worst run
/// @param words the candidate's written answers, beside strong ones
public record DesignDebrief(
        String address,
        DebriefView shared,
        Optional<String> onward,
        Optional<String> fix,
        Optional<Recommendation> next,
        Optional<DesignCanvas> picture,
        List<Compared> words,
        DesignSession over,
        ReferenceDesign reference) {
    private static final Set<Topic> OF_THE_DESIGN = EnumSet.of(Topic.PEAK, Topic.FAULTS, Topic.MACHINES, Topic.COST);

    public record Compared(String question, String yours, List<String> strong) {}

    public DesignDebrief {
        words = List.copyOf(words);
    }

    static String subject(DesignSession over) {
        return over.interview().title()
                + ", "
                + (over.isRepair() ? "repaired" : over.level().label());
    }

    static DesignDebrief of(Session<DesignEvent, DesignSession> session, UserContext user, Optional<String> onward) {
        DesignSession over = session.state();
        DesignScorecard marks = DesignScorecard.of(over);
        Optional<DeepDiveQuestion> dive = marks.weakest().flatMap(Flaw::dive);
        Optional<SimulationOutcome> outcome =
                dive.map(it -> over.measured().get(it.id())).or(over::measuredPeak);
        Optional<String> fix =
                Optional.of(dive.map(DeepDiveQuestion::id).orElse("")).filter(_ -> needsRepair(over, marks));
        return new DesignDebrief(
                session.address(),
                shared(over, marks),
                onward,
                fix,
                onward.isEmpty() && fix.isEmpty() ? user.next().now() : Optional.empty(),
                outcome.map(it -> DesignCanvas.of(over.drawing(), "", it.busy())),
                words(over),
                over,
                ReferenceDesign.of(over.interview(), over.scale()));
    }

    private static boolean needsRepair(DesignSession over, DesignScorecard marks) {
        if (!marks.works()) {
            return over.hasDrawn()
                    && !over.spokeGibberish()
                    && over.didGroundwork()
                    && over.walkthrough().isPassed();
        }
        return marks.rows().stream()
                .anyMatch(
                        row -> OF_THE_DESIGN.contains(row.topic()) && row.flaw().isPresent());
    }

    private static DebriefView shared(DesignSession over, DesignScorecard marks) {
        List<ScoreRow> rows = new ArrayList<>();
        marks.rows()
                .forEach(row -> rows.add(new ScoreRow(row.topic().label(), row.points(), row.most(), row.measured())));
        String rest = over.spokeGibberish()
                ? "Only your estimates count, because the interviewer couldn't follow your answers."
                : "Only your estimates count until you have a design that works, the math behind it, and an explanation.";
        List<Link> links = new ArrayList<>();
        over.interview().system().ifPresent(slug -> links.add(new Link("Break a real one", "/systems/" + slug, "")));
        links.add(new Link(
                "Try again with new numbers",
                "/" + SystemDesignType.KIND + "/" + over.interview().slug(),
                ""));
        return new DebriefView(
                subject(over),
                marks.headline(),
                marks.weakest()
                        .map(flaw -> new DebriefView.Weakest(
                                HumanFormat.clock(Duration.between(over.began(), flaw.at())),
                                flaw.measured(),
                                flaw.advice())),
                over.isRepair() ? "A repair isn't graded" : Scorecard.words(marks.points(), marks.vote()),
                marks.works() || over.isRepair() ? marks.withheld() : rest,
                DebriefView.guess(over.guess()),
                rows,
                links);
    }

    private static List<Compared> words(DesignSession over) {
        DesignInterview interview = over.interview();
        List<Compared> words = new ArrayList<>();
        for (WalkthroughQuiz.Answer answer : over.walkthrough().answers()) {
            if (!answer.isRight()) {
                WalkthroughQuiz.Question question = answer.question();
                words.add(new Compared(question.ask(), answer.text(), List.of(question.right())));
            }
        }
        words.add(new Compared("API", over.written("api"), interview.api()));
        words.add(new Compared("Tables and keys", over.written("data"), interview.data()));
        for (DeepDiveQuestion dive : interview.deepDives(over.level())) {
            if (dive.event().isEmpty()) {
                words.add(new Compared(over.scale().fill(dive.ask()), over.answer(dive), List.of(dive.strong())));
            }
        }
        words.add(new Compared("What did you give up?", over.written("trade-offs"), interview.tradeOffs()));
        words.removeIf(each -> each.strong().isEmpty());
        return words;
    }

    public DesignCanvas referencePicture() {
        return DesignCanvas.of(reference.text(), "", Map.of());
    }

    public String referenceCost() {
        return MetricFormat.dollars(reference.drawing().cost());
    }
}
