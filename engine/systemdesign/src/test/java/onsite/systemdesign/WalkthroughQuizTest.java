package onsite.systemdesign;

import static onsite.systemdesign.Facts.ceiling;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import onsite.systemdesign.WalkthroughQuiz.Question;
import onsite.systemdesign.session.DesignEvent;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WalkthroughQuizTest {
    private static final String STOCK = """
            components:
              web: {kind: service, machines: 8, calls: [cache, db, {to: workers, for: post, wait: false}]}
              cache: {kind: cache, machines: 3, misses: [db]}
              workers: {kind: worker, machines: 3, calls: [cache]}
              db: {kind: database, machines: 8}
            """;

    @Test
    void theyAreOutOfTheWayAndDecideNothing() {
        Candidate candidate = new Candidate("url-shortener").prepares();
        DesignSession now = candidate.now();
        candidate.draws(ReferenceDesign.of(now.interview(), now.scale()).text()).goes(DesignPhase.DEEP_DIVE);
        assertThat(candidate.heard()).startsWith("The cache dies.");
        IntStream.range(0, 6).forEach(_ -> candidate.chooses(false));
        assertThat(candidate.heard()).startsWith("The cache dies.");
        assertThat(candidate.now().practice().answers()).hasSize(6);
        assertThat(ceiling(candidate.agrees().runsFaults().at(40).ends())).isEmpty();
    }

    @Test
    void anAnswerCannotBeTakenBack() {
        Candidate candidate = new Candidate("url-shortener").chooses(false);
        String id = candidate.now().practice().answers().getFirst().question().id();

        candidate.does(new DesignEvent.Choose(id, "x", true));

        assertThat(candidate.now().practice().right()).isZero();
    }

    @Test
    void theRightAnswerMayStandAnywhere() {
        Question first = Candidate.interview("url-shortener").walkthrough().getFirst();
        assertThat(IntStream.range(0, 40)
                        .mapToObj(seed -> new WalkthroughQuiz(List.of(first), seed * 7919L))
                        .map(it -> it.choices(first).indexOf(first.right())))
                .contains(0, 1, 2, 3);
    }

    @Test
    void choosingByLengthPassesNoInterview() {
        for (DesignInterview interview : Candidate.ALL.interviews().values()) {
            assertThat(interview.walkthrough()).hasSize(6);
            var ranks = interview.walkthrough().stream()
                    .map(WalkthroughQuizTest::shorter)
                    .toList();
            for (long rank = 0; rank < 4; rank++) {
                assertThat(ranks)
                        .as(interview.title())
                        .filteredOn(Long.valueOf(rank)::equals)
                        .hasSizeLessThan(4);
            }
        }
    }

    private static long shorter(Question question) {
        return question.wrong().stream()
                .filter(it -> it.say().length() < question.right().length())
                .count();
    }

    @Test
    void aCacheAndItsDatabaseAreNoPlanForCelebrities() {
        Candidate candidate = new Candidate("news-feed").prepares().draws(STOCK);
        DesignSession now = candidate.runs("celebrity", Map.of()).now();
        assertThat(now.results().failed(now.interview().dive("celebrity").orElseThrow()))
                .isTrue();
    }
}
