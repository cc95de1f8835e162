package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.app.platform.store.DailyTodoList.Step;
import org.junit.jupiter.api.Test;

class TodaysListTest {
    private static Step step(String kind, String slug) {
        return new Step(kind, slug, "/questions/" + slug, List.of("question:" + slug), 20, false);
    }

    @Test
    void whatIsOnTodaysListIsNotPlannedAgainUntilItsReview() {
        List<Step> today = List.of(step("new", "cache-patterns"));
        Step other = step("new", "idempotent-api");
        Step review = step("review", "cache-patterns");

        assertThat(TodaysList.without(today, List.of(other, today.getFirst()), true))
                .containsExactly(other);
        assertThat(TodaysList.without(today, List.of(today.getFirst(), review), false))
                .containsExactly(review);
    }
}
