package onsite.app.platform.roundkinds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import onsite.app.platform.rounds.Measure;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.StandardMeasure;
import onsite.catalog.interview.Bar;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Test;

class RoundKindsTest {
    private static final Measure OWN = _ -> Optional.empty();
    private static final RoundKinds KINDS = new RoundKinds(List.of(
            question("domain").measure(StandardMeasure.NOTHING).build(),
            question("lightning").bar(new Bar("lightning")).measure(OWN).build()));
    private static final ExerciseId QUESTION = ExerciseId.question(new Slug("btree-or-lsm"));

    private static RoundKind.Builder question(String id) {
        return RoundKind.builder(id, ExerciseId.QUESTION, RoundType.DOMAIN, RoundLength.fixed(3));
    }

    @Test
    void aRoundKeepsTheBarAndTheMeasureOfTheKindThatWasStarted() {
        RoundPlan.Item item = RoundPlan.single(RoundType.DOMAIN, QUESTION, 3)
                .ofKind("lightning")
                .items()
                .getFirst();

        assertThat(KINDS.bar(item)).isEqualTo(new Bar("lightning"));
        assertThat(KINDS.measure(item)).isSameAs(OWN);
    }

    @Test
    void aLoopsRoundAndOneWhoseKindIsGoneGetTheFirstKindOfTheirType() {
        RoundPlan plan = RoundPlan.single(RoundType.DOMAIN, QUESTION, 3);

        for (RoundPlan each : List.of(plan, plan.ofKind("gone"))) {
            assertThat(KINDS.bar(each.items().getFirst())).isEqualTo(Bar.KNOWLEDGE);
            assertThat(KINDS.measure(each.items().getFirst())).isSameAs(StandardMeasure.NOTHING);
        }
    }

    @Test
    void aDesignInWordsHasTheBarOfADesign() {
        assertThat(KINDS.bar(new RoundPlan.Item(RoundType.DESIGN, QUESTION, 45)))
                .isEqualTo(Bar.DESIGN);
    }
}
