package onsite.app.practice;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.store.Memo;
import onsite.codebase.assisted.Assisted;
import onsite.codebase.squash.Squash;
import onsite.exercise.Exercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// Everything that people can practice.
public final class Exercises {
    /// The kind of exercises about threads.
    public static final String KATA = "kata";

    /// Rounds of code reviews.
    public static final String REVIEWS = "reviews";

    /// The reviews that mock rounds grade. For concurrent classes, a guess is right too often.
    public static final ExerciseId SOLUTION_REVIEWS = new ExerciseId(REVIEWS, new Slug("problems"));

    /// Object designs.
    public static final String OBJECT = "object";

    /// Classes that run as several servers.
    public static final String LAB = "lab";

    /// Incidents in a running shop.
    public static final String DRILL = "drill";

    /// Programs of others that have a bug.
    public static final String SQUASH = Squash.KIND;

    /// Programs that people change with an assistant.
    public static final String ASSISTED = Assisted.KIND;

    /// Stories that people write themselves.
    public static final String STORY = "story";

    private static final Set<String> ADDED = Set.of(ExerciseId.OWN, STORY);

    /// A system design interview has the slug of the question about the same system.
    public static final String SYSTEM_DESIGN = "design";

    private final List<Shelf> shelves;

    /// The exercises of each kind, by their ids.
    private final Map<String, Memo<Map<ExerciseId, Exercise>>> indexes = new ConcurrentHashMap<>();

    private final Memo<Set<ExerciseId>> objectQuestions = new Memo<>();

    public Exercises(List<Shelf> shelves) {
        this.shelves = List.copyOf(shelves);
    }

    public List<Shelf> shelves() {
        return shelves;
    }

    public Stream<Exercise> all() {
        return shelves.stream().flatMap(shelf -> shelf.exercises().get().stream());
    }

    public Stream<Exercise> all(String kind) {
        return shelf(kind).stream().flatMap(shelf -> shelf.exercises().get().stream());
    }

    /// Without the exercises that people can't do in any of these languages. An object design that
    /// is left out gives way to the interview question about it.
    ///
    /// @param known empty if the candidate hasn't said
    /// @param kept exercises that stay anyway
    public Exercises in(Collection<Language> known, Predicate<ExerciseId> kept) {
        return known.isEmpty()
                ? this
                : new Exercises(
                        shelves.stream().map(shelf -> shelf.in(known, kept)).toList());
    }

    /// Those that interviewers ask and Onsite has, and not what people added themselves.
    public Stream<Exercise> ours() {
        return all().filter(exercise -> !ADDED.contains(exercise.id().kind()))
                .filter(exercise -> !isBuiltElsewhere(exercise.id()));
    }

    /// Whether it's an interview question about a design that people can also build here. Then
    /// there's no need to only talk about it.
    public boolean isBuiltElsewhere(ExerciseId id) {
        return id.is(ExerciseId.QUESTION)
                && (objectQuestions.of(index(OBJECT), Exercises::questions).contains(id)
                        || find(new ExerciseId(SYSTEM_DESIGN, id.slug())).isPresent());
    }

    private static Set<ExerciseId> questions(Map<ExerciseId, Exercise> designs) {
        return designs.keySet().stream().map(id -> Stage.question(id.slug())).collect(Collectors.toSet());
    }

    /// Empty if it is gone.
    public Optional<Exercise> find(ExerciseId id) {
        return Optional.ofNullable(index(id.kind()).get(id));
    }

    /// The same as [#find], for many ids in a row: it asks each shelf only once.
    public Function<ExerciseId, Optional<Exercise>> finder() {
        Map<String, Map<ExerciseId, Exercise>> asked = new HashMap<>();
        return id -> Optional.ofNullable(
                asked.computeIfAbsent(id.kind(), this::index).get(id));
    }

    private Map<ExerciseId, Exercise> index(String kind) {
        return shelf(kind)
                .map(shelf -> indexes.computeIfAbsent(kind, _ -> new Memo<>())
                        .of(shelf.exercises().get(), Exercises::byId))
                .orElse(Map.of());
    }

    private static Map<ExerciseId, Exercise> byId(List<Exercise> exercises) {
        return exercises.stream().collect(Collectors.toMap(Exercise::id, each -> each, (first, _) -> first));
    }

    /// How people call what was submitted, such as `Parking lot, stage 2`.
    public String name(ExerciseId id) {
        ExerciseId whole = Stage.whole(id);
        return find(whole).map(Exercise::name).orElse(whole.slug().text())
                + Stage.of(id).map(stage -> ", stage " + stage.number()).orElse("");
    }

    /// @throws Refusal if there is none, as [Shelf#named] does
    public Exercise named(String kind, String slug) {
        return shelf(kind).orElseThrow().named(slug);
    }

    public Optional<Shelf> shelf(String kind) {
        return shelves.stream().filter(shelf -> shelf.kind().equals(kind)).findFirst();
    }

    /// Whether a mock round holds it in a room of its own, which begins with a POST to its address.
    public static boolean hasRoom(ExerciseId id) {
        return id.is(DRILL) || id.is(SYSTEM_DESIGN) || id.is(REVIEWS) || id.is(ASSISTED);
    }

    /// Leads to the list that has the exercises of a kind.
    public static String list(String kind) {
        return Area.HOME + "/" + kind;
    }

    /// The page where people practice an exercise.
    public static String address(ExerciseId id) {
        return switch (id.kind()) {
            case ExerciseId.PROBLEM -> ProblemQuery.PATH + "/" + id.slug();
            case ExerciseId.QUESTION -> "/questions/" + id.slug();
            case ExerciseId.CARD -> "/review?card=" + id.slug();
            default ->
                Stage.of(id)
                        .map(stage -> address(stage.exercise()) + "?stage=" + stage.number())
                        .orElse("/" + id.kind() + "/" + id.slug());
        };
    }
}
