package onsite.app.study.anki;

import static onsite.app.study.anki.CardSideTest.markdown;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CodeAndFormulasTest {
    @Test
    void lineNumbersStayOutOfCode() {
        String table = "<table><tr><td><div class=linenodiv><pre>1</pre></div><td><pre>run()</pre></table>";
        assertThat(markdown("<pre>" + table + "</pre>")).isEqualTo("```\nrun()\n```");
        assertThat(markdown("<pre><span class=linenos>1</span>run()</pre>")).isEqualTo("```\nrun()\n```");
    }

    @Test
    void mathEnvironmentsBecomeFormulas() {
        assertThat(markdown("[latex]\\begin{displaymath}x^2\\end{displaymath}[/latex]"))
                .isEqualTo("$$`x^2`$$");
        assertThat(markdown("[latex]\\begin{math}x\\end{math} or $y$[/latex]")).isEqualTo("$`x`$ or $`y`$");
        assertThat(markdown("[latex]\\begin{align*}x=1\\end{align*}[/latex]"))
                .isEqualTo("$$`\\begin{aligned}x=1\\end{aligned}`$$");
    }
}
