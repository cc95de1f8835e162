package onsite.app.admin.setup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import onsite.exercise.Language;
import onsite.runner.JudgeEnvironment;
import onsite.runner.language.Toolchain;
import org.junit.jupiter.api.Test;

class SetupViewTest {
    private static SetupView with(Toolchain tool) {
        return new SetupView(
                new JudgeEnvironment("bubblewrap", true, List.of(tool), List.of()), 1, List.of(), Path.of("home"));
    }

    @Test
    void theHeadlineNamesTheMostSeriousProblem() {
        var found = Toolchain.found(Language.GO, "1.26", Path.of("go"));
        var missing = Toolchain.missing(Language.GO, "Install Go.");

        var broken = new Toolchain(Language.GO, found.version(), found.home(), "", List.of("It has no linker."), true);
        assertThat(with(broken).headline(true)).isEqualTo("Onsite can't run Go yet.");
        assertThat(with(found).headline(true)).isEqualTo("Ready to run your code.");
        assertThat(with(missing).headline(true)).isEqualTo("Onsite can't run Go yet.");
        assertThat(with(missing).headline(false)).isEqualTo("The sandbox is missing.");
        assertThat(SetupView.remarks(missing)).containsExactly("Install Go.");
    }
}
