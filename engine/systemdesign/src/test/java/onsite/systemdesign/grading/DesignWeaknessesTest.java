package onsite.systemdesign.grading;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import onsite.rubrics.advice.Habit;
import onsite.rubrics.advice.Weakness;
import onsite.systemdesign.Candidate;
import onsite.systemdesign.HiddenRequirement;
import onsite.systemdesign.grading.DesignScorecard.Topic;
import org.junit.jupiter.api.Test;

class DesignWeaknessesTest {
    private static final String PLAIN = """
            components:
              web: {kind: service, machines: 2, calls: [links]}
              links: {kind: database, machines: 2}
            """;

    private final Candidate candidate = new Candidate("url-shortener", "links=200000 budget=5500");

    private List<Weakness> weaknesses() {
        return new DesignWeaknesses(candidate.now(), 0).all(Duration.ofMinutes(45));
    }

    private static DesignScorecard.Row row(DesignScorecard marks, Topic topic) {
        return marks.rows().stream()
                .filter(row -> row.topic() == topic)
                .findFirst()
                .orElseThrow();
    }

    private Candidate estimated() {
        candidate
                .now()
                .sheet()
                .grades()
                .forEach(grade -> candidate.estimates(grade.estimate().id(), grade.calculation()));
        return candidate;
    }

    @Test
    void aQuestionAfterTheSimulationIsLateAndNotUnasked() {
        String budget = candidate.now().interview().facts().stream()
                .filter(HiddenRequirement::isBudget)
                .findFirst()
                .orElseThrow()
                .id();

        DesignScorecard marks =
                estimated().draws(PLAIN).runs("", Map.of()).asks(budget).ends();

        assertThat(row(marks, Topic.QUESTIONS).measured())
                .contains("You asked about the budget too late")
                .doesNotContainPattern("didn't ask.*budget");
        assertThat(weaknesses())
                .filteredOn(each -> each.habit() == Habit.CLARIFYING)
                .singleElement()
                .returns("You didn't ask about 4 of the 5 requirements", Weakness::title);
    }

    @Test
    void aSkippedPredictionAndAWrongOneGetDifferentAdvice() {
        var other = new Candidate("url-shortener", "links=200000 budget=5500")
                .prepares()
                .draws(PLAIN);
        other.now()
                .interview()
                .faults()
                .forEach(dive -> other.runs(dive.id(), Map.of("errors", "90", "latency", "30")));

        String skipped = row(candidate.prepares().draws(PLAIN).ends(), Topic.PREDICTIONS)
                .flaw()
                .orElseThrow()
                .advice();
        String wrong = row(other.ends(), Topic.PREDICTIONS).flaw().orElseThrow().advice();

        assertThat(skipped).startsWith("Say what you expect before each run");
        assertThat(wrong).startsWith("Follow each kind of request through your drawing");
    }

    @Test
    void lostMinutesAndAMissingEstimateAreNamedWithTheirMath() {
        candidate.at(25).draws(PLAIN).at(55).ends();

        assertThat(weaknesses())
                .extracting(Weakness::title)
                .contains("The board was empty for the first 25 minutes", "You ran 10 minutes over");
        assertThat(weaknesses())
                .filteredOn(each -> each.habit() == Habit.ESTIMATES)
                .first()
                .extracting(Weakness::better)
                .asString()
                .contains("200,000");
    }

    @Test
    void aFaultThatHeldAndWasBrokenLaterIsNotCalledUnplanned() {
        candidate
                .prepares()
                .draws(PLAIN)
                .runsFaults()
                .draws(PLAIN.replace("database, machines: 2", "database, machines: 1"))
                .ends();

        assertThat(weaknesses())
                .extracting(Weakness::title)
                .contains("It held when Links lost a machine, but your final design doesn't");
    }
}
