package onsite.objectdesign.review;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JavaStatementsTest {
    private static List<String> split(String code) {
        return Objects.requireNonNull(
                JavaStatements.of(Map.of("A.java", code)).orElseThrow().get("A.java"));
    }

    private static List<String> body(String code) {
        List<String> all = split("class A { void run() { " + code + " } }");
        return all.subList(2, all.size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | say("a; b { c } // d");;
            2 | int a = 1, b = 2;
            2 | for (int i = 0; i < 3; i++) a++;
            2 | for (var each : all) { a++; }
            4 | if (a instanceof B b) x(); else y();
            6 | try (var in = open()) { x(); } catch (E e) { y(); } finally { z(); }
            5 | switch (a) { case 1: x(); default: y(); }
            1 | all.removeIf(each -> each.isOld());
            3 | all.removeIf(each -> { a++; return true; });
            3 | run(new Runnable() { public void run() { x(); } });
            3 | record Pair(int left, int right) {}
            3 | enum Size { SMALL, LARGE }
            """)
    void countsStatementsAndDeclarations(int count, String code) {
        assertThat(body(code)).hasSize(count);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a = b + 1;                       | a = b - 1;
            a = 1;                           | a = 2;
            say("a b");                      | say("a  b");
            a.first();                       | a.last();
            map(A::first);                   | map(A::last);
            int a;                           | long a;
            int a;                           | final int a;
            f(g(a), b);                      | f(g(a, b));
            while (a) { x(); }               | while (a) { y(); }
            for (int i = 0; i < 3; i++) x(); | for (int i = 0; i < 3; i--) x();
            each(a -> { x(); });             | each(a -> { y(); });
            """)
    void anEditChangesOnlyItsOwnStatement(String before, String after) {
        List<String> old = body(before);

        assertThat(body(after)).filteredOn(each -> !old.contains(each)).hasSize(1);
    }

    @Test
    void bracesChangeNothing() {
        assertThat(body("if (a) x(); else if (b) for (;;) y();"))
                .isEqualTo(body("if (a) { x(); } else { if (b) { for (;;) { y(); } } }"));
    }

    @Test
    void lineBreaksAndCommentsChangeNothing() {
        String code = "final class A implements B { private int n = 0 ; enum S { X , Y } @Override public int f ( S s )"
                + " { for ( int i = 0 ; i < 3 ; i ++ ) n += i ; all . forEach ( x -> { n -- ; } ) ;"
                + " return switch ( s ) { case X -> 1 ; default -> n ; } ; } }";
        List<String> gaps = List.of(" ", "\n", "\r\n\n\t", " /* a; { */ ", " // b; }\n", "\n/// c\n", "/** d */");
        var random = new Random(1);
        for (int round = 0; round < 20; round++) {
            var reformatted = new StringBuilder("import java.util.*;");
            for (String token : code.split(" ", -1)) {
                reformatted.append(gaps.get(random.nextInt(gaps.size()))).append(token);
            }

            assertThat(split(reformatted.toString())).as("%s", reformatted).isEqualTo(split(code));
        }
    }

    @Test
    void brokenOrEndlessCodeHasNoStatements() {
        assertThat(JavaStatements.of(Map.of("A.java", "class A {"))).isEmpty();
        assertThat(JavaStatements.of(Map.of("A.java", "class A { int a = b" + ".c".repeat(30_000) + "; }")))
                .isEmpty();
    }
}
