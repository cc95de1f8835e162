package onsite.coach.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import onsite.coach.plan.StudyHistory.Past;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Test;

class ReviewQueueTest {
    private static final LocalDate START = LocalDate.of(2026, 3, 2);

    private final Map<ExerciseId, Past> past = new HashMap<>();

    @Test
    void listsThatStaySortedAgreeWithSortingThemEveryDay() {
        var random = new Random(4);
        List<ExerciseInfo> all = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            all.add(exercise(i));
            if (i % 4 != 0) {
                LocalDate on = START.minusDays(random.nextInt(40));
                past.put(all.get(i).id(), new Past(on, random.nextInt(4), i % 7 == 0));
            }
        }
        List<ExerciseInfo> done = new ArrayList<>(
                all.stream().filter(each -> past.containsKey(each.id())).toList());
        var reviews = new ReviewQueue(all, Map.copyOf(past));

        for (LocalDate day : START.datesUntil(START.plusDays(40)).toList()) {
            assertThat(reviews.due(day)).isEqualTo(due(done, day));
            assertThat(reviews.again(day)).isEqualTo(again(done, day));
            assertThat(reviews.failed(day, day))
                    .isEqualTo(done.stream().filter(each -> at(each).failed()).toList());

            ExerciseInfo next = all.get(random.nextInt(all.size()));
            reviews.practiced(next, day);
            if (!done.contains(next)) {
                done.add(next);
            }
            past.merge(next.id(), new Past(day, 1, false), (before, _) -> new Past(day, before.times() + 1, false));
        }
    }

    @Test
    void anImportBringsOneRetryADayAndNoBacklog() {
        List<ExerciseInfo> all = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            all.add(exercise(i));
            past.put(all.get(i).id(), new Past(START.minusDays(100), 1, i % 7 == 0).elsewhere());
        }
        var reviews = new ReviewQueue(all, past);

        assertThat(reviews.failed(START, START)).hasSize(1);
        assertThat(reviews.keepsUp(START)).isTrue();
        assertThat(reviews.due(START)).isNotEmpty().noneMatch(reviews::isFirst).noneMatch(TimeEstimates::isEasy);
    }

    private static ExerciseInfo exercise(int i) {
        return new ExerciseInfo(
                ExerciseId.own("e" + i),
                "Exercise " + i,
                List.of(),
                List.of(Difficulty.values()).get(i % 3),
                "Any",
                List.of(),
                List.of(i % 5 == 0 ? RoundType.DESIGN : RoundType.CODING),
                Duration.ofMinutes(20),
                Optional.empty(),
                "");
    }

    private Past at(ExerciseInfo exercise) {
        return Objects.requireNonNull(past.get(exercise.id()));
    }

    private LocalDate latest(ExerciseInfo each) {
        return at(each).on().plusDays(at(each).times() == 1 ? 6 : 28);
    }

    private boolean isRested(ExerciseInfo each, LocalDate day, int days) {
        boolean soon = TimeEstimates.isCoding(each) && at(each).times() == 1;
        return !at(each).failed() && !at(each).on().plusDays(soon ? 2 : days).isAfter(day);
    }

    private List<ExerciseInfo> due(List<ExerciseInfo> done, LocalDate day) {
        return done.stream()
                .filter(each -> TimeEstimates.isCoding(each) && isRested(each, day, 10))
                .filter(each -> at(each).times() < (TimeEstimates.isEasy(each) ? 2 : 3))
                .sorted(Comparator.comparing((ExerciseInfo each) -> latest(each).isBefore(day))
                        .thenComparing(each -> at(each).times() != 1)
                        .thenComparing(this::latest))
                .toList();
    }

    private List<ExerciseInfo> again(List<ExerciseInfo> done, LocalDate day) {
        return done.stream()
                .filter(each -> isRested(each, day, 7))
                .sorted(Comparator.comparingInt((ExerciseInfo each) -> at(each).times())
                        .thenComparing(each -> at(each).on()))
                .toList();
    }
}
