package onsite.app.platform.lifecycle;

import io.javalin.http.Context;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.html.Html;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.web.PageLayout.Section;
import onsite.coach.session.RetiredSession;
import onsite.coach.session.SessionScore;

/// Shows and lists a person's retired sessions.
public record RetiredPages(AppContext app) {
    public static final JournalEntryKind<RetiredSession> KIND =
            JournalEntryKind.of("retired", RetiredSession.class, Trait.COUNTED_BY_ID);

    private static final SessionScore UNFINISHED = new SessionScore(
            0, Optional.empty(), List.of("You didn't finish this."), Optional.empty(), "No result", "", List.of());

    /// @param onward the URL at which its mock round or loop continues
    public record View(
            RetiredSession session,
            FormattedTime began,
            DebriefView debrief,
            Optional<String> onward,
            Html help,
            Optional<DebriefParts> round) {}

    public record Link(String title, String address, FormattedTime began) {}

    /// Shows the session whose id is the path parameter `id`.
    ///
    /// @return false, without responding, if the person has no such retired session
    public boolean show(Context request) {
        UserContext user = app.user(request);
        Optional<JournalEntry<RetiredSession>> entry = find(user, request.pathParam("id"));
        entry.ifPresent(it ->
                app.show(request, "platform/lifecycle/session", it.body().title(), Section.PRACTICE, view(user, it)));
        return entry.isPresent();
    }

    private View view(UserContext user, JournalEntry<RetiredSession> entry) {
        RetiredSession session = entry.body();
        SessionScore score = user.journal().results(RoundEntries.SESSION_SCORE).all(entry.id()).stream()
                .findFirst()
                .orElse(UNFINISHED);
        return new View(
                session,
                app.formatted(session.began()),
                DebriefView.of(session.title(), score, List.of()),
                app.rooms().apply(user.person()).onward(session.round()),
                app.panels().help(app, user, session.round()),
                app.panels().debrief(app, user, session.round()));
    }

    /// The sessions of one type of exercise, newest first, for `past.jte`.
    public List<Link> past(UserContext user, String kind) {
        return user.journal().entries(KIND).current().stream()
                .filter(entry -> entry.body().exercise().is(kind))
                .sorted(Comparator.comparing(entry -> entry.body().began(), Comparator.reverseOrder()))
                .map(entry -> new Link(
                        entry.body().title(),
                        ExerciseRegistry.address(entry.body().exercise()) + "/" + entry.id(),
                        app.formatted(entry.body().began())))
                .toList();
    }

    /// The work in the session that a mock round opened; empty unless that is a retired one.
    public static Optional<Workspace> workspace(UserContext user, RoundExerciseState item) {
        return openedBy(user, item)
                .map(entry ->
                        new Workspace.InSession(List.of(), 1, entry.body().work(), Optional.of(entry.at()), _ -> {}));
    }

    /// Empty unless the session that a mock round opened is a retired one.
    public static Optional<String> title(UserContext user, RoundExerciseState item) {
        return openedBy(user, item).map(entry -> entry.body().title());
    }

    private static Optional<JournalEntry<RetiredSession>> openedBy(UserContext user, RoundExerciseState item) {
        return item.room().isEmpty()
                ? Optional.empty()
                : find(user, item.room().substring(item.room().lastIndexOf('/') + 1));
    }

    private static Optional<JournalEntry<RetiredSession>> find(UserContext user, String id) {
        return user.journal().entries(KIND).find(id);
    }
}
