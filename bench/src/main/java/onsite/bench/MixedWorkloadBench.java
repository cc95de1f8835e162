package onsite.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import onsite.exercise.Language;

/// Eight people submit at the same time: three have a threading kata, two an object design, and
/// three a coding problem. Each submits a right and a wrong solution, again and again.
///
/// Measures how long each kind waits for its verdict, and whether a verdict differs from the one
/// that the same submission gets alone.
final class MixedWorkloadBench {
    private static final int ROUNDS = 3;

    private final Path content;
    private final OnsiteServer onsite;

    private MixedWorkloadBench(Path content, OnsiteServer onsite) {
        this.content = content;
        this.onsite = onsite;
    }

    /// @param kind of exercise, for the table
    private record Work(String kind, String exercise, Language language, Map<String, String> files) {}

    private record Judged(Work work, String verdict, double millis) {}

    /// @param root of the build that is measured
    static void run(Path root, Path home) throws Exception {
        try (OnsiteServer onsite = OnsiteServer.start(root, home)) {
            new MixedWorkloadBench(root.resolve("content"), onsite).measure();
        }
    }

    private void measure() throws IOException, InterruptedException, ExecutionException {
        List<List<Work>> people = people();
        List<Work> works = people.stream().flatMap(List::stream).toList();
        submit(works, 1); // warms up
        List<Judged> alone = submit(works, 1);
        var verdicts = new HashMap<Work, String>();
        alone.forEach(each -> verdicts.put(each.work(), each.verdict()));
        List<Judged> together = together(people);
        System.out.println(
                "| kind | alone, p50 | together, p50 | slowest | verdicts | changed |\n" + "|---|--:|--:|--:|--:|--:|");
        for (String kind : List.of("kata", "object design", "problem")) {
            Samples before = samples(alone, kind);
            Samples after = samples(together, kind);
            long changed = together.stream()
                    .filter(each -> each.work().kind().equals(kind))
                    .filter(each -> !each.verdict().equals(verdicts.get(each.work())))
                    .count();
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.2f s | %.2f s | %.2f s | %d | %d |%n",
                    kind,
                    before.millis(0.5) / 1e3,
                    after.millis(0.5) / 1e3,
                    after.millis(1) / 1e3,
                    after.size(),
                    changed);
        }
    }

    private static Samples samples(List<Judged> all, String kind) {
        var samples = new Samples();
        all.stream().filter(each -> each.work().kind().equals(kind)).forEach(each -> samples.add(each.millis()));
        return samples;
    }

    private List<Judged> together(List<List<Work>> people) throws InterruptedException, ExecutionException {
        var all = new ArrayList<Judged>();
        try (var threads = Executors.newFixedThreadPool(people.size())) {
            var running = people.stream()
                    .map(person -> threads.submit(() -> submit(person, ROUNDS)))
                    .toList();
            for (Future<List<Judged>> person : running) {
                all.addAll(person.get());
            }
        }
        return all;
    }

    private List<Judged> submit(List<Work> works, int rounds) throws IOException, InterruptedException {
        var all = new ArrayList<Judged>();
        for (int round = 0; round < rounds; round++) {
            for (Work work : works) {
                OnsiteServer.Judged judged = onsite.verdict(work.exercise(), work.language(), work.files());
                all.add(new Judged(work, judged.verdict(), judged.millis()));
            }
        }
        return all;
    }

    private List<List<Work>> people() throws IOException {
        return List.of(
                kata("hit-counter", Language.JAVA),
                kata("bounded-queue", Language.JAVA),
                kata("print-in-order", Language.PYTHON),
                design("parking-lot"),
                design("library"),
                problem("two-sum", Language.JAVA),
                problem("merge-intervals", Language.PYTHON),
                problem("coin-change", Language.JAVA));
    }

    private List<Work> kata(String slug, Language language) throws IOException {
        Path folder = content.resolve("threads").resolve(slug);
        Path own = language == Language.JAVA ? folder : folder.resolve(language.id());
        return List.of(
                work("kata", "kata:" + slug, language, first(own.resolve("correct"), "reference")),
                work("kata", "kata:" + slug, language, first(own.resolve("broken"), "")));
    }

    private List<Work> design(String slug) throws IOException {
        Path stage = content.resolve("objects").resolve(slug).resolve("stage-1");
        String id = "object:" + slug + "-stage-1";
        Work right = work("object design", id, Language.JAVA, stage.resolve("solution"));
        var files = new TreeMap<>(right.files());
        files.putAll(
                work("", id, Language.JAVA, first(stage.resolve("wrong"), "")).files());
        return List.of(right, new Work(right.kind(), id, Language.JAVA, files));
    }

    private List<Work> problem(String slug, Language language) throws IOException {
        Path submissions = content.resolve("problems").resolve(slug).resolve("submissions");
        Path right = submissions.resolve("accepted").resolve(language.fileName());
        Path wrong = first(submissions.resolve("wrong_answer"), "." + language.extension());
        return List.of(work("problem", slug, language, right), work("problem", slug, language, wrong));
    }

    private static Path first(Path folder, String text) throws IOException {
        return Folders.first(folder, text).orElseThrow();
    }

    private static Work work(String kind, String exercise, Language language, Path source) throws IOException {
        var files = new TreeMap<String, String>();
        if (Files.isDirectory(source)) {
            for (Path file : Folders.list(source)) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        } else {
            files.put(language.fileName(), Files.readString(source));
        }
        return new Work(kind, exercise, language, files);
    }
}
