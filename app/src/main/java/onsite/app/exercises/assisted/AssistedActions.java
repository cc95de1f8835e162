package onsite.app.exercises.assisted;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.exercises.assisted.ScriptedAssistant.Reply;
import onsite.app.platform.lifecycle.Session;
import onsite.app.platform.lifecycle.SessionStore;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.ReplyFormat;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.RefusalReason;
import onsite.app.platform.text.Refusals;
import onsite.coach.session.SessionScore;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.AssistedTestRunner;
import onsite.codebase.assisted.ProposedEdit;
import onsite.codebase.assisted.TestRun;
import onsite.codebase.assisted.round.AssistedEvent;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.codebase.assisted.round.AssistedRound.Phase;
import onsite.codebase.assisted.round.FileDeltas;
import onsite.codebase.assisted.round.HiddenTestReplay;
import onsite.codebase.assisted.round.LlmProposalParser;
import onsite.codebase.assisted.round.PresentedProposal;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;

/// The candidate's actions in one round, from the browser or a terminal. An invalid action throws [RefusalException]
/// and changes nothing.
record AssistedActions(
        SessionStore<AssistedEvent, AssistedRound> sessions,
        SubmissionId id,
        AssistedExercise exercise,
        Supplier<ProgramRunner> runner) {
    private static final int TEXT_MAX = 4_000;

    private interface Job<T> {
        T run(AssistedTestRunner tester) throws IOException, InterruptedException;
    }

    static SessionStore.Format<AssistedEvent, AssistedRound> format(AssistedExercise exercise) {
        return new SessionStore.Format<>(
                exercise.id(),
                AssistedEntries.KIND,
                events -> AssistedRound.of(exercise, events),
                AssistedDebrief::scoreOf);
    }

    /// Returns the first event. The parameters are those of [AssistedEvent.Began].
    static List<AssistedEvent> begin(AssistedExercise exercise, long seed, String round, String folder) {
        return List.of(new AssistedEvent.Began(
                exercise.slug().text(),
                Long.toString(seed),
                round,
                folder,
                FileDeltas.between(Map.of(), exercise.starter())));
    }

    AssistedRound round() {
        return sessions.get(id.text()).state();
    }

    private void add(AssistedEvent event) {
        sessions.appendAnyway(id, event);
    }

    private static RefusalException refusal(String sentence) {
        return Refusals.conflict("Not now", sentence);
    }

    private AssistedRound coding() {
        AssistedRound round = round();
        if (round.phase() != Phase.CODING) {
            throw refusal("The coding part of this round is over.");
        }
        return round;
    }

    private AssistedRound editable() {
        AssistedRound round = round();
        return round.first(AssistedEvent.Reopened.class).isPresent() ? round : coding();
    }

    /// Ignores files that the candidate may not edit.
    void save(Map<String, String> files) {
        SortedMap<String, String> own = exercise.own(files);
        if (own.equals(round().files())) {
            return;
        }
        try {
            var _ = new Submission(exercise.id(), exercise.about().language(), own, Optional.empty());
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Not saved", "Onsite can't save this: " + e.getMessage() + ".");
        }
        add(new AssistedEvent.Edited(FileDeltas.between(editable().files(), own)));
    }

    /// Runs the visible tests and the candidate's own; during the repair, the hidden ones, too.
    TestRun test() throws InterruptedException {
        AssistedRound round = editable();
        TestRun run = withTester(tester -> {
            TestRun visible = tester.visible(round.files(), round.stage());
            if (round.phase() == Phase.CODING || visible.trouble().isPresent()) {
                return visible;
            }
            TestRun all = tester.all(round.files(), round.stage());
            var results = new ArrayList<>(all.results());
            results.addAll(visible.of(TestRun.Source.OWN));
            return new TestRun(results, all.trouble(), all.messages());
        });
        add(new AssistedEvent.Tested(Optional.of(run)));
        return run;
    }

    private <T> T withTester(Job<T> job) throws InterruptedException {
        try (ExecutionSlot slot = runner.get().acquire(JudgingListener.NONE)) {
            slot.moveToUntimedPool();
            return job.run(new AssistedTestRunner(exercise, slot));
        } catch (IOException e) {
            throw Refusals.unavailable("Can't run", "Onsite couldn't run the program: " + e.getMessage());
        }
    }

    /// @param text the candidate's message, as the chat shows it
    void ask(String text, Function<ScriptedAssistant, Reply> request) {
        Reply reply = request.apply(new ScriptedAssistant(coding()));
        add(new AssistedEvent.Asked(checked(text), ""));
        switch (reply) {
            case Reply.Words(String words) -> add(new AssistedEvent.Replied(words, ""));
            case Reply.Change(ProposedEdit it) -> add(new AssistedEvent.Proposed(it.id(), "", ""));
        }
    }

    private static String checked(String text) {
        if (text.isBlank() || text.length() > TEXT_MAX) {
            throw Refusals.invalid(
                    "Can't ask that",
                    text.isBlank()
                            ? "Say what you'd like the assistant to do."
                            : "A request can have at most 4,000 characters.");
        }
        return text.strip();
    }

    void allow(LanguageModelClient model) {
        add(new AssistedEvent.Allowed(model.server().serverDigest()));
    }

    /// Blocks until the model replies. If it fails, the conversation is unchanged.
    void ask(String text, LanguageModelClient model) {
        AssistedRound round = coding();
        if (!LlmAssistantPrompt.isAllowed(round, model.server())) {
            throw refusal("You haven't allowed Onsite to send your code to "
                    + model.server().recipient()
                    + ".");
        }
        var messages = new ArrayList<>(LlmAssistantPrompt.messages(round));
        messages.add(new LanguageModelClient.Message("user", checked(text)));
        String reply;
        try {
            reply = model.reply(messages, ReplyFormat.TEXT);
        } catch (LanguageModelClient.Unavailable e) {
            throw new RefusalException(RefusalReason.OTHER_SERVER_FAILED, "No reply", e.sentence());
        }
        coding();
        String name = model.server().model();
        add(new AssistedEvent.Asked(text.strip(), name));
        add(
                LlmProposalParser.proposal(exercise, reply).isPresent()
                        ? new AssistedEvent.Proposed("", reply, name)
                        : new AssistedEvent.Replied(reply, name));
    }

    PresentedProposal open() {
        return coding().open().orElseThrow(() -> refusal("No proposal is open. Ask for one first."));
    }

    void apply() {
        PresentedProposal offer = open();
        SortedMap<String, String> files = round().files();
        if (!offer.fits(files)) {
            throw refusal("The lines that this proposal replaces have changed. Copy it by hand.");
        }
        add(new AssistedEvent.Applied(
                offer.made().number(),
                FileDeltas.between(files, offer.proposal().applyTo(files))));
    }

    /// Records that the candidate copied the open proposal by hand.
    void copied() {
        PresentedProposal offer = open();
        if (round().files().equals(offer.made().files())) {
            throw refusal("Your code hasn't changed yet. Copy the proposal into it first.");
        }
        add(new AssistedEvent.Applied(offer.made().number(), Map.of()));
    }

    /// @param line the text of the line that the candidate blames; empty for no reason
    void discard(String line) {
        add(new AssistedEvent.Discarded(open().made().number(), line.substring(0, Math.min(line.length(), TEXT_MAX))));
    }

    /// Discards the open proposal, unless the assistant has no other.
    void anotherWay(String line) {
        PresentedProposal offer = open();
        Optional<ProposedEdit> other = new ScriptedAssistant(round()).instead(offer.proposal());
        if (other.isPresent()) {
            discard(line);
        }
        ask(
                "Another way",
                _ -> other.<Reply>map(Reply.Change::new).orElse(new Reply.Words("That's the only way I see.")));
    }

    void undo() {
        AssistedRound round = coding();
        PresentedProposal offer = round.undoable()
                .orElseThrow(
                        () -> refusal("There's nothing to undo. Once you've edited a file, change it back by hand."));
        Map<String, String> before = round.filesBefore(offer.decision().orElseThrow());
        var files = new TreeMap<>(round.files());
        offer.proposal().edits().forEach(edit -> files.compute(edit.file(), (name, _) -> before.get(name)));
        add(new AssistedEvent.Undid(offer.made().number(), FileDeltas.between(round.files(), files)));
    }

    /// Advances to the next stage, or to the questions after the last one.
    void advance() {
        add(coding().stage() < exercise.stages() ? new AssistedEvent.Advanced() : new AssistedEvent.Stopped());
    }

    /// Skips to the questions from any stage.
    void stop() {
        coding();
        add(new AssistedEvent.Stopped());
    }

    void answer(List<String> answers) {
        if (round().phase() != Phase.QUESTIONS) {
            throw refusal("The questions aren't open now.");
        }
        var fields = new HashMap<String, String>();
        for (int i = 0; i < answers.size(); i++) {
            fields.put("answer" + i, answers.get(i).isBlank() ? "" : checked(answers.get(i)));
        }
        add(new AssistedEvent.Answered(fields));
    }

    /// Replays the round once its code is final, and scores it once the questions are answered. Takes several
    /// seconds, and isn't thread-safe.
    void conclude() throws InterruptedException {
        AssistedRound stopped = round();
        if (stopped.phase() != Phase.CODING && stopped.replay().isEmpty()) {
            HiddenTestReplay replay = withTester(tester -> HiddenTestReplay.of(stopped, tester));
            add(new AssistedEvent.Replayed(Optional.of(replay)));
        }
        Session<AssistedEvent, AssistedRound> session = sessions.get(id.text());
        if (session.state().phase() == Phase.WAITING) {
            session.append(new AssistedEvent.Scored());
        }
    }

    /// Starts the repair phase, which doesn't affect the score.
    void reopen() {
        AssistedRound round = round();
        if (round.phase() != Phase.OVER) {
            throw refusal("You can repair your code after the debrief.");
        }
        if (round.first(AssistedEvent.Reopened.class).isEmpty()) {
            add(new AssistedEvent.Reopened());
        }
    }

    SessionScore score() {
        return sessions.get(id.text()).score();
    }
}
