package onsite.app.group.workers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import onsite.app.platform.submissions.GroupToolchains;
import onsite.app.platform.text.BadInputException;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerToolchainsTest {
    /// Each argument lists the releases that differ from the defaults.
    private static WorkerToolchains worker(String installed, String... servers) {
        var toolchains = new WorkerToolchains(
                "Worker 1", runtime -> Set.of(GroupToolchains.of(installed).release(runtime)));
        toolchains.require(Stream.of(servers).map(GroupToolchains::of).toList());
        return toolchains;
    }

    private static List<String> refused(WorkerToolchains worker) {
        return Stream.of(Language.values())
                .filter(language -> !worker.allows(language))
                .map(Language::id)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "Python 3.16, python",
        "Python 3.15t, python",
        "Go 1.28, go",
        "g++ 17, cpp",
        "clang 22 with libstdc++ 16, cpp",
        "Node 27, javascript typescript",
        "JDK 26, java python go cpp javascript typescript sql"
    })
    void anotherReleaseStopsItsLanguagesUnlessTheGroupUsesIt(String release, String languages) {
        assertThat(refused(worker(release, ""))).containsExactly(languages.split(" "));
        assertThat(refused(worker("", release))).containsExactly(languages.split(" "));
        assertThat(worker(release, "").faults()).singleElement().asString().contains("it has " + release);

        assertThat(refused(worker(release, release))).isEmpty();
        assertThat(worker(release, release).faults()).isEmpty();
    }

    @Test
    void nobodyJudgesALanguageWhileTheServersDisagreeOnIt() {
        for (String installed : List.of("Go 1.27", "Go 1.28")) {
            WorkerToolchains worker = worker(installed, "Go 1.28", "");

            assertThat(refused(worker)).containsExactly("go");
            assertThat(worker.faults())
                    .containsExactly("Worker 1 takes no Go jobs, because the servers disagree on whether to use"
                            + " Go 1.27 or Go 1.28: give them all the same ONSITE_TOOLCHAINS.");
        }
    }

    @Test
    void theRequirementsOutlastTheServers() {
        WorkerToolchains worker = worker("", "Go 1.28");
        worker.require(List.of());

        assertThat(worker.hasRequirements()).isTrue();
        assertThat(refused(worker)).containsExactly("go");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Python 3.16.1", "python", "clang 22", "Go 1.27, Go 1.28"})
    void aSettingThatNoWorkerCouldMatchIsRefused(String setting) {
        assertThatThrownBy(() -> GroupToolchains.of(setting))
                .isInstanceOf(BadInputException.class)
                .hasMessageContaining("ONSITE_TOOLCHAINS")
                .hasMessageContainingAll(setting.split(", "));
    }
}
