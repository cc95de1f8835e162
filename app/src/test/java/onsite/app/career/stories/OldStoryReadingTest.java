package onsite.app.career.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import onsite.app.OldRows;
import onsite.app.platform.rounds.ReadingStore;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.RecordJson;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.rubrics.Finding;
import onsite.rubrics.Reader;
import onsite.rubrics.Reading;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Up to format 226, a reader was asked about a story's team instead of its stakes, difficulty and ownership.
class OldStoryReadingTest {
    private static final Answer STORY = new Answer(
            AnswerType.STORY,
            "Story",
            "",
            Map.of(),
            List.of(new Exchange(
                    "Tell me about a time you fixed something.",
                    "Last May, prices went stale. I gave each price a version, and refunds fell by half.")));
    private static final Finding YES = new Finding(true, "Last May, prices went", "");

    @TempDir
    private Path home;

    private Reading converted(Finding team) {
        Map<String, Finding> findings = new HashMap<>();
        STORY.questions()
                .keySet()
                .forEach(id ->
                        findings.put(id, STORY.type().rubric().criterion(id).isPresent() ? YES : Finding.NO));
        findings.keySet().removeAll(Set.of("ownership", "stakes", "difficulty", "size"));
        findings.put("team", team);
        var part = new Reading.Part(STORY, List.of(), findings, Optional.of(new Reader(Reader.Delivery.CHAT, "")));
        var old = new Reading(
                Level.SENIOR,
                List.of(part),
                new Reading.Attempt(0, "", ""),
                true,
                Optional.of(Grade.STRONG_YES),
                Optional.empty(),
                Optional.empty());
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            new OldRows(store.journal())
                    .add("reading", "story", RecordJson.write(old), Instant.EPOCH)
                    .convert();
            return store.journal()
                    .entries(ReadingStore.KIND)
                    .find("story")
                    .orElseThrow()
                    .body();
        }
    }

    @Test
    void questionsThatNobodyAskedDontCountAgainstIt() {
        assertThat(converted(YES).assessments().getFirst().vote()).isEqualTo(Grade.STRONG_YES);
    }

    @Test
    void theEarlierQuestionStillDecidesItsLevel() {
        assertThat(converted(Finding.NO).fits()).isEqualTo(Level.MID);
    }
}
