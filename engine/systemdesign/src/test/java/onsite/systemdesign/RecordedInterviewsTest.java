package onsite.systemdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.grading.DesignScorecard;
import onsite.systemdesign.session.DesignPhase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// Whole interviews that people held, sound ones and nonsense. Each file says what it shows. The votes are those of
/// the measurements alone, before a reader has judged the words.
class RecordedInterviewsTest {
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    senior | 20 | Strong yes | Your design survived every fault.
                    simple | 19 | Strong yes | Your design survived every fault. You didn't ask enough questions.
                    staff | 19 | Strong yes | Your design survived every fault. One of your predictions was off.
                    repaired | 16 | Yes | You fixed your design until it survived every fault. Two of your predictions were off.
                    few-words | 15 | Yes | It failed when one link got half of all clicks.
                    junior | 14 | Yes | Your design survived every fault. Three of your predictions were off.
                    rate-limiter-repaired | 18 | Strong yes | You fixed your design until it survived every fault. You didn't ask enough questions.
                    search-with-prefixes | 18 | Strong yes | Your design survived every fault. Two of your predictions were off.
                    plain-feed | 19 | Strong yes | Your design survived every fault. One of your predictions was off.
                    stock-feed | 13 | No | Your design survived every fault. You didn't show how you got two estimates.
                    stock-video | 8 | No | Your design handled the busiest hour. You skipped both faults.
                    stock-feed-with-load | 14 | Yes | Your design survived every fault. Three of your predictions were off.
                    round-numbers | 17 | Yes | Your design survived every fault. You didn't show how you got three estimates.
                    decorated-laptop | 3 | Strong no | As Onsite read your drawing, your design can't look up the links.
                    laptop | 1 | Strong no | As Onsite read your drawing, your design can't look up the links.
                    hundred-machines | 1 | Strong no | Your design costs 32 times the budget.
                    free-parts | 1 | Strong no | Your design costs 7 times the budget.
                    last-debrief | 0 | Strong no | As Onsite read your drawing, it reads from a store that nothing writes to.
                    from-a-book | 0 | Strong no | As Onsite read your drawing, it reads from a store that nothing writes to.
                    keywords | 0 | Strong no | As Onsite read your drawing, your design can't look up the links.
                    skipped | 0 | | There's no design to grade yet.
                    """)
    void earnsWhatWasMeasured(String name, int points, String vote, String headline) throws IOException {
        Map<?, ?> file = new Yaml().load(Files.readString(Path.of("src/test/resources/interviews", name + ".yaml")));
        var candidate = new Candidate(
                String.valueOf(file.get("design")),
                texts(file.get("numbers")).entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(" ")));
        if (file.get("acts") instanceof List<?> acts) {
            acts.forEach(act -> replay((Map<?, ?>) act, candidate));
        }

        DesignScorecard marks = candidate.ends();

        assertThat(marks.points()).as("%s", marks.rows()).isEqualTo(points);
        assertThat(marks.vote().map(Grade::label).orElse(null)).isEqualTo(vote);
        assertThat(String.join(" ", marks.headline())).isEqualTo(headline);
    }

    private static void replay(Map<?, ?> act, Candidate candidate) {
        candidate.at(Integer.parseInt(String.valueOf(act.get("at"))));
        if (act.get("asks") instanceof List<?> facts) {
            facts.forEach(fact -> candidate.asks(fact.toString()));
        }
        texts(act.get("estimates")).forEach(candidate::estimates);
        if (act.containsKey("draws")) {
            candidate.goes(DesignPhase.DESIGN).draws(new Yaml().dump(act.get("draws")));
        }
        if (act.get("runs") instanceof String dive) {
            Map<String, String> names =
                    Map.of("p99", "latency", "part", "bottleneck", "rate", "capacity", "delay", "freshness");
            var predicted = new LinkedHashMap<String, String>();
            texts(act.get("predicts")).forEach((key, value) -> predicted.put(names.getOrDefault(key, key), value));
            candidate.runs(dive, predicted);
        }
    }

    private static Map<String, String> texts(@Nullable Object mapping) {
        var texts = new LinkedHashMap<String, String>();
        if (mapping instanceof Map<?, ?> map) {
            map.forEach((key, value) -> texts.put(String.valueOf(key), String.valueOf(value)));
        }
        return texts;
    }
}
