package onsite.app.exercises.codereview;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.catalog.ProblemCatalog;
import onsite.codebase.review.ProgramUnderReview;
import onsite.codebase.review.ProgramUnderReview.Flaw;
import onsite.codebase.review.ReviewRound;
import onsite.concurrency.Kata;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;

/// The programs that rounds are drawn from.
record ReviewProgramPool(List<ProgramUnderReview> programs) {
    /// Lists the flawed programs that passed the [ReviewProgramFilter], each with its evidence.
    static final String FILE = "reviews.tsv";

    /// Caps the correct programs per round, so that merging everything never scores well.
    private static final int RIGHT_MAX = 3;

    private static final int KATA_LINES_MAX = 36;

    ReviewProgramPool {
        programs = List.copyOf(programs);
    }

    /// Reads [#FILE]: the evidence for each program, by key.
    static SortedMap<String, String> listed(Path content) {
        var rows = new TreeMap<String, String>();
        try {
            Path file = content.resolve(FILE);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                int tab = line.indexOf('\t');
                if (tab > 0 && !line.startsWith("#")) {
                    rows.put(line.substring(0, tab), line.substring(tab + 1));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }

    static ReviewProgramPool ofProblems(ProblemCatalog catalog, Path content) {
        Map<String, String> listed = listed(content);
        List<ProgramUnderReview> all = new ArrayList<>();
        for (Problem problem : catalog.problems().values()) {
            for (ProgramUnderReview it : ReviewProgramFilter.readable(problem)) {
                if (it.flaw() == Flaw.NONE || listed.containsKey(it.key())) {
                    String evidence = listed.getOrDefault(it.key(), "");
                    all.add(new ProgramUnderReview(
                            it.exercise(), it.name(), it.language(), it.source(), it.flaw(), it.about(), evidence));
                }
            }
        }
        return new ReviewProgramPool(all);
    }

    static ReviewProgramPool ofKatas(Iterable<Kata> katas) {
        List<ProgramUnderReview> all = new ArrayList<>();
        for (Kata original : katas) {
            if (!ReviewProgramFilter.suits(original)) {
                continue;
            }
            for (Kata kata : original.inEachLanguage()) {
                kata.correct().stream()
                        .filter(ReviewProgramFilter::isFitToMerge)
                        .forEach(it -> version(kata, it, Flaw.NONE).ifPresent(all::add));
                kata.broken().forEach(it -> version(kata, it, Flaw.WRONG).ifPresent(all::add));
            }
        }
        return new ReviewProgramPool(all);
    }

    private static Optional<ProgramUnderReview> version(Kata kata, Kata.Version version, Flaw flaw) {
        CommentStrippedSource code = CommentStrippedSource.of(version.source(), kata.language());
        if (code.lines() > KATA_LINES_MAX) {
            return Optional.empty();
        }
        return Optional.of(new ProgramUnderReview(
                new ExerciseId(ExerciseRegistry.KATA, kata.slug()),
                Integer.toHexString(code.source().hashCode()),
                kata.language(),
                code.source(),
                flaw,
                flaw == Flaw.NONE ? "" : version.about(),
                ""));
    }

    /// Draws five programs from five different exercises, or fewer if there aren't that many. Each is correct with
    /// probability 1/3, so counting doesn't help.
    ///
    /// @param seen keys of programs from earlier rounds, which are drawn last
    /// @param familiar exercises whose statement the candidate already knows, which are drawn first
    List<ProgramUnderReview> draw(
            Language language, Set<String> seen, Predicate<ExerciseId> familiar, RandomGenerator random) {
        var left = new ArrayList<>(
                programs.stream().filter(it -> it.language() == language).toList());
        Collections.shuffle(left, random);
        // If an exercise only had correct programs, its name would give the answer away.
        Set<ExerciseId> flawed = left.stream()
                .filter(it -> it.flaw() != Flaw.NONE)
                .map(ProgramUnderReview::exercise)
                .collect(Collectors.toSet());
        left.removeIf(it -> !flawed.contains(it.exercise()));
        left.sort(Comparator.comparing((ProgramUnderReview it) -> seen.contains(it.key()))
                .thenComparing(it -> !familiar.test(it.exercise())));
        List<ProgramUnderReview> round = new ArrayList<>();
        while (round.size() < ReviewRound.SIZE && !left.isEmpty()) {
            long right = round.stream().filter(it -> it.flaw() == Flaw.NONE).count();
            boolean wantsRight = random.nextInt(3) == 0 && right < RIGHT_MAX;
            ProgramUnderReview next = left.stream()
                    .filter(it -> (it.flaw() == Flaw.NONE) == wantsRight)
                    .findFirst()
                    .orElse(left.getFirst());
            round.add(next);
            left.removeIf(it -> it.exercise().equals(next.exercise()));
        }
        return round;
    }
}
