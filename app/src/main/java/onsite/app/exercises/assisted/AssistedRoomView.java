package onsite.app.exercises.assisted;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import onsite.app.platform.context.RoundPanel;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.modelclient.LlmEndpoint;
import onsite.app.platform.submissions.InitialEditorCode;
import onsite.app.platform.web.JsonResponses;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.codebase.assisted.round.AssistedScore;
import onsite.codebase.assisted.round.AssistedStep;
import onsite.codebase.assisted.round.HiddenTestReplay;
import onsite.codebase.assisted.round.PresentedProposal;
import onsite.codebase.assisted.round.ProposalDecision;
import onsite.codebase.diff.MultiFileDiff;

/// The view model of an assisted round's workspace. It never reveals whether a proposal is correct.
///
/// @param model the candidate's own language model, if they have one
public record AssistedRoomView(
        String address, AssistedRound round, Optional<LlmEndpoint> model, Instant now, Optional<RoundPanel> panel) {
    public static final int REPAIR_MINUTES = 5;

    /// @param mine whether the candidate said it
    public record Line(String speaker, boolean mine, Html text) {}

    /// @param number identifies the proposal in a form
    /// @param fits false if the candidate has to copy it by hand
    public record Open(
            int number,
            String speaker,
            String title,
            Html says,
            MultiFileDiff changes,
            boolean fits,
            boolean prepared) {}

    public AssistedExercise exercise() {
        return round.exercise();
    }

    public boolean isCoding() {
        return round.phase() == AssistedRound.Phase.CODING;
    }

    public boolean isRepair() {
        return round.phase() == AssistedRound.Phase.OVER;
    }

    public long seconds() {
        AssistedStep start =
                round.first(AssistedEvent.Reopened.class).orElse(round.steps().getFirst());
        return Duration.between(start.at(), now).toSeconds();
    }

    public int secondsMost() {
        return 60 * (isRepair() ? REPAIR_MINUTES : exercise().about().minutes());
    }

    public Html task(int stage) {
        return Markdown.render(exercise().stage(stage).task());
    }

    /// The README without its title, which the page already shows.
    public Html readme() {
        return Markdown.render(exercise().readme().replaceFirst("\\A# .*", ""));
    }

    /// The latest test results. During the repair, they're the debrief's until the candidate reruns the tests.
    public Optional<TestRun> tests() {
        int since = round.first(AssistedEvent.Reopened.class)
                .map(AssistedStep::number)
                .orElse(0);
        return round.lastTested()
                .filter(step -> step.number() > since)
                .flatMap(AssistedStep::testRun)
                .or(() -> isRepair() ? round.replay().map(HiddenTestReplay::last) : Optional.empty());
    }

    public boolean areTestsOld() {
        return !isRepair()
                && round.lastTested()
                        .filter(step -> !step.files().equals(round.files()))
                        .isPresent();
    }

    public List<Line> lines() {
        var lines = new ArrayList<Line>();
        List<PresentedProposal> offers = round.offers();
        for (AssistedStep step : round.steps()) {
            if (step.is(AssistedEvent.Asked.class)) {
                lines.add(new Line("You", true, plain(step.text())));
            } else if (step.is(AssistedEvent.Replied.class)) {
                lines.add(new Line(speaker(step), false, Markdown.render(step.text())));
            }
            offers.stream()
                    .filter(offer -> offer.made().number() == step.number())
                    .filter(offer -> offer.closed().isPresent())
                    .map(offer -> offer.proposal().title() + " (" + state(offer) + ")")
                    .forEach(text -> lines.add(new Line(speaker(step), false, plain(text))));
        }
        return lines;
    }

    /// The prepared requests to click after one that the assistant didn't understand.
    public List<String> choices() {
        return new ScriptedAssistant(round).choices();
    }

    private static Html plain(String text) {
        return Markdown.render(text.replaceAll("\\p{Punct}", "\\\\$0"));
    }

    private static String state(PresentedProposal offer) {
        if (offer.isApplied()) {
            return offer.isKept() ? "applied" : "undone";
        }
        return offer.decision().isPresent() ? "discarded" : "left open";
    }

    static String speaker(AssistedStep step) {
        return step.model().isEmpty() ? "Assistant" : "Assistant (AI: " + step.model() + ")";
    }

    public Optional<Open> open() {
        return round.open()
                .map(offer -> new Open(
                        offer.made().number(),
                        speaker(offer.made()),
                        offer.proposal().title(),
                        Markdown.render(AssistedRoundFormatter.says(offer)),
                        offer.changes(round.files()),
                        offer.fits(round.files()),
                        !offer.isByModel()));
    }

    /// The title of the proposal that Undo would revert.
    public Optional<String> undoable() {
        return round.undoable().map(offer -> offer.proposal().title());
    }

    public boolean mayAskModel() {
        return model.filter(server -> LlmAssistantPrompt.isAllowed(round, server))
                .isPresent();
    }

    /// Whether the results are the debrief's, which lack the candidate's own tests.
    public boolean areTestsFromDebrief() {
        return isRepair()
                && round.first(AssistedEvent.Reopened.class)
                        .filter(start ->
                                round.all(AssistedEvent.Tested.class).noneMatch(step -> step.number() > start.number()))
                        .isPresent();
    }

    /// The file to open first: the stage's tests while coding, and afterward a source file that the candidate
    /// should read.
    private String firstFile() {
        String tests = exercise().stage(round.stage()).tests();
        if (isCoding()) {
            return tests;
        }
        Stream<String> blamed = isRepair()
                ? AssistedScore.of(round).decisions().stream()
                        .filter(each -> each.outcome() == ProposalDecision.Outcome.MISSED)
                        .flatMap(each -> each.blamed().stream())
                        .map(ProposalDecision.Blamed::file)
                : Stream.empty();
        Stream<String> changed = MultiFileDiff.between(exercise().starter(), round.files()).files().stream()
                .map(MultiFileDiff.File::name);
        return Stream.concat(blamed, changed)
                .filter(name -> round.files().containsKey(name))
                .filter(name -> !name.equals(exercise().dialect().ownTests()))
                .findFirst()
                .orElse(tests);
    }

    /// The JSON configuration for `assisted.js`.
    public Html json() {
        AssistedExercise exercise = exercise();
        var files = new TreeMap<>(round.files());
        var starter = new TreeMap<>(exercise.starter());
        var given = exercise.given(round.stage());
        files.putAll(given);
        starter.putAll(given);
        ObjectNode json = JsonResponses.object()
                .put("address", address)
                .put("language", exercise.about().language().id())
                .put("version", round.version())
                .put("text", InitialEditorCode.join(files))
                .put("first", firstFile())
                .put("tests", exercise.dialect().ownTests())
                .put("frozen", !isCoding() && !isRepair());
        given.keySet().forEach(json.putArray("locked")::add);
        var reserved = json.putArray("reserved");
        exercise.tests().keySet().forEach(reserved::add);
        exercise.hidden().keySet().forEach(reserved::add);
        reserved.add(exercise.dialect().question());
        return InitialEditorCode.script(
                json,
                List.of(InitialEditorCode.of(
                        exercise.about().language(), true, InitialEditorCode.join(starter), Optional.empty())));
    }
}
