package onsite.app.exercises.systemdesign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.platform.context.AdviceParts;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.drawing.DesignCanvas;
import onsite.app.platform.modelclient.TokenUsage;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.Recommendation;
import onsite.app.platform.rounds.DebriefView;
import onsite.app.platform.rounds.DebriefView.Link;
import onsite.app.platform.rounds.MockRoundLinker;
import onsite.app.platform.rounds.ReadingStore;
import onsite.app.platform.rounds.ReadingView;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.session.Session;
import onsite.coach.mock.Scorecard;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.text.HumanFormat;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.ReferenceDesign;
import onsite.systemdesign.faults.SimulationOutcome;
import onsite.systemdesign.grading.DesignScorecard;
import onsite.systemdesign.grading.DesignScorecard.Flaw;
import onsite.systemdesign.grading.DesignScorecard.Topic;
import onsite.systemdesign.grading.ModelClaims;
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
/// @param advice empty if it has no mock round, like a repair
/// @param roundContinues whether the mock round has yet to end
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
        Optional<AdviceParts> advice,
        boolean roundContinues) {
    private static final Set<Topic> OF_THE_DESIGN = EnumSet.of(Topic.PEAK, Topic.FAULTS, Topic.MACHINES, Topic.COST);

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
            UserContext user,
            MockRoundLinker rounds,
            Optional<String> onward,
            LessonProgress lessons,
            Optional<AdviceParts> advice) {
        DesignSession over = session.state();
        DesignScorecard marks = DesignScorecard.of(over);
        Optional<DeepDiveQuestion> dive = marks.weakest().flatMap(Flaw::dive);
        Optional<SimulationOutcome> outcome =
                dive.map(it -> over.measured().get(it.id())).or(over::measuredPeak);
        DebriefView shared = shared(session, user, rounds, links(over, lessons))
                .withUsage(TokenUsage.of(user.journal(), RoundState.subject(over.mockRound())));
        Optional<RoundState> round = DesignSessionType.round(user, over.mockRound());
        boolean hides = hidesAnswers(over, advice);
        Optional<String> fix = !hides && needsRepair(over, marks)
                ? Optional.of(dive.map(DeepDiveQuestion::id).orElse(""))
                : Optional.empty();
        return new DesignDebrief(
                session.address(),
                hides ? withoutLinks(shared) : shared,
                onward,
                fix,
                onward.isEmpty() && fix.isEmpty() ? advice.flatMap(AdviceParts::next) : Optional.empty(),
                outcome.map(it -> DesignCanvas.inInterview(over.board(), "", it.busy())),
                new DesignComparisons(over, round.flatMap(it -> new ReadingStore(user.journal()).find(it.subject())))
                        .all(),
                over,
                ReferenceDesign.of(over.interview(), over.scale()),
                advice,
                round.filter(it -> !it.ended()).isPresent());
    }

    /// Whether follow-up questions may still come, which the strong answers would give away.
    public boolean hidesAnswers() {
        return hidesAnswers(over, advice);
    }

    private static boolean hidesAnswers(DesignSession over, Optional<AdviceParts> advice) {
        return !over.isRepair() && advice.filter(it -> !it.open()).isPresent();
    }

    /// They lead to a worked design, and to another try.
    private static DebriefView withoutLinks(DebriefView view) {
        return new DebriefView(
                view.subject(),
                view.headline(),
                view.weakest(),
                view.result(),
                view.why(),
                view.guess(),
                view.rows(),
                List.of(),
                view.words());
    }

    private static Link tryAgain(DesignSession over) {
        return new Link(
                "Try again with new numbers",
                "/" + SystemDesignType.KIND + "/" + over.interview().slug(),
                "");
    }

    private static DebriefView shared(
            Session<DesignEvent, DesignSession> session, UserContext user, MockRoundLinker rounds, List<Link> links) {
        DesignSession over = session.state();
        SessionScore score = backedScore(session, user);
        DebriefView measured = DebriefView.of(subject(over), score, over.guess(), links);
        return over.needsReader() && !over.isRehearsal()
                ? rounds.withWords(over.mockRound(), measured, score.points())
                : measured;
    }

    /// The stored score, without the points for notes that the reader didn't find in the candidate's words.
    private static SessionScore backedScore(Session<DesignEvent, DesignSession> session, UserContext user) {
        return DesignSessionType.round(user, session.state().mockRound())
                .flatMap(round -> new ReadingStore(user.journal()).find(round.subject()))
                .flatMap(reading -> new ModelClaims(session.state()).withoutRejected(reading))
                .map(DesignDebrief::scoreOf)
                .orElseGet(session::score);
    }

    /// Whether "Get feedback" takes the place of the offer to repair the design.
    public boolean offersFixBeside() {
        return fix.isPresent()
                && onward.isEmpty()
                && shared.words().filter(ReadingView::urgent).isPresent();
    }

    private static boolean needsRepair(DesignSession over, DesignScorecard marks) {
        if (!marks.works()) {
            return over.design().hasDrawn();
        }
        return marks.rows().stream()
                .anyMatch(
                        row -> OF_THE_DESIGN.contains(row.topic()) && row.flaw().isPresent());
    }

    static SessionScore scoreOf(DesignSession over) {
        DesignScorecard marks = DesignScorecard.of(over);
        List<ScoreRow> rows = new ArrayList<>();
        marks.rows().forEach(row -> rows.add(scoreRow(row)));
        String rest = "Only your estimates count until you have a design that works.";
        String why =
                marks.works() || over.isRepair() || over.isRehearsal() || !over.isSimulated() ? marks.withheld() : rest;
        int noted = new ModelClaims(over).points();
        if (noted > 0) {
            why = (why + " Feedback has to confirm that the interviewer's notes match your words, or you lose "
                            + HumanFormat.count(noted, "point") + ".")
                    .strip();
        }
        Optional<SessionScore.Moment> weakest = marks.weakest()
                .map(flaw -> new SessionScore.Moment(
                        HumanFormat.clock(Duration.between(over.began(), flaw.at())), flaw.measured(), flaw.advice()));
        return new SessionScore(
                marks.points(), marks.vote(), marks.headline(), weakest, result(over, marks), why, rows);
    }

    private static ScoreRow scoreRow(DesignScorecard.Row row) {
        return row.topic() == Topic.HINTS
                ? new ScoreRow(row.topic().label(), 0, 0, "−" + Math.abs(row.points()), row.measured())
                : new ScoreRow(row.topic().label(), row.points(), row.most(), row.measured());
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

    /// With a reader, only the mock round can add a vote.
    private static String result(DesignSession over, DesignScorecard marks) {
        if (!over.isSimulated()) {
            return "Not graded";
        }
        if (over.isRepair()) {
            return "A repair isn't graded";
        }
        return over.needsReader() && marks.vote().isPresent()
                ? marks.points() + " of " + Scorecard.MOST
                : Scorecard.words(marks.points(), marks.vote());
    }

    public DesignCanvas referencePicture() {
        return DesignCanvas.of(reference.text(), "", Map.of());
    }

    public String referenceCost() {
        return MetricFormat.dollars(reference.drawing().cost());
    }
}
