package onsite.objectdesign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.objectdesign.review.DesignFlaw;
import onsite.objectdesign.review.DesignPrinciple;
import onsite.objectdesign.review.DesignReview;
import onsite.runner.ExecutionSlot;
import onsite.runner.ProgramRunner;
import onsite.runner.ProgramRunnerSettings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The rules that Java, Python and Go share.
@Tag("slow")
@Timeout(600)
class ReviewInEveryLanguageTest {
    @TempDir
    private static Path cache;

    private static ProgramRunner programRunner;

    @BeforeAll
    static void open() throws IOException {
        Path toolchains = Path.of(System.getProperty("onsite.toolchains", cache.toString()));
        programRunner = ProgramRunner.open(
                ProgramRunnerSettings.in(cache).withToolchains(toolchains).forOneIn(Language.JAVA));
    }

    @AfterAll
    static void close() {
        programRunner.close();
    }

    private static List<DesignFlaw> review(
            Language language, Map<String, String> files, Map<String, String> given, int stage) throws Exception {
        if (language == Language.JAVA) {
            return DesignReview.ofJava(files, given, Map.of(), stage);
        }
        try (ExecutionSlot slot = programRunner.acquire(JudgingListener.NONE)) {
            return DesignReview.inSandbox(slot, language, files, stage);
        }
    }

    private static List<DesignFlaw> review(Language language, String source) throws Exception {
        return review(language, Map.of("lot." + language.extension(), source), Map.of(), 1);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void noSolutionGetsAFindingAndMostTangledOnesDo(Language language) throws Exception {
        List<ObjectDesign> designs = ObjectDesignCatalog.read(Path.of("../../content")).designs().values().stream()
                .flatMap(design -> design.in(language).stream())
                .toList();
        var accused = new ArrayList<String>();
        var missed = new ArrayList<String>();
        for (ObjectDesign design : designs) {
            for (DesignStage stage : design.stages()) {
                review(language, stage.reference(), stage.given(), stage.number())
                        .forEach(flaw -> accused.add(design.name() + ", stage " + stage.number() + ": " + flaw));
            }
            DesignStage last = design.stages().getLast();
            List<DesignFlaw> flaws = review(language, last.tangled(), last.given(), last.number());
            if (flaws.isEmpty()) {
                missed.add(design.name());
            }
            if (design.refactoring().isEmpty()) {
                assertThat(flaws)
                        .as(design.name())
                        .extracting(DesignFlaw::principle)
                        .contains(DesignPrinciple.DIVIDED_WORK);
            }
        }

        assertThat(accused).isEmpty();
        assertThat(missed).hasSizeLessThan((designs.size() + 1) / 2);
    }

    /// A class with five jobs, beside types that only hold data.
    private static String oneClass(Language language) {
        String method = switch (language) {
            case JAVA -> "int JOB(int a) { if (a > JOB.size()) { JOB.add(a * 2 + 1); } return JOB.get(a - 1) / 3; }";
            case PYTHON ->
                " def JOB(s, a):\n  if a > len(s.JOB):\n   s.JOB.add(a * 2 + 1)\n  return s.JOB[a - 1] / 3\n";
            default ->
                "func (l *Lot) JOB(a int) int { if a > len(l.JOB) { l.JOB[a*2+1]++ }; return l.JOB[a-1] / 3 * a }\n";
        };
        String methods = Stream.of("spots", "fees", "holds", "fines", "passes")
                .map(job -> method.replace("JOB", job))
                .collect(Collectors.joining());
        return switch (language) {
            case JAVA -> """
                    enum Kind { CAR, VAN }
                    record Hold(int spot, int until) { Hold { Objects.checkIndex(spot, until); } }
                    class Ticket {
                        private int spot;
                        int getSpot() { return spot; }
                        void setSpot(int spot) { this.spot = spot; }
                        public String toString() { return "Ticket " + spot + " of " + getClass().getName(); }
                    }
                    class Lot {""" + methods + "}";
            case PYTHON -> """
                    class Ticket:
                        def __init__(self, spot):
                            self._spot = spot
                        @property
                        def spot(self):
                            return self._spot
                    class Lot:
                    """ + methods;
            default -> """
                    package main
                    type Ticket struct{ spot int }
                    func NewTicket(spot int) *Ticket { return &Ticket{spot: spot} }
                    func (t *Ticket) Spot() int { return t.spot }
                    """ + methods;
        };
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void oneClassBesideDataTypesDoesEverythingUnlessItIsAFirstStage(Language language) throws Exception {
        var files = Map.of("lot." + language.extension(), oneClass(language));

        assertThat(review(language, files, Map.of(), 4).getFirst().advice())
                .startsWith("Lot does everything: it has all of your logic.");
        assertThat(review(language, files, Map.of(), 1))
                .extracting(DesignFlaw::principle)
                .doesNotContain(DesignPrinciple.DIVIDED_WORK);
    }

    @Test
    void recentSyntaxCanBeRead() throws Exception {
        assertThat(review(Language.PYTHON, """
                lazy import json
                type Rows[T] = list[list[T]]
                class Lot[T]:
                    def flat[K = int](self, rows: Rows[T], maps) -> Later:
                        try:
                            return t"{[*row for row in rows]!r:>9} {frozendict({**it for it in maps})}"
                        except KeyError, IndexError:
                            return None
                """)).isEmpty();
        assertThat(review(Language.JAVA, """
                import module java.base;
                class Lot {
                    private final int size;
                    Lot(List<Object> spots) {
                        int count = 0;
                        for (var _ : spots) { count++; }
                        size = count;
                        super();
                    }
                }
                void main() { IO.println(new Lot(List.of())); }
                """)).isEmpty();
    }

    @Test
    void pythonRecordsWithoutATypeAreFound() throws Exception {
        List<DesignFlaw> flaws = review(Language.PYTHON, """
                class Lot:
                    def park(self, plate, spot, now):
                        self.stays[plate] = {"spot": spot, "since": now, "paid": False}

                    def leave(self, plate, now):
                        stay = self.stays.pop(plate)
                        return stay["spot"].rate * (now - stay["since"])
                """);

        assertThat(flaws).extracting(DesignFlaw::principle).containsExactly(DesignPrinciple.TYPED_DATA);
        assertThat(flaws.getFirst().evidence())
                .extracting(DesignFlaw.Lines::first)
                .containsExactly(3, 7);
    }

    @Test
    void unpackedTuplesHeapEntriesAndGuardClausesAreLeftAlone() throws Exception {
        assertThat(review(Language.PYTHON, """
                import heapq
                raise SystemExit("the review must never run this")

                class Lot:
                    def reserve(self, plate, spot, until):
                        if plate is None or plate in self.banned:
                            raise ValueError("plate")
                        if spot.size < self.smallest or spot.taken:
                            raise ValueError("spot")
                        self.held[plate] = (spot, until, plate)
                        heapq.heappush(self.deadlines, (until, plate, spot))

                    def claim(self, plate, spot, line):
                        if plate is None or plate in self.banned:
                            raise ValueError("plate")
                        if spot.size < self.smallest or spot.taken:
                            raise ValueError("spot")
                        spot, until, _ = self.held.pop(plate)
                        words = line.split()
                        return words[0], words[1], self.deadlines[0][0], self.deadlines[0][1]
                """)).isEmpty();
    }

    @Test
    void branchingOnAKindIsFoundButAStateMachineIsLeftAlone() throws Exception {
        String methods = Stream.of("rate", "limit", "label")
                .map(name -> """
                        def NAME(self, kind):
                            if SUBJECT == Kind.A:
                                return self.NAME_of_a()
                            return 1 if SUBJECT is None else 2
                        def NAME_twice(self, kind):
                            match SUBJECT:
                                case Kind.A: self.NAME_a()
                                case Kind.B: self.NAME_b()
                        """.replace("NAME", name).indent(4))
                .collect(Collectors.joining("", "class Lot:\n", ""));

        assertThat(review(Language.PYTHON, methods.replace("SUBJECT", "kind")))
                .extracting(DesignFlaw::principle)
                .containsExactly(DesignPrinciple.OPEN_CLOSED);
        assertThat(review(Language.PYTHON, methods.replace("SUBJECT", "self.state")))
                .isEmpty();
    }

    @Test
    void goGetsAllThreeFindings() throws Exception {
        List<DesignFlaw> flaws = review(Language.GO, """
                package lot

                type Lot struct {
                    held  map[string][]any
                    free  []int
                    notes []string
                }

                func (l *Lot) Reserve(plate string, size, until int) {
                    for key, r := range l.held {
                        if r[1].(int) < until {
                            l.free[r[0].(int)]++
                            delete(l.held, key)
                        }
                    }
                    l.held[plate] = []any{size, until}
                }

                func (lot *Lot) Expire(now int) {
                    for plate, entry := range lot.held {
                        if entry[1].(int) < now {
                            lot.free[entry[0].(int)]++
                            delete(lot.held, plate)
                        }
                    }
                }

                func (l *Lot) Note(text string) {
                    if text != "" {
                        l.notes = append(l.notes, text)
                    }
                }

                func (l *Lot) Flush() []string {
                    notes := l.notes
                    l.notes = nil
                    return notes
                }
                """);

        assertThat(flaws)
                .extracting(flaw -> flaw.line() + " " + flaw.principle())
                .containsExactly("16 TYPED_DATA", "28 SINGLE_RESPONSIBILITY", "20 REPETITION");
    }

    @Test
    void aMapThatServesAsARecordIsNamedUnlessItIsOnlyRead() throws Exception {
        String reading = """
                def is_idle(car):
                    return not car["waiting"] and not car["inside"]

                def distance(car, floor):
                    return abs(car["floor"] - floor)
                """;

        assertThat(review(Language.PYTHON, reading)).isEmpty();
        assertThat(review(Language.PYTHON, reading + "    car['floor'] += 1\n"))
                .extracting(DesignFlaw::advice)
                .containsExactly(
                        "car keeps its values under string keys, such as 'waiting', 'inside' and 'floor'. Give it a type with named fields.");
    }

    @Test
    void aStringThatEverybodyParsesIsNamedUnlessItIsText() throws Exception {
        String source = """
                class Hotel {
                    String id(String booking) { return booking.split(":")[0]; }
                    String guest(String booking) { return booking.split(":")[1]; }
                    int nights(String booking) { return Integer.parseInt(booking.split(":")[2]); }
                }
                """;

        assertThat(review(Language.JAVA, source))
                .extracting(DesignFlaw::advice)
                .singleElement()
                .asString()
                .startsWith("3 functions split a string at \":\".");
        assertThat(review(Language.JAVA, source.replace(':', ' '))).isEmpty();
    }

    @Test
    void aMethodThatFlagsSteerIsNamed() throws Exception {
        String source = """
                package main

                type Show struct{ sold int }

                func (s *Show) Buy()    { s.process(true, false) }
                func (s *Show) Refund() { s.process(false, true) }
                func (s *Show) process(buy, refund bool) int {
                    if buy {
                        s.sold++
                    }
                    if refund {
                        s.sold--
                    }
                    return s.sold
                }
                """;

        assertThat(review(Language.GO, source)).isEmpty();
        assertThat(review(Language.GO, source + "func (s *Show) Sold() int { return s.process(false, false) }"))
                .extracting(DesignFlaw::advice)
                .singleElement()
                .asString()
                .startsWith("Callers steer process() with 3 combinations");
    }

    @Test
    void classesThatAssignDistantFieldsAreNamed() throws Exception {
        String one = """
                class Driver:
                    def accept(self, passenger):
                        passenger.trip.car = self.car
                """;
        String other = """
                class Trip:
                    def end(self):
                        self.car.driver.busy = False
                """;

        assertThat(review(Language.PYTHON, one)).isEmpty();
        assertThat(review(Language.PYTHON, one + other))
                .extracting(DesignFlaw::advice)
                .singleElement()
                .asString()
                .startsWith("Driver and Trip reach through");
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void aSyntaxErrorIsNamed(Language language) {
        assertThatThrownBy(() -> review(language, "\n) ("))
                .hasMessage("lot." + language.extension() + " has a syntax error in line 2");
    }
}
