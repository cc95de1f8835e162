package onsite.catalog.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.exercise.Difficulty;
import onsite.exercise.Slug;
import onsite.exercise.interview.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A format that only this test has: what it takes to add one.
class YamlBinderTest {
    private static final String RIGHT = """
            slug: full-disk
            name: Full disk
            minutes: 20
            players: [1, 2]
            levels: [easy, hard]
            points: {easy: 1, medium: 2, hard: 3}
            steps:
              - id: look
                text: |
                  df -h
                    /var
              - {id: clean, text: rm, after: look}
            """;

    private record Drill(
            Slug slug,
            String name,
            int minutes,
            IntRange players,
            Set<Difficulty> levels,
            Map<Difficulty, Integer> points,
            Optional<String> hint,
            boolean isTimed,
            List<Step> steps) {}

    private record Step(String id, String text, Optional<String> after) {
        Step {
            if (text.equals("rm -rf /")) {
                throw new IllegalArgumentException("this step is too thorough: delete less");
            }
        }
    }

    private final List<String> mistakes = new ArrayList<>();

    private Optional<Drill> read(String text) {
        return new YamlBinder((line, sentence) -> mistakes.add(line + ": " + sentence))
                .key("isTimed", "timed")
                .defaultValue("isTimed", true)
                .range("minutes", 5, 120)
                .check(Drill.class, (drill, at) -> {
                    List<String> ids = drill.steps().stream().map(Step::id).toList();
                    for (Step step : drill.steps()) {
                        at.requireKnown(step, "after", step.after().stream().toList(), ids, "step");
                    }
                })
                .read(text, Drill.class);
    }

    @Test
    void recordHoldsWhatTheFileSays() {
        assertThat(read(RIGHT))
                .contains(new Drill(
                        new Slug("full-disk"),
                        "Full disk",
                        20,
                        new IntRange(1, 2),
                        Set.of(Difficulty.EASY, Difficulty.HARD),
                        Map.of(Difficulty.EASY, 1, Difficulty.MEDIUM, 2, Difficulty.HARD, 3),
                        Optional.empty(),
                        true,
                        List.of(
                                new Step("look", "df -h\n  /var", Optional.empty()),
                                new Step("clean", "rm", Optional.of("look")))));
        assertThat(mistakes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "minutes: 20      | minuts: 20     | 3: 'minuts' is not a key of the file: did you mean minutes?",
                "slug: full-disk  | timed: true    | 1: slug is missing: write slug: lower-case-words",
                "minutes: 20      | minutes: 2     | 3: minutes must be a whole number from 5 to 120, not '2'",
                "minutes: 20      | minutes: {a: b} | 3: minutes must be a whole number from 5 to 120, not a mapping",
                "minutes: 20      | minutes:       | 3: minutes is empty: write a whole number from 5 to 120",
                "players: [1, 2]  | timed: true    | 1: players is missing: write players: [2, 3]",
                "players: [1, 2]  | players: [2, 1] | 4: write one number, or two such as [2, 3], the smaller one first",
                "[easy, hard]     | [easy, heard]  | 5: element 2 of levels must be easy, medium or hard, not 'heard'; did you mean hard?",
                "[easy, hard]     | [easy, easy]   | 5: 'easy' appears twice: remove one",
                ", hard: 3        | ``             | 6: hard is missing: write hard: 0",
                "id: clean        | id: look       | 12: the id 'look' is already used on line 8: change one of them",
                "text: rm         | text: rm -rf / | 12: this step is too thorough: delete less",
                "after: look      | after: lok     | 12: there is no step 'lok': did you mean look?",
            })
    void mistakeIsReportedWithItsLineAndTheWayOut(String from, String to, String mistake) {
        assertThat(RIGHT).contains(from);

        assertThat(read(RIGHT.replace(from, to))).isEmpty();

        assertThat(mistakes).contains(mistake);
    }

    @Test
    void emptyFileSaysWhichKeysItNeeds() {
        assertThat(read("# later\n")).isEmpty();
        assertThat(mistakes)
                .containsExactly("0: the file is empty: write {slug: …, name: …, minutes: …, players: …,"
                        + " levels: …, points: …, steps: …}");
    }

    @Test
    void mistakesOfAllRecordsAreReportedAtOnce() {
        read(RIGHT.replace("id: look", "id: Look").replace("text: rm", "txt: rm"));
        assertThat(mistakes).hasSize(3);
    }

    private record Trip(String to, List<String> stops, Optional<String> hint) {}

    @Test
    void lenientFileMayHaveEmptyKeysAndASingleValueInsteadOfAList() {
        var binder = new YamlBinder((line, sentence) -> mistakes.add(line + ": " + sentence)).lenient("a trip");

        assertThat(binder.read("to: Rome\nstops: Bern\nhint:", Trip.class))
                .contains(new Trip("Rome", List.of("Bern"), Optional.empty()));
        assertThat(binder.read("to: Rome\nstops: []", Trip.class)).isPresent();
        assertThat(mistakes).isEmpty();
        assertThat(binder.read("to:\nstop: Bern\nstops: Bern", Trip.class)).isEmpty();
        assertThat(mistakes)
                .containsExactly(
                        "2: 'stop' is not a key of a trip: did you mean stops?", "1: to is missing: write to: …");
    }
}
