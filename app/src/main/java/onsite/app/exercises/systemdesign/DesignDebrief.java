package onsite.app.exercises.systemdesign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.Recommendation;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.DebriefView.Link;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.ReadingView;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.session.Session;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.ScoreRow;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.Grade;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignEvent;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignScorecard;
import onsite.systemdesign.DesignScorecard.Flaw;
import onsite.systemdesign.DesignScorecard.Topic;
import onsite.systemdesign.DesignSession;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.SimulationOutcome;
import onsite.systemdesign.WalkthroughQuiz;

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

    static DesignDebrief of(
            Session<DesignEvent, DesignSession> session,
            UserContext user,
            MockRoundLinker rounds,
            Optional<String> onward,
            LessonProgress lessons) {
        DesignSession over = session.state();
        DesignScorecard marks = DesignScorecard.of(over);
        Optional<DeepDiveQuestion> dive = marks.weakest().flatMap(Flaw::dive);
        Optional<SimulationOutcome> outcome =
                dive.map(it -> over.measured().get(it.id())).or(over::measuredPeak);
        Optional<String> fix =
                Optional.of(dive.map(DeepDiveQuestion::id).orElse("")).filter(_ -> needsRepair(over, marks));
        DebriefView measured = shared(over, marks, lessons);
        return new DesignDebrief(
                session.address(),
                over.isRehearsal()
                        ? measured
                        : over.needsReader()
                                ? rounds.withWords(over.mockRound(), measured, marks.points())
                                : stored(session, user)
                                        .or(() -> withoutRound(over, marks))
                                        .map(result -> asStored(measured, marks, result))
                                        .orElse(measured),
                onward,
                fix,
                onward.isEmpty() && fix.isEmpty() ? user.next().now() : Optional.empty(),
                outcome.map(it -> DesignCanvas.of(over.drawing(), "", it.busy())),
                words(over),
                over,
                ReferenceDesign.of(over.interview(), over.scale()));
    }

    /// The result that the interview's mock round got when it ended.
    private static Optional<RoundExerciseState.Result> stored(
            Session<DesignEvent, DesignSession> session, UserContext user) {
        return DesignSessionType.round(user, session.state().mockRound()).stream()
                .flatMap(round -> round.items().stream())
                .filter(item -> item.room().equals(session.address()))
                .flatMap(item -> item.result().stream())
                .findFirst();
    }

    /// The stored points of an interview whose round has no result. Points for the estimates alone meant that a working
    /// design got no vote.
    private static Optional<RoundExerciseState.Result> withoutRound(DesignSession over, DesignScorecard marks) {
        return Optional.of(over.storedPoints())
                .filter(points -> !over.isRepair() && points.matches("\\d{1,2}"))
                .map(Integer::parseInt)
                .filter(points -> points != marks.points())
                .map(points -> new RoundExerciseState.Result(
                        points,
                        marks.vote()
                                .filter(_ -> points != marks.points(Topic.ESTIMATES))
                                .map(vote -> Scorecard.vote(points, vote == Grade.STRONG_YES)),
                        String.join(" ", marks.headline())));
    }

    /// Keeps an older interview's points and vote, even if today's rules would give it others.
    private static DebriefView asStored(DebriefView today, DesignScorecard marks, RoundExerciseState.Result stored) {
        if (stored.points() == marks.points() && stored.vote().equals(marks.vote())) {
            return today;
        }
        return new DebriefView(
                today.subject(),
                List.of(stored.headline()),
                Optional.empty(),
                Scorecard.words(stored.points(), stored.vote()),
                "This is the result that you got at the time. The rows below follow today's rules, so they may not add up to it.",
                today.guess(),
                today.rows(),
                today.links());
    }

    /// Whether "Get a reader" takes the place of the offer to repair the design.
    public boolean offersFixBeside() {
        return fix.isPresent()
                && onward.isEmpty()
                && shared.words().filter(ReadingView::urgent).isPresent();
    }

    private static boolean needsRepair(DesignSession over, DesignScorecard marks) {
        if (!marks.works()) {
            return over.hasDrawn() && over.didGroundwork() && over.walkthrough().isPassed();
        }
        return marks.rows().stream()
                .anyMatch(
                        row -> OF_THE_DESIGN.contains(row.topic()) && row.flaw().isPresent());
    }

    private static DebriefView shared(DesignSession over, DesignScorecard marks, LessonProgress lessons) {
        List<ScoreRow> rows = new ArrayList<>();
        marks.rows()
                .forEach(row -> rows.add(new ScoreRow(row.topic().label(), row.points(), row.most(), row.measured())));
        String rest = over.walkthrough().size() == 0
                ? "Only your estimates count until you have a design that works, and the math behind it."
                : "Only your estimates count until you have a design that works, the math behind it, and an explanation.";
        List<Link> links = new ArrayList<>();
        Slug design = over.interview().slug();
        lessons.catalog()
                .worked(design)
                .ifPresent(worked -> links.add(new Link("Read a worked design", worked.address(), "")));
        lessons.about(new ExerciseId(SystemDesignType.KIND, design))
                .ifPresent(lesson -> links.add(new Link("Lesson: " + lesson.title(), lesson.address(), "")));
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
                result(over, marks),
                marks.works() || over.isRepair() || over.isRehearsal() ? marks.withheld() : rest,
                DebriefView.guess(over.guess()),
                rows,
                links);
    }

    /// With a reader, only the mock round can add a vote.
    private static String result(DesignSession over, DesignScorecard marks) {
        if (over.isRepair()) {
            return "A repair isn't graded";
        }
        return over.needsReader() && marks.vote().isPresent()
                ? marks.points() + " of " + Scorecard.MOST
                : Scorecard.words(marks.points(), marks.vote());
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
            over.askedDives().stream()
                    .filter(asked -> asked.id().equals(dive.id()))
                    .findFirst()
                    .or(() -> Optional.of(dive).filter(it -> it.event().isEmpty()))
                    .ifPresent(it -> words.add(
                            new Compared(over.scale().fill(it.ask()), over.answer(it), List.of(it.strong()))));
        }
        words.add(new Compared("What did you give up?", over.tradeOffs(), interview.tradeOffs()));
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
