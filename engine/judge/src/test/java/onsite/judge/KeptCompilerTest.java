package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import onsite.runner.java.JavacProcessPool;
import onsite.runner.java.JavacProcessPool.Mode;
import onsite.runner.java.JavacProcessPool.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KeptCompilerTest {
    /// In order, and each after the outcome that it needs.
    private static final String SOURCES = """
            Compiled class A { static final int N = 1; static class Inner {} Object o = new Object() {}; }
            Rejected class B { A a; }
            Rejected class B { A.Inner inner; }
            Compiled class A { static final int N = 2; int n = A.N; Runnable r = () -> {}; }
            Rejected class Broken { int n = ""; } class Beside {}
            Rejected class B { Beside beside; }
            Rejected class Unfinished { void f( }
            Rejected class B { Unfinished unfinished; }
            Compiled package p; public class C {}
            Rejected class B { p.C c; }
            Rejected import p.*; class B {}
            Compiled class List { int own; } class String {}
            Compiled class B { List<String> names = List.of("a".trim()); }
            Compiled class Pair { int own; }
            Compiled class B { int n = new Pair<>(1, 2).getKey(); }
            """;

    @Test
    void aKeptCompilerForgetsEarlierSourcesAndAgreesWithAFreshOne() throws Exception {
        try (var kept = new JavacProcessPool(Fixture.programRunner().jdk(), 1, true);
                var fresh = new JavacProcessPool(Fixture.programRunner().jdk(), 1, false)) {
            for (String line : SOURCES.lines().toList()) {
                String[] parts = line.split(" ", 2);
                Map<String, String> files = Map.of("Solution.java", parts[1]);
                Outcome outcome = kept.compile(Mode.SOLUTION, files);

                assertThat(outcome.getClass().getSimpleName()).as(line).isEqualTo(parts[0]);
                assertThat(outcome).as(line).usingRecursiveComparison().isEqualTo(fresh.compile(Mode.SOLUTION, files));
            }
        }
    }
}
