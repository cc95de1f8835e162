package onsite.app.platform.submissions;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InitialEditorCodeTest {
    @Test
    void filesSurviveBeingJoined() {
        var files = new TreeMap<>(Map.of("A.java", "class A {}\n", "B.java", "", "C.java", "\nclass C {}"));

        assertThat(InitialEditorCode.files(InitialEditorCode.join(files))).isEqualTo(files);
        assertThat(InitialEditorCode.files("")).isEmpty();
    }
}
