package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContext;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An accepted solution counts while it's still being measured. The test plays the judge.
@Tag("long")
class AcceptedAtOnceTest {
    private static final String TICKED = "(?s)class=\"[^\"]*\\bdone\\b.{0,900}Two Sum";

    @TempDir
    private Path home;

    private final MovedClock clock = new MovedClock();

    @Test
    void acceptedTicksTodayBeforeTheMeasuringWhichMayCorrectTheRating() throws Exception {
        clock.setLocal("2026-11-09T12:00");
        var context = TestContext.of(home, System.out, clock);
        SubmissionId id = SubmissionId.next(clock.instant(), new Random(1));
        Submission code = Submission.of(new Slug("two-sum"), Language.JAVA, "class Solution {}")
                .withStatedTime(Optional.of(ComplexityClass.QUADRATIC));
        try (Server server = Server.start(context, 0);
                Store store = Store.open(context.home().database());
                JudgingLocks claims = JudgingLocks.open(context.home().claims())) {
            var api = new ApiClient(server.address());
            api.form("/plan", Map.of("company", "meta", "date", "2026-12-21", "hours", "3"));
            assertThat(api.get("/today").body()).contains("Two Sum").doesNotContainPattern(TICKED);
            claims.claim(id);
            store.submissions().acceptHere(PersonId.LOCAL, id, code, new TestScope.All(), clock.instant());

            store.submissions().announced(id, Judgements.accepted(), clock.instant());

            assertThat(api.get("/today").body()).containsPattern(TICKED);
            assertThat(api.get("/submissions/" + id).body()).contains("Measuring", "Up next", "Good: you solved it");
            store.submissions().judged(id, Judgements.stated(Judgements.refuted()), clock.instant());
        }
        try (Server restarted = Server.start(context, 0)) {
            assertThat(new ApiClient(restarted.address())
                            .get("/submissions/" + id)
                            .body())
                    .contains("Hard: you stated the wrong complexity")
                    .doesNotContain("still checking");
        }
    }
}
