package onsite.app.interview.mock;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.roundkinds.ExerciseDraw;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.text.Refusals;
import onsite.catalog.interview.InterviewContent;
import onsite.coach.mock.LoopRequest;
import onsite.coach.mock.MockLoop;
import onsite.coach.mock.MockLoopGenerator;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;

/// Randomly picks the exercises of a loop or a single round for one candidate.
public record RoundExercisePicker(InterviewContent content, UserContext user, RandomGenerator random) {
    public static final int SEEDS = 1_000_000;

    private static final Slug USUAL = new Slug("google");

    /// The company of the next interview, with all phases; a typical one if there's none.
    public Optional<Company> company() {
        return targetCompany()
                .or(() -> content.company(USUAL))
                .or(() -> content.companies().values().stream().findFirst());
    }

    public Level level() {
        return user.level();
    }

    private Optional<StoredInterviewTarget> target() {
        return user.target();
    }

    public MockLoop loop(LoopRequest request) {
        return MockLoopGenerator.draw(
                request, askable().toList(), content.questions().themes(), seen());
    }

    /// Questions may come up again until they're answered, but a problem only counts at first sight.
    private Predicate<ExerciseId> seen() {
        Predicate<ExerciseId> met = met();
        PracticeSnapshot remembered = user.practice().now();
        return id -> id.is(ExerciseId.PROBLEM) ? met.test(id) : remembered.isDone(id);
    }

    /// Redraws a round with other exercises, because its debrief gave the answers away. Keeps the originals only if
    /// there aren't enough others.
    ///
    /// @param begun every attempt at every round so far
    public MockLoop.LoopRound again(MockLoop loop, int number, List<RoundState> begun) {
        Set<ExerciseId> seen = new HashSet<>();
        loop.rounds().forEach(round -> round.exercises().forEach(each -> seen.add(each.exercise())));
        begun.forEach(round -> round.items().forEach(each -> seen.add(each.exercise())));
        MockLoop.LoopRound before = loop.rounds().get(number - 1);
        return user.interviews()
                .company(loop.company())
                .or(this::company)
                .map(company -> MockLoopGenerator.again(
                        new LoopRequest(company, loop.level(), true, random.nextInt(SEEDS)),
                        before,
                        askable().filter(each -> !seen.contains(each.id())).toList(),
                        content.questions().themes(),
                        seen()))
                .filter(round -> round.exercises().size() >= before.exercises().size())
                .orElse(before);
    }

    /// The exercises eligible for a round.
    private Stream<ExerciseInfo> askable() {
        return askable(user.exercises(), languages()).filter(taught());
    }

    /// Somebody who follows the learning paths gets only problems on the patterns that they've learned, and no harder
    /// than the hardest that they've solved.
    private Predicate<ExerciseInfo> taught() {
        Optional<StoredInterviewTarget> learning = target().filter(StoredInterviewTarget::followsPaths);
        if (learning.isEmpty()) {
            return _ -> true;
        }
        LessonProgress progress = user.lessons();
        Set<String> learned = progress.learned(learning.get().known());
        Difficulty hardest = user.exercises()
                .all(ExerciseId.PROBLEM)
                .filter(each -> progress.practiced().isDone(each.id()))
                .map(ExerciseInfo::difficulty)
                .max(Comparator.naturalOrder())
                .orElse(Difficulty.EASY);
        return each -> !each.id().is(ExerciseId.PROBLEM)
                || (each.difficulty().compareTo(hardest) <= 0
                        && learned.containsAll(progress.curriculum().patterns(each.id())));
    }

    public static Stream<ExerciseInfo> askable(ExerciseRegistry all, Set<Language> languages) {
        ExerciseRegistry suitable = all.in(languages, _ -> false);
        boolean debuggable = suitable.ours().anyMatch(RoundExercisePicker::isForDebugging);
        return suitable.ours()
                .filter(exercise -> !all.hasHandsOnVersion(exercise.id()))
                .filter(exercise -> !exercise.isBrief())
                .map(exercise -> debuggable ? withoutDebugging(exercise) : exercise);
    }

    /// The candidate's languages; empty if unknown.
    private Set<Language> languages() {
        Set<Language> known = new HashSet<>();
        target().ifPresent(target -> known.addAll(target.languages()));
        if (known.isEmpty()) {
            user.usualLanguage().ifPresent(known::add);
        }
        return known;
    }

    private static boolean isForDebugging(ExerciseInfo exercise) {
        return exercise.rounds().equals(List.of(RoundType.DEBUGGING))
                && !exercise.languages().isEmpty();
    }

    /// Removes a coding problem from debugging rounds: its wrong solution is only a fallback for when there's no
    /// real program to debug.
    private static ExerciseInfo withoutDebugging(ExerciseInfo it) {
        if (!it.id().is(ExerciseId.PROBLEM)) {
            return it;
        }
        return new ExerciseInfo(
                it.id(),
                it.name(),
                it.aliases(),
                it.difficulty(),
                it.group(),
                it.topics(),
                List.of(RoundType.CODING),
                it.expected(),
                it.link(),
                it.text(),
                it.teaser(),
                it.languages());
    }

    /// A round outside a loop, as the next interview with such a round holds it.
    public RoundPlan single(RoundKind kind) {
        return nextWith(kind)
                .flatMap(next -> kind.lastOf(next.rounds()).flatMap(round -> like(round, next.company(), kind)))
                .or(() -> kind.lastOf(Round.typical(LoopPhase.ASSESSMENT))
                        .filter(Round::isAssessment)
                        .flatMap(round -> like(round, Optional.empty(), kind)))
                .orElseGet(() -> withOneExercise(kind))
                .ofKind(kind.id());
    }

    /// The exercises that a candidate can choose for a round, by name. A review draws its own programs.
    public List<ExerciseInfo> choices(RoundKind kind) {
        Stream<ExerciseInfo> ofKind = user.exercises().all(kind.exerciseKind());
        Stream<ExerciseInfo> eligible = switch (kind.draw()) {
            case ExerciseDraw.OfKind draw -> ofKind.filter(draw.eligible());
            case ExerciseDraw.InKnownLanguage _ -> ofKind;
            case ExerciseDraw.Chosen _ -> Stream.empty();
            case ExerciseDraw.ForRoundType _, ExerciseDraw.AsInLoop _ ->
                askable(user.exercises(), languages())
                        .filter(each -> each.rounds().contains(kind.countsAs()));
        };
        return eligible.filter(each -> !kind.isAssessment() && !each.id().isPasted())
                .sorted(Comparator.comparing(ExerciseInfo::name, String.CASE_INSENSITIVE_ORDER))
                .toList();
    }

    /// A round on one of the [#choices]. Only a question's name gives it away, so that one is always practice.
    public RoundPlan chosen(RoundKind kind, String id) {
        ExerciseInfo exercise = choices(kind).stream()
                .filter(each -> each.id().text().equals(id))
                .findFirst()
                .orElseThrow(() -> Refusals.notFound("No such exercise", "This kind of round has no such exercise."));
        RoundPlan plan = kind.plan(exercise).ofKind(kind.id());
        return exercise.id().is(ExerciseId.QUESTION) ? plan.asPicked() : plan;
    }

    /// The round that [#single] imitates; empty if no interview ahead has one.
    public Optional<Round> expected(RoundKind kind) {
        return nextWith(kind).flatMap(next -> kind.lastOf(next.rounds()));
    }

    private Optional<UpcomingInterview> nextWith(RoundKind kind) {
        return user.interviews().ahead().stream()
                .filter(each -> kind.lastOf(each.rounds()).isPresent())
                .findFirst();
    }

    public Optional<Company> targetCompany() {
        return target().flatMap(StoredInterviewTarget::company).flatMap(user.interviews()::company);
    }

    /// A round without its other types of question. So that it counts toward readiness, it prefers new exercises,
    /// and has no easy problems if there's time for others.
    private Optional<RoundPlan> like(Round round, Optional<Company> company, RoundKind kind) {
        boolean isRushed = round.minutes() < round.questions() * MockLoopGenerator.MEDIUM_MINUTES_MIN;
        boolean isAnyKind =
                kind.draw() instanceof ExerciseDraw.AsInLoop || kind.draw() instanceof ExerciseDraw.ForRoundType;
        List<ExerciseInfo> eligible = askable()
                .filter(each -> each.rounds().contains(round.type()))
                .filter(each -> (isAnyKind && round.type() != RoundType.CODING)
                        || each.id().is(kind.exerciseKind()))
                .filter(each -> !(kind.draw() instanceof ExerciseDraw.OfKind draw)
                        || draw.eligible().test(each))
                .toList();
        List<ExerciseInfo> harder = eligible.stream()
                .filter(each -> !each.id().is(ExerciseId.PROBLEM) || each.difficulty() != Difficulty.EASY)
                .toList();
        List<ExerciseInfo> all = isRushed || harder.isEmpty() ? eligible : harder;
        Predicate<ExerciseId> met = met();
        List<ExerciseInfo> unseen =
                all.stream().filter(each -> !met.test(each.id())).toList();
        return company.or(this::company)
                .map(each -> MockLoopGenerator.single(
                        new LoopRequest(each, level(), false, random.nextInt(SEEDS)),
                        round.withoutOtherTypes(),
                        unseen.size() < round.questions() ? all : unseen,
                        content.questions().themes(),
                        met))
                .filter(drawn -> !drawn.exercises().isEmpty())
                .map(RoundPlan::single);
    }

    private Stream<ExerciseInfo> problems() {
        return askable().filter(each -> each.id().is(ExerciseId.PROBLEM));
    }

    /// A problem for the rest of a round. It spares those that later rounds need unseen.
    ///
    /// @param ofLoop the company, if the round belongs to a loop
    public ExerciseId extra(Optional<Slug> ofLoop, Set<ExerciseId> drawn) {
        Optional<Company> company = ofLoop.flatMap(user.interviews()::company).or(this::targetCompany);
        Predicate<ExerciseId> met = met();
        List<ExerciseInfo> left =
                problems().filter(each -> !drawn.contains(each.id())).toList();
        List<ExerciseInfo> fitting = left.stream()
                .filter(each -> each.difficulty() == Difficulty.MEDIUM && !met.test(each.id()))
                .filter(each -> company.isEmpty()
                        || (company.get().mayAsk(each) && !company.get().keepsForMocks(each.id())))
                .toList();
        return fresh((fitting.isEmpty() ? left : fitting).stream());
    }

    private RoundPlan withOneExercise(RoundKind kind) {
        ExerciseRegistry all = user.exercises();
        ExerciseId drawn = switch (kind.draw()) {
            case ExerciseDraw.OfKind draw ->
                fresh(all.all(kind.exerciseKind()).filter(draw.eligible()).filter(taught()));
            case ExerciseDraw.Chosen draw -> draw.from().apply(all);
            case ExerciseDraw.InKnownLanguage _ ->
                fresh(all.in(languages(), _ -> false).all(kind.exerciseKind()));
            case ExerciseDraw.ForRoundType _ ->
                fresh(askable().filter(each -> each.rounds().contains(kind.countsAs())));
            case ExerciseDraw.AsInLoop _ -> asInLoop(kind.countsAs());
        };
        return kind.plan(all.find(drawn).orElseThrow());
    }

    /// Prefers an exercise that counts toward readiness.
    private ExerciseId asInLoop(RoundType type) {
        Predicate<ExerciseId> met = met();
        return Stream.concat(company().stream(), content.companies().values().stream())
                .map(each -> new LoopRequest(each, level(), true, random.nextInt(SEEDS)))
                .flatMap(request -> loop(request).rounds().stream())
                .flatMap(round -> round.exercises().stream())
                .filter(drawn -> drawn.type() == type)
                .filter(drawn -> !met.test(drawn.exercise()))
                .filter(drawn -> type != RoundType.CODING || drawn.difficulty() != Difficulty.EASY)
                .map(MockLoop.RoundExercise::exercise)
                .findFirst()
                .orElseGet(() -> fresh(user.exercises()
                        .in(languages(), _ -> false)
                        .ours()
                        .filter(each -> !each.isBrief())
                        .filter(taught())
                        .filter(each -> each.rounds().contains(type))));
    }

    /// A round that a friend can conduct. It needs the notes that only its own exercises have.
    public RoundPlan withFriend(RoundKind kind) {
        RoundPlan drawn = withOneExercise(kind);
        String wanted = kind.exerciseKind();
        return drawn.items().getFirst().exercise().is(wanted)
                ? drawn
                : RoundPlan.single(
                        drawn.type(),
                        fresh(user.exercises()
                                .all(wanted)
                                .filter(each -> !each.id().isPasted())),
                        drawn.minutes());
    }

    /// Whether the candidate has tried an exercise, had it in a round, or taken notes on it.
    private Predicate<ExerciseId> met() {
        PracticeSnapshot remembered = user.practice().now();
        Set<ExerciseId> asked = user.practice().rounds().asked();
        Set<String> noted = user.journal().entries(ExerciseNote.KIND).current().stream()
                .map(JournalEntry::id)
                .collect(Collectors.toSet());
        return id -> remembered.isDone(id)
                || remembered.unsolved().containsKey(id)
                || asked.contains(id)
                || noted.contains(id.text());
    }

    /// Picks one at random, preferably a new one.
    private ExerciseId fresh(Stream<ExerciseInfo> exercises) {
        List<ExerciseId> all = new ArrayList<>(exercises.map(ExerciseInfo::id).toList());
        Collections.shuffle(all, random);
        return all.stream()
                .min(Comparator.comparing(met()::test))
                .orElseThrow(() ->
                        Refusals.conflict("Nothing to ask", "The content folder has nothing for this kind of round."));
    }
}
