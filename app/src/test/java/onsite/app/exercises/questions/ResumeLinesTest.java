package onsite.app.exercises.questions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import onsite.app.platform.registry.PastedQuestion;
import org.junit.jupiter.api.Test;

class ResumeLinesTest {

    @Test
    void bulletsLoseTheirMarksAndAreJoinedWhereAPdfBrokeThem() {
        String resume = """
            EXPERIENCE
            2021–2025
            * Mentored 3 interns.
            •\tCut the checkout's p99 latency from
            900 ms to 200 ms with a cache.
            - Moved billing to a new queue
            without any downtime
            Led a team of four engineers.
            """;

        assertThat(ResumeLines.of(resume.replace("\n", "\r\n")))
                .containsExactly(
                        "Mentored 3 interns.",
                        "Cut the checkout's p99 latency from 900 ms to 200 ms with a cache.",
                        "Moved billing to a new queue without any downtime",
                        "Led a team of four engineers.");
    }

    @Test
    void aWrappedBulletMayGoOnWithACapitalButNotWithTheNextJob() {
        String resume = """
            • Moved the order pipeline from nightly batches to
            Kafka and Flink, which cut the delay from 9 hours to 2 minutes
            • Led four engineers in splitting the company's largest billing
            PostgreSQL database without downtime
            • Wrote the runbooks that the whole support team still follows
            Backend engineer at Acme, 2019 to 2022
            • Ran the reading group.
              It met weekly.
            """;

        assertThat(ResumeLines.of(resume))
                .containsExactly(
                        "Moved the order pipeline from nightly batches to Kafka and Flink, which cut the delay from"
                                + " 9 hours to 2 minutes",
                        "Led four engineers in splitting the company's largest billing PostgreSQL database without"
                                + " downtime",
                        "Wrote the runbooks that the whole support team still follows",
                        "Backend engineer at Acme, 2019 to 2022",
                        "Ran the reading group. It met weekly.");
    }

    @Test
    void datesAndLabelsAreNoClaims() {
        assertThat(ResumeLines.of("Nov 2022 - Present\nLanguages and tools:\n• Mentored 3 interns."))
                .containsExactly("Mentored 3 interns.");
    }

    @Test
    void everyLineOfAnyTextCanBeStored() {
        var random = new Random(1);
        List<String> parts =
                List.of("\n", "\r\n", "• ", "- ", " ", "\u00a0", "\0", "word ", "Word ", "9 ", ".", "x".repeat(400));
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(40, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

            assertThat(ResumeLines.of(text))
                    .as(text)
                    .allSatisfy(line -> assertThat(new PastedQuestion(PastedQuestion.Kind.RESUME_LINE, line).text())
                            .doesNotContain("\n", "\0"));
        }
    }

    @Test
    void contactDetailsAreNoClaim() {
        assertThat(ResumeLines.of("robin@example.org | +1 555 0100 | Berlin\nCut the build time in half."))
                .containsExactly("Cut the build time in half.");
    }
}
