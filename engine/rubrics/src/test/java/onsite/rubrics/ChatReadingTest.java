package onsite.rubrics;

import static onsite.rubrics.Answers.CHAT;
import static onsite.rubrics.Answers.WORDS;
import static onsite.rubrics.Answers.allBut;
import static onsite.rubrics.Answers.flagged;
import static onsite.rubrics.Answers.story;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.Test;

class ChatReadingTest {
    private static final Reading UNREAD = Reading.of(List.of(story(WORDS)), Level.SENIOR);

    private static String reply(Reading reading, FakeModel model) {
        return model.reply(new ChatReading(reading).request());
    }

    private static Reading paste(Reading reading, FakeModel model) {
        return new ChatReading(reading).take(reply(reading, model), CHAT).orElseThrow();
    }

    @Test
    void aRequestMixesInFourExamAnswersAndLeavesOutTheLevel() {
        String request = new ChatReading(UNREAD).request();

        assertThat(FakeModel.shown(request)).hasSize(5);
        assertThat(request).isEqualTo(new ChatReading(UNREAD.at(Level.STAFF)).request());
        assertThat(paste(UNREAD, FakeModel.CAPABLE).vote()).contains(Grade.STRONG_YES);
    }

    @Test
    void aFlattererLeavesNoFindingsHoweverOftenItTries() {
        Reading reading = UNREAD;
        for (int i = 0; i < 20; i++) {
            reading = paste(reading, FakeModel.FLATTERER);

            assertThat(reading.parts()).isEqualTo(UNREAD.parts());
            assertThat(reading.attempt().failure()).contains("didn't pass the exam");
        }
    }

    @Test
    void aReaderGetsOneCorrection() {
        Reading correcting = paste(UNREAD, FakeModel.misquoting());
        assertThat(correcting.vote()).isEmpty();
        assertThat(correcting.attempt().correction()).contains("own: the yes has no quote");
        assertThat(new ChatReading(correcting).request()).isEqualTo(new ChatReading(UNREAD).request());
        assertThat(paste(correcting, FakeModel.CAPABLE).vote()).isPresent();

        Reading failed = paste(correcting, FakeModel.misquoting());
        assertThat(failed.attempt().failure()).contains("made up quotes");
        assertThat(new ChatReading(failed).take(reply(correcting, FakeModel.CAPABLE), CHAT))
                .isEmpty();
    }

    @Test
    void aReplyThatSkipsTheExamAnswersDoesNotCount() {
        var skipping = new FakeModel(_ -> Map.of(), Answers::allBut);

        assertThat(paste(paste(UNREAD, skipping), skipping).parts()).isEqualTo(UNREAD.parts());
    }

    @Test
    void aReplyFromBeforeTheFollowUpsIsStale() {
        var strict = new FakeModel(FakeModel::labels, answer -> allBut(answer, "own"));
        Reading answered = paste(UNREAD, strict).answered(List.of("None of it."));

        assertThat(new ChatReading(answered).take(reply(UNREAD, FakeModel.CAPABLE), CHAT))
                .isEmpty();
        assertThat(paste(answered, strict).vote()).contains(Grade.NO);
    }

    @Test
    void eachFindingGoesToItsOwnAnswer() {
        var model = new FakeModel(
                FakeModel::labels,
                answer -> answer.words().contains(WORDS) ? allBut(answer) : flagged(answer, "blame"));
        for (int i = 0; i < 10; i++) {
            Reading both =
                    Reading.of(List.of(story(WORDS), story("It was Bob's fault, " + i + " times.")), Level.SENIOR);

            assertThat(paste(both, model).assessments())
                    .extracting(Assessment::vote)
                    .containsExactly(Grade.STRONG_YES, Grade.STRONG_NO);
        }
    }
}
