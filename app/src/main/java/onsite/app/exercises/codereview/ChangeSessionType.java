package onsite.app.exercises.codereview;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.answers.DebriefParts;
import onsite.app.platform.answers.DebriefView;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.lifecycle.RetiredPages;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionRunner;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.lifecycle.SessionType;
import onsite.app.platform.lifecycle.SessionType.StartPage;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.codebase.change.ChangeCatalog;
import onsite.codebase.change.ChangeEvent;
import onsite.codebase.change.ChangeReview;
import onsite.codebase.change.ChangeRound;
import onsite.codebase.change.PullRequest;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;

/// Starts a round of pull requests, and shows each review and the debrief.
public record ChangeSessionType(AppContext app, Supplier<ChangeCatalog> catalog)
        implements SessionType<ChangeEvent, ChangeRound> {
    public static final JournalEntryKind<ChangeEvent> KIND =
            JournalEntryKind.of("pull-request", ChangeEvent.class, Trait.COUNTED_BY_ID);

    static final SessionStore.Format<ChangeEvent, ChangeRound> FORMAT = new SessionStore.Format<>(
            ExerciseRegistry.CODE_REVIEW,
            KIND,
            events -> ChangeRound.of(ExerciseRegistry.CODE_REVIEW.slug(), events),
            ChangeRound::score);

    /// Changes from this many recent rounds are drawn last.
    private static final int RECENT = 6;

    @Override
    public SessionStore.Format<ChangeEvent, ChangeRound> format(ExerciseInfo exercise) {
        return FORMAT;
    }

    @Override
    public void addActions(RoutesConfig routes, SessionRunner<ChangeEvent, ChangeRound> runner) {
        new ChangeActions(app, runner, this).addTo(routes);
    }

    @Override
    public StartPage<ChangeRound> startPage() {
        return new StartPage<>(
                "exercises/codereview/start",
                over -> over.score().headline().getLast(),
                (user, start) -> new CodeReviewStartView(
                        start, languages(user), new RetiredPages(app).past(user, ExerciseRegistry.REVIEWS)));
    }

    /// The installed ones, the candidate's usual one first.
    private List<Language> languages(UserContext user) {
        Optional<Language> usual = user.usualLanguage();
        return Language.CORE.stream()
                .filter(it -> app.toolchains().apply(it).isPresent())
                .sorted(Comparator.comparing(it -> !usual.equals(Optional.of(it))))
                .toList();
    }

    @Override
    public Function<String, List<ChangeEvent>> begin(
            Context request, UserContext user, ExerciseInfo exercise, SessionStore<ChangeEvent, ChangeRound> sessions) {
        Language language = Language.of(FormParams.field(request, "language"))
                .filter(Language::isCore)
                .or(() -> languages(user).stream().findFirst())
                .orElse(Language.JAVA);
        Set<String> seen = sessions.all()
                .map(session -> session.state().submitted())
                .filter(reviews -> !reviews.isEmpty())
                .limit(RECENT)
                .flatMap(List::stream)
                .map(review -> review.change().slug())
                .collect(Collectors.toSet());
        List<PullRequest> changes = catalog.get().draw(language, seen, app.random());
        if (changes.size() < ChangeRound.SIZE) {
            throw Refusals.conflict(
                    "Nothing to review", "There aren't enough changes to review in " + language.label() + ".");
        }
        return round -> Stream.<ChangeEvent>concat(
                        Stream.of(new ChangeEvent.Begin(exercise.id().slug().text(), round)),
                        changes.stream().map(ChangeEvent.Change::new))
                .toList();
    }

    @Override
    public void showRoom(Context request, UserContext user, Session<ChangeEvent, ChangeRound> session) {
        if (session.state().current().isEmpty()) {
            var view = CommentSubjects.view(user, session);
            app.show(request, "exercises/codereview/confirm", "Code review", Section.PRACTICE, view);
            return;
        }
        showRoom(
                request, session, OpenForm.of(request, session.state().current().orElseThrow()));
    }

    void showRoom(Context request, Session<ChangeEvent, ChangeRound> session, OpenForm form) {
        ChangeRound round = session.state();
        var view = new ChangeRoomView(
                session.address(),
                round,
                round.current().orElseThrow(),
                Duration.between(session.began(), app.now()).toSeconds(),
                form,
                app.roundPanel(request, round.mockRound(), FORMAT.exercise()));
        app.show(request, "exercises/codereview/change-room", "Code review", Section.PRACTICE, view);
    }

    @Override
    public void showDebrief(
            Context request, UserContext user, Session<ChangeEvent, ChangeRound> session, Optional<String> onward) {
        ExerciseInfo exercise = CodeReviewFeature.EXERCISE;
        String mockRound = session.state().mockRound();
        var again = new DebriefView.Link("Review three more", ExerciseRegistry.address(exercise.id()), "");
        DebriefView measured = DebriefView.of(exercise.name(), session.score(), List.of(again));
        Optional<DebriefParts> parts = app.panels().debrief(app, user, mockRound);
        var debrief = new ChangeDebrief(
                measured,
                session.state().submitted(),
                onward,
                parts.map(DebriefParts::next).orElseGet(() -> user.next(exercise.id())),
                app.panels().help(app, user, mockRound),
                parts);
        app.show(
                request,
                "exercises/codereview/change-debrief",
                "Debrief: " + exercise.name(),
                Section.PRACTICE,
                debrief);
    }

    /// The interviewer sees the open change, and a reader all that were reviewed. Neither learns which have faults.
    @Override
    public Optional<Workspace> workspace(Session<ChangeEvent, ChangeRound> session) {
        ChangeRound round = session.state();
        String text = round.current().map(List::of).orElseGet(round::submitted).stream()
                .map(ChangeSessionType::describe)
                .collect(Collectors.joining("\n\n"));
        return Optional.of(new Workspace.InSession(
                List.of(),
                1,
                text,
                Optional.of(session.events().getLast().at()),
                request -> ChangeActions.end(app.user(request), session)));
    }

    private static String describe(ChangeReview review) {
        return Stream.concat(
                        Stream.of(CommentSubjects.describe(review.change())),
                        review.comments().stream()
                                .map(each -> "The candidate's comment on %s, line %d: %s"
                                        .formatted(each.file(), each.line(), each.text())))
                .collect(Collectors.joining("\n"));
    }
}
