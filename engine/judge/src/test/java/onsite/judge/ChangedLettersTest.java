package onsite.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Signature;
import onsite.exercise.Submission;
import onsite.runner.language.Compilation;
import onsite.runner.language.Program;
import onsite.runner.run.FunctionSubmissionRunner;
import onsite.runner.run.RunLog;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A problem's `string` is often a list of characters in the candidate's code. When the answer is that argument, it is
/// read back as a string. A slash is a line break.
class ChangedLettersTest {
    private static OpenLanguages languages;

    @BeforeAll
    static void openLanguages() throws IOException {
        languages = new OpenLanguages();
    }

    @AfterAll
    static void close() {
        languages.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PYTHON     | class Solution: /   def mark(self, board: list[list[str]]) -> None: /     board[1][0] = "X"
            PYTHON     | class Solution: /   def mark(self, board): /     board[1][0] = "X"
            JAVA       | class Solution { public void mark(char[][] board) { board[1][0] = 'X'; } }
            GO         | func mark(board [][]byte) { board[1][0] = 'X' }
            CPP        | class Solution { public: void mark(vector<vector<char>>& board) { board[1][0] = 'X'; } };
            JAVASCRIPT | function mark(board) { board[1][0] = "X"; }
            JAVASCRIPT | function mark(board) { board.forEach((letters, r) => letters.fill("X", 0, r)); }
            JAVASCRIPT | function mark(board) { let r = 0; for (const line of board) line.fill("X", 0, r++); }
            TYPESCRIPT | function mark(board: string[][]): void { board[1][0] = "X"; }
            """)
    void aChangedGridIsItsRows(Language language, String code) throws Exception {
        assertThat(answer("string[]", "[[\"ab\",\"cd\"]]", language, code)).isEqualTo("[\"ab\",\"Xd\"]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            PYTHON     | class Solution: /   def mark(self, board: list[str]) -> None: /     board[0] = "X"
            JAVA       | class Solution { public void mark(char[] board) { board[0] = 'X'; } }
            GO         | func mark(board []byte) { board[0] = 'X' }
            CPP        | class Solution { public: void mark(vector<char>& board) { board[0] = 'X'; } };
            TYPESCRIPT | function mark(board: string[]): void { board[0] = "X"; }
            """)
    void changedLettersAreAString(Language language, String code) throws Exception {
        assertThat(answer("string", "[\"ab\"]", language, code)).isEqualTo("\"Xb\"");
    }

    private static String answer(String type, String input, Language language, String code) throws Exception {
        Problem any = Fixture.problem("grid-islands");
        var signature = new Signature.Function(
                Signature.Method.parse("mark(board: " + type + ")"), new Signature.Answer.Argument("board"));
        Submission submission = Submission.of(any.slug(), language, code.replace(" / ", "\n"));
        Compilation<Program> compilation = languages.get(language).compile(submission, signature);
        assertThat(compilation).isInstanceOf(Compilation.Done.class);
        try (Program program = ((Compilation.Done<Program>) compilation).program()) {
            RunLog log = new FunctionSubmissionRunner(true)
                    .run(program, any.limits(), any.limits().cpuMax(), List.of(input), (test, outcome) -> true);
            assertThat(log.outcomes()).as(log.toString()).singleElement().isInstanceOf(RunLog.Answered.class);
            return ((RunLog.Answered) log.outcomes().getFirst()).json();
        }
    }
}
