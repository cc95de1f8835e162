package onsite.career.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Good stories get no advice, and weak ones only the advice they need.
class StoryFeedbackTest {

    @ParameterizedTest
    @EnumSource(Told.class)
    void adviceIsRight(Told told) {
        StoryFeedback feedback = StoryFeedback.of(told.story());

        assertThat(feedback.remarks())
                .extracting(remark -> remark.text().replaceAll("[:.?,].*", ""))
                .isEqualTo(told.advice());
        assertThat(feedback.shares().values().stream()
                        .mapToInt(Integer::intValue)
                        .sum())
                .isEqualTo(100);
    }

    @Test
    void weIsMarkedWhereItHidesWork() {
        String action = Told.STALE_PRICES.story().part(StorySection.ACTION);

        assertThat(StoryFeedback.of(Told.STALE_PRICES.story()).we())
                .extracting(span -> action.substring(span.start(), span.end() + 6))
                .containsExactly("We gave ", "We tried");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "It got 40% faster.",
                "It got forty percent faster.",
                "It cut our bill by half.",
                "Deploys went from a day to an hour.",
                "Builds are twice as fast.",
                "Signups doubled.",
                "We haven't had a single outage since.",
                "Zero tickets came in.",
                "We saved $4k.",
                "All three teams use it.",
                "Latency fell by a third.",
                "Nobody had to stay late again.",
                "We shipped one week early.",
                "The 99th percentile is 80ms.",
                "It handles 10x the load.",
                "It's been running for a year.",
                "I finished it overnight.",
                "Dozens of teams adopted it.",
                "It handles ~2000 requests.",
                "The team grew from 4 to 9.",
                "It scored 4.8/5.",
                "Pages load in sub-100ms now.",
                "It saves US$3000 and USD3000 a month.",
                "Throughput went up x3.",
                "Reports went from hours to minutes.",
                "It ran in 2000 stores.",
                "The error rate (p99) fell −30%.",
                "Tens of customers wrote to thank me."
            })
    void numbersAreRecognized(String result) {
        assertThat(QuantifiedResultDetector.areIn(result)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Carts were right again, and the calls stopped.",
                "The p99 got much better.",
                "We moved to S3 and HTTP/2.",
                "It launched in 2023.",
                "It went live in March 2024, and everyone was happy.",
                "One of the engineers thanked me.",
                "This one worked.",
                "We upgraded to Java 21.",
                "The third-party tool is gone.",
                "On behalf of the team, my manager thanked me.",
                "I was promoted single-handedly.",
                "For the first time, the build was green.",
                "By late 2024, it had become the standard.",
                "It survived COVID-19."
            })
    void namesAreNoNumbers(String result) {
        assertThat(QuantifiedResultDetector.areIn(result)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "I asked whether we could wait. I knew what we built. I wrote it down so we could test it.",
                "Priya and I split the work. We wrote the tests first. We fixed the rest on Friday.",
                "We agreed on a deadline. We had two options. I chose the second one.",
                "I told them, “We fixed it. We shipped it. We tested it.” I was wrong.",
                "I wrote the parser and the tests. We shipped it on Friday.",
                "Checked the logs. Found a slow query. Added an index. We deployed it on Friday.",
                "We shipped every Tuesday, so I had four days. I asked for help early.",
                "I paired with the new hire. We wrote a test, we fixed the bug, and we deployed it.",
                "I drew the plan. I split the work. I wrote the importer. We tested it, and we shipped it."
            })
    void teamworkMayBeCalledWe(String action) {
        assertThat(VaguePronounDetector.in(action)).isEmpty();
    }

    @Test
    void anUnfinishedStoryIsAskedForItsParts() {
        var story = new Story("Later", Map.of(StorySection.TASK, "I was on call."), "", new TreeSet<>());

        StoryFeedback feedback = StoryFeedback.of(story);

        assertThat(feedback.remarks())
                .extracting(StoryFeedback.Remark::text)
                .containsExactly(StorySection.SITUATION.asks(), StorySection.ACTION.asks(), StorySection.RESULT.asks());
        assertThat(feedback.shares()).containsEntry(StorySection.TASK, 100);
    }

    @Test
    void anEmptyStoryHasNoShares() {
        StoryFeedback feedback = StoryFeedback.of(new Story("Later", Map.of(), "", new TreeSet<>()));

        assertThat(feedback.shares().values()).containsOnly(0);
        assertThat(feedback.aloud()).isEqualTo(Duration.ZERO);
    }

    @Test
    void aNumberThatIsOnlyInTheNotesIsMissedInTheResult() {
        Story told = Told.STALE_PRICES.story();
        var story = new Story("", told.parts(), "300 calls a day before, 4 after", told.answers());

        assertThat(StoryFeedback.of(story).remarks())
                .extracting(StoryFeedback.Remark::text)
                .contains("Use one of your numbers here.");
    }

    @Test
    void aMinuteHas140Words() {
        String words = String.join(" ", Stream.generate(() -> "word").limit(140).toList());

        assertThat(StoryFeedback.of(new Story("", Map.of(StorySection.ACTION, words), "", new TreeSet<>())))
                .extracting(StoryFeedback::aloud)
                .isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void listsOfAdviceAreComplete() {
        assertThat(Stream.of(Told.values()).filter(told -> told.advice().equals(List.of())))
                .hasSizeGreaterThanOrEqualTo(10);
    }
}
