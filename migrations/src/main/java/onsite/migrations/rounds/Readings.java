package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import onsite.exercise.interview.Level;
import onsite.migrations.json.Journal;
import onsite.migrations.json.Json;
import onsite.rubrics.Assessment;
import onsite.rubrics.Reading;
import onsite.rubrics.Rubric;

/// Converts the readings of a candidate's words. Up to format 226, a reading didn't store how it got its vote, and its
/// reader wasn't asked about the stakes of a story or a project.
public final class Readings {
    private Readings() {}

    public static void convert(Journal journal) {
        journal.entries("reading").forEach(entry -> journal.rewrite(entry, Readings::convert));
    }

    private static void convert(ObjectNode json) {
        if (json.hasNonNull("tally")) {
            json.at("/tally/rubrics")
                    .forEach(rubric -> rubric.path("criteria")
                            .forEach(criterion -> ((ObjectNode) criterion)
                                    .put("code", criterion.path("code").asBoolean())));
        } else if (json.hasNonNull("vote")) {
            json.set("tally", tally(Json.read(json, Reading.class)));
        } else {
            json.path("parts").forEach(part -> reopen((ObjectNode) part));
        }
    }

    /// Today's rubric would hold the questions that nobody asked against the answer, so it's read again.
    private static void reopen(ObjectNode part) {
        if (lacksStakes(part.path("findings")::has)) {
            part.putNull("reader").putObject("findings");
        }
    }

    private static boolean lacksStakes(Predicate<String> wasAsked) {
        return wasAsked.test("org") && !wasAsked.test("stakes");
    }

    private static JsonNode tally(Reading reading) {
        List<Assessment> all = reading.parts().stream()
                .map(part -> assessment(part, reading.level()))
                .toList();
        List<Level> levels = all.stream()
                .filter(each -> each.vote().isForHiring() || each.isTrivial())
                .filter(each -> each.counted().stream().anyMatch(Rubric.Criterion::scope))
                .map(Assessment::fits)
                .sorted()
                .toList();
        ObjectNode tally = Json.object();
        ObjectNode rubrics = tally.putObject("rubrics");
        all.forEach(each -> rubrics.set(each.answer().type().id(), Json.write(each.rubric())));
        tally.set("votes", Json.write(all.stream().map(Assessment::vote).toList()));
        return tally.set("fits", Json.write(levels.isEmpty() ? reading.level() : levels.get((levels.size() - 1) / 2)));
    }

    private static Assessment assessment(Reading.Part part, Level level) {
        return lacksStakes(part.findings()::containsKey)
                ? new Assessment(
                        part.whole(),
                        part.findings(),
                        level,
                        rubricOf226(part.answer().type().id()),
                        Optional.empty())
                : new Assessment(part.whole(), part.findings(), level);
    }

    private static Rubric rubricOf226(String type) {
        try (InputStream in = Objects.requireNonNull(Readings.class.getResourceAsStream("rubrics-226.json"))) {
            return Json.read(
                    Json.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                            .path(type),
                    Rubric.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
