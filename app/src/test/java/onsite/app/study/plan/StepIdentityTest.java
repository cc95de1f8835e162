package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.exercise.interview.RoundType;
import org.junit.jupiter.api.Test;

class StepIdentityTest {
    private static StepIdentity identity(String kind, String title, String address, String... exercises) {
        return StepIdentity.of(new Step(kind, title, address, List.of(exercises), 30, false));
    }

    @Test
    void exerciseKeepsItsIdentityWhenItIsRenamedOrReviewed() {
        assertThat(identity("new", "Two Sum", "/problems/two-sum", "problem:two-sum"))
                .isEqualTo(identity("review", "Pair Sum", "/problems/two-sum", "problem:two-sum"));
    }

    @Test
    void exercisesWithTheSameTitleDiffer() {
        assertThat(identity("new", "Cache", "/problems/lru-cache", "problem:lru-cache"))
                .isNotEqualTo(identity("new", "Cache", "/problems/lfu-cache", "problem:lfu-cache"));
    }

    @Test
    void cardsAreOneTaskHoweverManyAreDue() {
        assertThat(identity("cards", "3 cards", "/review")).isEqualTo(identity("cards", "Cards", "/review"));
    }

    @Test
    void mockRoundIsIdentifiedByItsType() {
        assertThat(identity("mock", "Mock round", "/mocks?round=behavioral"))
                .isEqualTo(new StepIdentity.MockRound(RoundType.BEHAVIORAL));
    }

    @Test
    void roundsOfOneLoopDiffer() {
        assertThat(identity("mock", "Acme loop, round 1 of 2: Coding", "/mocks?company=acme"))
                .isInstanceOf(StepIdentity.LoopRound.class)
                .isNotEqualTo(identity("mock", "Acme loop, round 2 of 2: Coding", "/mocks?company=acme"));
    }

    @Test
    void followUpNamesItsApplicationUnlessItStandsForSeveral() {
        assertThat(identity("follow-up", "Thank Acme", "/applications/a1"))
                .isEqualTo(new StepIdentity.ApplicationFollowUp("a1"));
        assertThat(identity("follow-up", "2 more follow-ups", "/applications")).isInstanceOf(StepIdentity.Other.class);
    }

    @Test
    void storedStepWithoutExerciseOrRoundFallsBackOnItsTitle() {
        assertThat(identity("mock", "Mock round", "/mocks")).isEqualTo(new StepIdentity.Other("Mock round"));
    }
}
