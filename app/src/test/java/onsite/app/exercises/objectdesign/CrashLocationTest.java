package onsite.app.exercises.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class CrashLocationTest {
    private static final String SPOTS = """
            class Spots {
                void release(Spot spot) {
                    throw new UnsupportedOperationException();
                }
                Spot take() { return free.removeFirst(); }
            }
            """;

    @Test
    void startersInPythonAndGoAreRecognized() {
        var files = Map.of(
                "a.py",
                "def park(self):\n    raise NotImplementedError",
                "a.go",
                "func (l *Lot) Park(v Vehicle) (Ticket, bool) {\n\tpanic(\"not implemented\")");

        assertThat(CrashLocation.in("NotImplementedError in a.py, line 2").flatMap(it -> it.unwritten(files)))
                .contains("park");
        assertThat(CrashLocation.in("panic in a.go, line 2: not implemented").flatMap(it -> it.unwritten(files)))
                .contains("Park");
    }

    @Test
    void aMethodThatIsStillToBeWrittenIsNamed() {
        var files = Map.of("Spots.java", SPOTS);

        assertThat(CrashLocation.in("UnsupportedOperationException in Spots.java, line 3")
                        .flatMap(place -> place.unwritten(files)))
                .contains("release");
        // An immutable list throws the same exception, but that's a bug in finished code.
        assertThat(CrashLocation.in("UnsupportedOperationException in Spots.java, line 5: null")
                        .flatMap(place -> place.unwritten(files)))
                .isEmpty();
        assertThat(CrashLocation.in("Van B is refused")).isEmpty();
    }
}
