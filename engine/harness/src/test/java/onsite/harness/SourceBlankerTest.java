package onsite.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class SourceBlankerTest {

    @Test
    void pythonHasItsOwnCommentsAndStrings() {
        assertBlank("x = 1  # class Old", "Old", SourceBlanker::python);
        assertBlank("s = \"\"\"\n\\\"\"\" class Old\n\"\"\"", "Old", SourceBlanker::python);
        assertBlank("s = 'continued \\\nclass Old'", "Old", SourceBlanker::python);
        assertKept("s = '#'; x = 7 // Kept", SourceBlanker::python);
    }

    @Test
    void commentsOfBothKindsAreBlank() {
        assertBlank("int a; // class Old\nint b;", "class Old", SourceBlanker::java);
        assertBlank("/** class Old */ class New", "class Old", SourceBlanker::java);
        assertBlank("/*\ntype Old struct {\n*/\ntype New int", "Old", SourceBlanker::go);
    }

    @Test
    void linesAndPlacesStay() {
        String source = "/*\r\n * é 😀\n */ x = \"\"\"\n  a\n  \"\"\";";

        assertThat(SourceBlanker.java(source))
                .hasSameSizeAs(source)
                .hasLineCount(5)
                .endsWith(";");
        assertThat(SourceBlanker.java(source).indexOf('x')).isEqualTo(source.indexOf('x'));
    }

    @Test
    void aCommentInALiteralOpensNothing() {
        assertKept("s = \"/*\"; class Kept {} /* */", SourceBlanker::java);
        assertKept("s = '\"'; class Kept {} // \"", SourceBlanker::java);
        assertKept("s := `//`; type Kept int", SourceBlanker::go);
        assertKept("s := '`'; type Kept int // `", SourceBlanker::go);
    }

    @Test
    void aLiteralInACommentOpensNothing() {
        assertKept("// it's \"\"\"\nclass Kept {}", SourceBlanker::java);
        assertKept("/* it's ` */ type Kept int", SourceBlanker::go);
    }

    @Test
    void anEscapedDelimiterClosesNothing() {
        assertBlank("s = \"\\\" class Old \\\\\"; class New", "Old", SourceBlanker::java);
        assertKept("s = \"\\\" class Old \\\\\"; class Kept", SourceBlanker::java);
        assertKept("c = '\\''; class Kept", SourceBlanker::java);
        assertKept("c := '\\''; type Kept int", SourceBlanker::go);
    }

    @Test
    void aTextBlockHasLinesAndQuotesOfItsOwn() {
        assertBlank("s = \"\"\"\n class Old \" \\\"\"\" class Old\n \"\"\";", "Old", SourceBlanker::java);
        assertKept("s = \"\"\"\n \" \"\"\"; class Kept", SourceBlanker::java);
        assertKept("s = \"\"; class Kept {} // \"", SourceBlanker::java);
    }

    @Test
    void aBackslashInARawStringEscapesNothing() {
        assertKept("s := `\\`; type Kept int", SourceBlanker::go);
        assertBlank("s := `\ntype Old int\n`", "Old", SourceBlanker::go);
    }

    @Test
    void whatIsLeftOpenEndsWithItsLineOrWithTheFile() {
        assertKept("s = \"open\nclass Kept", SourceBlanker::java);
        assertKept("s = \"open\\\nclass Kept", SourceBlanker::java);
        assertBlank("/* class Old", "Old", SourceBlanker::java);
        assertBlank("s = \"\"\"\nclass Old \\", "Old", SourceBlanker::java);
        assertBlank("s := `type Old", "Old", SourceBlanker::go);
    }

    private static void assertBlank(String source, String gone, UnaryOperator<String> bare) {
        assertThat(bare.apply(source)).hasSameSizeAs(source).doesNotContain(gone);
    }

    private static void assertKept(String source, UnaryOperator<String> bare) {
        assertThat(bare.apply(source)).hasSameSizeAs(source).contains("Kept");
    }
}
