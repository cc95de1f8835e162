package onsite.app.admin.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.util.Map;
import java.util.stream.Stream;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.catalog.file.Sha256Builder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `content check` repeats a proof unless exactly this one has passed.
@Tag("slow")
@Timeout(300)
class RememberedProofsTest {
    private static final String SQUASH = "squash:bank-import";
    private static final String REMEMBERED = "unchanged since";

    @TempDir
    private Path home;

    @TempDir
    private Path content;

    @BeforeEach
    void copyExercises() throws IOException {
        for (String exercise : new String[] {"squash/bank-import", "problems/climbing-stairs"}) {
            for (var file :
                    Sha256Builder.files(TestContent.FEW.resolve(exercise)).entrySet()) {
                Path copy = content.resolve(exercise).resolve(file.getKey());
                Files.createDirectories(copy.getParent());
                Files.write(copy, file.getValue());
            }
        }
    }

    private Ran check(String... words) {
        return Ran.of(
                Map.of("ONSITE_HOME", home.toString()),
                home,
                content,
                Clock.systemUTC(),
                port -> port,
                Stream.concat(Stream.of("content", "check"), Stream.of(words)).toArray(String[]::new));
    }

    @Test
    @Tag("long")
    void aPassCountsUntilAFileChanges() throws IOException {
        Path folder = content.resolve("squash/bank-import");
        assertThat(check(folder.toString()).out()).startsWith("✓ " + SQUASH).doesNotContain(REMEMBERED);

        assertThat(check(SQUASH).out()).contains(REMEMBERED, "hidden tests", "1 passed, 0 failed");
        assertThat(check("--again", SQUASH).out()).startsWith("✓").doesNotContain(REMEMBERED);
        assertThat(check("--unproved")).isEqualTo(new Ran(1, "climbing-stairs\n", "1 proved, 1 unproved\n"));

        Path library = Files.createDirectories(content.resolve("squash/_libraries/sums"))
                .resolve("example.txt");
        Files.writeString(library, "changed");
        assertThat(check("--unproved", SQUASH).out()).isEqualTo(SQUASH + "\n");
        Files.move(content.resolve("squash/_libraries"), home.resolve("removed"));
        assertThat(check("--unproved", SQUASH).out()).isEmpty();

        Files.writeString(folder.resolve("report.md"), "Thanks!\n", StandardOpenOption.APPEND);
        assertThat(check("--unproved", SQUASH).out()).isEqualTo(SQUASH + "\n");
    }

    @Test
    void judgingOnlyTheSolutionsIsNoProof() {
        assertIsNoProof("--solutions");
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"--no-mutants", "--pages"})
    void noOtherPartOfAProofCounts(String option) {
        assertIsNoProof(option);
    }

    private void assertIsNoProof(String option) {
        assertThat(check(option, "problem:").exit()).isZero();
        assertThat(check("--unproved", "problem:").out()).isEqualTo("climbing-stairs\n");
    }

    @Test
    void aFailureIsNoProof() throws IOException {
        Path submissions = content.resolve("problems/climbing-stairs/submissions");
        Files.writeString(
                submissions.resolve("wrong_answer/right.py"),
                "# Wrong: it isn't.\n" + Files.readString(submissions.resolve("accepted/solution.py")));
        Ran proof = check("problem:");
        assertThat(proof.out()).contains("right.py earned Accepted");
        assertThat(proof.exit()).isOne();
        assertThat(check("--unproved", "problem:").exit()).isOne();
    }

    @Test
    void aWrongSolutionFailsTheShortCheck() throws IOException {
        Path other = content.resolve("problems/climbing-stairs/submissions/accepted/other.py");
        Files.writeString(other, "class Solution:\n    pass\n");
        assertThat(check("--solutions", "problem:").out()).contains("other.py earned");
    }
}
