package onsite.app.threads;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import onsite.app.desk.Feature;
import onsite.app.desk.House;
import onsite.app.practice.ExerciseCheck;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.LazyContent;
import onsite.app.practice.Listing;
import onsite.app.practice.Shelf;
import onsite.app.store.Journal;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.text.Words;
import onsite.app.web.Routes;
import onsite.catalog.TeaserFiles;
import onsite.catalog.snapshot.Content;
import onsite.exercise.CheckDepth;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Threading katas, as the rest of Onsite knows them.
public final class KataExercises implements Feature {
    static final String KIND = Exercises.KATA;

    /// The theme of interview questions about the same.
    private static final String THEME = "concurrency";

    private static final Logger log = LoggerFactory.getLogger(KataExercises.class);

    private final LazyContent<Known> known = new LazyContent<>(KataExercises::read);
    private final LazyContent<List<Exercise>> listed =
            LazyContent.listing(KIND, content -> known.of(content).exercises());

    private record Known(SortedMap<Slug, Kata> katas, List<Exercise> exercises) {}

    private static final String SHARING = "Sharing data";
    private static final String TURNS = "Taking turns";
    private static final String WAITING = "Waiting for a condition";
    private static final String STUCK = "Deadlock, livelock and starvation";
    private static final String POOLS = "Thread pools and cancellation";
    private static final Listing LISTING = Listing.of(
                    "Threads", 20, "/practice/kata", "Two clicks at once. Why does it only count one?")
            .inChapters(KataExercises::chapter, List.of(SHARING, TURNS, WAITING, STUCK, POOLS));

    @Override
    public Shelf shelf(Content content, Journal journal) {
        return new Shelf(KIND, "Threading katas", true, () -> listed.of(content)).listed(LISTING);
    }

    @Override
    public Routes pages(House house) {
        return new KataPages(house, () -> known.of(house.content()).katas());
    }

    @Override
    public Optional<Grader> grader(ExerciseId exercise, Content content, SharedWorkshop shared) {
        return exercise.is(KIND)
                ? Optional.ofNullable(known.of(content).katas().get(exercise.slug()))
                        .map(kata -> new KataGrader(kata, shared::workshop))
                : Optional.empty();
    }

    @Override
    public List<ExerciseCheck> checks(Content content, SharedWorkshop shared) {
        Katas read = Katas.read(content.root());
        var checks = new ArrayList<ExerciseCheck>();
        for (Kata kata : read.katas().values()) {
            var id = new ExerciseId(KIND, kata.slug());
            checks.add(ExerciseCheck.of(
                    id, content.root(), "threads", getClass(), depth -> found(content, kata, shared, depth)));
        }
        ExerciseCheck.unreadable("threads", read.diagnostics()).ifPresent(checks::add);
        return checks;
    }

    private static Found found(Content content, Kata kata, SharedWorkshop shared, CheckDepth depth)
            throws InterruptedException {
        try (Workplace place = shared.workshop().enter(Progress.NONE)) {
            return new Found(
                    KataCheck.mistakes(place, kata, Katas.folder(content.root(), kata), depth),
                    List.of(KataCheck.contents(kata)));
        } catch (IOException e) {
            return new Found(List.of("The kata can't be run: " + e.getMessage()), List.of());
        }
    }

    private static Known read(Content content) {
        Katas read = Katas.read(content.root());
        read.diagnostics().forEach(diagnostic -> log.warn("left out: {}", diagnostic));
        return new Known(
                read.katas(),
                read.katas().values().stream()
                        .sorted(Comparator.comparing(Kata::difficulty).thenComparing(Kata::name))
                        .map(kata ->
                                exercise(kata).with(teaser(content, kata.slug()).teaser()))
                        .toList());
    }

    /// By its main topic.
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

    private static Exercise exercise(Kata kata) {
        var topics = new ArrayList<>(List.of(THEME));
        topics.addAll(kata.topics());
        return new Exercise(
                new ExerciseId(KIND, kata.slug()),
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
                Statement.asked(kata));
    }

    private static TeaserFiles teaser(Content content, Slug slug) {
        return TeaserFiles.read(content.root(), "threads", slug);
    }
}
