package onsite.judge.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestCaseFileTest {
    private static final List<String> PIECES = List.of("[1,2]", "\n", "\r", "\0", "é", "😀", "\"a\"");
    private static final int GZIP_HEADER_BYTES = 10;

    private final Random random = new Random(1);

    @TempDir
    private Path folder;

    private String text(int piecesMax) {
        var text = new StringBuilder();
        for (int left = random.nextInt(piecesMax); left > 0; left--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }

    private List<TestCase> tests(int count, int piecesMax) {
        TestCase.Kind[] kinds = TestCase.Kind.values();
        return IntStream.range(0, count)
                .mapToObj(i -> new TestCase(
                        kinds[i % kinds.length],
                        text(5),
                        random.nextInt(100_000),
                        text(piecesMax),
                        text(piecesMax),
                        text(3),
                        Optional.of(i % 4).filter(level -> level > 0)))
                .toList();
    }

    @Test
    void testsComeBackAsTheyWereWritten() throws IOException {
        Path file = folder.resolve("tests.gz");
        for (List<TestCase> tests : List.of(tests(0, 1), tests(500, 10), tests(4, 200_000))) {
            TestCaseFile.write(tests, file);

            assertThat(TestCaseFile.read(file)).isEqualTo(tests);
        }
    }

    @Test
    void aFileThatIsCutOffAnywhereIsRefused() throws IOException {
        Path file = folder.resolve("tests.gz");
        TestCaseFile.write(tests(3, 10), file);
        byte[] whole = Files.readAllBytes(file);
        for (int length = 0; length < whole.length; length++) {
            Files.write(file, Arrays.copyOf(whole, length));

            assertThatIOException().as("%d bytes", length).isThrownBy(() -> TestCaseFile.read(file));
        }
    }

    @Test
    void aFileWithAChangedByteIsRefused() throws IOException {
        Path file = folder.resolve("tests.gz");
        TestCaseFile.write(tests(3, 10), file);
        byte[] whole = Files.readAllBytes(file);
        for (int place = GZIP_HEADER_BYTES; place < whole.length; place++) {
            byte[] changed = whole.clone();
            changed[place] = (byte) ~changed[place];
            Files.write(file, changed);

            assertThatIOException().as("byte %d", place).isThrownBy(() -> TestCaseFile.read(file));
        }
    }
}
