package onsite.app.threads;

import java.nio.file.Path;
import onsite.app.editor.CodeTask;
import onsite.app.lifecycle.ExerciseType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.Listing;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.text.Words;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Progress;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.explorer.Kata;
import onsite.explorer.KataCheck;
import onsite.explorer.KataGrader;
import onsite.explorer.Katas;
import onsite.workshop.Workplace;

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
        return new Names(Exercises.KATA, "threads", "Threading katas", "Concurrency");
    }

    @Override
    public Listing listing() {
        return Listing.of("Concurrency", 20, "/practice/kata", "Make a class thread-safe, and see what breaks it.").inChapters(KataType::chapter, List.of(SHARING, TURNS, WAITING, STUCK, POOLS));
    }

    @Override
    public Loaded<Kata> read(Path content) {
        Katas read = Katas.read(content);
        return new Loaded<>(read.katas().values().stream().sorted(Comparator.comparing(Kata::difficulty).thenComparing(Kata::name)).toList(), read.diagnostics());
    }

    @Override
    public Slug slug(Kata kata) {
        return kata.slug();
    }

    /// Picks the chapter by the kata's main topic.
    private static String chapter(Exercise kata) {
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
    public Exercise describe(Kata kata, Content content) {
        var topics = new ArrayList<>(List.of(THEME));
        topics.addAll(kata.topics());
        return new Exercise(
                new ExerciseId(Exercises.KATA, kata.slug()),
                kata.name(),
                kata.aliases(),
                kata.difficulty(),
                kata.topics().stream()
                        .findFirst()
                        .map(topic -> Words.capital(topic.replace('-', ' ')))
                        .orElse("Concurrency"),
                topics,
                List.of(RoundType.DOMAIN),
                Duration.ofMinutes(kata.expectedMinutes()),
                Optional.empty(),
                Statement.asked(kata)).in(kata.inEachLanguage().stream().map(Kata::language).toList());
    }

    @Override
    public Verifier<Kata> verifier(Path content, SharedWorkshop shared) {
        return (kata, depth) -> {
            try (Workplace place = shared.workshop().enter(Progress.NONE)) {
                return new Found(KataCheck.mistakes(place, kata, Katas.folder(content, kata), depth), List.of(KataCheck.contents(kata)));
            }
        };
    }

    @Override
    public Optional<CodeTask<Kata>> code() {
        return Optional.of(new KataTask());
    }

    @Override
    public Optional<Grader> grader(Kata kata, int stage, SharedWorkshop shared) {
        return Optional.of(new KataGrader(kata, shared::workshop));
    }
}
