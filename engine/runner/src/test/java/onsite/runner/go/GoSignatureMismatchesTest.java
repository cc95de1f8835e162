package onsite.runner.go;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import onsite.exercise.Signature;
import onsite.exercise.Signature.Method;
import org.junit.jupiter.api.Test;

class GoSignatureMismatchesTest {

    @Test
    void theConstructorIsRenamedWithItsType() {
        var asked = new Signature.ClassOf(
                "HitCounter", Signature.parseParameters(""), List.of(Method.parse("hits() -> int")));
        var declared = new GoDeclarationParser("""
                        package main

                        type Counter struct{ n int }

                        func NewCounter() *Counter { return &Counter{} }

                        func (c *Counter) Hits() int { return c.n }
                        """);

        assertThat(GoSignatureMismatches.of(asked, declared).orElseThrow())
                .endsWith("rename type Counter to HitCounter; rename NewCounter to NewHitCounter");
    }
}
