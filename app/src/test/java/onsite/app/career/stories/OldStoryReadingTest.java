package onsite.app.career.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.OldRows;
import onsite.app.platform.rounds.DebriefStore;
import onsite.app.platform.store.Store;
import onsite.debrief.Debrief;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Up to format 226, a reader was asked about a story's team instead of its stakes, difficulty and ownership.
class OldStoryReadingTest {
    private static final List<String> MET = List.of("event", "own", "principle", "result", "reason", "lesson");

    @TempDir
    private Path home;

    private Debrief converted(boolean team) {
        String findings = Stream.concat(
                        MET.stream().map(id -> finding(id, true)),
                        Stream.of(finding("team", team), finding("org", team)))
                .collect(Collectors.joining(","));
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new OldRows(store.journal())
                    .add("reading", "story/a", reading(findings), Instant.EPOCH)
                    .convert();
            return new DebriefStore(store.journal()).find("story/a").orElseThrow();
        }
    }

    private static String reading(String findings) {
        return """
            {"level": "senior", "vote": "strong-yes", "parts": [{
              "answer": {"type": "story", "title": "Story", "context": "", "notes": {}, "spoken": "", "code": "",
                "conversation": [{"interviewer": "Tell me about a time you fixed something.",
                  "candidate": "Last May, prices went stale. I gave each price a version, and refunds fell by half."}]},
              "followUps": [], "findings": {%s}, "reader": {"delivery": "chat", "name": ""}}]}""".formatted(findings);
    }

    private static String finding(String id, boolean yes) {
        return "\"%s\": {\"yes\": %s, \"quote\": \"%s\", \"why\": \"\"}"
                .formatted(id, yes, yes ? "Last May, prices went" : "");
    }

    @Test
    void questionsThatNobodyAskedDontCountAgainstIt() {
        Debrief debrief = converted(true);

        assertThat(debrief.label()).isEqualTo("Strong yes");
        assertThat(debrief.text()).contains(": Strong yes").doesNotContain("Missing");
    }

    @Test
    void theEarlierQuestionStillDecidesItsLevel() {
        assertThat(converted(false).lowerLevel()).contains(Level.MID);
    }
}
