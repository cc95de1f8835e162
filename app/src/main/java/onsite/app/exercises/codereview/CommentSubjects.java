package onsite.app.exercises.codereview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.answers.Exchanges;
import onsite.app.platform.answers.FeedbackLink;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.store.SubmissionId;
import onsite.catalog.interview.Bar;
import onsite.codebase.change.ChangeEvent;
import onsite.codebase.change.ChangeEvent.Comment;
import onsite.codebase.change.ChangeReview;
import onsite.codebase.change.ChangeRound;
import onsite.codebase.change.PullRequest;
import onsite.codebase.diff.MultiFileDiff;
import onsite.debrief.Debrief;
import onsite.debrief.Measured;
import onsite.debrief.Reader;
import onsite.debrief.Round;

/// Asks a model or a friend whether the blocking comments name the faults that nothing has proved. The notes give the
/// faults away, so that waits until every review is in.
public record CommentSubjects(AppContext app) implements SubjectSource {
    private static final String KIND = "review";

    /// The view model of `confirm.jte`.
    ///
    /// @param feedback the URL at which to get it; empty if there's nothing more to read
    public record View(String address, Optional<String> feedback) {}

    private record Question(int change, ChangeReview review, PullRequest.Fault fault) {

        Round.Claim claim() {
            return new Round.Claim(
                    change + "/" + fault.id(),
                    "One of their comments on “%s” names this fault, or what it leads to: %s"
                            .formatted(review.change().name(), fault.says()));
        }
    }

    private record Line(int change, Comment comment) {}

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Optional<Subject> find(UserContext user, String id) {
        var sessions = new SessionStore<>(ChangeSessionType.FORMAT, user.journal(), app.clock(), Optional.empty());
        return SubmissionId.of(id).flatMap(sessions::find).flatMap(session -> subject(app, user, session));
    }

    private static List<Question> questions(ChangeRound round) {
        List<Question> questions = new ArrayList<>();
        for (int i = 0; i < round.reviews().size(); i++) {
            ChangeReview review = round.reviews().get(i);
            for (PullRequest.Fault fault : review.change().faults()) {
                if (!review.unconfirmed().isEmpty() && review.outcome(fault) != ChangeReview.Outcome.CAUGHT) {
                    questions.add(new Question(i, review, fault));
                }
            }
        }
        return questions;
    }

    /// Each takes two lines of the timeline: where it is, and what it says.
    private static List<Line> lines(ChangeRound round) {
        return questions(round).stream()
                .flatMap(question ->
                        question.review().unconfirmed().stream().map(comment -> new Line(question.change(), comment)))
                .distinct()
                .toList();
    }

    private static Optional<Subject> subject(
            AppContext app, UserContext user, Session<ChangeEvent, ChangeRound> session) {
        ChangeRound state = session.state();
        if (!state.awaitsConfirmation()) {
            return Optional.empty();
        }
        var exchanges = new Exchanges();
        for (Line line : lines(state)) {
            PullRequest pull = state.reviews().get(line.change()).change();
            Comment comment = line.comment();
            String code = pull.line(comment.file(), comment.line()).orElse("").strip();
            exchanges.add(
                    "In “%s”, what's wrong with line %d of %s? %s"
                            .formatted(pull.name(), comment.line(), comment.file(), code),
                    comment.text());
        }
        String task = questions(state).stream()
                .map(question -> question.review().change())
                .distinct()
                .map(pull -> pull.name() + ": " + pull.purpose().strip())
                .collect(Collectors.joining("\n", "Grade only these blocking comments. The pull requests:\n", ""));
        Round round = new Round(
                        user.level(),
                        app.interview().bar(Bar.CODE_REVIEW),
                        task,
                        exchanges.timeline(),
                        Measured.NOTHING)
                .withClaims(questions(state).stream().map(Question::claim).toList());
        return Optional.of(new Subject(
                KIND + "/" + session.id().text(), "Your blocking comments", session.address(), round, false));
    }

    private static Optional<Debrief> debrief(UserContext user, Session<ChangeEvent, ChangeRound> session) {
        return new DebriefStore(user.journal())
                .find(KIND + "/" + session.id().text())
                .filter(Debrief::counts);
    }

    static View view(UserContext user, Session<ChangeEvent, ChangeRound> session) {
        boolean isOpen =
                session.state().awaitsConfirmation() && debrief(user, session).isEmpty();
        return new View(
                session.address(),
                isOpen
                        ? Optional.of(
                                FeedbackLink.address(KIND + "/" + session.id().text()))
                        : Optional.empty());
    }

    /// The comments in which a reader found a fault.
    static List<ChangeEvent.Confirm> confirmed(UserContext user, Session<ChangeEvent, ChangeRound> session) {
        Optional<Debrief> debrief = debrief(user, session);
        if (debrief.isEmpty() || !session.state().awaitsConfirmation()) {
            return List.of();
        }
        String by = debrief.get().reader().map(CommentSubjects::name).orElse("A model");
        List<Line> lines = lines(session.state());
        List<ChangeEvent.Confirm> confirmed = new ArrayList<>();
        for (Question question : questions(session.state())) {
            int index = debrief.get().confirmed().getOrDefault(question.claim().id(), 0) / 2 - 1;
            if (index >= 0 && index < lines.size() && lines.get(index).change() == question.change()) {
                confirmed.add(new ChangeEvent.Confirm(
                        question.change(),
                        lines.get(index).comment().number(),
                        question.fault().id(),
                        by));
            }
        }
        return List.copyOf(confirmed);
    }

    private static String name(Reader reader) {
        return reader.delivery() == Reader.Delivery.FRIEND ? "A friend's form on this computer" : "A model";
    }

    /// The description, the rules and the diff, as text.
    static String describe(PullRequest change) {
        var text = new StringBuilder(
                "The pull request: " + change.name() + "\n" + change.purpose() + "\n" + change.service());
        for (MultiFileDiff.File file :
                MultiFileDiff.between(change.base(), change.head()).files()) {
            text.append("\n").append(file.name()).append("\n");
            file.diff()
                    .rows()
                    .forEach(row -> text.append(row.sign()).append(row.text()).append("\n"));
        }
        return text.toString();
    }
}
