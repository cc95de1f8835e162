package onsite.codebase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeMap;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;

final class LinePatchTest {

    private static Map<String, String> edited(String source, String diff) {
        return new Codebase(Language.GO, new TreeMap<>(Map.of("a.go", source)))
                .with(LinePatch.parse(diff))
                .files();
    }

    @Test
    void anEditReplacesWholeLinesAndKeepsItsContext() {
        assertThat(edited("x = 1\nmax = 1\ny = 2\n", "@@ a.go\n-x = 1\n+x = $2\n max = 1\n"))
                .containsEntry("a.go", "x = $2\nmax = 1\ny = 2\n");
    }

    @Test
    void anEditStillFitsAfterItsLinesWereWrapped() {
        assertThat(edited("f(\n\ta,\n\tb)\ng()\n", "@@ a.go\n-f(a, b)\n+f(b)\n"))
                .containsEntry("a.go", "f(b)\ng()\n");
    }

    @Test
    void linesThatOnlyAddGoToTheEndOrIntoANewFile() {
        assertThat(edited("a\n", "@@ a.go\n+b\n@@ new.go\n+c\n")).isEqualTo(Map.of("a.go", "a\nb\n", "new.go", "c\n"));
    }

    @Test
    void anEditThatFitsNowhereOrTwiceIsRefused() {
        assertThatThrownBy(() -> edited("ab\n", "@@ a.go\n-a\n")).hasMessageContaining("aren't in a.go");
        assertThatThrownBy(() -> edited("a\n\ta\n", "@@ a.go\n-a\n")).hasMessageContaining("more than once");
        assertThatThrownBy(() -> edited("a\n", "-a\n")).hasMessageContaining("write @@ FILE");
    }
}
