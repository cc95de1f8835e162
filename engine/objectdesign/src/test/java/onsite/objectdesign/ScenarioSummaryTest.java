package onsite.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScenarioSummaryTest {
    private static String told(String actual, String... steps) {
        return ScenarioSummary.of(List.of(steps), actual);
    }

    @Test
    void equalEventsAreCounted() {
        assertThat(told("Car D is refused", "Car A parks", "Car B parks", "Car C parks", "Car A leaves"))
                .isEqualTo("After 3 cars park and 1 leaves, car D is refused.");
        assertThat(told("Van B is refused", "Car A is refused", "Car C is refused"))
                .isEqualTo("After 2 cars are refused, van B is refused.");
    }

    @Test
    void theSameSubjectIsNamedOnce() {
        assertThat(told("Ann can't buy gum", "Ann inserts 10 10", "Ann buys gum"))
                .isEqualTo("After Ann inserts 10 10 and buys gum, Ann can't buy gum.");
        assertThat(told("Day 2 09:00 Car B parks", "10:00 Car A parks", "12:20 Car A pays 800"))
                .isEqualTo("After car A parks and pays 800, car B parks.");
        assertThat(told("Day 9 Ann returns Jaws and pays 0", "Day 1 Ann borrows Jaws"))
                .isEqualTo("After Ann borrows Jaws, Ann returns Jaws and pays 0.");
    }

    @Test
    void thingsWithoutLabelsAreNamedInFull() {
        assertThat(told("The lamp is on", "The sun sets", "The sun rises"))
                .isEqualTo("After the sun sets and rises, the lamp is on.");
        assertThat(told("The lamp is on", "Everyone leaves", "The sun sets"))
                .isEqualTo("After everyone leaves and the sun sets, the lamp is on.");
    }

    @Test
    void manyStepsAreOnlyCounted() {
        assertThat(told("Eve gets A1", "Ann pays", "Ben pays", "Cleo pays", "Dan pays"))
                .isEqualTo("After 4 steps, Eve gets A1.");
        assertThat(told("Car A is refused", "Car A parks", "Car A leaves", "Car A parks"))
                .isEqualTo("After 3 steps, car A is refused.");
    }

    @Test
    void crashesAndFirstStepsAreToldToo() {
        assertThat(told("Car A is refused")).isEqualTo("Right at the start, car A is refused.");
        assertThat(told("NoSuchElementException in Spots.java, line 3: none", "Car A parks"))
                .isEqualTo("After car A parks, your code throws NoSuchElementException.");
        assertThat(told("Your code didn't finish in time", "Car A parks"))
                .isEqualTo("After car A parks, your code didn't finish in time.");
    }
}
