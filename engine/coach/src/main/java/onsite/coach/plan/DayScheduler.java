package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import onsite.coach.plan.NewProblemScheduler.Reason;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.RoundType;

/// Fills the remaining days, one by one. While time is left, a day gets failed problems, mock rounds, reviews,
/// questions for the other rounds, new problems, and cards, in this order.
///
/// Every day adds to each round type's time deficit, and pays it down for only a few types, so the types alternate. The
/// [DayAgenda] tracks the deficits and the current day.
final class DayScheduler {
    private static final int DAYS_AHEAD_MAX = 2;

    /// A plan of this many minutes insists on all core stories.
    private static final int MINUTES_FOR_CORE_STORIES = 720;

    /// With this many days, every type of round gets an exercise in time anyway.
    private static final int DAYS_FOR_EVERY_ROUND = 5;

    private final StudyCalendar timeline;
    private final TimeAllocation shares;
    private final MockSchedule mocks;
    private final ReviewQueue reviews;
    private final NewProblemQueue problems;
    private final Map<RoundType, Deque<ExerciseInfo>> questions = new EnumMap<>(RoundType.class);
    private final Predicate<ExerciseInfo> isFavorite;
    private final DayAgenda agenda;
    private final CardScheduler cards;
    private final NewProblemScheduler problemScheduler;

    private final MockScheduler mockScheduler;
    private final List<ExerciseInfo> coreStories;

    /// @param questions for the non-coding rounds, the most useful first
    /// @param isFavorite whether a question is worth planning even if its round has no time left
    DayScheduler(
            DayAgenda agenda,
            MockSchedule mocks,
            CodeReviewSchedule reading,
            NewProblemQueue problems,
            List<ExerciseInfo> questions,
            Predicate<ExerciseInfo> isFavorite,
            List<ExerciseInfo> cards) {
        this.isFavorite = isFavorite;
        this.agenda = agenda;
        this.timeline = agenda.timeline();
        this.shares = agenda.shares();
        this.reviews = agenda.reviews();
        this.mocks = mocks;
        this.problems = problems;
        questions.forEach(each -> this.questions
                .computeIfAbsent(each.rounds().getFirst(), _ -> new ArrayDeque<>())
                .add(each));
        this.coreStories = questions.stream()
                .filter(QuestionSelector::isCoreStory)
                .limit(timeline.minutesFrom(0) >= MINUTES_FOR_CORE_STORIES ? questions.size() : 0)
                .toList();
        this.cards = new CardScheduler(agenda, timeline, reading, cards);
        this.problemScheduler = new NewProblemScheduler(agenda, timeline, mocks, reviews, problems, this.cards);
        this.mockScheduler = new MockScheduler(agenda, mocks, this::hasPracticed, this::isPreparedFor);
    }

    /// How many new problems didn't fit.
    int left() {
        return problems.left();
    }

    /// Whether the days so far had time for most second reviews.
    boolean keepsUp() {
        return reviews.keepsUp(agenda.date());
    }

    /// @param day number of the study day, from 0
    /// @param minutes to fill
    List<StudySession> fill(int day, int minutes) {
        agenda.begin(day, minutes);
        problemScheduler.beginDay();
        cards.beginDay();
        questions.values().forEach(queue -> queue.removeIf(each -> !agenda.allows(each)));
        mockScheduler.placeLoop();
        // A failure on the last day would cost more than it teaches.
        boolean caughtUp = (agenda.isLast() && day >= timeline.newProblemDays()) || retry();
        boolean bringsNew = caughtUp && day < timeline.newProblemDays();
        mockScheduler.placeSingles();
        boolean isLast = day == timeline.size() - 1;
        if (!isLast) {
            reviewOnTime();
        }
        if (day == 0 && caughtUp) {
            while (!problemScheduler.hasMediumToday() && problemScheduler.next(Reason.OPENING)) {}
        }
        if (caughtUp) {
            prepareForMocks();
        }
        if (bringsNew) {
            coverRounds();
            askWhatFillsTheDay();
            if (day == 0
                    && problemScheduler.hasMediumToday()
                    && shares.has(RoundType.BEHAVIORAL)
                    && !agenda.hasPracticed(RoundType.BEHAVIORAL)) {
                ask(RoundType.BEHAVIORAL);
            }
        }
        if (isLast) {
            Rehearsals.placeLastDay(agenda);
            reviewOnTime();
        }
        review(true);
        Rehearsals.placeStory(agenda);
        practice(bringsNew);
        practiceAgain();
        cards.read();
        useTheRest(bringsNew);
        if (bringsNew && day + 1 < timeline.newProblemDays()) {
            problemScheduler.teachAhead();
        }
        cards.draw();
        cards.readInSpareTime();
        return agenda.inOrder();
    }

    /// Gives the middle of the day to the round types that are behind.
    private void practice(boolean bringsNew) {
        while (bringsNew && problemScheduler.nextHard()) {}
        // Beginners, who follow the learning paths, don't get a design on their second day.
        if (agenda.number() == 1 && !timeline.isShort() && shares.has(RoundType.DESIGN) && !problems.followsPaths()) {
            ask(RoundType.DESIGN);
        }
        // Every round gets at least one exercise, unless there are only a few days.
        if (bringsNew && agenda.number() >= Math.max(2, Math.ceilDiv(timeline.size(), 3)) && !agenda.isLast()) {
            mostOwedFirst().stream()
                    .filter(type ->
                            type != RoundType.CODING && shares.required().contains(type) && !agenda.hasPracticed(type))
                    .forEach(this::askNow);
        }
        // From halfway on, the company's favorite questions don't wait for their round's turn, if they leave half a
        // day.
        if (bringsNew && !timeline.isShort() && 2 * agenda.number() >= timeline.size()) {
            questions.keySet().stream()
                    .filter(type ->
                            shares.has(type) || (type == RoundType.OBJECT_DESIGN && shares.has(RoundType.DESIGN)))
                    .filter(type -> next(type)
                            .filter(isFavorite)
                            .filter(each -> 2 * each.minutes() <= agenda.whole())
                            .isPresent())
                    .max(Comparator.comparingDouble(agenda::owed))
                    .ifPresent(this::askNow);
        }
        // Short questions fill any gap, so problems go first while coding is furthest behind.
        while (bringsNew && isCodingFurthestBehind() && problemScheduler.next(Reason.SPARE_TIME)) {}
        if (bringsNew && !timeline.isShort()) {
            askWhatIsOwed(2);
            problemScheduler.next(Reason.OWED);
        }
        askWhatIsOwed(0.5);
        if (!timeline.isShort()) {
            review(false);
        }
        if (agenda.owed(RoundType.CODING) > 2 * agenda.whole() && problems.hasPlenty()) {
            mockScheduler.addInPlaceOfExercises(RoundType.CODING);
        }
        while (bringsNew && problemScheduler.next(Reason.OWED)) {}
        if (timeline.isShort()) {
            review(false);
        }
        while (bringsNew && agenda.owed(RoundType.CODING) > 0 && problemScheduler.next(Reason.SPARE_TIME)) {}
        // Allow some overdraft, which later days pay back.
        askWhatIsOwed(-0.5);
        if (problems.hasPlenty() && agenda.owed(RoundType.CODING) > shares.minutes(RoundType.CODING)) {
            mockScheduler.addInPlaceOfExercises(RoundType.CODING);
        }
    }

    /// Whether the lesson on a type of round is read, and an exercise for it is done, as far as there are any.
    private boolean isPreparedFor(RoundType type) {
        return agenda.hasTaught(type) && basics(type).isEmpty();
    }

    /// What a type of round still needs before it's rehearsed or real: one exercise, or the core stories.
    private List<ExerciseInfo> basics(RoundType type) {
        List<ExerciseInfo> stories = type == RoundType.BEHAVIORAL
                ? coreStories.stream().filter(questions(type)::contains).toList()
                : List.of();
        return stories.isEmpty() && !agenda.hasPracticed(type)
                ? next(type).stream().toList()
                : stories;
    }

    /// How many days it takes to get ready for a type of round. Lessons that don't fit beside their exercise take a
    /// day of their own.
    private int daysToPrepare(RoundType type) {
        int minutes = basics(type).stream().mapToInt(agenda::minutes).sum()
                + (type == RoundType.CODING ? agenda.lessonMinutes(type) : 0);
        return Math.max(
                Math.ceilDiv(Math.max(1, minutes), timeline.minutesADay()),
                Math.ceilDiv(basics(type).size(), 2));
    }

    /// Once the days are running out, rounds that have had no practice come before more coding.
    private void coverRounds() {
        List<RoundType> waiting = shares.required().stream()
                .filter(type -> type != RoundType.CODING && !basics(type).isEmpty())
                .filter(type -> type == RoundType.DESIGN
                        || type == RoundType.BEHAVIORAL
                        || timeline.size() < DAYS_FOR_EVERY_ROUND)
                .sorted()
                .toList();
        int days = waiting.stream().mapToInt(this::daysToPrepare).sum();
        if (agenda.number() > 0 && agenda.number() + days >= timeline.newProblemDays()) {
            waiting.forEach(this::prepareFor);
        }
    }

    private boolean hasPracticed(RoundType type) {
        return agenda.hasPracticed(type) || next(type).isEmpty();
    }

    private Optional<ExerciseInfo> next(RoundType type) {
        return type == RoundType.CODING
                ? problems.others(agenda.number()).findFirst()
                : Optional.ofNullable(questions(type).peek());
    }

    /// Teaches and practices each type of round once the days before its first mock round are running out.
    private void prepareForMocks() {
        List<RoundType> waiting = new ArrayList<>();
        int needed = 0;
        for (var first : mocks.ahead(agenda.date()).entrySet()) {
            RoundType type = first.getKey();
            if (!isPreparedFor(type)) {
                waiting.add(type);
                needed += timeline.minutesADay() * daysToPrepare(type);
                if (first.getValue() < needed) {
                    waiting.forEach(this::prepareFor);
                    waiting.clear();
                }
            }
        }
    }

    private void prepareFor(RoundType type) {
        for (int left = basics(type).size(); left > 0; left--) {
            if (type == RoundType.CODING) {
                problemScheduler.next(Reason.SPARE_TIME);
            } else {
                askNow(type);
            }
        }
        if (agenda.allows(type)) {
            agenda.teach(type);
        }
    }

    /// An exercise that leaves no room for reviews has to come before them.
    private void askWhatFillsTheDay() {
        for (RoundType type : mostOwedFirst()) {
            ExerciseInfo next = questions(type).peek();
            if (next != null
                    && agenda.fillsTheDay(next)
                    && agenda.owed(type) >= next.minutes()
                    && agenda.owed(type) >= agenda.owed(RoundType.CODING)) {
                ask(type);
            }
        }
    }

    private boolean isCodingFurthestBehind() {
        return agenda.owed(RoundType.CODING) > 0 && mostOwedFirst().getFirst() == RoundType.CODING;
    }

    private List<RoundType> mostOwedFirst() {
        return shares.parts().keySet().stream()
                .sorted(Comparator.comparingDouble(type -> -agenda.owed(type)))
                .toList();
    }

    /// Schedules retries before anything new: on their due date, or after two study days if they have none.
    ///
    /// @return whether there was time for all
    private boolean retry() {
        for (ExerciseInfo failed : reviews.failed(timeline.day(agenda.number() - 2), agenda.date())) {
            if (!agenda.allows(failed)) {
                continue;
            }
            if (!agenda.fits(failed)) {
                agenda.teach(failed);
                return false;
            }
            agenda.place(Kind.RETRY, failed);
        }
        return true;
    }

    /// The pages have named this day for these reviews, so they may exceed the review budget.
    private void reviewOnTime() {
        for (ExerciseInfo due : reviews.fallingDue(timeline.day(agenda.number() - 1), agenda.date())) {
            if (agenda.allows(due) && agenda.again(due) <= agenda.rest()) {
                agenda.review(due);
            }
        }
    }

    /// Schedules due reviews. First reviews come before other rounds; second reviews get what's left of the day's
    /// 20% review budget.
    private void review(boolean onlyFirst) {
        for (ExerciseInfo due : whileReviewsFit(reviews::due)) {
            if (agenda.fitsReview(agenda.again(due)) && (reviews.isFirst(due) || !onlyFirst)) {
                agenda.review(due);
            }
        }
    }

    /// Iterates lazily and stops when no review fits. After years of practice, these lists are much longer than a
    /// day.
    private Iterable<ExerciseInfo> whileReviewsFit(Function<LocalDate, List<ExerciseInfo>> list) {
        List<ExerciseInfo> all = agenda.fitsAnyReview() ? list.apply(agenda.date()) : List.of();
        return () -> all.stream()
                .takeWhile(_ -> agenda.fitsAnyReview())
                .filter(agenda::allows)
                .iterator();
    }

    /// @param part the minimum deficit that a round type needs, as a fraction of its next question's time
    private void askWhatIsOwed(double part) {
        mostOwedFirst().stream().filter(type -> type != RoundType.CODING).forEach(type -> {
            ExerciseInfo next = questions(type).peek();
            int minutes = next == null ? shares.minutes(type) : next.minutes();
            boolean fits = minutes < DayAgenda.LONG || (part > 0 && (!agenda.hasLong() || agenda.owed(type) > minutes));
            if (fits && agenda.owed(type) >= (next == null ? minutes : part * minutes)) {
                ask(type);
            }
        });
    }

    private Deque<ExerciseInfo> questions(RoundType type) {
        return questions.getOrDefault(type, new ArrayDeque<>());
    }

    /// Schedules a new question, or a mock round if there are no more.
    private void ask(RoundType type) {
        if (agenda.number() > 0 && agenda.number() >= timeline.newProblemDays()) {
            return;
        }
        ExerciseInfo next = questions(type).peek();
        if (next == null) {
            mockScheduler.addInPlaceOfExercises(type);
        } else if (agenda.fits(next) || isDueSoon(next)) {
            askNow(type);
        }
    }

    /// Whether a question will get its turn, so that its lessons are worth reading ahead.
    private boolean isDueSoon(ExerciseInfo question) {
        return agenda.owed(question.rounds().getFirst()) >= question.minutes() / 2.0
                && agenda.number() + 2 < timeline.newProblemDays();
    }

    private void askNow(RoundType type) {
        ExerciseInfo next = questions(type).peek();
        if (next != null && agenda.fits(next)) {
            agenda.place(Kind.NEW, questions(type).remove());
        } else if (next != null && agenda.fillsTheDay(next)) {
            agenda.teach(next);
        }
    }

    /// Spends the time that cards don't need on any round type with exercises left, or on a mock round.
    private void useTheRest(boolean bringsNew) {
        // Technical questions help with design, but never at the cost of a problem.
        boolean takesFillers = shares.has(RoundType.DOMAIN) || (shares.has(RoundType.DESIGN) && problems.hasPlenty());
        for (int before = agenda.rest() + 1;
                agenda.rest() < before && agenda.rest() > Math.max(TimeEstimates.AGAIN, cards.kept() + 10); ) {
            before = agenda.rest();
            if (bringsNew
                    && agenda.owed(RoundType.CODING) > -0.75 * agenda.whole()
                    && problemScheduler.next(Reason.SPARE_TIME)) {
                continue;
            }
            for (RoundType type : mostOwedFirst()) {
                if (agenda.rest() == before
                        && bringsNew
                        && (agenda.owed(type) > 0
                                || (agenda.rest() > DailyLimits.CARD_MINUTES_MAX && takesSpareTime(type)))
                        && !questions(type).isEmpty()) {
                    ask(type);
                }
                boolean isRehearsed = agenda.sessions()
                        .anyMatch(each -> each.kind() == Kind.MOCK && (each.round() == type || bringsNew));
                if (agenda.rest() == before
                        && !isRehearsed
                        && shares.rounds().containsKey(type)
                        && mocks.began(agenda.number() + 1)
                        && !agenda.isLast()) {
                    mockScheduler.add(type);
                }
            }
            if (agenda.rest() == before
                    && agenda.rest() > agenda.cardMinutesMax()
                    && takesFillers
                    && bringsNew
                    && !questions(RoundType.DOMAIN).isEmpty()) {
                ask(RoundType.DOMAIN);
            }
        }
    }

    /// A design is too long to fill a gap once designs are days ahead of their share.
    private boolean takesSpareTime(RoundType type) {
        boolean isFarAhead = agenda.owed(type) < -DAYS_AHEAD_MAX * timeline.minutesADay();
        return !isOnlyTouchedOn(type) && !(type == RoundType.DESIGN && isFarAhead);
    }

    /// Whether stories only come up in a question beside another round, so that a few are enough.
    private boolean isOnlyTouchedOn(RoundType type) {
        return type == RoundType.BEHAVIORAL && !shares.rounds().containsKey(type);
    }

    /// Adds exercises that are worth repeating, if reviews have time left. The last day also has a
    /// few questions.
    private void practiceAgain() {
        int questionsLeft = agenda.isLast() ? 3 : 1;
        for (ExerciseInfo each : whileReviewsFit(reviews::again)) {
            int minutes = agenda.again(each);
            if (minutes > agenda.rest() - cards.kept() || !agenda.fitsReview(minutes)) {
                continue;
            }
            if (TimeEstimates.isCoding(each)) {
                boolean hasTime = agenda.number() >= timeline.newProblemDays()
                        || agenda.owed(RoundType.CODING) >= agenda.whole() / 2.0;
                if (TimeEstimates.isEasy(each) || !hasTime) {
                    continue;
                }
            } else if (questionsLeft == 0
                    || (!agenda.isLast()
                            && agenda.owed(each.rounds().getFirst())
                                    < (agenda.number() < timeline.newProblemDays() ? 2 : 1) * minutes)) {
                continue;
            } else {
                questionsLeft--;
            }
            agenda.review(each);
        }
    }
}
