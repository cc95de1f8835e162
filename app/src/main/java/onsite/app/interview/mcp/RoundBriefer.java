package onsite.app.interview.mcp;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.exercises.systemdesign.DesignRooms;
import onsite.app.interview.mcp.RoundBriefing.Kind;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.room.InterviewSnapshot;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundformats.Room;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.DraftKey;
import onsite.exercise.ComplexityClass;
import onsite.rubrics.TurnRequest;

/// Describes a round for an assistant. Besides what the round's page shows, it has the interviewer's brief.
///
/// @param site the server's URL, for links
record RoundBriefer(MockContext mocks, DesignRooms designs, UserContext user, RoundState round, String site) {
    private static final String CODING = """
            Actions:
            - approach: text, time, space. The candidate's plan and its complexity, from the list below.
            - test: input, expected. A test of the candidate's own, written like the examples.
            - hint: no fields. Only when the candidate asks for one; it counts against them.
            - complexity: time, space. Once the code is accepted.
            The candidate can run or submit at any time. What they say in the chat needs no action. Never write or fix the candidate's code.""";

    private static final String BOUND =
            " If the candidate states the best solution's bound with other variables, pass their expression instead.";
    private static final String TRACED =
            "\nIn this round, code can only be submitted. A test also needs the field trace: the candidate's own steps.";
    private static final String EXTRA =
            "There's time for an extra problem, which can't lower the grade. If the candidate wants it, use the action extra_problem.";
    private static final String IN_EDITOR = """
            Ask the candidate to open that page now: they write, run and submit their work there, and talk to you \
            here. If the exercise has several parts, a passing submission opens the next one.""";

    private static final String LOOK = """
            Actions:
            - look: no fields. Use it when they've submitted or moved on in the browser, to see what's new.""";

    private static final String HINT =
            "\n- hint: no fields. Only when the candidate asks for one; it counts against them.";

    private static final String DESIGN = """
            Actions:
            - go: step (estimate, design, deep-dive or wrap-up).
            - estimate: id, text. One calculation, as the candidate states it.
            - note: api, data. The candidate's API, or their tables and keys, in their own words.
            - predict: the fields that the deep dive lists. This runs its simulation.
            - next_dive: no fields.
            Save a drawing with `run`. You may turn the candidate's description into YAML, but add nothing to it.
            After a submission, the interviewer says the design back. Pass the candidate's answer to `say`.""";

    RoundBriefing briefing() {
        Optional<RoundExerciseState> current = !round.ended() ? round.current() : Optional.empty();
        if (current.isEmpty()) {
            String result = round.plan()
                    .loop()
                    .map(loop -> "The hiring decision will be at " + site + "/mocks/" + loop + ".")
                    .orElse("The debrief is at " + site + round.address() + ".");
            return briefing(Kind.OVER, round.address(), "", List.of(), result);
        }
        RoundExerciseState item = current.get();
        Optional<DesignRooms.Snapshot> design = designs.snapshot(user, item.room());
        if (design.isPresent()) {
            DesignRooms.Snapshot it = design.get();
            return briefing(Kind.DESIGN, item.room(), DESIGN, it.lines(), it.screen());
        }
        InterviewSnapshot talk = InterviewSnapshot.of(mocks, user, round).orElseThrow();
        if (talk.request().isEmpty()) {
            String elsewhere = "This exercise needs the browser. Ask the candidate to open " + site + round.address()
                    + ", and to tell you when they're done.";
            return briefing(Kind.ELSEWHERE, round.address(), elsewhere, List.of(), "");
        }
        List<String> lines = talk.lines().stream()
                .map(line -> (line.candidate() ? RoundBriefing.CANDIDATE : "Interviewer: ") + line.text())
                .toList();
        TurnRequest request = talk.request().get();
        if (item.isProblem()) {
            String actions = talk.starters() + "\n\n" + CODING + (item.plan().traced() ? TRACED : "")
                    + "\nComplexities: " + ComplexityClass.notations() + "." + BOUND;
            String offer = InterviewSnapshot.offersExtra(mocks, user, round) ? EXTRA : "";
            return briefing(Kind.CODING, round.address(), setup(request, actions), lines, offer);
        }
        if (mocks.formats().script(item.plan()).isPresent()) {
            return briefing(
                    Kind.SCRIPTED,
                    round.address(),
                    setup(request, browserActions(item, request)),
                    lines,
                    work(request));
        }
        return briefing(Kind.QUESTION, round.address(), setup(request, ""), lines, "");
    }

    private String browserActions(RoundExerciseState item, TurnRequest request) {
        String where = mocks.formats().room(item.plan()) instanceof Room.OwnPage page
                ? """
            Ask the candidate to open that page now, and to press "%s": they work there, and talk to you here. \
            They have to finish on that page before you call end_round.""".formatted(page.button())
                : IN_EDITOR;
        return "The exercise is at " + site + round.address() + ". " + where + "\n\n" + LOOK
                + (request.notes().containsKey("hints") ? HINT : "");
    }

    /// One paragraph, so that the assistant gets all of it after a change.
    private static String work(TurnRequest request) {
        if (request.work().isBlank()) {
            return "";
        }
        return request.work()
                .lines()
                .map(line -> "> " + line)
                .collect(Collectors.joining("\n", "The work on the candidate's screen. Don't repeat it:\n", ""));
    }

    private RoundBriefing briefing(Kind kind, String forms, String setup, List<String> lines, String screen) {
        return new RoundBriefing(
                kind,
                round.item(),
                round.items().size(),
                forms,
                entrance(),
                setup,
                lines,
                screen,
                draft(),
                nextRound(),
                InterviewSnapshot.isReading(mocks, user, round),
                InterviewSnapshot.stage(mocks, user, round),
                kind == Kind.SCRIPTED && InterviewSnapshot.hasUnscoredWork(mocks, user, round));
    }

    private String entrance() {
        return round.current()
                .filter(item -> item.exercise().is(ExerciseRegistry.SYSTEM_DESIGN))
                .flatMap(_ -> InterviewSnapshot.of(mocks, user, round))
                .flatMap(InterviewSnapshot::entrance)
                .orElse("");
    }

    private String setup(TurnRequest request, String actions) {
        String head = "%s, question %d of %d, about %d minutes. The candidate can follow along at %s."
                .formatted(
                        round.plan().title(),
                        round.item() + 1,
                        round.items().size(),
                        round.items().get(round.item()).plan().minutes(),
                        site + round.address());
        return Stream.of(
                        head,
                        request.statement(),
                        list("Prepared questions, by FACT_ID. Don't show them:", request.facts()),
                        list("Topics, by TOPIC_ID. Don't show them:", request.topics()),
                        list("Take notes on these, by LISTEN_ID (listenFor):", request.listenFor()),
                        notes(request),
                        actions)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    /// One paragraph each, because the assistant is only told about paragraphs that have changed.
    private static String notes(TurnRequest request) {
        return request.notes().entrySet().stream()
                .map(each ->
                        "Private, " + each.getKey() + ": " + each.getValue().replaceAll("\n{2,}", "\n"))
                .collect(Collectors.joining("\n\n"));
    }

    private static String list(String title, Map<String, String> items) {
        return items.isEmpty()
                ? ""
                : items.entrySet().stream()
                        .map(each -> "\n- " + each.getKey() + ": " + each.getValue())
                        .collect(Collectors.joining("", title, ""));
    }

    private Optional<RoundBriefing.Code> draft() {
        return mocks.sessions().of(user).codes(round.id()).stream()
                .flatMap(draft -> draft.editor() instanceof DraftKey.OfRound editor && editor.item() == round.item()
                        ? Stream.of(new RoundBriefing.Code(
                                editor.language().id(), draft.text().source()))
                        : Stream.empty())
                .findFirst();
    }

    private String nextRound() {
        int next = round.plan().number() + 1;
        return round.plan()
                .loop()
                .flatMap(mocks.sessions().of(user)::loop)
                .filter(loop -> next <= loop.loop().rounds().size())
                .map(loop -> "/mocks/" + loop.id() + "/rounds/" + next)
                .orElse("");
    }
}
