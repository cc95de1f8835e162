package onsite.labs.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class SimulatedDiskTest {
    private static final OptionalInt WHOLE = OptionalInt.empty();

    private final SimulatedDisk disk = new SimulatedDisk();

    @Test
    void aTornAppendLeavesItsBeginningAndNothingAfterIt() {
        disk.append("log", "ab");
        disk.sync();
        disk.append("log", "cd");
        disk.append("log", "efgh");
        disk.append("log", "ij");

        assertThat(disk.crash(1, false, OptionalInt.of(500)))
                .containsExactly(new SimulatedDisk.Loss("log", 2, 4), new SimulatedDisk.Loss("log", 0, 2));
        assertThat(disk.content()).isEqualTo(Map.of("log", "abcdef"));
        assertThat(disk.bytes()).isEqualTo(6);
    }

    @Test
    void aTornWriteIsNeverWholeAndNeverMissing() {
        disk.append("a", "1234");
        disk.crash(0, false, OptionalInt.of(0));
        disk.append("b", "1234");
        disk.crash(0, false, OptionalInt.of(1_000));

        assertThat(disk.content()).isEqualTo(Map.of("a", "1", "b", "123"));
    }

    @Test
    void aPageTearsInThePartThatChanges() {
        disk.write("tree", 0, "leaf aaaa           ");
        disk.sync();
        disk.write("tree", 0, "leaf bbbb           ");
        disk.crash(0, false, OptionalInt.of(500));

        assertThat(disk.content()).isEqualTo(Map.of("tree", "leaf bbaa           "));
    }

    @Test
    void aLaterPageMaySurviveWithoutAnEarlierOne() {
        disk.write("tree", 0, "aa");
        disk.write("tree", 2, "bb");
        disk.crash(1, true, WHOLE);

        assertThat(disk.content()).isEqualTo(Map.of("tree", "  bb"));
    }

    @Test
    void reorderedAppendsOvertakeOnlyThoseToOtherFiles() {
        disk.append("list", "1");
        disk.append("data", "abc");
        disk.append("list", "2");
        disk.crash(1, true, WHOLE);

        assertThat(disk.content()).isEqualTo(Map.of("list", "12", "data", ""));
    }

    @Test
    void aRenameSurvivesWithoutTheContentThatWasntSynced() {
        disk.append("log", "old");
        disk.sync();
        disk.append("new", "newer");
        disk.rename("new", "log");

        assertThat(disk.bytes()).isEqualTo(5);
        assertThat(disk.crash(0, false, WHOLE)).containsExactly(new SimulatedDisk.Loss("log", 0, 5));
        assertThat(disk.content()).isEqualTo(Map.of("log", ""));
    }
}
