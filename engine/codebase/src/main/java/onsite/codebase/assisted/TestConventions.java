package onsite.codebase.assisted;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.catalog.file.TextResource;
import onsite.exercise.Language;

/// A language's test conventions.
///
/// @param runner the test runner's file
/// @param entry the entry point that the program runner starts
/// @param ownTests the file for the candidate's tests
/// @param ownTestsStarter that file's initial contents
/// @param question the file that Onsite generates to answer a question
public record TestConventions(
        Language language, String runner, String entry, String ownTests, String ownTestsStarter, String question) {
    private static final Pattern TEST = Pattern.compile("(?m)^\\s*(?:Check\\.|@)?test\\(\\s*\"([^\"\\\\]+)\"");
    private static final Pattern ASSERTION =
            Pattern.compile("\\b(?:(?:equal|that|fails|quick|panic)\\(|(?:assert|raise|throw)\\b)");

    public static TestConventions of(Language language) {
        return switch (language) {
            case JAVA ->
                new TestConventions(language, "Check.java", "Check", "MyTests.java", """
                            import java.time.*;
                            import java.util.*;

                            final class MyTests {
                                public static void main(String[] args) {
                                    // Your tests go here.
                                }
                            }
                            """, "OnsiteQuestion.java");
            case PYTHON ->
                new TestConventions(language, "check.py", "check.py", "my_tests.py", """
                            from check import equal, fails, quick, test, that, together

                            # Your tests go here.
                            """, "onsite_question.py");
            case GO -> new TestConventions(language, "check.go", "check.go", "my_tests.go", """
                            package main

                            func init() {
                            \t// Your tests go here.
                            }
                            """, "onsite_question.go");
            default -> throw language.notCore();
        };
    }

    String runnerSource() {
        return TextResource.read(TestConventions.class, language.id() + ".txt");
    }

    /// The names of the tests in a file, in order.
    static List<String> tests(String source) {
        return TEST.matcher(source).results().map(found -> found.group(1)).toList();
    }

    /// Whether a test of a file has an assertion before the next test begins.
    public static boolean checksSomething(String source, String test) {
        return Stream.of(source.split("(?=" + TEST.pattern() + ")"))
                .anyMatch(part -> part.contains(test)
                        && ASSERTION.matcher(part.replace(test, "")).find());
    }

    /// Generates a file with one test, called `question`, whose message is the code's return value.
    ///
    /// @param fixtures the names of the test support files
    String asking(String code, Collection<String> fixtures) {
        return switch (language) {
            case JAVA -> """
                    import java.time.*;
                    import java.util.*;
                    final class OnsiteQuestion {
                        public static void main(String[] args) {
                            Check.answer("question", () -> {
                    %s
                            });
                        }
                    }
                    """.formatted(code);
            case PYTHON ->
                fixtures.stream()
                                .filter(name -> name.endsWith(".py"))
                                .map(name -> "from " + name.replace(".py", "") + " import *\n")
                                .collect(Collectors.joining())
                        + "import check\ndef _question():\n"
                        + code.indent(4)
                        + "check.answer('question', _question)\n";
            case GO -> """
                    package main
                    import ("fmt"; "time")
                    var _, _ = fmt.Sprint, time.Second
                    func init() {
                    checkAnswer("question", func() any {
                    %s
                    })
                    }
                    """.formatted(code);
            default -> throw language.notCore();
        };
    }
}
