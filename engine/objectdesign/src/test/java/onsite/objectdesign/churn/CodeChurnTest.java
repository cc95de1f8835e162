package onsite.objectdesign.churn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import onsite.exercise.Language;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CodeChurnTest {
    /// One small design in one language. In `lot`, `HOOK` marks the start of a method, and `MORE` the end of its class.
    ///
    /// @param branch a new branch with one statement
    /// @param method a new method
    /// @param audit a new class
    /// @param call hands work to that class
    /// @param extracted the design after moving the fee into a class of its own
    private record Sample(String lot, String branch, String method, String audit, String call, String extracted) {
        String with(String hook, String more) {
            return lot.replace("HOOK", hook).replace("MORE", more);
        }

        String plain() {
            return with("", "");
        }
    }

    private static final Sample JAVA = new Sample(
            """
            class Lot {
                private final Map<Size, Integer> rates = Map.of(CAR, 400);
                @Override
                public long leave(Ticket ticket, int minutes) {
                    HOOK
                    free++;
                    long hours = (minutes + 59) / 60;
                    if (hours > 24) hours = 24;
                    return hours * rates.get(ticket.size());
                }
                MORE
            }
            """,
            "if (minutes < 5) { free += 2; }",
            "boolean isFull() { if (closed) { return true; } return free == 0; }",
            "class Audit { void note(int minutes) { if (minutes > 0) total += minutes; } }",
            "audit.note(minutes);",
            """
            class Lot {
                public long leave(Ticket ticket, int minutes) {
                    free++;
                    return prices.fee(ticket.size(), minutes);
                }
            }
            class Prices {
                long fee(Size size, int stay) {
                    var started = (stay + 59) / 60;
                    if (started > 24) {
                        started = 24;
                    }
                    return started * this.rates.get(size);
                }
            }
            """);

    private static final Sample PYTHON = new Sample(
            """
            class Lot:
                rates = {CAR: 400}
                def leave(self, ticket, minutes):
                    HOOK
                    self.free += 1
                    hours = (minutes + 59) // 60
                    if hours > 24: hours = 24
                    return hours * self.rates[ticket.size]
                MORE
            """,
            "if minutes < 5: self.free += 2",
            "def is_full(self): return self.closed or self.free == 0",
            "class Audit:\n    def note(self, minutes):\n        self.total += minutes\n",
            "self.audit.note(minutes)",
            """
            class Lot:
                def leave(self, ticket, minutes):
                    'Return the fee.'
                    self.free += 1
                    return self.prices.fee(ticket.size, minutes)
            class Prices:
                def fee(self, size, stay):
                    started = (
                        stay + 59
                    ) // 60
                    if started > 24:
                        started = 24  # a day at most
                    return started * RATES[size]
            """);

    private static final Sample GO = new Sample(
            """
            package main
            var rates = map[Size]int{CAR: 400}
            func (l *Lot) leave(ticket Ticket, minutes int) int {
                HOOK
                l.free++
                hours := (minutes + 59) / 60
                if hours > 24 { hours = 24 }
                return hours * rates[ticket.size]
            }
            MORE
            """,
            "if minutes < 5 { l.free += 2 }",
            "func (l *Lot) isFull() bool { return l.closed || l.free == 0 }",
            "type Audit struct{ total int }\nfunc (a *Audit) note(minutes int) { a.total += minutes }",
            "l.audit.note(minutes)",
            """
            package main
            func (l *Lot) leave(ticket Ticket, minutes int) int {
                l.free++
                return l.prices.fee(ticket.size, minutes)
            }
            func (p Prices) fee(size Size, stay int) int {
                started := (stay + 59) / 60
                if started > 24 {
                    started = 24 // a day at most
                }
                return started * p.rates[size]
            }
            """);

    private static Sample sample(Language language) {
        return language == Language.JAVA ? JAVA : language == Language.PYTHON ? PYTHON : GO;
    }

    private static CodeChurn churn(Language language, String before, String after) {
        String extension = language.extension();
        return CodeChurn.between(language, Map.of("old." + extension, before), Map.of("new." + extension, after))
                .orElseThrow();
    }

    private static int changed(Language language, String after) {
        return churn(language, sample(language).plain(), after).changed();
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void aNewClassAMethodATableEntryAndTheCallThatConnectsThemAreFree(Language language) {
        Sample sample = sample(language);
        String after = sample.with(sample.call, sample.method).replace("400", "400, VAN") + sample.audit;

        CodeChurn churn = churn(language, sample.plain(), after);

        assertThat(churn.edits()).isEmpty();
        assertThat(churn.newTypes()).isEqualTo(1);
        assertThat(churn.newFunctions()).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void aNewBranchInAnOldMethodCountsEvenIfTheMethodIsRenamed(Language language) {
        Sample sample = sample(language);
        String after = sample.with(sample.branch, "");

        assertThat(churn(language, sample.plain(), after).edits())
                .containsExactly(new CodeChurn.Edit("Lot.leave()", 2));
        assertThat(changed(language, after.replace("leave", "exit"))).isEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void anEditedStatementCountsOnce(Language language) {
        assertThat(changed(language, sample(language).plain().replace("59", "30")))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void movingCodeIntoAClassIsFreeHoweverItIsFormatted(Language language) {
        assertThat(changed(language, sample(language).extracted)).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "PYTHON", "GO"})
    void renamingIsFree(Language language) {
        String renamed = sample(language)
                .plain()
                .replace("Lot", "Garage")
                .replace("leave", "exit")
                .replace("hours", "units")
                .replace("free", "vacant");

        assertThat(changed(language, renamed)).isZero();
    }

    @Test
    void extractingAConditionAndPassingANewArgumentAreFree() {
        String before = "class Lot { void park() { if (free > 0 && open) log.add(new Entry(car)); } }";
        String after = """
                class Lot {
                    void park(int now) { if (hasRoom()) log.add(new Entry(car, now)); }
                    boolean hasRoom() { return free > 0 && open; }
                }
                """;

        assertThat(churn(Language.JAVA, before, after).edits()).isEmpty();
    }

    @Test
    void aNewCaseIsFreeInOneTableButNotInSeveral() {
        String rate = "int rate(Size size) { return switch (size) { case CAR -> 4; }; }";
        String one = "class Lot {" + rate + "}";
        String three = "class Lot {" + rate + rate.replace("rate", "limit") + rate.replace("rate", "days") + "}";

        assertThat(churn(Language.JAVA, one, one.replace("4;", "4; case VAN -> 6;"))
                        .changed())
                .isZero();
        assertThat(churn(Language.JAVA, three, three.replace("4;", "4; case VAN -> 6;"))
                        .changed())
                .isEqualTo(2);
    }

    @Test
    void anEnumConstantWithAMethodIsFree() {
        String before = "enum Rate { CAR(4) { int fee(int h) { return h * 4; } }; abstract int fee(int h); }";
        String after = before.replace("CAR", "BUS(9) { int fee(int h) { return h > 2 ? 20 : 9; } }, CAR");

        assertThat(churn(Language.JAVA, before, after).edits()).isEmpty();
    }

    @Test
    void theStatementsOfALambdaCount() {
        String before = "class Lot { void expire() { holds.removeIf(hold -> { free++; return hold.late; }); } }";

        assertThat(churn(Language.JAVA, before, before.replace("free++;", "if (hold.late) { free++; fines--; }"))
                        .changed())
                .isEqualTo(2);
    }

    @Test
    void codeThatIsTooLongIsNotCompared() {
        var files = Map.of("Lot.java", "// " + "x".repeat(70_000));

        assertThat(CodeChurn.between(Language.JAVA, files, files)).isEmpty();
    }
}
