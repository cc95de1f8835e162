package onsite.app.platform.registry;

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
import onsite.app.platform.store.SingleEntryCache;
import onsite.coach.loop.InterviewSkillArea;
import onsite.codebase.assisted.AssistedExercise;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.exercise.text.HumanFormat;
import onsite.sql.SqlExercise;

/// The registry of all exercises, by type.
public final class ExerciseRegistry {
    /// The list of coding problems.
    public static final String PROBLEMS_PATH = "/problems";

    /// The type id of concurrency katas.
    public static final String KATA = "kata";

    /// The type id of code review rounds.
    public static final String REVIEWS = "reviews";

    /// The only exercise of that type. It draws other pull requests each time.
    public static final ExerciseId CODE_REVIEW = new ExerciseId(REVIEWS, new Slug("changes"));

    /// The type id of object designs.
    public static final String OBJECT = "object";

    /// The type id of tasks with levels.
    public static final String LEVELS = "levels";
    public static final String INTEGRATION = "integration";

    /// The type id of SQL exercises.
    public static final String SQL = SqlExercise.KIND;

    /// The type id of labs: classes that run as several servers.
    public static final String LAB = "lab";

    /// The type id of incident drills.
    public static final String DRILL = "drill";

    /// The type id of AI-assisted rounds.
    public static final String ASSISTED = AssistedExercise.KIND;

    /// The type id of the candidate's own behavioral stories.
    public static final String STORY = ExerciseId.STORY;

    private static final Set<String> ADDED = Set.of(ExerciseId.OWN, STORY);

    /// The type id of system design interviews. Each has the slug of the question about the same system.
    public static final String SYSTEM_DESIGN = "design";

    private static final Set<String> PASTABLE = Set.of(ExerciseId.QUESTION, ExerciseId.PROBLEM, SYSTEM_DESIGN);

    private final List<ExercisesOfType> types;

    /// The exercises of each kind, by their ids.
    private final Map<String, SingleEntryCache<Map<ExerciseId, ExerciseInfo>>> indexes = new ConcurrentHashMap<>();

    private final SingleEntryCache<Set<ExerciseId>> objectQuestions = new SingleEntryCache<>();
    private final Map<String, SingleEntryCache<?>> derived = new ConcurrentHashMap<>();

    public ExerciseRegistry(List<ExercisesOfType> types) {
        this.types = List.copyOf(types);
    }

    public List<ExercisesOfType> types() {
        return types;
    }

    /// Loads every type, the last one first. Pages start with the first type, so the two threads split the work.
    public void loadAll() {
        for (ExercisesOfType type : types.reversed()) {
            var _ = type.exercises().get();
        }
    }

    public Stream<ExerciseInfo> all() {
        return types.stream().flatMap(collection -> collection.exercises().get().stream());
    }

    public Stream<ExerciseInfo> all(String kind) {
        return exercisesOfType(kind).stream().flatMap(collection -> collection.exercises().get().stream());
    }

    /// Filters out the exercises that aren't available in any of these languages. The interview question about a
    /// removed object design takes its place.
    ///
    /// @param known empty to keep everything
    /// @param kept exercises to keep regardless
    public ExerciseRegistry in(Collection<Language> known, Predicate<ExerciseId> kept) {
        // Somebody who only named C++ or JavaScript still needs the other types of exercise.
        return known.stream().noneMatch(Language::isCore)
                ? this
                : new ExerciseRegistry(types.stream()
                        .map(collection -> collection.in(known, kept))
                        .toList());
    }

    /// Whether it's of a type that trains one skill with exercises that get harder, such as bug squashes or SQL.
    public static boolean isHandsOn(ExerciseId id) {
        return !ADDED.contains(id.kind())
                && Stream.of(ExerciseId.PROBLEM, ExerciseId.QUESTION, ExerciseId.CARD)
                        .noneMatch(id::is);
    }

    /// Whether the candidate wrote or imported this card. Every built-in card has a topic.
    public static boolean isOwnCard(ExerciseInfo exercise) {
        return exercise.id().is(ExerciseId.CARD) && exercise.topics().isEmpty();
    }

    /// Whether the user added the exercise.
    public static boolean isOwn(ExerciseInfo exercise) {
        return ADDED.contains(exercise.id().kind()) || isPasted(exercise.id()) || isOwnCard(exercise);
    }

    /// Whether it's a question that the user brought.
    public static boolean isPasted(ExerciseId id) {
        return PASTABLE.contains(id.kind()) && id.isPasted();
    }

    /// Everything but the user's own cards, of which there can be 100,000.
    public ExerciseRegistry withoutOwnCards() {
        return cached(
                "without own cards",
                _ -> new ExerciseRegistry(types.stream()
                        .map(type -> type.filter(each -> !isOwnCard(each)))
                        .toList()));
    }

    /// Caches a value derived from the exercises alone, until the user adds, edits or removes one.
    ///
    /// @param name the cache key; the same key always goes with the same type
    /// @param compute gets the outdated value, if there is one
    @SuppressWarnings("unchecked")
    public <T> T cached(String name, Function<Optional<T>, T> compute) {
        List<Object> version = types.stream()
                .filter(type -> ADDED.contains(type.kind())
                        || type.kind().equals(ExerciseId.CARD)
                        || PASTABLE.contains(type.kind()))
                .map(type -> SingleEntryCache.identity(type.exercises().get()))
                .toList();
        var cache = (SingleEntryCache<T>) derived.computeIfAbsent(name, _ -> new SingleEntryCache<T>());
        return cache.get(version, () -> compute.apply(cache.previous()));
    }

    /// The exercises that have these ids, in the order of [#all].
    ///
    /// @param ids as [ExerciseId#text]
    public List<ExerciseInfo> inOrder(Set<String> ids) {
        if (ids.isEmpty()) {
            return List.of();
        }
        SingleEntryCache<List<ExerciseInfo>> found = cached("in order", _ -> new SingleEntryCache<>());
        return found.get(
                Set.copyOf(ids),
                () -> all().filter(each -> ids.contains(each.id().text())).toList());
    }

    /// The built-in exercises, without those that users added, and without questions that have a hands-on version.
    public Stream<ExerciseInfo> ours() {
        return all().filter(exercise -> !ADDED.contains(exercise.id().kind()) && !isPasted(exercise.id()))
                .filter(exercise -> !hasHandsOnVersion(exercise.id()));
    }

    /// Whether it's an interview question that a hands-on exercise supersedes: the same design, or any API
    /// integration.
    public boolean hasHandsOnVersion(ExerciseId id) {
        return id.is(ExerciseId.QUESTION)
                && (objectQuestions
                                .of(index(OBJECT), ExerciseRegistry::questions)
                                .contains(id)
                        || find(new ExerciseId(SYSTEM_DESIGN, id.slug())).isPresent()
                        || (!index(INTEGRATION).isEmpty()
                                && find(id).filter(it -> it.rounds().contains(RoundType.INTEGRATION))
                                        .isPresent()));
    }

    private static Set<ExerciseId> questions(Map<ExerciseId, ExerciseInfo> designs) {
        return designs.keySet().stream()
                .map(id -> ExerciseStage.question(id.slug()))
                .collect(Collectors.toSet());
    }

    /// Empty if the exercise doesn't exist, or no longer does.
    public Optional<ExerciseInfo> find(ExerciseId id) {
        return Optional.ofNullable(index(id.kind()).get(id));
    }

    /// Like [#find], for many lookups in a row: it loads each type's index only once.
    public Function<ExerciseId, Optional<ExerciseInfo>> finder() {
        Map<String, Map<ExerciseId, ExerciseInfo>> asked = new HashMap<>();
        return id -> Optional.ofNullable(
                asked.computeIfAbsent(id.kind(), this::index).get(id));
    }

    private Map<ExerciseId, ExerciseInfo> index(String kind) {
        return exercisesOfType(kind)
                .map(collection -> indexes.computeIfAbsent(kind, _ -> new SingleEntryCache<>())
                        .of(collection.exercises().get(), ExerciseRegistry::byId))
                .orElse(Map.of());
    }

    private static Map<ExerciseId, ExerciseInfo> byId(List<ExerciseInfo> exercises) {
        return exercises.stream().collect(Collectors.toMap(ExerciseInfo::id, each -> each, (first, _) -> first));
    }

    /// The display name of a submission's exercise, such as `Parking lot, stage 2`.
    public String name(ExerciseId id) {
        ExerciseId whole = ExerciseStage.whole(id);
        return find(whole).map(ExerciseInfo::name).orElse(whole.slug().text())
                + ExerciseStage.of(id)
                        .map(stage -> (id.is(LEVELS) ? ", level " : ", stage ") + stage.number())
                        .orElse("");
    }

    /// A few words beside an exercise in the plan, such as `Bug squash` or `Medium`.
    public String label(ExerciseInfo exercise) {
        return exercisesOfType(exercise.id().kind())
                .map(ExercisesOfType::label)
                .filter(label -> !label.isEmpty())
                .orElseGet(() -> exercise.id().is(ExerciseId.PROBLEM)
                        ? (exercise.id().isPasted()
                                ? "Pasted"
                                : HumanFormat.capitalize(exercise.difficulty().id()))
                        : InterviewSkillArea.of(exercise).label());
    }

    /// @throws RefusalException if there is none, as [ExercisesOfType#named] does
    public ExerciseInfo named(String kind, String slug) {
        return exercisesOfType(kind).orElseThrow().named(slug);
    }

    public Optional<ExercisesOfType> exercisesOfType(String kind) {
        return types.stream()
                .filter(collection -> collection.kind().equals(kind))
                .findFirst();
    }

    /// The URL of an exercise type's list.
    public static String list(String kind) {
        return PracticeArea.HOME + "/" + kind;
    }

    /// The path prefix of an exercise type's pages.
    public static String path(String kind) {
        return kind.equals(ExerciseId.PROBLEM) ? PROBLEMS_PATH : "/" + kind;
    }

    /// The URL of an exercise's page.
    public static String address(ExerciseId id) {
        return switch (id.kind()) {
            case ExerciseId.QUESTION -> "/questions/" + id.slug();
            case ExerciseId.CARD -> "/review?card=" + id.slug();
            default ->
                ExerciseStage.of(id)
                        .map(stage -> address(stage.exercise()) + "?stage=" + stage.number())
                        .orElse(path(id.kind()) + "/" + id.slug());
        };
    }

    /// The inverse of [#address]. The exercise may not exist.
    public static Optional<ExerciseId> idAt(String path) {
        String[] parts = path.split("/", -1);
        if (parts.length != 3 || !parts[1].matches("[a-z]{1,20}") || !Slug.isSlug(parts[2])) {
            return Optional.empty();
        }
        String kind = switch (parts[1]) {
            case "problems" -> ExerciseId.PROBLEM;
            case "questions" -> ExerciseId.QUESTION;
            default -> parts[1];
        };
        return Optional.of(new ExerciseId(kind, new Slug(parts[2])));
    }
}
