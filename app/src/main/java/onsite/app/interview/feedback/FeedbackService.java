package onsite.app.interview.feedback;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.text.Refusals;
import onsite.debrief.Coach;
import onsite.debrief.Debrief;
import onsite.debrief.DebriefRequest;
import onsite.debrief.Reader;

/// Finds subjects, and stores their debriefs. Thread-safe.
public record FeedbackService(AppContext app, List<SubjectSource> sources) {

    /// Longer than any reply, even with a chat's prose around it.
    public static final int REPLY_MAX = 200_000;

    /// @throws RefusalException if the person has no such subject
    public Subject subject(UserContext user, String kind, String id) {
        return find(user, kind, id)
                .orElseThrow(
                        () -> Refusals.notFound("Nothing to read", "There are no finished answers at this address."));
    }

    public Optional<Subject> find(UserContext user, String kind, String id) {
        return source(kind).flatMap(source -> source.find(user, id));
    }

    private Optional<SubjectSource> source(String kind) {
        return sources.stream().filter(source -> source.kind().equals(kind)).findFirst();
    }

    /// @param remembers whether to include earlier debriefs
    public DebriefRequest request(UserContext user, Subject subject, boolean remembers) {
        return new DebriefRequest(subject.round(), earlier(user, subject, remembers));
    }

    private List<DebriefRequest.Earlier> earlier(UserContext user, Subject subject, boolean remembers) {
        return remembers ? source(subject.kind()).orElseThrow().earlier(user, subject.id()) : List.of();
    }

    /// @param remembers whether to include earlier debriefs, and the next interview
    Coach coach(UserContext user, Subject subject, Debrief debrief, boolean remembers) {
        return new Coach(
                subject.round(),
                debrief,
                earlier(user, subject, remembers),
                remembers ? nextInterview(user) : "",
                source(subject.kind()).orElseThrow().tools(user, subject.id()));
    }

    private String nextInterview(UserContext user) {
        return user.interviews().ahead().stream()
                .findFirst()
                .map(next -> "Today is %s. They're preparing for a %s%s. Its rounds: %s."
                        .formatted(
                                app.today(),
                                next.name(),
                                next.hasDate() ? " on " + next.date() : "",
                                next.rounds().stream()
                                        .map(round -> round.name())
                                        .collect(Collectors.joining(", "))))
                .orElse("");
    }

    /// Whether no grade that counts is stored yet.
    public static boolean isOpen(UserContext user, Subject subject) {
        return subject.debrief(user.journal()).filter(Debrief::counts).isEmpty();
    }

    /// Takes the reply of a chat or an app.
    public void takeReply(UserContext user, Subject subject, String reply, Reader.Delivery delivery)
            throws DebriefRequest.Unusable {
        store(user, subject, request(user, subject, false).readWithCheck(reply, new Reader(delivery, "")));
    }

    /// The first grade that counts stays.
    void store(UserContext user, Subject subject, Debrief debrief) {
        user.journal().inTransaction(() -> {
            if (isOpen(user, subject)) {
                subject.keep(debrief, user.journal(), app.now());
            }
        });
    }
}
