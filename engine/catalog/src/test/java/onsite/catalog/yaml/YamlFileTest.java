package onsite.catalog.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlFileTest {
    @ParameterizedTest
    @ValueSource(strings = {" ", "\u00a0", "\u2003", "\u202f", "\u3000"})
    void specialSpacesBecomePlainOnlyWhereYamlNeedsThat(String space) {
        String pasted = "steps:\n__-_wait:_[1,_10_ms]\n".replace("_", space);

        assertThat(YamlFile.tidied(pasted)).isEqualTo("steps:\n  - wait: [1, 10" + space + "ms]\n");
    }

    @Test
    void onlyTheLastSeparatorIsDropped() {
        assertThat(YamlFile.tidied("a: 1\n---\nb: 2\n--- \n")).isEqualTo("a: 1\n---\nb: 2\n");
    }
}
