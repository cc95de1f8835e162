package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.coach.loop.RoundKind;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.interview.RoundType;

/// Schedules mock rounds: few at first, one a day toward the end, and none on the last day. More are added until each
/// type has as many as [RoundReadiness] needs, or until they take 30% of the time. Coding comes first. The rounds of a
/// [LoopSchedule] replace those on their days. Longer days get their rounds first, and a day without room gets none.
final class MockSchedule {
    /// How many of six days have a mock round, for each sixth of the plan.
    private static final int[] OF_SIX_DAYS = {0, 1, 1, 2, 3, 6};

    private static final double PART_MAX = 0.3;
    private static final double PART_OF_LEARNERS = 0.2;

    /// How far a round moves to get a longer day.
    private static final int NEAR_DAYS = 3;

    /// With this many study days, one round comes early enough to learn from, however long the loop is.
    private static final int DAYS_FOR_AN_EARLY_ROUND = 10;

    /// Readiness forgets old rounds, so those that it needs stay within this many study days of the interview.
    private static final int RECENT_DAYS = 40;

    private final TimeAllocation shares;
    private final StudyCalendar timeline;
    private final LoopSchedule loops;
    private final StudyHistory history;

    /// The study day of each round outside the loops. A long day may have two.
    private final List<Integer> slots = new ArrayList<>();

    private final Map<LocalDate, List<StudySession>> byDate = new HashMap<>();
    private final int firstDay;

    /// A candidate who follows the learning paths gets rounds only in the second half, with a day between them.
    private final boolean isLearning;

    MockSchedule(
            TimeAllocation shares,
            StudyCalendar timeline,
            LoopSchedule loops,
            StudyHistory history,
            LocalDate today,
            boolean isLearning) {
        this.isLearning = isLearning;
        this.shares = shares;
        this.timeline = timeline;
        this.loops = loops;
        this.history = history;
        int now = timeline.before(today).size();
        if (!timeline.isShort()
                && !isLearning
                && shares.rounds().keySet().stream().anyMatch(this::fitsADay)) {
            addRegularSlots();
        }
        // The days are chosen as of the plan's start, so they stay put. Only missed rounds add new ones.
        addSlots(0, counts(history.startedOn(), 0));
        int firstSlot = slots.stream().min(Comparator.naturalOrder()).orElse(timeline.size());
        firstDay = IntStream.range(0, firstSlot)
                .filter(day -> !loop(day).isEmpty())
                .findFirst()
                .orElse(firstSlot);
        slots.removeIf(day -> day < now);
        Map<RoundType, Integer> counts = counts(LocalDate.MAX, now);
        addSlots(now, counts);
        assignTypes(counts, history.mocks().isEmpty());
    }

    private boolean fitsADay(RoundType type) {
        return shares.minutes(type) <= timeline.longestDay();
    }

    /// Whether a day is free for any round.
    private boolean isOpen(int day) {
        return (!isLearning || (2 * day >= timeline.size() && (timeline.size() - day) % 2 == 0))
                && loop(day).isEmpty()
                && shares.rounds().keySet().stream().anyMatch(type -> timeline.hasRoom(day, shares.minutes(type)));
    }

    /// Whether a day with spare time may get a round that this schedule doesn't have.
    boolean allowsMore() {
        return !isLearning;
    }

    private void addRegularSlots() {
        int sixths = 0;
        for (int day = 0; day < timeline.size() - 1; day++) {
            int before = sixths / 6;
            sixths += OF_SIX_DAYS[6 * day / timeline.size()];
            if (sixths / 6 > before && loop(day).isEmpty()) {
                roomiestAround(day).ifPresent(slots::add);
            }
        }
    }

    /// That day, unless a longer one without a round is near.
    private Optional<Integer> roomiestAround(int day) {
        return IntStream.rangeClosed(Math.max(1, day - NEAR_DAYS), Math.min(timeline.size() - 2, day + NEAR_DAYS))
                .filter(other -> other == day || timeline.minutes(other) > timeline.minutes(day))
                .filter(other -> isOpen(other) && !slots.contains(other))
                .boxed()
                .max(Comparator.comparingInt(other -> timeline.minutes(other)));
    }

    /// The rounds of each type that were done before a date, or are in a loop from a study day on.
    private Map<RoundType, Integer> counts(LocalDate doneBefore, int from) {
        Map<RoundType, Integer> counts = new EnumMap<>(RoundType.class);
        shares.rounds().keySet().forEach(type -> counts.put(type, history.mocksBefore(doneBefore, shares.kind(type))));
        loopRounds(from)
                .filter(round -> round.roundKind().equals(shares.kind(round.round())))
                .forEach(round -> counts.merge(round.round(), 1, Integer::sum));
        return counts;
    }

    private Stream<StudySession> loopRounds(int from) {
        return IntStream.range(from, timeline.size()).mapToObj(this::loop).flatMap(List::stream);
    }

    /// How many mock rounds of a kind readiness asks for.
    static int needed(RoundKind kind) {
        return RoundReadiness.of(kind, kind.label(), List.of(), false, 0).needed();
    }

    private int lacking(RoundType type, Map<RoundType, Integer> counts) {
        return shares.required().contains(type)
                ? Math.max(0, needed(shares.kind(type)) - counts.getOrDefault(type, 0))
                : 0;
    }

    /// Spreads the rounds that readiness still lacks over the days from one on.
    private void addSlots(int from, Map<RoundType, Integer> counts) {
        IntSummaryStatistics lacking = shares.required().stream()
                .flatMap(type -> Collections.nCopies(lacking(type, counts), type).stream())
                .mapToInt(type -> withDebrief(shares.minutes(type)))
                .summaryStatistics();
        if (lacking.getCount() == 0) {
            return;
        }
        double minutes = (isLearning ? PART_OF_LEARNERS : PART_MAX) * timeline.minutesFrom(from)
                - loopRounds(from)
                        .mapToInt(round -> withDebrief(round.minutes()))
                        .sum();
        int wanted = (int) Math.min((double) lacking.getCount(), minutes / lacking.getAverage());
        if (from == 0 && timeline.size() >= DAYS_FOR_AN_EARLY_ROUND) {
            wanted = Math.max(1, wanted);
        }
        int earliest = IntStream.of(1, from, Math.ceilDiv(timeline.size(), 4), timeline.size() - RECENT_DAYS)
                .max()
                .orElseThrow();
        List<Integer> open = IntStream.range(earliest, timeline.size() - 1)
                .filter(this::isOpen)
                .boxed()
                .toList();
        spread(wanted, open.stream().filter(day -> !slots.contains(day)));
        spread(
                wanted,
                open.stream()
                        .filter(day -> Collections.frequency(slots, day) == 1)
                        .filter(day -> 4 * lacking.getMax() <= timeline.minutes(day)));
    }

    /// Adds a slot to some of these days, until there are as many as wanted. It spreads them evenly over the longest
    /// days, then over the next longest, and so on.
    private void spread(int wanted, Stream<Integer> days) {
        NavigableMap<Integer, List<Integer>> byMinutes =
                days.collect(Collectors.groupingBy(day -> timeline.minutes(day), TreeMap::new, Collectors.toList()));
        for (List<Integer> free : byMinutes.descendingMap().values()) {
            int count = Math.min(free.size(), wanted - slots.size());
            for (int i = 0; i < count; i++) {
                slots.add(free.get((2 * i + 1) * free.size() / (2 * count)));
            }
        }
    }

    private int withDebrief(int minutes) {
        return Math.max(minutes, Math.min(minutes + TimeEstimates.AGAIN, timeline.longestDay()));
    }

    /// Types that readiness lacks come first. Beyond that, each appears in proportion to its share of the
    /// interview, unless it's longer than a day.
    private void assignTypes(Map<RoundType, Integer> counts, boolean isFirstEver) {
        for (int day : slots.stream().sorted().toList()) {
            boolean isOpening = isFirstEver && byDate.isEmpty();
            shares.rounds().keySet().stream()
                    .filter(type -> lacking(type, counts) > 0 || fitsADay(type))
                    .filter(type -> timeline.hasRoom(day, shares.minutes(type)))
                    .min(Comparator.comparing((RoundType type) -> !(isOpening && type == RoundType.CODING))
                            .thenComparing(type -> lacking(type, counts) == 0)
                            .thenComparingDouble(type -> turn(type, counts))
                            .thenComparing(Comparator.naturalOrder()))
                    .ifPresent(type -> {
                        counts.merge(type, 1, Integer::sum);
                        byDate.computeIfAbsent(timeline.day(day), _ -> new ArrayList<>())
                                .add(shares.mock(type));
                    });
        }
    }

    private double turn(RoundType type, Map<RoundType, Integer> counts) {
        if (timeline.isShort()) { // two coding rounds, and then the next most important type
            return Math.pow(counts.getOrDefault(type, 0) + 1, 1.5)
                    / shares.parts().getOrDefault(type, 0.0);
        }
        double weight = lacking(type, counts) > 0
                ? needed(shares.kind(type))
                : shares.rounds().getOrDefault(type, 0) + 0.5;
        return (counts.getOrDefault(type, 0) + 0.5) / weight;
    }

    /// The day's rounds of an interview's rehearsal.
    List<StudySession> loop(int day) {
        return loops.on(timeline.day(day));
    }

    /// How many rounds of a type came before this schedule.
    int done(RoundType type) {
        return history.mocksBefore(LocalDate.MAX, shares.kind(type));
    }

    /// The day's other rounds.
    List<StudySession> single(int day) {
        return byDate.getOrDefault(timeline.day(day), List.of());
    }

    private Stream<StudySession> on(LocalDate date) {
        return Stream.concat(loops.on(date).stream(), byDate.getOrDefault(date, List.of()).stream());
    }

    /// The minutes that mock rounds take of a day.
    int minutes(int day) {
        return minutes(timeline.day(day));
    }

    private int minutes(LocalDate date) {
        return on(date).mapToInt(round -> withDebrief(round.minutes())).sum();
    }

    /// Whether a mock round is scheduled before this day.
    boolean began(int day) {
        return firstDay < day;
    }

    /// The types of the rounds after a date, in order, each with the minutes that are free between that date and
    /// its first round. Includes the rehearsals of later interviews.
    SequencedMap<RoundType, Integer> ahead(LocalDate date) {
        SequencedMap<RoundType, Integer> ahead = new LinkedHashMap<>();
        int free = 0;
        for (LocalDate day : loops.studyDays()) {
            if (day.isAfter(date)) {
                for (StudySession round : on(day).toList()) {
                    ahead.putIfAbsent(round.round(), free);
                }
                free += minutes(day) == 0 ? timeline.minutes(day) : 0;
            }
        }
        return ahead;
    }

    /// Looks up a loop's round by its title, because a stored list lacks its type. Keeps other sessions.
    StudySession withRoundType(StudySession session, int day) {
        return loop(day).stream()
                .filter(round -> round.title().equals(session.title()))
                .findFirst()
                .orElse(session);
    }
}
