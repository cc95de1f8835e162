package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.exercise.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Go leaves a folder for each compilation, which shows what was compiled and what is kept.
@Tag("slow")
class CompilationCacheTest {
    private final Problem problem = Fixture.problem("two-sum");
    private final String mark = UUID.randomUUID().toString();

    @Test
    void eachPersonsLatestDraftIsCompiledOnceAndDeletedInTheEnd() throws Exception {
        Fixture.assumeInstalled(Language.GO);
        Submission draft = draft("return nil");
        try (var judge = new Judge(Fixture.programRunner())) {
            judge.prepare(problem, draft, "ann").get();
            List<Path> prepared = folders();
            assertThat(prepared).hasSize(1);

            assertThat(verdict(judge, draft, "ann")).isEqualTo(Verdict.WRONG_ANSWER);
            assertThat(folders()).isEqualTo(prepared);

            assertThat(verdict(judge, draft, "bob")).isEqualTo(Verdict.WRONG_ANSWER);
            assertThat(folders()).hasSize(2).containsAll(prepared);

            assertThat(verdict(judge, draft("panic(1)"), "ann")).isEqualTo(Verdict.RUN_TIME_ERROR);
            assertThat(folders()).hasSize(2).doesNotContainAnyElementsOf(prepared);
        }
        assertThat(folders()).isEmpty();
    }

    @Test
    void aProgramOutlivesTheCacheWhileItIsBeingJudged() throws Exception {
        Fixture.assumeInstalled(Language.GO);
        var compilations = new CompilationCache();
        try (var inUse = compilations.of("ann", Fixture.support(Language.GO), problem, draft("return nil"))) {
            var _ = inUse.compile();
            compilations.close();
            assertThat(folders()).hasSize(1);
        }
        assertThat(folders()).isEmpty();
    }

    private Submission draft(String body) {
        String head = "package solution\nfunc twoSum(nums []int, target int) []int { ";
        return Submission.of(problem.slug(), Language.GO, head + body + " } // " + mark + "\n");
    }

    private Verdict verdict(Judge judge, Submission submission, String person) throws InterruptedException {
        var progress = new JudgingListener() {
            @Override
            public String owner() {
                return person;
            }
        };
        return judge.judge(problem, submission, new TestScope.Samples(), progress)
                .verdict();
    }

    private List<Path> folders() throws IOException {
        try (Stream<Path> folders = Files.list(Fixture.programRunner().cache().resolve("builds"))) {
            return folders.filter(this::isMarked).toList();
        }
    }

    private boolean isMarked(Path folder) {
        try (Stream<Path> files = Files.walk(folder.resolve("src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains(mark)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | UncheckedIOException _) {
            return false; // another program's folder, which was just deleted
        }
    }
}
