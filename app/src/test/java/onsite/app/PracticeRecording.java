package onsite.app;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.regex.Pattern;
import onsite.exercise.Language;

/// Makes the [RecordedPractice]: practices for nine days on a real server, whose clock it sets.
///
/// Run it by hand, in the folder `app`. With the word `answers` it keeps the practice, and only
/// records what this version answers now.
final class PracticeRecording {
    private final RecordedCandidate.MovedClock clock;
    private final RecordedCandidate candidate;
    private final List<String> rounds = new ArrayList<>();

    private PracticeRecording(RecordedCandidate.MovedClock clock, String address) {
        this.clock = clock;
        this.candidate = new RecordedCandidate(clock, address);
    }

    public static void main(String[] words) throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone(RecordedPractice.ZONE));
        Path temp = Files.createTempDirectory("practice-recording");
        if (!List.of(words).contains("answers")) {
            record(temp);
        }
        Path home = Files.createDirectory(temp.resolve("answering"));
        RecordedPractice.unpack("onsite.db.gz", home.resolve("onsite.db"));
        RecordedPractice.answer(home, RecordedPractice.ANSWERS);
        System.exit(0);
    }

    private static void record(Path temp) throws Exception {
        Path home = Files.createDirectory(temp.resolve("practicing"));
        var clock = new RecordedCandidate.MovedClock();
        clock.set("2026-11-02T18:00:00Z");
        var context = RecordedPractice.surroundings(home, clock, System.out);
        try (Server server = Server.start(context, 0)) {
            var recording = new PracticeRecording(clock, server.address());
            recording.firstDays();
            recording.mockInterview();
            recording.lastDays();
            recording.importFromAnotherMachine(home);
            Files.write(RecordedPractice.ADDRESSES, recording.addresses());
        }
        Path database = temp.resolve("onsite.db");
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("onsite.db"));
                var statement = connection.createStatement()) {
            statement.execute("vacuum into '" + database + "'");
        }
        RecordedPractice.pack(database, RecordedPractice.FOLDER.resolve("onsite.db.gz"));
        Path export = temp.resolve("export.json");
        Files.writeString(export, RecordedPractice.run(home, "export", "-"));
        RecordedPractice.pack(export, RecordedPractice.FOLDER.resolve("export.json.gz"));
    }

    /// Monday to Thursday: a target, cards, and problems with most verdicts.
    private void firstDays() throws Exception {
        candidate.send(
                "/plan",
                Map.of(
                        "company", "meta",
                        "level", "senior",
                        "date", "2026-12-14",
                        "hours", "2",
                        "off", "THURSDAY",
                        "dates-off", "2026-11-26",
                        "language", "python",
                        "known", "arrays"));
        candidate.review(3, 3, 1, 4, 2, 3);
        candidate.type("two-sum", Language.PYTHON, "seen = {}", ApiClient.SOLUTION);
        candidate.submit("two-sum", "wrong_answer/loses_duplicates.go", 9, "WA");
        candidate.send("/problems/two-sum/clarifications/0", Map.of());
        candidate.send("/problems/two-sum/hints/0", Map.of());
        candidate.submitStating("n", "two-sum", "accepted/solution.py", 8);

        clock.set("2026-11-03T18:30:00Z");
        candidate.review(3, 3, 2, 3, 3, 1, 4);
        candidate.submit("climbing-stairs", "time_limit_exceeded/plain_recursion.py", 12, "TLE");
        candidate.submitStating("n^2", "climbing-stairs", "accepted/solution.py", 15);
        candidate.submit("single-number", "accepted/solution.go", 6, "AC");
        candidate.send("/applications", Map.of("company", "Acme"));

        clock.set("2026-11-04T19:00:00Z");
        candidate.run("kth-largest", "accepted/Solution.java", "");
        candidate.run("kth-largest", "accepted/Solution.java", "nums = [5,5,1]\nk = 2");
        candidate.submit(
                RecordedCandidate.code("kth-largest", "accepted/Solution.java").put("source", "class {"), 3, "CE");
        String solved = candidate.submit("kth-largest", "accepted/Solution.java", 20, "AC");
        candidate.send("/submissions/" + solved + "/rating", Map.of("rating", "1"));
        candidate.send("/submissions/" + solved + "/rating", Map.of("rating", "2"));
        questions();
    }

    /// Questions and exercises that nothing judges.
    private void questions() throws Exception {
        done("/questions/lost-increments", 0, 3, 25);
        done("/questions/deadlock-conditions", 0, 1, 15);
        candidate.send("/questions/deadlock-conditions/undo", Map.of());
        for (String name : List.of("Maze", "Typed by mistake")) {
            candidate.send(
                    "/plan/exercises",
                    Map.of(
                            "name", name,
                            "link", "https://example.com/maze",
                            "topic", "heaps",
                            "difficulty", "medium",
                            "minutes", "40"));
        }
        List<String> removable = found("/plan/exercises/([0-9a-z]+)/remove", "/plan");
        done("/own/" + removable.getFirst(), 0, 2, 50);
        candidate.send("/plan/exercises/" + removable.getLast() + "/remove", Map.of());
    }

    private void done(String exercise, int times, int rating, int minutes) throws Exception {
        clock.pass(Duration.ofMinutes(minutes));
        candidate.send(
                exercise + "/done",
                Map.of(
                        "times", String.valueOf(times),
                        "rating", String.valueOf(rating),
                        "minutes", String.valueOf(minutes)));
    }

    private String begin(String path) throws Exception {
        String round = candidate.send(path, Map.of());
        rounds.add(round);
        return round;
    }

    /// Friday and Saturday: two finished rounds, and one that isn't over.
    private void mockInterview() throws Exception {
        clock.set("2026-11-06T17:00:00Z");
        String loop = candidate.send("/mocks", Map.of("company", "meta", "level", "senior", "seed", "7"));

        String first = begin(loop + "/rounds/1");
        candidate.send(first + "/hint", Map.of("item", "0"));
        candidate.solve(first, 0, "accepted/solution.py");
        candidate.send(first + "/pause", Map.of());
        clock.pass(Duration.ofMinutes(11));
        candidate.send(first + "/resume", Map.of());
        candidate.solve(first, 1, "accepted/Solution.java");
        candidate.send(first + "/item", Map.of("item", "2"));
        candidate.send(first + "/notes", Map.of("item", "2", "text", "The outage in May"));
        clock.pass(Duration.ofMinutes(5));
        candidate.send(first + "/end", Map.of());

        clock.set("2026-11-07T10:00:00Z");
        String second = begin(loop + "/rounds/2");
        candidate.send(second + "/hint", Map.of("item", "0"));
        candidate.solve(second, 0, "accepted/solution.go");
        candidate.send(second + "/end", Map.of());

        String third = begin(loop + "/rounds/3");
        clock.pass(Duration.ofMinutes(6));
        candidate.send(third + "/pause", Map.of());
    }

    /// Sunday to Tuesday.
    private void lastDays() throws Exception {
        clock.set("2026-11-08T11:00:00Z");
        candidate.review(3, 3, 3, 1);
        candidate.send("/review/undo", Map.of());
        candidate.review(2, 4, 3);
        String interview = begin("/interview/two-sum");
        clock.pass(Duration.ofMinutes(20));
        candidate.send(interview + "/end", Map.of());
        candidate.send("/day/wins", Map.of("text", "Cut the build from 20 minutes to 6"));
        candidate.send("/day/wins", Map.of("text", "Not a win"));
        String struck = found("/day/wins/([0-9a-z]+)/strike", "/day").getFirst();
        candidate.send("/day/wins/" + struck + "/strike", Map.of());

        clock.set("2026-11-09T20:00:00Z");
        candidate.send("/problems/merge-intervals/editorial", Map.of());
        candidate.submit("merge-intervals", "wrong_answer/SortsByEnd.java", 20, "WA");
        candidate.submit("merge-intervals", "accepted/Solution.java", 10, "AC");
        done("/questions/lost-increments", 1, 4, 15);
        String application =
                found("/applications/([0-9a-z]{26})", "/applications").getFirst();
        candidate.send("/applications/" + application + "/move", Map.of("to", "screen"));
        candidate.send("/applications", Map.of("company", "Initech"));
        // Handed in before midnight, and judged after it.
        clock.set("2026-11-09T23:59:59.950Z");
        candidate.submit("subarray-sum", "wrong_answer/totals_in_a_set.py", 0, "WA");

        clock.set("2026-11-10T18:00:00Z");
        candidate.review(3, 3, 4, 3, 2);
        candidate.submit("two-sum", "accepted/Solution.java", 7, "AC");
        candidate.submit(
                RecordedCandidate.code("single-number", "accepted/solution.py")
                        .put(
                                "source",
                                "class Solution:\n    def single_number(self, nums):\n        return nums[len(nums)]\n"),
                5,
                "RTE");
        candidate.send(
                "/plan",
                Map.of(
                        "company", "meta",
                        "level", "staff",
                        "date", "2026-12-14",
                        "hours", "1.5",
                        "language", "java"));
    }

    /// Adds a submission that nobody judged.
    private void importFromAnotherMachine(Path home) throws IOException {
        Path export = home.resolveSibling("another.json");
        Files.writeString(export, """
                {"format": "onsite-export", "version": 1, "at": "2026-11-10T12:00:00Z",
                 "submissions": [{
                   "id": "01kbn2c0e0000000000000000a", "problem": "range-sums", "language": "python",
                   "at": "2026-11-10T11:00:00Z", "scope": "all",
                   "files": {"solution.py": "class RangeSums: pass"}}],
                 "interview": [], "drafts": []}
                """);
        RecordedPractice.run(home, "import", export.toString());
    }

    private List<String> found(String pattern, String page) throws Exception {
        return Pattern.compile(pattern)
                .matcher(candidate.get(page))
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    /// Everything that shows what the candidate did.
    private Set<String> addresses() throws Exception {
        Set<String> addresses = new LinkedHashSet<>(List.of(
                "/today",
                "/plan",
                "/progress",
                "/review",
                "/problems",
                "/roadmap",
                "/questions",
                "/questions/lost-increments",
                "/applications",
                "/day",
                "/interview/two-sum",
                "/problems/two-sum/submissions",
                "/submissions",
                "/mocks"));
        addresses.addAll(found("\"(/own/[0-9a-z]+)\"", "/plan"));
        addresses.addAll(found("\"(/submissions/[0-9a-z]{26})\"", "/submissions"));
        addresses.addAll(found("\"(/mocks/[0-9a-z]{26})\"", "/mocks"));
        addresses.addAll(rounds);
        addresses.add("/api/v1/drafts/two-sum/python");
        addresses.add("/api/v1/drafts/two-sum/python/earlier");
        return addresses;
    }
}
