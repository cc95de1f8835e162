package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import onsite.app.TestContent;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.study.plan.SimulatedCandidate.Row;
import onsite.coach.evidence.HelpUsed;
import onsite.exercise.ExerciseId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three candidates follow Today for 30 days, miss some, and need help with some problems. Each month is written to
/// `target/months`, for a coach to read.
@Tag("long")
class SimulatedMonthTest {
    private static final int DAYS = 30;

    private final Curriculum curriculum = LessonCatalog.of(TestContent.all()).curriculum();
    private final Set<String> read = new HashSet<>();
    private final Set<ExerciseId> solved = new HashSet<>();
    private final StringBuilder diary = new StringBuilder();
    private final SplittableRandom random = new SplittableRandom(7);

    @TempDir
    private Path home;

    @Test
    void aBeginner() throws Exception {
        try (var candidate = new SimulatedCandidate(home)) {
            candidate.interview("amazon", "screen", DAYS, "junior", "2");
            live("beginner", candidate, _ -> 120, Set.of(4, 12, 13, 22), true);
        }
    }

    @Test
    void someoneWithAJob() throws Exception {
        try (var candidate = new SimulatedCandidate(home)) {
            candidate.interview("google", "onsite", DAYS, "mid", "1,3");
            live("job", candidate, day -> day % 7 < 5 ? 60 : 180, Set.of(2, 9, 10, 19), false);
        }
    }

    @Test
    void aSeniorWithTwoInterviews() throws Exception {
        try (var candidate = new SimulatedCandidate(home)) {
            candidate.interview("meta", "screen", 11, "senior", "1.5, 4");
            candidate.interview("stripe", "onsite", DAYS, "", "");
            live("senior", candidate, day -> day % 7 < 5 ? 90 : 240, Set.of(3, 15, 16), false);
        }
    }

    private void live(
            String name, SimulatedCandidate candidate, IntUnaryOperator hours, Set<Integer> missed, boolean isLearning)
            throws Exception {
        try {
            for (int day = 0; day < DAYS; day++) {
                candidate.goTo(day);
                List<Row> rows = candidate.today();
                int minutes = rows.stream().mapToInt(Row::minutes).sum();
                String date = PlanView.date(SimulatedCandidate.date(day), "EEE MMM d");
                diary.append("%s: %d of %d min%s%n"
                        .formatted(date, minutes, hours.applyAsInt(day), missed.contains(day) ? ", missed" : ""));
                assertThat(minutes).as("%s%n%s", date, rows).isLessThanOrEqualTo(hours.applyAsInt(day) * 11 / 10);
                for (Row row : missed.contains(day) ? List.<Row>of() : rows) {
                    complete(candidate, row, isLearning);
                }
            }
        } finally {
            Files.writeString(Files.createDirectories(Path.of("target/months")).resolve(name + ".txt"), diary);
        }
        assertThat(solved).hasSizeGreaterThan(10);
    }

    private void complete(SimulatedCandidate candidate, Row row, boolean isLearning) throws Exception {
        Optional<ExerciseId> fresh = row.problem().filter(id -> !solved.contains(id));
        fresh.ifPresent(id -> assertTaught(id, isLearning));
        HelpUsed help = fresh.isPresent() ? help() : HelpUsed.NONE;
        List<ExerciseId> asked = candidate.complete(row, help);
        if (isLearning) {
            asked.forEach(id -> assertThat(read).as("mock round on %s", id).containsAll(curriculum.patterns(id)));
        }
        // They solve two of three problems in a mock round, and pass every other kind.
        List<ExerciseId> passed = asked.stream()
                .filter(id -> !id.is(ExerciseId.QUESTION) && (!id.is(ExerciseId.PROBLEM) || random.nextInt(3) > 0))
                .toList();
        passed.forEach(id -> candidate.solve(id, HelpUsed.NONE, Duration.ofMinutes(1)));
        solved.addAll(passed);
        String note = row.problem().isPresent() && fresh.isEmpty() ? "again; " + row.note() : row.note();
        diary.append("    %3d %s [%s]%s%s%n"
                .formatted(
                        row.minutes(),
                        row.name(),
                        note,
                        help == HelpUsed.NONE ? "" : " solved " + help.words(),
                        asked.isEmpty() ? "" : " asked " + asked + ", solved " + passed));
        row.problem().ifPresent(solved::add);
        read.add(row.address().replace("/lesson/", ""));
    }

    private HelpUsed help() {
        return switch (random.nextInt(10)) {
            case 0 -> HelpUsed.EDITORIAL;
            case 1, 2 -> HelpUsed.HINTS;
            default -> HelpUsed.NONE;
        };
    }

    /// Everyone reads a path's lesson before its first problem. A learner has also begun every path that it builds on.
    private void assertTaught(ExerciseId problem, boolean isLearning) {
        if (!isLearning) {
            curriculum
                    .pathOf(problem)
                    .filter(path -> Collections.disjoint(solved, path.lesson().exercises()))
                    .ifPresent(path -> assertThat(read).as("%s", problem).contains(path.slug()));
            return;
        }
        for (String pattern : curriculum.patterns(problem)) {
            LearningPath path = curriculum.path(pattern).orElseThrow();
            assertThat(read).as("%s", problem).contains(pattern);
            assertThat(curriculum.before(path))
                    .as("%s", problem)
                    .allMatch(earlier -> solved.contains(earlier.problems().getFirst()));
            if (!path.problems().getFirst().equals(problem)) {
                assertThat(solved).as("%s", problem).contains(path.problems().getFirst());
            }
        }
    }
}
