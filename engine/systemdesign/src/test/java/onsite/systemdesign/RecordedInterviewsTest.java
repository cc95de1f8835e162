package onsite.systemdesign;

import static onsite.systemdesign.Facts.ceiling;
import static onsite.systemdesign.Facts.headline;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.grading.DesignMeasurement;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// Whole interviews that people held, sound ones and nonsense. Each file says what it shows. Most nonsense is in
/// the words, so it gets no ceiling, and is left to the grader.
class RecordedInterviewsTest {
    @Tag("long")
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    senior | | Your design handled the peak load and survived 2 faults.
                    simple | | Your design handled the peak load and survived 2 faults.
                    staff | | Your design handled the peak load and survived 2 faults.
                    repaired | | Your design handled the peak load and survived 2 faults.
                    few-words | Yes | Your design failed when one link got half of all clicks.
                    junior | | Your design handled the peak load and survived 2 faults.
                    rate-limiter-repaired | | Your design handled the peak load and survived 2 faults.
                    search-with-prefixes | | Your design handled the peak load and survived 2 faults.
                    plain-feed | | Your design handled the peak load and survived 2 faults.
                    stock-feed | | Your design handled the peak load and survived 2 faults.
                    stock-video | | Your design handled the peak load, but wasn't tested with a fault.
                    stock-feed-with-load | | Your design handled the peak load and survived 2 faults.
                    round-numbers | | Your design handled the peak load and survived 2 faults.
                    decorated-laptop | No | As Onsite read your drawing, your design can't look up the links.
                    laptop | No | As Onsite read your drawing, your design can't look up the links.
                    hundred-machines | | Your design costs $160,000 a month, and your budget is $5,000.
                    free-parts | Yes | At peak load, your design missed its target for latency.
                    last-debrief | | As Onsite read your drawing, it reads from a store that nothing writes to. But Onsite had to assume some things, so that may not be true of your design.
                    from-a-book | | As Onsite read your drawing, it reads from a store that nothing writes to. But Onsite had to assume some things, so that may not be true of your design.
                    keywords | No | As Onsite read your drawing, your design can't look up the links.
                    skipped | No | You didn't draw a design. The interview ended too early for a grade.
                    """)
    void getsItsCeiling(String name, String ceiling, String headline) throws IOException {
        Map<?, ?> file = new Yaml().load(Files.readString(Path.of("src/test/resources/interviews", name + ".yaml")));
        var candidate = new Candidate(
                String.valueOf(file.get("design")),
                texts(file.get("numbers")).entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(" ")));
        if (file.get("acts") instanceof List<?> acts) {
            acts.forEach(act -> replay((Map<?, ?>) act, candidate));
        }

        DesignMeasurement result = reviewed(candidate).ends();

        assertThat(ceiling(result).map(Grade::label).orElse(null)).isEqualTo(ceiling);
        assertThat(headline(result)).isEqualTo(headline);
    }

    /// The room says a new design back before it runs it.
    private static Candidate reviewed(Candidate candidate) {
        return candidate.now().review().isDue(DesignEvent.Trial.PEAK) ? candidate.agrees() : candidate;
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
            reviewed(candidate).runs(dive, predicted);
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
