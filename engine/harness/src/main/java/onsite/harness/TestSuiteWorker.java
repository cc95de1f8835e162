package onsite.harness;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import onsite.exercise.Signature;

/// A process that loads one package's `Tests.java` and serves requests for it: generating tests, validating inputs, and
/// checking answers. It's sandboxed like a submission, because packages are untrusted too.
///
/// The judge sends the signature and the classes, then requests: a command and its argument lines. Each reply begins
/// with `ok`, `no` and a message (the input is invalid or the answer wrong), or `broken` and a message (the author's
/// error).
///
/// | request | lines | reply |
/// |---|---|---|
/// | `tests` | | for each test `test`, its kind, size, name, input and follow-up question, each on a line; then `ok` |
/// | `follow-up-shapes` | | the same |
/// | `spare` | a count | for each extra random input `test` and the input; then `ok` |
/// | `valid` | input | `ok` or `no` |
/// | `has-known` | | `ok`, or `no` if every valid input is part of the problem's standard version |
/// | `known-each` | a count, then that many valid inputs | `test` and any follow-up question for each, then `ok` |
/// | `check` | input, expected, actual | `ok` or `no` |
/// | `valid-each` | a count, then that many inputs | a letter for each: `y`es, `n`o, `b`roken |
/// | `check-each` | a count, then input, expected and actual that many times | the same |
/// | `scaled` | the name of a scale family, a size | `test` and the input on a line, then `ok`; or `no` |
public final class TestSuiteWorker {
    private static final long STACK_BYTES = 64L << 20;

    private TestSuiteWorker() {}

    public static void main(String[] args) throws InterruptedException {
        InputStream judge = new FileInputStream(FileDescriptor.in);
        OutputStream replies = new BufferedOutputStream(new FileOutputStream(FileDescriptor.out), 1 << 16);
        var prints = new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
        System.setIn(InputStream.nullInputStream());
        System.setOut(prints);
        var thread = new Thread(null, () -> serve(new ProtocolReader(judge), replies), "author", STACK_BYTES);
        thread.start();
        thread.join();
        Runtime.getRuntime().halt(0);
    }

    private static void serve(ProtocolReader in, OutputStream replies) {
        try {
            send(replies, "ready");
            Signature signature = in.requireSignature();
            Map<String, byte[]> classes = in.requireClasses();
            LoadedTestSuite suite;
            try {
                suite = LoadedTestSuite.load(signature, classes);
            } catch (TestSuiteException e) {
                send(replies, "broken " + e.getMessage());
                return;
            }
            send(replies, "ok");
            for (String request = in.next(); request != null; request = in.next()) {
                send(replies, answer(suite, request, in, replies));
            }
        } catch (IOException | UncheckedIOException e) {
            Runtime.getRuntime().halt(1); // the judge is gone
        }
    }

    private static String answer(LoadedTestSuite suite, String request, ProtocolReader in, OutputStream replies)
            throws IOException {
        try {
            return switch (request) {
                case "tests" -> {
                    suite.tests(test -> sendTest(replies, test));
                    yield "ok";
                }
                case "follow-up-shapes" -> {
                    suite.followUpShapes(test -> sendTest(replies, test));
                    yield "ok";
                }
                case "spare" -> {
                    for (String input : suite.spare(in.requireCount())) {
                        send(replies, "test");
                        send(replies, input);
                    }
                    yield "ok";
                }
                case "valid" ->
                    suite.valid(in.require()).map(reason -> "no " + reason).orElse("ok");
                case "has-known" -> suite.hasKnown() ? "ok" : "no such method";
                case "known-each" -> {
                    for (String input : lines(in, in.requireCount())) {
                        String question = suite.followUp(input).orElse("");
                        write(replies, "test"); // thousands of lines, so only "ok" flushes
                        write(replies, question);
                    }
                    yield "ok";
                }
                case "check" ->
                    suite.check(in.require(), in.require(), in.require())
                            .map(reason -> "no " + reason)
                            .orElse("ok");
                case "valid-each" -> {
                    int count = in.requireCount();
                    String[] inputs = lines(in, count);
                    yield letters(count, i -> suite.valid(inputs[i]));
                }
                case "check-each" -> {
                    int count = in.requireCount();
                    String[] lines = lines(in, 3 * count);
                    yield letters(count, i -> suite.check(lines[3 * i], lines[3 * i + 1], lines[3 * i + 2]));
                }
                case "scaled" -> {
                    String family = in.require();
                    String input = suite.scaled(family, in.requireCount());
                    send(replies, "test");
                    send(replies, input);
                    yield "ok";
                }
                default -> "broken unknown request " + request;
            };
        } catch (TestSuiteException e) {
            return "broken " + e.getMessage();
        } catch (StackOverflowError | OutOfMemoryError e) {
            return "broken Tests.java ran into " + e.getClass().getSimpleName();
        }
    }

    private static void sendTest(OutputStream replies, LoadedTestSuite.SerializedTest test) {
        try {
            write(replies, "test");
            write(replies, test.kind());
            write(replies, String.valueOf(test.size()));
            write(replies, test.name());
            write(replies, test.input());
            write(replies, test.followUp());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String[] lines(ProtocolReader in, int count) throws IOException {
        String[] lines = new String[count];
        for (int i = 0; i < count; i++) {
            lines[i] = in.require();
        }
        return lines;
    }

    private static String letters(int count, IntFunction<Optional<String>> question) {
        var letters = new StringBuilder();
        for (int i = 0; i < count; i++) {
            char letter;
            try {
                letter = question.apply(i).isEmpty() ? 'y' : 'n';
            } catch (RuntimeException | StackOverflowError e) { // one must not spoil the others
                letter = 'b';
            }
            letters.append(letter);
        }
        return letters.toString();
    }

    private static void send(OutputStream replies, String line) throws IOException {
        write(replies, line);
        replies.flush();
    }

    private static void write(OutputStream replies, String line) throws IOException {
        replies.write((line.replace('\n', ' ') + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
