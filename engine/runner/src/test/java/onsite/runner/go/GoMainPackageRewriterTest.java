package onsite.runner.go;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GoMainPackageRewriterTest {
    @Test
    void movesIntoPackageMainAndKeepsEveryLine() {
        String source = "// package solution\n\npackage solution\n\nfunc twoSum() {}\n";

        assertThat(GoMainPackageRewriter.of(source, "solution"))
                .isEqualTo("// package solution\n\npackage main\n\nfunc twoSum() {}\n");
    }

    @Test
    void mainOfTheSubmissionLeavesItsNameToTheJudge() {
        String source = "package main\n\nfunc main() { println(\"func main()\") }\n";

        assertThat(GoMainPackageRewriter.of(source, "main"))
                .isEqualTo("package main\n\nfunc _   () { println(\"func main()\") }\n");
    }

    @Test
    void methodsCalledMainKeepTheirName() {
        String source = "package solution\n\ntype t struct{}\n\nfunc (t) main() {}\n";

        assertThat(GoMainPackageRewriter.of(source, "solution")).contains("func (t) main() {}");
    }

    @Test
    void fileOfAnotherPackageStaysThere() {
        assertThat(GoMainPackageRewriter.of("package other\n", "solution")).isEqualTo("package other\n");
    }
}
