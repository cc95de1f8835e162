package onsite.objectdesign.review;

import static java.util.stream.Collectors.joining;
import static onsite.objectdesign.review.DesignReviewTest.places;
import static onsite.objectdesign.review.DesignReviewTest.review;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import onsite.exercise.Slug;
import onsite.objectdesign.DesignStage;
import onsite.objectdesign.ObjectDesign;
import onsite.objectdesign.ObjectDesignCatalog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A review never accuses good code.
class FairReviewTest {
    private static final Map<Slug, ObjectDesign> DESIGNS =
            ObjectDesignCatalog.read(Path.of("../../content")).designs();

    @Test
    void nothingIsWrongWithTheReferenceSolutions() {
        assertThat(DESIGNS).hasSizeGreaterThanOrEqualTo(10);
        for (ObjectDesign design : DESIGNS.values()) {
            for (DesignStage stage : design.stages()) {
                assertThat(DesignReview.of(stage.reference(), stage.given(), Map.of()))
                        .as("%s, stage %s", design.name(), stage.number())
                        .isEmpty();
            }
        }
    }

    /// Each finding is fair:
    ///
    /// - ParkingSpot: it only has getters and setters, and ParkingLot does its work.
    /// - ParkingLot: `(long) (hours * price * 100)` loses a cent at $1.15, and any caller can
    ///   remove spots from the list.
    /// - VendingMachine: its modes change its coins directly.
    /// - PublicLibrary: three methods each have a `switch` over `Kind`; the reference has one.
    /// - PricingService: the price is a `double`, although it's always a whole number today.
    /// - Driver, Dispatcher: one assigns a field of the other, and a field has the type
    ///   `DriverRepositoryImpl`, while the next one has an interface.
    /// - CardTable: all its fields are static.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    getters-and-setters | parking-lot       | 4 | ParkingSpot.java:3 BEHAVIOR, ParkingLot.java:21 ENCAPSULATION, ParkingLot.java:66 EXACT_MONEY
                    strategies          | hotel-reservation | 4 | ''
                    states              | vending-machine   | 4 | VendingMachine.java:8 ENCAPSULATION
                    modern              | library           | 4 | PublicLibrary.java:83 OPEN_CLOSED
                    services            | ride-sharing      | 2 | Driver.java:3 ENCAPSULATION, PricingService.java:10 EXACT_MONEY, Dispatcher.java:5 DEPENDENCY_INVERSION
                    static-fields       | deck-of-cards     | 1 | CardTable.java:7 STATIC_STATE
                    copied-parameter    | vending-machine   | 1 | ''
                    """)
    void differentCandidatesGetFairReviews(String candidate, String design, int stage, String expected)
            throws IOException {
        var files = new TreeMap<String, String>();
        Path folder = Path.of("src/test/resources/onsite/objectdesign/review/candidates", candidate);
        try (var all = Files.list(folder)) {
            for (Path file : all.toList()) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        Map<String, String> given = Objects.requireNonNull(DESIGNS.get(new Slug(design)))
                .stages()
                .get(stage - 1)
                .given();

        assertThat(places(DesignReview.of(files, given, Map.of())).stream().collect(joining(", ")))
                .isEqualTo(expected);
    }

    /// Each of these looks like a weakness, but isn't one.
    @ParameterizedTest
    @ValueSource(
            strings = {
                // a class that hides the random source behind an interface
                """
                interface Dice { int roll(); }
                class FairDice implements Dice {
                    private final Random random = new Random();
                    public int roll() { return random.nextInt(6); }
                }
                """,
                // a copy of the list, under its old name
                """
                class Kiosk implements Shop {
                    private final List<Item> items;
                    Kiosk(List<Item> items) {
                        items = new ArrayList<>(items);
                        this.items = items;
                    }
                    public long buy(Item item) { return items.remove(item) ? 5 : 0; }
                }
                """,
                // a default that tests can replace
                """
                class Lot {
                    private final InstantSource clock;
                    Lot() { this(Clock.systemUTC()); }
                    Lot(InstantSource clock) { this.clock = clock; }
                }
                """,
                // a factor isn't money, and a text is for people
                """
                class Prices {
                    private final double priceFactor = 1.5;
                    String show(long cents) { double price = cents / 100.0; return "$" + price; }
                }
                """,
                // a null object
                """
                interface Listener { void won(); void lost(); }
                class Silent implements Listener { public void won() {} public void lost() {} }
                class Loud implements Listener {
                    public void won() { IO.println("won"); }
                    public void lost() { IO.println("lost"); }
                }
                """,
                // a state that ignores what can't happen
                """
                interface DoorState { void open(); void close(); }
                class Open implements DoorState { public void open() {} public void close() { x(); } }
                class Ajar implements DoorState { public void open() { x(); } public void close() { x(); } }
                """,
                // the same, although its name doesn't tell
                """
                interface Mode { void insert(); void buy(); void cancel(); }
                class Idle implements Mode { public void insert() { x(); } public void buy() {} public void cancel() {} }
                class Paid implements Mode { public void insert() {} public void buy() { x(); } public void cancel() {} }
                class Machine { private Mode mode = new Idle(); }
                """,
                // the compiler finds every switch over a sealed type
                """
                sealed interface Shape {}
                record Circle(int radius) implements Shape {}
                record Square(int side) implements Shape {}
                class Areas {
                    int area(Shape shape) {
                        return switch (shape) { case Circle c -> 3; case Square s -> s.side(); };
                    }
                }
                """,
                // accessors aren't jobs
                """
                class Driver {
                    private String name;
                    private int block;
                    String getName() { return name; }
                    void setName(String newName) { name = newName; }
                    int getBlock() { return block; }
                    void setBlock(int newBlock) { block = newBlock; }
                }
                """,
                // a variable hides the field, and a method returns what it just found
                """
                class Search {
                    private final List<String> steps = new ArrayList<>();
                    private final List<String> found = new ArrayList<>();
                    List<String> run() { found.add("a"); steps.add("b"); return found; }
                    List<String> steps() { List<String> steps = List.copyOf(this.steps); return steps; }
                }
                """,
                // both groups of methods only read
                """
                class Report {
                    private final List<Integer> waits = List.of(1);
                    private final List<Integer> sizes = List.of(2);
                    int sum() { int sum = 0; for (int each : waits) { sum += each; } return sum; }
                    int most() { int most = 0; for (int each : waits) { most = each; } return most; }
                    int size() { int sum = 0; for (int each : sizes) { sum -= each; } return sum; }
                    int last() { int last = 0; for (int each : sizes) { last = each; } return last; }
                }
                """,
                // how long something takes is no input, and there's nothing to close
                """
                interface Watch { long stop(); void close(); }
                class Real implements Watch {
                    public long stop() { return System.nanoTime(); }
                    public void close() { x(); }
                }
                class Fake implements Watch { public long stop() { return 5; } public void close() {} }
                """,
                // the compiler finds every switch expression without default
                """
                class Rules {
                    int a(Size size) { return switch (size) { case SMALL -> x(); case REGULAR, LARGE -> 1; }; }
                    int b(Size size) { return switch (size) { case SMALL -> y(); case REGULAR, LARGE -> 2; }; }
                    int c(Size size) { return switch (size) { case SMALL -> z(); case REGULAR, LARGE -> 3; }; }
                }
                """,
                // two objects with one type each, as in castling
                """
                class Piece {}
                class King extends Piece {}
                class Rook extends Piece {}
                class Castling {
                    boolean allows(Piece a, Piece b) { return a instanceof King && b instanceof Rook; }
                }
                """,
                """
                class Moves {
                    boolean fits(Thing a, Thing b) { return a.size() == Size.SMALL && b.size() == Size.LARGE; }
                    boolean swaps(Thing a, Thing b) { return a.size() == Size.LARGE && b.size() == Size.SMALL; }
                }
                """,
                // another method with the same name
                """
                class Shelf { void remove(int index) { x(); } void clear() { x(); } }
                class Fixed extends Shelf {
                    void remove(Item item) { throw new UnsupportedOperationException(); }
                }
                """,
                // somebody else needs more than the interface
                """
                interface Policy { int price(int hours); }
                class Hourly implements Policy {
                    public int price(int hours) { return 4 * hours; }
                    void raise() {}
                }
                class Lot {
                    private final Hourly policy = new Hourly();
                    int leave(int hours) { policy.raise(); return policy.price(hours); }
                }
                """
            })
    void whatOnlyLooksWrongIsLeftAlone(String source) {
        assertThat(review(source)).isEmpty();
    }
}
