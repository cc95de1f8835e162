package onsite.app.interview.friend;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.security.RouteRole;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Function;
import onsite.app.interview.debrief.RoundDebrief;
import onsite.app.interview.friend.RoundWithFriend.Phase;
import onsite.app.interview.mock.MockFormFields;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.SandboxStatus;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.runner.language.StarterCode;

/// Routes for both participants' actions in a round with a friend, other than typing. Each is a form, and stores the
/// same event as in any other round.
///
/// @param seat authorizes a request, and rejects non-participants
record SharedRoundActions(
        SharedRoundAccess rounds, InterviewerBriefBuilder briefs, Function<Context, RoundWithFriend> seat) {
    private static final int INPUTS_MAX = 10;
    private static final int EVENTS_MAX = 1000;

    /// The index of the only exercise.
    private static final int ITEM = 0;

    void addTo(RoutesConfig routes, String path, RouteRole... access) {
        Map<String, BiConsumer<Context, RoundWithFriend>> actions = new LinkedHashMap<>();
        actions.put("/begin", interviewer((_, shared) -> begin(shared)));
        actions.put(
                "/pause", interviewer(running((_, shared) -> add(shared, new MockEvent.Paused(OptionalInt.of(ITEM))))));
        actions.put(
                "/resume",
                interviewer(running((_, shared) -> add(shared, new MockEvent.Resumed(OptionalInt.of(ITEM))))));
        actions.put("/stage", interviewer(running(this::stage)));
        actions.put("/show", interviewer(running(this::show)));
        actions.put("/grade", interviewer(this::grade));
        actions.put("/language", running(this::speak));
        actions.put("/run", running(this::run));
        actions.put("/end", (_, shared) -> end(shared));
        actions.forEach((name, action) -> routes.post(path + name, context -> act(context, action), access));
    }

    private void act(Context context, BiConsumer<Context, RoundWithFriend> action) {
        RoundWithFriend shared = seat.apply(context);
        action.accept(context, shared);
        rounds.presence().changed(shared.id());
        context.redirect(shared.address(), HttpStatus.SEE_OTHER);
    }

    private static BiConsumer<Context, RoundWithFriend> interviewer(BiConsumer<Context, RoundWithFriend> action) {
        return (context, shared) -> {
            if (!shared.interviews()) {
                throw Refusals.forbidden("Interviewer only", "Only the interviewer can do that.");
            }
            action.accept(context, shared);
        };
    }

    private BiConsumer<Context, RoundWithFriend> running(BiConsumer<Context, RoundWithFriend> action) {
        return (context, shared) -> {
            Instant now = rounds.app().now();
            if (shared.phase(now) != Phase.RUNNING) {
                throw Refusals.conflict(
                        "Not now", shared.round().ended() ? "The round is over." : "The round hasn't started yet.");
            }
            requireRecent(shared, now);
            requireRoom(shared);
            action.accept(context, shared);
        };
    }

    static void requireRecent(RoundWithFriend shared, Instant now) {
        if (now.isAfter(shared.link().worksUntil())) {
            throw Refusals.conflict("Too late", "This link is over two days old. Make a new one to go on.");
        }
    }

    private static void requireRoom(RoundWithFriend shared) {
        if (shared.events() >= EVENTS_MAX) {
            throw Refusals.conflict(
                    "Too much",
                    "This round has reached its limit of " + EVENTS_MAX + " actions. End it, and start another.");
        }
    }

    private void add(RoundWithFriend shared, MockEvent event) {
        rounds.sessions(shared).add(shared.round(), event);
    }

    /// Starts the round. Idempotent, even across servers.
    private void begin(RoundWithFriend before) {
        Optional<Problem> problem = briefs.of(before).problem();
        rounds.app().store().inTransaction(before.link().candidate(), () -> {
            RoundWithFriend shared = rounds.again(before);
            if (shared.events() > 0) {
                return;
            }
            if (shared.phase(rounds.app().now()) != Phase.READY) {
                throw Refusals.conflict("Not now", "There's nobody to interview.");
            }
            if (problem.isEmpty()) {
                rounds.text(shared.id(), RoundWithFriend.DRAWING).startWith(SharedDiagramRoutes.FIRST);
            }
            for (Language language : Language.PROGRAMMING) {
                problem.map(each -> StarterCode.of(each, language))
                        .ifPresent(rounds.text(shared.id(), language.id())::startWith);
            }
            add(shared, shared.round().plan());
        });
    }

    private void stage(Context context, RoundWithFriend shared) {
        int stage = MockFormFields.number(context, "stage");
        int stages = rounds.mocks().stages(shared.round(), shared.item()).size();
        if (stage >= stages) {
            throw Refusals.notFound("No such stage", "This round has " + stages + " stages.");
        }
        add(shared, new MockEvent.Stage(ITEM, stage));
    }

    /// Shows the candidate a hint, answer or follow-up. Only prepared texts are allowed, so that nobody sends a
    /// private note by mistake.
    private void show(Context context, RoundWithFriend shared) {
        InterviewerNotes secrets = briefs.of(shared).secrets();
        int index = MockFormFields.number(context, "index");
        String what = MockFormFields.text(context, "what");
        List<String> texts = switch (what) {
            case "hint" -> secrets.hints();
            case "answer" ->
                secrets.clarifications().stream()
                        .map(SharedRoundActions::answer)
                        .toList();
            case "follow-up" ->
                secrets.followUps().stream()
                        .map(InterviewerNotes.Question::question)
                        .toList();
            default -> List.of();
        };
        if (index >= texts.size()) {
            throw Refusals.notFound("Not found", "There's no such hint, answer or follow-up.");
        }
        if (what.equals("hint")) {
            add(shared, new MockEvent.Hint(ITEM, OptionalInt.of(index), true));
        } else if (!isShown(shared, texts.get(index))) {
            add(shared, new MockEvent.Said(ITEM, texts.get(index)));
        }
    }

    /// Includes the question, because an answer such as "No" makes no sense alone.
    static String answer(InterviewerNotes.Question question) {
        return "*" + question.question() + "*\n\n" + question.answer();
    }

    static boolean isShown(RoundWithFriend shared, String text) {
        return shared.item().said().stream().anyMatch(said -> said.text().equals(text));
    }

    private void speak(Context context, RoundWithFriend shared) {
        rounds.links().setLanguage(shared.id(), language(context, shared).id());
    }

    private static Language language(Context context, RoundWithFriend shared) {
        Optional<Language> language = Language.of(FormParams.field(context, "language"));
        if (language.isEmpty() || !shared.isCoding()) {
            throw Refusals.invalid("Unknown language", "Use " + Language.IDS + ", in a coding round.");
        }
        return language.get();
    }

    /// Runs all tests if asked to. Otherwise it runs the typed `input`, or the examples.
    private void run(Context context, RoundWithFriend shared) {
        Language language = language(context, shared);
        if (!shared.host() && rounds.app().templates().protection() == SandboxStatus.WAIVED) {
            throw Refusals.forbidden(
                    "No sandbox", "This computer has no sandbox, so only " + shared.other() + " can run code.");
        }
        if (shared.run()
                .filter(run ->
                        run.judged().isEmpty() && rounds.app().submissions().awaited(run.id()))
                .isPresent()) {
            throw Refusals.conflict("Still running", "Wait for the result of the last run.");
        }
        Problem problem = briefs.of(shared).problem().orElseThrow();
        String input = MockFormFields.text(context, "input");
        boolean all = FormParams.field(context, "scope").equals("all");
        TestScope scope = all
                ? new TestScope.All()
                : input.isEmpty()
                        ? new TestScope.Samples()
                        : new TestScope.Custom(rounds.app().inputCheck().inputs(problem, input, INPUTS_MAX));
        Submission code = MockFormFields.submission(shared.item(), language, text(shared, language.id()));
        SubmissionId id = rounds.app().submissions().submit(shared.link().candidate(), code, scope);
        add(shared, all ? new MockEvent.Submitted(ITEM, Optional.of(id)) : new MockEvent.Run(ITEM, Optional.of(id)));
        rounds.mocks().onVerdict(id, () -> rounds.presence().changed(shared.id()));
    }

    /// A shared text, with the characters that databases can't store replaced: NUL and unpaired surrogates.
    private String text(RoundWithFriend shared, String name) {
        String text = rounds.text(shared.id(), name).now().replace('\0', ' ');
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /// Ends the round, and copies the code or the diagram into the candidate's journal, which outlives the link.
    void end(RoundWithFriend before) {
        rounds.app().store().inTransaction(before.link().candidate(), () -> {
            RoundWithFriend shared = rounds.again(before);
            if (shared.phase(rounds.app().now()) != Phase.RUNNING) {
                return;
            }
            String text = text(shared, shared.link().language());
            Language.of(shared.link().language())
                    .ifPresentOrElse(
                            language -> keep(shared, language, text),
                            () -> add(shared, new MockEvent.Notes(ITEM, text)));
            add(shared, new MockEvent.Ended(OptionalInt.of(ITEM)));
        });
    }

    private void keep(RoundWithFriend shared, Language language, String code) {
        rounds.app()
                .store()
                .journal(shared.link().candidate())
                .drafts()
                .save(
                        new DraftKey.OfRound(shared.id(), 0, language),
                        new Draft.Text(code, Optional.empty()),
                        Draft.Origin.UNKNOWN,
                        0,
                        List.of(),
                        rounds.app().now());
    }

    private void grade(Context context, RoundWithFriend shared) {
        requireRoom(shared);

        rounds.app().store().inTransaction(shared.link().candidate(), () -> {
            RoundDebrief.of(rounds.candidate(shared), shared.round()).takeFriendsGrade(context);
            rounds.links().shareNotes(shared.id(), context.formParam("share") != null);
        });
    }
}
