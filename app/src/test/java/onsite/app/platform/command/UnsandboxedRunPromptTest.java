package onsite.app.platform.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.store.DataFolder;
import onsite.app.platform.submissions.UnsandboxedRunConsent;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.Terminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnsandboxedRunPromptTest {
    private static final List<String> REASONS = List.of("bubblewrap is not installed");

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @TempDir
    private Path home;

    private UnsandboxedRunConsent waiver(Map<String, String> environment) {
        return new UnsandboxedRunConsent(() -> new DataFolder(home), environment);
    }

    private UnsandboxedRunPrompt question(Optional<String> typed) {
        var err = new PrintStream(said, true, UTF_8);
        return new UnsandboxedRunPrompt(
                waiver(Map.of()),
                Terminal.of(err, err, false, false, Map.of()),
                typed.<InputStream>map(text -> new ByteArrayInputStream(text.getBytes(UTF_8))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"y\n", " Yes\r\n"})
    void aYesIsRemembered(String typed) {
        question(Optional.of(typed)).accept(REASONS);

        assertThat(said.toString(UTF_8)).contains(REASONS).endsWith("[y/N] ");
        assertThat(waiver(Map.of()).isGiven()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\ny\n", "n\ny\n", "yesterday\n"})
    void anythingElseIsANoAndIsNotAskedAgain(String typed) {
        UnsandboxedRunPrompt question = question(Optional.of(typed));

        assertThatThrownBy(() -> question.accept(REASONS)).isInstanceOf(BadInputException.class);
        assertThatThrownBy(() -> question.accept(REASONS)).isInstanceOf(BadInputException.class);
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void aScriptIsToldHowToSayYes() {
        assertThatThrownBy(() -> question(Optional.empty()).accept(REASONS))
                .hasMessageContaining("ONSITE_WITHOUT_SANDBOX=yes");
        assertThat(said.size()).isZero();
        assertThat(waiver(Map.of("ONSITE_WITHOUT_SANDBOX", "yes")).isGiven()).isTrue();
        assertThat(waiver(Map.of("ONSITE_WITHOUT_SANDBOX", "no")).isGiven()).isFalse();
    }
}
