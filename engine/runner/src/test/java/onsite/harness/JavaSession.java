package onsite.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import onsite.exercise.Signature;
import onsite.runner.java.JavaProgram;
import onsite.runner.wire.AnswerDecoder;
import onsite.runner.wire.InputEncoder;
import onsite.runner.wire.WrongShapeException;

/// Java's harness in this process, with the real compiler and both directions of the wire format.
final class JavaSession {
    private static final String PROGRAM = "program ";
    private static final String WEIGH = "heap ";

    private JavaSession() {}

    /// @param steps each a test's JSON, or `heap LOOKS JSON`, or a [#succession]
    /// @return the kind and payload of each answer, `ok [1,2]`
    static List<String> answers(String signature, Map<String, String> files, String... steps) throws IOException {
        Signature parsed = lines((signature + "\n").getBytes(UTF_8)).requireSignature();
        var encoder = new InputEncoder();
        var script = new ByteArrayOutputStream();
        script.write(("nonce\n" + signature + "\n" + classes(files)).getBytes(UTF_8));
        var tests = new ArrayList<String>();
        for (String step : steps) {
            if (step.startsWith(PROGRAM)) {
                new RequestFrame(RequestFrame.PROGRAM, new byte[0]).writeTo(script);
                script.write(step.substring(PROGRAM.length()).getBytes(UTF_8));
                continue;
            }
            tests.add(step);
            String[] words = step.split(" ", 3);
            boolean weighs = step.startsWith(WEIGH);
            new RequestFrame(
                            weighs ? RequestFrame.WEIGH + Integer.parseInt(words[1]) : RequestFrame.TEST,
                            encoder.encode(parsed, weighs ? words[2] : step))
                    .writeTo(script);
        }
        var output = new ByteArrayOutputStream();
        var prints = new MarkedPrintStream(new ByteArrayOutputStream());
        new RunSession(lines(script.toByteArray()), output, prints).run();
        var answers = new ArrayList<String>();
        for (String line : output.toString(UTF_8).lines().toList()) {
            String[] parts = line.split(" ", 4);
            assertThat(parts[0]).isEqualTo("nonce");
            if (parts[1].equals("ok") && !tests.get(answers.size()).startsWith(WEIGH)) {
                answers.add(decoded(parsed, tests.get(answers.size()), parts[3]));
            } else if (!parts[1].equals("end")) {
                answers.add(parts[1] + " " + parts[3]);
            }
        }
        return answers;
    }

    private static String decoded(Signature signature, String input, String payload) {
        try {
            return "ok " + new AnswerDecoder(signature).decode(input, payload);
        } catch (WrongShapeException e) {
            return "wrong " + e.getMessage();
        }
    }

    private static ProtocolReader lines(byte[] bytes) {
        return new ProtocolReader(new ByteArrayInputStream(bytes));
    }

    private static String classes(Map<String, String> files) throws IOException {
        try (var compiler = new InMemoryCompiler(false)) {
            InMemoryCompiler.Result result = compiler.compile(files, InMemoryCompiler.Mode.SOLUTION);
            assertThat(result.messages()).isEmpty();
            return JavaProgram.lines(result.classes());
        }
    }

    /// The step that puts another program in the place of the one that runs.
    static String succession(String source) throws IOException {
        return PROGRAM + classes(Map.of("Solution.java", source));
    }

    static List<String> function(String method, String source, String... steps) throws IOException {
        return answers("function\nreturn\n" + method, Map.of("Solution.java", source), steps);
    }
}
