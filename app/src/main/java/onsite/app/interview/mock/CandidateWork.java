package onsite.app.interview.mock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.roundkinds.Workspace;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.StoredSubmission;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.Verdict;
import onsite.interviewer.Brief;
import onsite.interviewer.WorkCheck;

/// The candidate's drafts and submissions for one exercise of a round, and what the judge makes of them.
public record CandidateWork(MockUserContext mock, RoundState round, RoundExerciseState item) {
    /// A submission that has its verdict.
    ///
    /// @param seq of the round's event that it follows
    /// @param id unique within the conversation
    /// @param at when it was submitted
    /// @param judgedAt when it got its verdict
    public record Judged(int seq, String id, Instant at, Instant judgedAt, Submission submission, Judgement judgement) {
        private static Judged of(int seq, String id, StoredSubmission stored) {
            StoredSubmission.Judged judged = stored.judged().orElseThrow();
            return new Judged(seq, id, stored.at(), judged.at(), stored.submission(), judged.judgement());
        }

        /// The id of the interviewer's line about it.
        public String lineId() {
            return "on-" + id;
        }

        public boolean isAccepted() {
            return judgement.verdict() == Verdict.ACCEPTED;
        }
    }

    private Optional<Workspace> workspace() {
        return mock.workspace(round, item);
    }

    Optional<Workspace.InEditor> editor() {
        return workspace().filter(Workspace.InEditor.class::isInstance).map(Workspace.InEditor.class::cast);
    }

    /// For each stage after the first, the sequence number of the event that its beginning follows.
    public List<Integer> stageChanges() {
        return workspace().map(it -> seqsAt(it.stageChanges())).orElse(List.of());
    }

    /// Finds a fact or a hint, which may belong to an earlier stage.
    public <T> Optional<T> find(Function<Brief, Map<Integer, T>> part, int number) {
        Stream<Brief> earlier = IntStream.rangeClosed(1, stageChanges().size())
                .boxed()
                .flatMap(stage -> mock.brief(round, item, stage).stream());
        return Stream.concat(mock.brief(round, item).stream(), earlier)
                .flatMap(brief -> Stream.ofNullable(part.apply(brief).get(number)))
                .findFirst();
    }

    /// For each moment, the sequence number of the exercise's latest event by then, or 0.
    private List<Integer> seqsAt(List<Instant> moments) {
        if (moments.isEmpty()) {
            return List.of();
        }
        var seqs = new TreeMap<>(Map.of(Instant.MIN, 0));
        for (var event : new MockEventLog(mock.user().journal()).of(round.id())) {
            if (item.clock().containsKey(event.seq())) {
                seqs.put(event.at(), event.seq());
            }
        }
        return moments.stream()
                .map(moment -> Objects.requireNonNull(seqs.floorEntry(moment)).getValue())
                .toList();
    }

    /// Oldest first.
    public List<Judged> judged() {
        return editor().map(this::judgedInEditor).orElseGet(this::judgedInRound);
    }

    private List<Judged> judgedInEditor(Workspace.InEditor editor) {
        List<StoredSubmission> all = editor.submissions();
        List<Integer> seqs = seqsAt(all.stream().map(StoredSubmission::at).toList());
        List<Judged> judged = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            StoredSubmission whole =
                    mock.user().journal().history().find(all.get(i).id()).orElseThrow();
            judged.add(Judged.of(seqs.get(i), whole.id().text(), whole));
        }
        return judged;
    }

    private List<Judged> judgedInRound() {
        List<Judged> judged = new ArrayList<>();
        for (RoundExerciseState.Sent sent : item.submissions()) {
            mock.user()
                    .journal()
                    .history()
                    .find(sent.id())
                    .filter(stored -> stored.judged().isPresent())
                    .ifPresent(stored -> judged.add(Judged.of(sent.seq(), String.valueOf(sent.seq()), stored)));
        }
        return judged;
    }

    /// Whether a submission has passed the last stage.
    public boolean isSolved() {
        return judged().stream()
                .anyMatch(each ->
                        each.isAccepted() && each.submission().exercise().equals(item.exercise()));
    }

    /// Whether the candidate has code that could still improve their result, if they submitted it.
    public boolean isUnsubmitted() {
        Optional<Submission> code = current();
        return code.isPresent()
                && !isSolved()
                && judged().stream()
                        .noneMatch(each ->
                                each.submission().files().equals(code.get().files()));
    }

    public Optional<Instant> editedAt() {
        return workspace()
                .flatMap(Workspace::editedAt)
                .or(() ->
                        mock.sessions().codes(round, item).stream().findFirst().map(Draft::at));
    }

    public boolean hasStarted() {
        return mock.ownPage(item).isPresent() ? !text().isEmpty() : current().isPresent();
    }

    /// The code as it stands: the latest draft, or what an app has sent since. Empty while it's the starter code.
    Optional<Submission> current() {
        Optional<CodingView> coding = CodingView.of(mock, round, item);
        if (coding.isEmpty()) {
            return editor().flatMap(Workspace.InEditor::current);
        }
        Optional<Draft> draft = coding.get().drafts().stream()
                .filter(each -> !coding.get().isStarter(each))
                .findFirst();
        Instant edited = draft.map(Draft::at).orElse(Instant.MIN);
        return coding.get().sent().stream()
                .filter(sent -> sent.at().isAfter(edited))
                .findFirst()
                .map(StoredSubmission::submission)
                .or(() -> draft.flatMap(this::submission));
    }

    private Optional<Submission> submission(Draft draft) {
        try {
            return Optional.of(Submission.of(
                    item.exercise().slug(), draft.language(), draft.text().source()));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // blank, for example
        }
    }

    /// The current code as one text, for a model or a reader; may be empty.
    public String text() {
        return workspace()
                .map(Workspace::text)
                .or(() -> current().map(code -> String.join("\n", code.files().values())))
                .orElse("");
    }

    /// Any version of the code as one text, like [#text()].
    public String text(Submission code) {
        return editor().map(editor -> editor.text(code))
                .orElseGet(() -> String.join("\n", code.files().values()));
    }

    /// Puts code into the exercise's editor.
    public void restore(Submission code) {
        if (item.isProblem()) {
            var key = new DraftKey.OfRound(round.id(), item.index(), code.language());
            mock.user().journal().drafts().overwrite(key, text(code), mock.app().now());
        } else {
            editor().ifPresent(editor -> editor.restore(code));
        }
    }

    public CodeSnapshots.Code snapshot() {
        if (mock.ownPage(item).isEmpty()) {
            return current()
                    .map(code -> new CodeSnapshots.Code(code.language().id(), new TreeMap<>(code.files())))
                    .orElse(CodeSnapshots.Code.UNTOUCHED);
        }
        String text = text();
        String language =
                workspace().flatMap(Workspace::language).map(Language::id).orElse("");
        return text.isEmpty()
                ? CodeSnapshots.Code.UNTOUCHED
                : new CodeSnapshots.Code(language, new TreeMap<>(Map.of("", text)));
    }

    /// Has the current code judged.
    ///
    /// @param patience how long to wait; zero to use only what's already known
    public WorkCheck check(Duration patience) {
        Optional<Submission> current = current();
        if (current.isEmpty()) {
            return mock.ownPage(item).isPresent() ? new WorkCheck.Unknown() : new WorkCheck.Untouched();
        }
        Submission code = current.get();
        for (Judged each : judged().reversed()) {
            if (each.submission().exercise().equals(code.exercise())
                    && each.submission().files().equals(code.files())) {
                return shown(describe(code, each.judgement()));
            }
        }
        DraftJudge drafts = mock.mocks().drafts();
        Optional<DraftJudge.Trial> trial = patience.isZero()
                ? drafts.find(round.id(), code)
                : Optional.of(drafts.start(mock.user().person(), round.id(), code));
        if (trial.isPresent() && !(trial.get().isAbout(code) && trial.get().await(patience))) {
            return new WorkCheck.Running();
        }
        return trial.flatMap(DraftJudge.Trial::judgement)
                .map(judgement -> describe(code, judgement))
                .orElseGet(WorkCheck.Unknown::new);
    }

    /// A submission's result is on the page, so asking about it gives nothing away.
    private static WorkCheck shown(WorkCheck check) {
        return check instanceof WorkCheck.Fails fails
                ? new WorkCheck.Fails(fails.question(), fails.finding(), false)
                : check;
    }

    public WorkCheck describe(Submission code, Judgement judgement) {
        return switch (judgement.verdict()) {
            case ACCEPTED ->
                new WorkCheck.Passes(
                        item.isProblem()
                                ? Optional.of(mock.sessions().scores().attempt(item, judgement))
                                : Optional.empty());
            case JUDGE_ERROR -> new WorkCheck.Unknown();
            case COMPILE_ERROR -> {
                Optional<Integer> line = judgement.failure().flatMap(Judgement.Failure::line);
                String where = line.isPresent() && code.files().size() == 1 ? " Look at line " + line.get() + "." : "";
                yield new WorkCheck.Fails("That won't run as it is." + where, RoundScorer.reason(judgement), false);
            }
            default ->
                mock.mocks()
                        .roundKinds()
                        .script(item.plan())
                        .orElseThrow()
                        .describe(code, judgement, mock.content(item));
        };
    }
}
