package onsite.app.interview.feedback;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import onsite.app.platform.answers.FeedbackLink;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.rounds.DebriefStore;
import onsite.debrief.CoachLine;
import onsite.debrief.Debrief;
import onsite.debrief.Reader;
import onsite.exercise.interview.Grade;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;

/// The view model of what every debrief has: its text or the ways to get one, the coach, and the round's lines.
///
/// @param server the model in Setup; empty if there's none that the person may use
/// @param automatic whether rounds go to it without a click
/// @param request for any chat; empty once a grade counts
/// @param coachRequest for any chat; empty with a model in Setup, or without a debrief
public record FeedbackView(
        Subject subject,
        Optional<Debrief> debrief,
        Optional<LlmEndpoint> server,
        boolean automatic,
        ModelFeedback.Progress writing,
        ModelFeedback.Progress answering,
        List<CoachLine> conversation,
        String request,
        String coachRequest) {

    private static final CoachLine OPENING =
            new CoachLine(CoachLine.Speaker.CANDIDATE, "I've read the debrief. Ask me what I want to talk about.");

    public static FeedbackView of(ModelFeedback model, UserContext user, Subject subject) {
        FeedbackService feedback = model.feedback();
        ModelAccess access = feedback.app().model(user);
        var writing = model.progress(user, subject.key(), ModelFeedback.Job.DEBRIEF);
        var answering = model.progress(user, subject.key(), ModelFeedback.Job.COACH);
        Optional<Debrief> debrief = subject.debrief(user.journal());
        boolean asks = debrief.filter(Debrief::counts).isEmpty() && !writing.running();
        return new FeedbackView(
                subject,
                debrief,
                access.server(),
                access.automaticSince().isPresent(),
                writing,
                answering,
                new DebriefStore(user.journal()).conversation(subject.key()),
                asks ? feedback.request(user, subject, true).textWithCheck() : "",
                debrief.isPresent() && access.server().isEmpty()
                        ? feedback.coach(user, subject, debrief.get(), true).request(List.of(OPENING), false)
                        : "");
    }

    /// The path below which its forms are.
    public String forms() {
        return FeedbackLink.address(subject.key());
    }

    /// Whether a reader can still give it a grade.
    public boolean isOpen() {
        return !request.isEmpty();
    }

    public boolean isRetry() {
        return subject.round().retry().isPresent();
    }

    public Html text() {
        return render(debrief.map(Debrief::text).orElse(""));
    }

    /// For a screen reader, when the debrief arrives.
    public String news() {
        String result = debrief.filter(Debrief::counts)
                .map(it -> it.better()
                        .map(better -> better ? "Better" : "Not better yet")
                        .orElseGet(it::label))
                .orElse("");
        return "Your debrief is here." + (result.isEmpty() ? "" : " " + result + ".");
    }

    /// A model's headings go below the page's own, on two levels.
    public static Html render(String markdown) {
        Node text = Markdown.parse(markdown);
        int top = Integer.MAX_VALUE;
        for (Node node = text.getFirstChild(); node != null; node = node.getNext()) {
            if (node instanceof Heading heading) {
                top = Math.min(top, heading.getLevel());
                heading.setLevel(heading.getLevel() == top ? 2 : 3);
            }
        }
        return Markdown.render(text);
    }

    /// Who read it, and what that means for the grade; empty without a reader.
    public String author() {
        return debrief.flatMap(Debrief::reader).map(this::author).orElse("");
    }

    private String author(Reader reader) {
        if (reader.delivery() == Reader.Delivery.FRIEND) {
            return "Graded by a friend.";
        }
        String read = "Read by " + reader.words()
                + ". Onsite checked the quotes that have a line number, but it can't check opinions.";
        return reader.delivery() == Reader.Delivery.MCP
                ? read + " The app also passed on your words, so make sure that they're yours."
                : read;
    }

    /// Why a model's grade doesn't count; empty if it does, or if it gave none.
    public String uncounted() {
        return debrief.filter(it ->
                        !it.counts() && (it.grade().isPresent() || it.better().isPresent()))
                .flatMap(Debrief::reader)
                .map(
                        reader -> "This " + (isRetry() ? "verdict" : "grade") + " doesn't count, because "
                                + reader.words()
                                + " hasn't passed Onsite's check, a few short rounds with known grades. Take its advice with care.")
                .orElse("");
    }

    /// Says that a ceiling lowered the reader's grade; empty if none did.
    public String capped() {
        return debrief.filter(it -> it.counts() && !it.capped().isEmpty())
                .map(it -> "Your reader voted higher, but the measurements allow no more than a "
                        + it.grade().orElseThrow().label().toLowerCase(Locale.ROOT) + ". " + it.capped())
                .orElse("");
    }

    /// Such as `This round would pass for a mid-level role.`; empty if the grade says it all.
    public String level() {
        return debrief.filter(it -> it.counts() && it.lowerLevel().isEmpty())
                .flatMap(it -> it.level()
                        .filter(shown -> shown != it.role()
                                || it.grade().filter(Grade::isForHiring).isPresent()))
                .map(shown -> "The level that it showed: " + shown.label().toLowerCase(Locale.ROOT) + ".")
                .orElse("");
    }

    public String destination() {
        return server.map(it -> it.isOnThisMachine()
                        ? it.model() + ", on this computer"
                        : it.model() + ", at " + it.recipient())
                .orElse("");
    }

    /// Whether the coach owes a reply, and isn't writing one.
    public boolean isUnanswered() {
        return !answering.running()
                && !conversation.isEmpty()
                && conversation.getLast().speaker() == CoachLine.Speaker.CANDIDATE;
    }
}
