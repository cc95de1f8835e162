package onsite.app.platform.rounds;

import static org.assertj.core.api.Assertions.assertThat;

import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import org.junit.jupiter.api.Test;

class StageReworkTest {
    private static final String BEFORE = "class Box:\n    def get(self):\n        return 1\n";

    private static Submission code(Language language, String source) {
        return Submission.of(new Slug("box"), language, source);
    }

    private static int lines(String after) {
        return StageRework.between(code(Language.PYTHON, BEFORE), code(Language.PYTHON, after))
                .orElseThrow()
                .lines();
    }

    @Test
    void onlyChangesToOldMethodsCount() {
        String method = "\n    def put(self):\n        pass\n";

        assertThat(lines(BEFORE + method)).isZero();
        assertThat(lines(BEFORE.replace("1", "2") + method)).isEqualTo(1);
        assertThat(lines(BEFORE.replace("return", "a()\n        b()\n        return") + method))
                .isEqualTo(2);
    }

    @Test
    void twoLanguagesAreNotCompared() {
        assertThat(StageRework.between(code(Language.PYTHON, BEFORE), code(Language.GO, "package box")))
                .isEmpty();
    }
}
