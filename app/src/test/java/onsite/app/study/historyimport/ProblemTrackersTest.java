package onsite.app.study.historyimport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import onsite.app.TestContent;
import onsite.app.study.importpreview.ImportAnswers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Trackers as people keep them. In each, Two Sum and 3Sum are solved, and at most Valid Anagram besides.
class ProblemTrackersTest {
    private static final HistoryReader READER =
            new HistoryReader(TestContent.all(), _ -> true, ZonedDateTime.parse("2026-06-01T09:00:00Z"));

    static List<String> trackers() throws IOException {
        try (var in = Objects.requireNonNull(ProblemTrackersTest.class.getResourceAsStream("trackers.txt"))) {
            return Stream.of(new String(in.readAllBytes(), StandardCharsets.UTF_8).split("==== "))
                    .skip(1)
                    .toList();
        }
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("trackers")
    void onlySolvedProblemsAreImportedAndTheRestIsAskedAbout(String tracker) {
        var answers = new ImportAnswers(Map.of());
        List<String> solved = READER.read(tracker.split("\n", 2)[1], SolutionFolder.EMPTY, answers).solves().stream()
                .map(solve -> solve.problem().name())
                .toList();

        assertThat(solved).as(tracker).isSubsetOf("Two Sum", "3Sum", "Valid Anagram");
        if (answers.open().isEmpty()) {
            assertThat(solved).as(tracker).contains("Two Sum", "3Sum");
        }
    }
}
