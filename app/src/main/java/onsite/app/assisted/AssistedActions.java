package onsite.app.assisted;

import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import onsite.app.assisted.AssistedRound.Phase;
import onsite.app.assisted.AssistedStep.Event;
import onsite.app.assisted.ScriptedAssistant.Reply;
import onsite.app.models.LanguageModelClient;
import onsite.app.store.EntryKind;
import onsite.app.store.Journal;
import onsite.app.store.PracticeEntry;
import onsite.app.store.SubmissionId;
import onsite.app.text.RecordJson;
import onsite.app.web.HttpErrorException;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.AssistedTestRunner;
import onsite.codebase.assisted.Proposal;
import onsite.codebase.assisted.TestRun;
import onsite.exercise.JudgingListener;
import onsite.exercise.Submission;
import onsite.workshop.ProgramRunner;
import onsite.workshop.Slot;

/// The candidate's actions in one round, from the browser or a terminal. An invalid action throws [HttpErrorException]
/// and changes nothing.
record AssistedActions(
        AssistedExercise exercise, SubmissionId id, Journal journal, Clock clock, Supplier<ProgramRunner> workshop) {
    private static final int TEXT_MAX = 4_000;

    private interface Job<T> {
        T run(AssistedTestRunner tester) throws IOException, InterruptedException;
    }

    /// @param mock the id of the enclosing mock round, or empty
    /// @param folder the candidate's working directory, or empty in the browser
    void begin(String mock, String folder, RandomGenerator random) {
        var fields = new HashMap<>(AssistedStep.changes(Map.of(), exercise.starter()));
        fields.put("slug", exercise.slug().text());
        fields.put("seed", Long.toString(random.nextLong()));
        fields.put("round", mock);
        fields.put("folder", folder);
        add(Event.BEGAN, fields);
    }

    Optional<AssistedRound> find() {
        return journal.conversations(EntryKind.ASSISTED).find(id).flatMap(talk -> AssistedRound.of(exercise, talk));
    }

    AssistedRound round() {
        return find().orElseThrow(
                        () -> new HttpErrorException(404, "No such round", "This assisted round doesn't exist."));
    }

    private void add(Event event, Map<String, String> fields) {
        var all = new HashMap<>(fields);
        all.put(AssistedStep.TYPE, event.id());
        journal.entries(EntryKind.ASSISTED).append(id.text(), new EntryKind.Fields(all), clock.instant());
    }

    private static HttpErrorException refusal(String sentence) {
        return new HttpErrorException(409, "Not now", sentence);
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
        return round.first(Event.REOPENED).isPresent() ? round : coding();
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
            throw new HttpErrorException(422, "Not saved", "Onsite can't save this: " + e.getMessage() + ".");
        }
        add(Event.EDITED, AssistedStep.changes(editable().files(), own));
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
        add(Event.TESTED, Map.of("json", RecordJson.write(run)));
        return run;
    }

    private <T> T withTester(Job<T> job) throws InterruptedException {
        try (Slot slot = workshop.get().acquire(JudgingListener.NONE)) {
            slot.moveToUntimedPool();
            return job.run(new AssistedTestRunner(exercise, slot));
        } catch (IOException e) {
            throw new HttpErrorException(503, "Can't run", "Onsite couldn't run the program: " + e.getMessage());
        }
    }

    /// @param text the candidate's message, as the chat shows it
    void ask(String text, Function<ScriptedAssistant, Reply> request) {
        Reply reply = request.apply(new ScriptedAssistant(coding()));
        add(Event.ASKED, Map.of("text", checked(text)));
        switch (reply) {
            case Reply.Words(String words) -> add(Event.REPLIED, Map.of("text", words));
            case Reply.Change(Proposal it) -> add(Event.PROPOSED, Map.of("id", it.id()));
        }
    }

    private static String checked(String text) {
        if (text.isBlank() || text.length() > TEXT_MAX) {
            throw new HttpErrorException(
                    422,
                    "Can't ask that",
                    text.isBlank()
                            ? "Say what you'd like the assistant to do."
                            : "A request can have at most 4,000 characters.");
        }
        return text.strip();
    }

    void allow(LanguageModelClient model) {
        add(Event.ALLOWED, Map.of("address", model.server().address().toString()));
    }

    /// Blocks until the model replies. If it fails, the conversation is unchanged.
    void ask(String text, LanguageModelClient model) {
        AssistedRound round = coding();
        if (!ModelAssistant.isAllowed(round, model.server())) {
            throw refusal("You haven't allowed Onsite to send your code to "
                    + model.server().host()
                    + ".");
        }
        var messages = new ArrayList<>(ModelAssistant.messages(round));
        messages.add(new LanguageModelClient.Message("user", checked(text)));
        String reply;
        try {
            reply = model.reply(messages, ModelAssistant.TOKENS_MAX);
        } catch (LanguageModelClient.Unavailable e) {
            throw new HttpErrorException(502, "No reply", e.sentence());
        }
        coding();
        String name = model.server().model();
        add(Event.ASKED, Map.of("text", text.strip(), "model", name));
        add(
                ModelAssistant.proposal(exercise, reply).isPresent() ? Event.PROPOSED : Event.REPLIED,
                Map.of("text", reply, "model", name));
    }

    ProposalOffer open() {
        return coding().open().orElseThrow(() -> refusal("No proposal is open. Ask for one first."));
    }

    void apply() {
        ProposalOffer offer = open();
        SortedMap<String, String> files = round().files();
        if (!offer.fits(files)) {
            throw refusal("The lines that this proposal replaces have changed. Copy it by hand.");
        }
        decide(
                Event.APPLIED,
                offer,
                AssistedStep.changes(files, offer.proposal().applyTo(files)));
    }

    /// Records that the candidate copied the open proposal by hand.
    void copied() {
        ProposalOffer offer = open();
        if (round().files().equals(offer.made().files())) {
            throw refusal("Your code hasn't changed yet. Copy the proposal into it first.");
        }
        decide(Event.APPLIED, offer, Map.of());
    }

    /// @param line the text of the line that the candidate blames; empty for no reason
    void discard(String line) {
        decide(Event.DISCARDED, open(), Map.of("line", line.substring(0, Math.min(line.length(), TEXT_MAX))));
    }

    /// Discards the open proposal, unless the assistant has no other.
    void anotherWay(String line) {
        ProposalOffer offer = open();
        Optional<Proposal> other = new ScriptedAssistant(round()).instead(offer.proposal());
        if (other.isPresent()) {
            discard(line);
        }
        ask(
                "Another way",
                _ -> other.<Reply>map(Reply.Change::new).orElse(new Reply.Words("That's the only way I see.")));
    }

    void undo() {
        AssistedRound round = coding();
        ProposalOffer offer = round.undoable()
                .orElseThrow(
                        () -> refusal("There's nothing to undo. Once you've edited a file, change it back by hand."));
        Map<String, String> before = round.filesBefore(offer.decision().orElseThrow());
        var files = new TreeMap<>(round.files());
        offer.proposal().edits().forEach(edit -> files.compute(edit.file(), (name, _) -> before.get(name)));
        decide(Event.UNDID, offer, AssistedStep.changes(round.files(), files));
    }

    private void decide(Event event, ProposalOffer offer, Map<String, String> fields) {
        var all = new HashMap<>(fields);
        all.put("offer", String.valueOf(offer.made().number()));
        add(event, all);
    }

    /// Advances to the next stage, or to the questions after the last one.
    void advance() {
        add(coding().stage() < exercise.stages() ? Event.ADVANCED : Event.STOPPED, Map.of());
    }

    /// Skips to the questions from any stage.
    void stop() {
        coding();
        add(Event.STOPPED, Map.of());
    }

    void answer(List<String> answers) {
        if (round().phase() != Phase.QUESTIONS) {
            throw refusal("The questions aren't open now.");
        }
        var fields = new HashMap<String, String>();
        for (int i = 0; i < answers.size(); i++) {
            fields.put("answer" + i, answers.get(i).isBlank() ? "" : checked(answers.get(i)));
        }
        add(Event.ANSWERED, fields);
    }

    /// Replays the round once its code is final, and scores it once the questions are answered. Takes several
    /// seconds, and isn't thread-safe.
    ///
    /// @param scored called once, with the result
    void conclude(Consumer<AssistedDebrief> scored) throws InterruptedException {
        AssistedRound stopped = round();
        if (stopped.phase() != Phase.CODING && stopped.replay().isEmpty()) {
            HiddenTestReplay replay = withTester(tester -> HiddenTestReplay.of(stopped, tester));
            add(Event.REPLAYED, Map.of("json", RecordJson.write(replay)));
        }
        AssistedRound round = round();
        if (round.phase() == Phase.WAITING) {
            AssistedDebrief debrief = AssistedDebrief.of(round);
            journal.inTransaction(() -> {
                if (debrief.vote().isPresent()) {
                    journal.done()
                            .add(PracticeEntry.rated(
                                    exercise.id(),
                                    debrief.rating(),
                                    debrief.spent(),
                                    round.first(Event.ANSWERED).orElseThrow().at()));
                }
                scored.accept(debrief);
                add(Event.SCORED, Map.of());
            });
        }
    }

    /// Starts the repair phase, which doesn't affect the score.
    void reopen() {
        AssistedRound round = round();
        if (round.phase() != Phase.OVER) {
            throw refusal("You can repair your code after the debrief.");
        }
        if (round.first(Event.REOPENED).isEmpty()) {
            add(Event.REOPENED, Map.of());
        }
    }
}
