package onsite.app.interview.mcp;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.mcp.RoundBriefing.Kind;
import onsite.app.interview.mock.MockContext;
import onsite.app.interview.room.InterviewSnapshot;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.Room;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.DraftKey;
import onsite.interviewer.Interviewer;

/// Describes a round for an assistant. Besides what the round's page shows, it has the interviewer's brief.
///
/// @param site the server's URL, for links
record RoundBriefer(MockContext mocks, UserContext user, RoundState round, String site) {
    private static final String CODING = """
            Actions:
            - test: input, expected. A test of the candidate's own, written like the examples.
            The candidate can run or submit at any time. What they say in the chat needs no action.""";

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

    private static final String DESIGN = """
            Actions:
            - go: step (estimate, design, deep-dive or wrap-up).
            - estimate: id, text. One calculation, as the candidate states it.
            - note: api, data. The candidate's API, or their tables and keys, in their own words.
            - predict: the fields that the deep dive lists. This runs its simulation.
            - next_dive: no fields.
            - confirm: no fields. After a submission, Onsite reads the design back. Use it only if the candidate agrees.
            Save a drawing with `run`. You may turn the candidate's description into YAML, but add nothing to it.
            Pass the candidate's words to `say` before you quote them for a simulation.""";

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

        InterviewSnapshot talk = InterviewSnapshot.of(mocks, user, round).orElseThrow();
        if (talk.interviewer().isEmpty()) {
            String elsewhere = "This exercise needs the browser. Ask the candidate to open " + site + round.address()
                    + ", and to tell you when they're done.";
            return briefing(Kind.ELSEWHERE, round.address(), elsewhere, List.of(), "");
        }
        List<String> lines = talk.lines().stream()
                .map(line -> (line.candidate() ? RoundBriefing.CANDIDATE : "Interviewer: ") + line.text())
                .toList();
        Interviewer interviewer = talk.interviewer().get();
        Optional<Workspace.WithConversation> design = mocks.user(user).ownConversation(round, item);
        if (design.isPresent()) {
            return briefing(
                    Kind.DESIGN,
                    item.room(),
                    setup(interviewer, DESIGN),
                    lines,
                    interviewer.timeLeft() + " " + design.get().describe());
        }
        if (item.isProblem()) {
            String actions = talk.starters() + "\n\n" + CODING + (item.plan().traced() ? TRACED : "");
            String offer = InterviewSnapshot.offersExtra(mocks, user, round) ? "\n\n" + EXTRA : "";
            return briefing(
                    Kind.CODING, round.address(), setup(interviewer, actions), lines, interviewer.now() + offer);
        }
        boolean isScripted = mocks.roundKinds().script(item.plan()).isPresent();
        return briefing(
                isScripted ? Kind.SCRIPTED : Kind.QUESTION,
                round.address(),
                setup(interviewer, isScripted ? browserActions(item) : ""),
                lines,
                interviewer.now());
    }

    /// Empty once the round is over, and for an exercise that needs the browser.
    Optional<Interviewer> interviewer() {
        return InterviewSnapshot.of(mocks, user, round).flatMap(InterviewSnapshot::interviewer);
    }

    private String browserActions(RoundExerciseState item) {
        String where = mocks.roundKinds().room(item.plan()) instanceof Room.OwnPage page
                ? """
            Ask the candidate to open that page now, and to press "%s": they work there, and talk to you here. \
            They have to finish on that page before you call end_round.""".formatted(page.button())
                : IN_EDITOR;
        return "The exercise is at " + site + round.address() + ". " + where + "\n\n" + LOOK;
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
                InterviewSnapshot.stage(mocks, user, round),
                kind == Kind.SCRIPTED && InterviewSnapshot.hasUnscoredWork(mocks, user, round),
                kind == Kind.QUESTION && InterviewSnapshot.isIntroducing(mocks, user, round));
    }

    private String entrance() {
        return round.current()
                .filter(item -> item.exercise().is(ExerciseRegistry.SYSTEM_DESIGN))
                .flatMap(_ -> InterviewSnapshot.of(mocks, user, round))
                .flatMap(InterviewSnapshot::entrance)
                .orElse("");
    }

    private String head() {
        return "%s, question %d of %d, about %d minutes. The candidate can follow along at %s."
                .formatted(
                        round.plan().title(),
                        round.item() + 1,
                        round.items().size(),
                        round.items().get(round.item()).plan().minutes(),
                        site + round.address());
    }

    private String setup(Interviewer interviewer, String actions) {
        String tools = interviewer.tools().stream()
                .map(tool -> "\n- " + tool.name() + ": " + tool.usage())
                .collect(Collectors.joining("", "Your tools, through use_tool:", ""));
        return Stream.of(head(), interviewer.briefing().text(), tools, actions)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n"));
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
