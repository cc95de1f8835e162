package onsite.app.platform.practice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PatchedMapTest {
    @Test
    void itEqualsAPlainMapAcrossMergesAndNamesWhatChanged() {
        var random = new Random(1);
        var patched = new PatchedMap<Integer, Integer>();
        Map<Integer, Integer> plain = new HashMap<>();
        for (int i = 0; i < 2 * PatchedMap.PATCHES_MAX; i++) {
            int key = random.nextInt(2 * PatchedMap.PATCHES_MAX);
            Optional<Integer> value =
                    plain.containsKey(key) && random.nextBoolean() ? Optional.empty() : Optional.of(i);
            value.ifPresentOrElse(each -> plain.put(key, each), () -> plain.remove(key));
            PatchedMap<Integer, Integer> before = patched;
            patched = before.with(Map.of(key, value));
            assertThat(PatchedMap.differingKeys(before, patched)).containsExactly(key);
            assertThat(patched).isEqualTo(plain);
        }
    }
}
