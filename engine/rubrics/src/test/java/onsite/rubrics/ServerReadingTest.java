package onsite.rubrics;

import static onsite.rubrics.Answers.WORDS;
import static onsite.rubrics.Answers.story;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import onsite.exercise.interview.Grade;
import onsite.exercise.interview.Level;
import onsite.rubrics.Reader.Delivery;
import org.junit.jupiter.api.Test;

class ServerReadingTest {
    private static final Reading UNREAD = Reading.of(
            IntStream.range(0, 5).mapToObj(i -> story(WORDS + " Story " + i)).toList(), Level.SENIOR);

    private final List<List<String>> sent = new ArrayList<>();

    private ServerReading<RuntimeException> server(FakeModel first, FakeModel corrected) {
        return new ServerReading<>(conversation -> {
            sent.add(conversation);
            return (conversation.size() == 1 ? first : corrected).reply(conversation.getFirst());
        });
    }

    @Test
    void aCapableModelPassesInSixRequestsThatShowNoLabel() {
        assertThat(server(FakeModel.CAPABLE, FakeModel.CAPABLE).examine(List.of(), _ -> {}))
                .isEmpty();
        assertThat(sent).hasSize(6);
        assertThat(sent.toString()).doesNotContain("confident nonsense", "\"either\"");
    }

    @Test
    void theExamStopsOnceAModelCannotPass() {
        assertThat(server(FakeModel.FLATTERER, FakeModel.FLATTERER).examine(List.of(), _ -> {}))
                .isPresent();
        assertThat(sent).hasSize(1);
    }

    @Test
    void itSendsExactlyTheRequestsThatItShows() {
        Reading read = server(FakeModel.CAPABLE, FakeModel.CAPABLE).read(UNREAD, "big");

        assertThat(sent).extracting(List::getFirst).hasSize(2).isEqualTo(ServerReading.requests(UNREAD));
        assertThat(read.vote()).contains(Grade.STRONG_YES);
        assertThat(read.readers()).containsExactly(new Reader(Delivery.SERVER, "big"));
    }

    @Test
    void aModelGetsOneCorrection() {
        Reading failed = server(FakeModel.misquoting(), FakeModel.misquoting()).read(UNREAD, "big");

        assertThat(failed.parts()).isEqualTo(UNREAD.parts());
        assertThat(failed.attempt().failure()).contains("made up quotes");
        assertThat(sent).extracting(List::size).containsExactly(1, 3);
        assertThat(server(FakeModel.misquoting(), FakeModel.CAPABLE)
                        .read(UNREAD, "big")
                        .vote())
                .isPresent();
    }
}
