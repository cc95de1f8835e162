package onsite.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.estimates.EstimateGrader;
import onsite.systemdesign.estimates.EstimateGrader.Grade;
import onsite.systemdesign.estimates.Quantity;
import onsite.systemdesign.estimates.UnitCalculator;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Every design interview in the content folder.
class DesignInterviewCatalogTest {
    private static final DesignInterviewCatalog ALL = DesignInterviewCatalog.read(Path.of("../../content"));

    static Stream<DesignInterview> interviews() {
        return ALL.interviews().values().stream();
    }

    @Test
    void haveNoMistake() {
        assertThat(ALL.diagnostics()).isEmpty();
        assertThat(ALL.interviews()).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("interviews")
    void formulasGiveTheAuthorsNumbers(DesignInterview interview) {
        for (Level level : Level.values()) {
            for (Grade grade : EstimateGrader.of(interview, interview.scale(level), Map.of())) {
                Estimate estimate = grade.estimate();
                assertThat(grade.right().inBaseUnits() / estimate.one().inBaseUnits())
                        .as("%s, %s", estimate.label(), level)
                        .isCloseTo(
                                estimate.expected().get(level == Level.MID ? Level.SENIOR : level),
                                Percentage.withPercentage(1));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("interviews")
    void haveNotesOfTheirOwn(DesignInterview interview) {
        assertThat(interview.notes().context()).isNotEqualTo(interview.problem());
    }

    /// Copies the URL shortener, and returns the path of its notes.
    private static Path copy(Path content) throws IOException {
        Path folder = Files.createDirectories(content.resolve("designs/url-shortener"));
        try (var files = Files.newDirectoryStream(Path.of("../../content/designs/url-shortener"))) {
            for (Path file : files) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        return folder.resolve("notes.yaml");
    }

    @Test
    void mistakesInTheNotesHaveTheirLine(@TempDir Path content) throws IOException {
        Files.writeString(copy(content), """
                context: Links.
                design-api: {write: a, read: b, errors: c, options: d, choice: e.}
                design-data: {record: a, key: b, writes: c}
                design-dive:
                  dead-cash: {effect: a, fix: B.}
                """);
        DesignInterviewCatalog read = DesignInterviewCatalog.read(content);
        assertThat(read.interviews()).isEmpty();
        assertThat(read.diagnostics().toString())
                .contains(
                        "notes.yaml:2: remove the period",
                        "notes.yaml:3: lifetime is missing",
                        "did you mean dead-cache?",
                        "notes.yaml:5: collisions is missing");
    }

    @Test
    void aFolderWithoutNotesGetsThemFromItsStrongAnswers(@TempDir Path content) throws IOException {
        Files.delete(copy(content));
        DesignNotes derived = DesignInterviewCatalog.read(content)
                .interviews()
                .values()
                .iterator()
                .next()
                .notes();
        DesignNotes written = Candidate.interview("url-shortener").notes();
        assertThat(derived.api()).containsOnlyKeys(written.api().keySet());
        assertThat(derived.data()).containsOnlyKeys(written.data().keySet());
        assertThat(derived.dives()).containsOnlyKeys(written.dives().keySet());
        assertThat(derived.toString()).contains("POST /links", "primary key code", "a block of numbers");
    }

    private static Grade grade(String id, Map<String, String> written) {
        DesignInterview interview =
                Optional.ofNullable(ALL.interviews().get(new Slug("news-feed"))).orElseThrow();
        var results = new HashMap<String, Quantity>();
        written.forEach((name, text) -> results.put(name, UnitCalculator.calculate(text, Map.of())));
        return EstimateGrader.of(interview, interview.scale(Level.SENIOR), results).stream()
                .filter(grade -> grade.estimate().id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void forgettingThePeakIsRecognized() {
        Grade grade = grade("requests", Map.of("requests", "2,300/s"));
        assertThat(grade.passes()).isFalse();
        assertThat(grade.slip().flatMap(Estimate.CommonMistake::id)).contains("average");
    }

    @Test
    void aNumberThatFollowsFromAWrongOneIsFine() {
        Map<String, String> tooMany = Map.of("feeds", "70,000/s", "bandwidth", "1.4 GB/s");
        assertThat(grade("feeds", tooMany).passes()).isFalse();
        assertThat(grade("bandwidth", tooMany).close()).isFalse();
        assertThat(grade("bandwidth", tooMany).passes()).isTrue();
    }

    @Test
    void aSizeIsNoRate() {
        assertThat(grade("requests", Map.of("requests", "7083 KB")).passes()).isFalse();
        assertThat(grade("requests", Map.of("requests", "7083")).passes()).isTrue();
    }

    @Test
    void aDesignWhoseLoadEarnsNoPointIsStillGraded(@TempDir Path content) throws IOException {
        Path file = copy(content).resolveSibling("interview.yaml");
        Files.writeString(file, Files.readString(file).replace("counted: [requests, ", "counted: ["));
        DesignInterview interview = DesignInterviewCatalog.read(content)
                .interviews()
                .values()
                .iterator()
                .next();
        Candidate candidate = new Candidate(interview, "").prepares();

        assertThat(candidate.now().sheet().groundwork().isDone()).isTrue();
        assertThat(candidate.derivedEstimates()).isEqualTo(2);
    }
}
