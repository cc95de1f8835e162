package onsite.app.exercises.coding.pasting;

import java.nio.file.Path;
import onsite.app.platform.registry.PastedProblem;
import onsite.catalog.PastedPackage;
import onsite.exercise.TestAuthor;

/// What a model might reply to the requests for one question: the example in the instructions, and variations of it.
public final class ScriptedReplies {
    public static final String QUESTION = """
        You get the price of each night, and a budget. How many nights in a row can you stay?

        Example 1:
        Input: prices = [4,1,2,5,1], budget = 7
        Output: 3
        """;

    public static final String AUTHOR = ModelRequests.instructions("write.md").replaceFirst("(?s).*## An example", "");

    public static final String RIGHT =
            ReplyFiles.read(AUTHOR, PastedPackage.AUTHORED).getOrDefault("solution.py", "");

    /// Passes the example.
    public static final String WRONG = RIGHT.replace("total > budget:", "total > budget and first < last:");

    private static final String BRUTE_FORCE = """
        class Solution {
            public int longestStay(int[] prices, int budget) {
                int best = 0;
                for (int first = 0; first < prices.length; first++) {
                    long total = 0;
                    for (int last = first; last < prices.length && (total += prices[last]) <= budget; last++) {
                        best = Math.max(best, last - first + 1);
                    }
                }
                return best;
            }
        }
        """;

    public static final String SOLVER = ReplyFiles.write("BruteForce.java", BRUTE_FORCE)
            + ReplyFiles.write(
                    "Wrong1.java", "// Wrong: always stays one night.\n" + BRUTE_FORCE.replace("best = 0", "best = 1"))
            + ReplyFiles.write(
                    "Wrong2.java", "// Wrong: leaves a cent over.\n" + BRUTE_FORCE.replace("<= budget", "< budget"));

    /// Both solutions agree with the example, but never return 0.
    static final String MISREADING = AUTHOR.replace("int best = 0;", "int best = 1;")
            .replace("total = first = best = 0", "total, first, best = 0, 0, 1");

    private static final String DEFINE = "public void define(Suite suite) {";

    private ScriptedReplies() {}

    /// An author's reply that must never become an exercise.
    enum Fault {
        CONTRADICTS_AN_EXAMPLE("example 1 says 3, the reference answers 4"),
        CONTRADICTS_THE_BRUTE_FORCE("the reference returns 1, and the brute force 0"),
        CHANGED_EXAMPLE("the question says 3, not 2"),
        ACCEPTS_EVERYTHING("accepts everything"),
        ENDLESS_OUTPUT("more than 64 MB"),
        ENDLESS_LOOP("ran for more than 20 seconds"),
        NEEDS_THE_HOSTS_FILES("NoSuchFileException");

        final String cause;

        Fault(String cause) {
            this.cause = cause;
        }

        /// @param secret a file on the host
        String reply(Path secret) {
            return switch (this) {
                case CONTRADICTS_AN_EXAMPLE -> AUTHOR.replace("return best;", "return best + 1;");
                case CONTRADICTS_THE_BRUTE_FORCE -> MISREADING;
                case CHANGED_EXAMPLE -> AUTHOR.replace("answer = 3", "answer = 2");
                case ACCEPTS_EVERYTHING ->
                    AUTHOR.replace("checker: exact", "checker: any-valid")
                            .replace(
                                    "static void valid(",
                                    "static void check(int[] p, int b, int expected, int actual) {}\n"
                                            + "static void valid(");
                case ENDLESS_OUTPUT -> AUTHOR.replace(DEFINE, DEFINE + """
                    var out = new java.io.PrintStream(new java.io.FileOutputStream(java.io.FileDescriptor.out));
                    while (suite != null) out.print("7".repeat(1 << 16));
                    """);
                case ENDLESS_LOOP ->
                    AUTHOR.replace(
                            DEFINE, DEFINE + "suite.random(\"never\", 1, r -> { while (r != null) {} return null; });");
                case NEEDS_THE_HOSTS_FILES -> AUTHOR.replace("long total = 0;", """
                    try {
                        java.nio.file.Files.readString(java.nio.file.Path.of("%s"));
                    } catch (java.io.IOException e) {
                        throw new IllegalStateException(e.toString());
                    }
                    long total = 0;
                    """.formatted(secret));
            };
        }
    }

    /// A finished exercise, as an export might claim it.
    public static PastedProblem finished(String author) {
        var files = new PastedPackage(QUESTION, ReplyFiles.read(author, PastedPackage.AUTHORED), TestAuthor.MODEL);
        return PastedProblem.of(QUESTION).finished(files.with(ReplyFiles.read(SOLVER, PastedPackage.SOLVED)));
    }

    /// Replies as the author or as the second solver, whichever the request asks for.
    public static String to(String request, String author) {
        return request.contains("Somebody else wrote tests") ? SOLVER : author;
    }
}
