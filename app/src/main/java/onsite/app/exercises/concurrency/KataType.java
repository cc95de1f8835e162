package onsite.app.exercises.concurrency;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.platform.editor.EditorAdapter;
import onsite.app.platform.lifecycle.ExerciseType;
import onsite.app.platform.lifecycle.InterviewAdapter;
import onsite.app.platform.registry.ContentCheckTask.Found;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PracticeMenuPlacement;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.roundkinds.RoundLength;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.catalog.snapshot.LoadedContent;
import onsite.concurrency.Kata;
import onsite.concurrency.KataCatalog;
import onsite.concurrency.KataCheck;
import onsite.concurrency.KataGrader;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Grader;
import onsite.exercise.JudgingListener;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.runner.ExecutionSlot;

/// Threading katas: a class that several threads use at once.
public final class KataType implements ExerciseType<Kata> {
    /// The theme of the related interview questions.
    private static final String THEME = "concurrency";

    private static final String SHARING = "Sharing data";
    private static final String TURNS = "Taking turns";
    private static final String WAITING = "Waiting for a condition";
    private static final String STUCK = "Deadlock, livelock and starvation";
    private static final String POOLS = "Thread pools and cancellation";

    @Override
    public Names names() {
        return new Names(ExerciseRegistry.KATA, "threads", "Threading katas", "Concurrency");
    }

    @Override
    public PracticeMenuPlacement listing() {
        return PracticeMenuPlacement.of(
                        "Concurrency", 20, "/practice/kata", "Make a class thread-safe, and see what breaks it.")
                .alsoCalled("Threads")
                .inChapters(KataType::chapter, List.of(SHARING, TURNS, WAITING, STUCK, POOLS));
    }

    @Override
    public Loaded<Kata> read(Path content) {
        KataCatalog read = KataCatalog.read(content);
        return new Loaded<>(
                read.katas().values().stream()
                        .sorted(Comparator.comparing(Kata::difficulty).thenComparing(Kata::name))
                        .toList(),
                read.diagnostics());
    }

    @Override
    public Slug slug(Kata kata) {
        return kata.slug();
    }

    /// Picks the chapter by the kata's main topic.
    private static String chapter(ExerciseInfo kata) {
        return switch (kata.group()) {
            case "Atomicity", "Visibility", "Locks" -> SHARING;
            case "Ordering" -> TURNS;
            case "Condition variables" -> WAITING;
            case "Deadlock", "Livelock", "Starvation" -> STUCK;
            case "Thread pools", "Cancellation" -> POOLS;
            default -> kata.group();
        };
    }

    @Override
    public ExerciseInfo describe(Kata kata, LoadedContent content) {
        var topics = new ArrayList<>(List.of(THEME));
        topics.addAll(kata.topics());
        return new ExerciseInfo(
                        new ExerciseId(ExerciseRegistry.KATA, kata.slug()),
                        kata.name(),
                        kata.aliases(),
                        kata.difficulty(),
                        kata.topics().stream()
                                .findFirst()
                                .map(topic -> HumanFormat.capitalize(topic.replace('-', ' ')))
                                .orElse("Concurrency"),
                        topics,
                        List.of(RoundType.DOMAIN),
                        Duration.ofMinutes(kata.expectedMinutes()),
                        Optional.empty(),
                        KataStatement.asked(kata))
                .in(kata.inEachLanguage().stream().map(Kata::language).toList());
    }

    @Override
    public Verifier<Kata> verifier(Path content, SharedProgramRunner shared) {
        return (kata, depth) -> {
            try (ExecutionSlot slot = shared.runner().acquire(JudgingListener.NONE)) {
                return new Found(
                        KataCheck.mistakes(slot, kata, KataCatalog.folder(content, kata), depth),
                        List.of(KataCheck.contents(kata)));
            }
        };
    }

    @Override
    public Optional<EditorAdapter<Kata>> code() {
        return Optional.of(new KataEditorAdapter());
    }

    @Override
    public Optional<InterviewAdapter<Kata>> interview() {
        return Optional.of(new KataInterviewAdapter());
    }

    @Override
    public List<RoundKind> roundKinds() {
        return List.of(RoundKind.builder("threads", names().kind(), RoundType.DOMAIN, RoundLength.fixed(30))
                .menu(100, "Threads")
                .overMcp()
                .build());
    }

    @Override
    public Optional<Grader> grader(Kata kata, int stage, SharedProgramRunner shared) {
        return Optional.of(new KataGrader(kata, shared::runner));
    }
}
