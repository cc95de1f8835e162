package onsite.debrief;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import onsite.debrief.Timeline.Entry;
import onsite.debrief.Timeline.Kind;
import org.junit.jupiter.api.Test;

class TimelineTest {
    private static Entry said(Kind kind, int second, String text) {
        return new Entry(kind, new Moment(0, Instant.ofEpochSecond(second), Duration.ofSeconds(second)), text);
    }

    @Test
    void linesCountFromOne() {
        var timeline = new Timeline(
                List.of(said(Kind.CANDIDATE, 1, "I slide a window."), said(Kind.INTERVIEWER, 60, "What about abba?")));
        assertThat(timeline.line(2)).map(Entry::text).contains("What about abba?");
        assertThat(timeline.line(0)).isEmpty();
        assertThat(timeline.line(3)).isEmpty();
    }
}
