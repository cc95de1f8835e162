package onsite.app.study.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.catalog.guide.Roadmap;
import onsite.catalog.interview.InterviewContent;
import onsite.coach.memory.Rating;
import onsite.coach.plan.Lessons;
import onsite.coach.plan.PlannableExercises;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Company.Favorites;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.QuestionFrequency;
import onsite.exercise.interview.QuestionTheme;
import onsite.exercise.interview.RoundType;

/// Decides which exercises one candidate's plan needs, and which they have outgrown.
record ExerciseSelection(PracticeHistory practice, InterviewContent interviews, ExerciseProminence prominence) {
    /// A company that asks about one of these topics also asks its rarer problems.
    private static final Set<String> SPECIAL = Set.of("bits", "geometry", "shortest-path");

    /// How many medium or hard problems prove that somebody has the basics.
    private static final int PROOFS = 3;

    /// The exercises to plan with. Omits topics that the candidate already knows, and questions that only other
    /// companies ask.
    ///
    /// @param companies those of the interviews ahead
    /// @param list the problem list that the target follows
    PlannableExercises choose(
            List<ExerciseInfo> all,
            StoredInterviewTarget target,
            List<Company> companies,
            Optional<ProblemList> list,
            boolean proved,
            LessonProgress progress,
            Lessons lessons) {
        Favorites typical = companies.stream().map(Company::typical).reduce(Favorites.NONE, Favorites::and);
        List<Roadmap.Topic> roadmap = prominence.roadmap();
        Set<String> unaskedThemes = unaskedThemes(target.level(), typical);
        boolean hasTimeForAll = target.startedOn().plusWeeks(6).isBefore(target.date());
        boolean hasMonths = target.startedOn().plusWeeks(13).isBefore(target.date());
        Set<Integer> covered = covered();
        Predicate<ExerciseInfo> isListed =
                exercise -> list.isPresent() && list.get().has(exercise);
        Set<ExerciseId> missed = practice.unsolvedInRounds(practice.now()).keySet();
        boolean followsPaths = list.filter(ProblemList::isPaths).isPresent();

        List<ExerciseInfo> exercises = new ArrayList<>();
        Map<ExerciseId, Integer> places = new HashMap<>();
        for (ExerciseInfo exercise : all) {
            if (exercise.isBrief() || exercise.rounds().isEmpty()) {
                continue;
            }
            int place = prominence.place(exercise);
            boolean isReported = companies.stream().anyMatch(company -> company.hasReported(exercise.id()));
            boolean isKnown =
                    place >= 0 && target.known().contains(roadmap.get(place).id());
            if (isKnown || isOnlyAskedElsewhere(exercise, typical, unaskedThemes) || isBelowWhatTheyPassed(exercise)) {
                continue;
            }
            if (followsPaths && !isStarted(exercise.id()) && !suitsLearner(exercise, progress)) {
                continue;
            }
            boolean isDispensable = isSavedForMocks(exercise.id(), companies)
                    || (!isReported
                            && isRare(exercise, typical)
                            && (!hasTimeForAll || (!hasMonths && isFiller(exercise))))
                    || (!isReportedMost(exercise.id(), companies) && isOutgrown(exercise, covered, proved));
            if (isDispensable && !isListed.test(exercise) && !missed.contains(exercise.id())) {
                continue;
            }
            exercises.add(exercise);
            // Gaps come before the topics that an imported history covers.
            places.put(exercise.id(), covered.contains(place) ? roadmap.size() + place : place);
        }

        List<ExerciseInfo> cards = all.stream().filter(ExerciseInfo::isBrief).toList();
        Set<ExerciseId> listed = ids(exercises, isListed);
        Set<ExerciseId> seldom = ids(exercises, prominence::isAside);
        List<PlannableExercises.Path> paths = followsPaths ? paths(progress.curriculum(), exercises) : List.of();
        List<ExerciseInfo> ranked = prominence.bestKnownFirst(exercises, seldom);
        return new PlannableExercises(
                ranked, cards, places, listed, seldom, topicsToLearn(target), paths, prominence.classics(), lessons);
    }

    /// Whether the paths teach all that an exercise needs, and the candidate hasn't placed out of it.
    private static boolean suitsLearner(ExerciseInfo exercise, LessonProgress progress) {
        Curriculum curriculum = progress.curriculum();
        return !progress.skips(exercise)
                && curriculum.patterns(exercise.id()).stream()
                        .allMatch(pattern -> curriculum.path(pattern).isPresent());
    }

    private static List<PlannableExercises.Path> paths(Curriculum curriculum, List<ExerciseInfo> exercises) {
        return curriculum.paths().stream()
                .map(path -> new PlannableExercises.Path(
                        path.problems(),
                        curriculum.isEssential(path),
                        ids(exercises, each -> curriculum.patterns(each.id()).contains(path.slug()))))
                .toList();
    }

    /// Whether a mock round should be the first to ask this problem. A classic is too important to leave to chance.
    boolean isSavedForMocks(ExerciseId id, List<Company> companies) {
        return companies.stream().anyMatch(company -> company.keepsForMocks(id))
                && !isReportedMost(id, companies)
                && !prominence.classics().contains(id)
                && !isStarted(id);
    }

    /// Such a problem is worth solving even if it's easy.
    static boolean isReportedMost(ExerciseId id, List<Company> companies) {
        return companies.stream().anyMatch(company -> company.hasReportedMost(id));
    }

    private List<PlannableExercises.Topic> topicsToLearn(StoredInterviewTarget target) {
        return prominence.roadmap().stream()
                .filter(topic -> !target.known().contains(topic.id())
                        && !topic.problems().isEmpty())
                .map(topic -> new PlannableExercises.Topic(
                        topic.name(),
                        topic.problems().stream().map(ExerciseId::problem).toList()))
                .toList();
    }

    private static Set<ExerciseId> ids(List<ExerciseInfo> exercises, Predicate<ExerciseInfo> condition) {
        return exercises.stream().filter(condition).map(ExerciseInfo::id).collect(Collectors.toSet());
    }

    /// The themes that are neither usual at this level nor typical of the target's companies.
    private Set<String> unaskedThemes(Level level, Favorites typical) {
        return interviews.questions().themes().stream()
                .filter(theme -> theme.frequency(level) == QuestionFrequency.NONE)
                .map(QuestionTheme::id)
                .filter(theme -> !typical.themes().contains(theme))
                .collect(Collectors.toSet());
    }

    private static boolean isOnlyAskedElsewhere(ExerciseInfo exercise, Favorites typical, Set<String> unaskedThemes) {
        boolean isThemedDesign = exercise.rounds().contains(RoundType.DESIGN)
                && !exercise.topics().isEmpty();
        if (!exercise.id().is(ExerciseId.QUESTION) && !isThemedDesign) {
            return false;
        }
        return !typical.questions().contains(exercise.id().slug()) && unaskedThemes.containsAll(exercise.topics());
    }

    /// With an interview in the next three months, a shorter day serves the candidate better than these.
    private boolean isFiller(ExerciseInfo exercise) {
        return prominence.hasRareTopic(exercise) && prominence.isAside(exercise) && !isStarted(exercise.id());
    }

    private boolean isRare(ExerciseInfo exercise, Favorites typical) {
        boolean isTypical = typical.problems().contains(exercise.id().slug())
                || exercise.topics().stream().filter(SPECIAL::contains).anyMatch(typical.topics()::contains);
        return !isTypical && (prominence.isSeldomAsked(exercise) || prominence.isAbout(exercise, "bits"));
    }
    /// Whether the candidate solved several medium or hard problems here, in time and without help, and fewer than
    /// half as many went worse. Juniors get easy problems in their interviews, so they never outgrow them.
    boolean hasProvedBasics(Level level) {
        PracticeSnapshot remembered = practice.now();
        List<Boolean> results = practice.exercises()
                .all(ExerciseId.PROBLEM)
                .filter(each ->
                        each.difficulty() != Difficulty.EASY && !each.id().isPasted())
                .flatMap(each -> remembered.failed().containsKey(each.id())
                        ? Stream.of(false)
                        : remembered
                                .of(each.id())
                                .filter(ExerciseReviewState::wasJudgedHere)
                                .map(known -> known.rating().compareTo(Rating.GOOD) >= 0)
                                .stream())
                .toList();
        int good = Collections.frequency(results, true);
        return level != Level.JUNIOR && good >= PROOFS && good > 2 * (results.size() - good);
    }
    /// The [ExerciseProminence#place] of each topic in which the candidate solved a medium or hard problem on
    /// another site.
    Set<Integer> covered() {
        PracticeSnapshot remembered = practice.now();
        return practice.exercises()
                .all(ExerciseId.PROBLEM)
                .filter(each -> each.difficulty() != Difficulty.EASY
                        && remembered.imported().containsKey(each.id()))
                .map(prominence::place)
                .collect(Collectors.toSet());
    }
    /// Whether it's an untried easy problem that the candidate doesn't need.
    ///
    /// @param proved see [#hasProvedBasics]
    boolean isOutgrown(ExerciseInfo exercise, Set<Integer> covered, boolean proved) {
        return exercise.id().is(ExerciseId.PROBLEM)
                && exercise.difficulty() == Difficulty.EASY
                && (proved || covered.contains(prominence.place(exercise)))
                && !isStarted(exercise.id());
    }
    /// Whether it's an untried easy exercise of a hands-on kind, such as a bug squash, in which the candidate has
    /// passed a hard one.
    boolean isBelowWhatTheyPassed(ExerciseInfo exercise) {
        if (exercise.difficulty() != Difficulty.EASY
                || !ExerciseRegistry.isHandsOn(exercise.id())
                || isStarted(exercise.id())) {
            return false;
        }
        PracticeSnapshot remembered = practice.now();
        return practice.exercises()
                .all(exercise.id().kind())
                .filter(each -> each.difficulty() == Difficulty.HARD)
                .flatMap(each -> remembered.of(each.id()).stream())
                .anyMatch(known -> known.rating().recalled());
    }

    /// A started exercise stays in the plan, whatever its language.
    boolean isStarted(ExerciseId id) {
        return practice.now().isDone(id) || practice.now().unsolved().containsKey(id);
    }
}
