package onsite.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import onsite.codebase.Codebase;
import onsite.exercise.Judgement;
import onsite.exercise.JudgingListener;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.integration.IntegrationExercise.Version;
import onsite.integration.IntegrationGrader.Detail;
import onsite.integration.IntegrationGrader.Seeded;
import onsite.integration.scenario.Transcript;
import onsite.runner.ProgramRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/// Judges some of one exercise's programs for its author, and prints what a candidate would see.
/// `content/integration/README.md` lists the properties.
@Tag("benchmark") // so that no part of ./check runs it
@EnabledIfSystemProperty(named = "exercise", matches = ".+")
final class AuthoringTest {
    /// @param rule that it has to break; `*` for any
    private record Expected(String name, Codebase code, List<Seeded> scenarios, String rule) {}

    @Test
    void everyChosenProgramGetsItsVerdict() throws IOException, InterruptedException {
        IntegrationExercise exercise = TestPrograms.exercise(System.getProperty("exercise"));
        Pattern only = Pattern.compile(System.getProperty("only", ""), Pattern.CASE_INSENSITIVE);
        Detail detail = Boolean.getBoolean("shrink") ? Detail.SHRUNK : Detail.PLAIN;
        var surprises = new ArrayList<String>();
        try (ProgramRunner runner = TestPrograms.open()) {
            for (Expected each : programs(exercise)) {
                if (only.matcher(each.name()).find()) {
                    Judgement judged = new IntegrationGrader(exercise, 1, () -> runner)
                            .grade(
                                    TestPrograms.submission(exercise, each.code()),
                                    each.scenarios(),
                                    detail,
                                    JudgingListener.NONE);
                    String story = "=== %s (%s ms)\n%s"
                            .formatted(each.name(), judged.timings().total().toMillis(), TestPrograms.story(judged));
                    System.out.println(story);
                    if (!isExpected(judged, each.rule())) {
                        surprises.add(story);
                    }
                }
            }
        }
        assertThat(surprises).isEmpty();
    }

    private static boolean isExpected(Judgement judged, String rule) {
        return switch (rule) {
            case "" -> judged.verdict() == Verdict.ACCEPTED;
            case "*" -> judged.verdict() == Verdict.WRONG_ANSWER;
            default ->
                IntegrationGrader.transcript(judged)
                        .map(Transcript::rule)
                        .filter(rule::equals)
                        .isPresent();
        };
    }

    private static List<Expected> programs(IntegrationExercise exercise) {
        var all = new ArrayList<Seeded>();
        for (int part = Integer.getInteger("part", exercise.parts().size());
                part >= Integer.getInteger("part", 1);
                part--) {
            for (int seed = 1; seed <= Integer.getInteger("seeds", 2); seed++) {
                all.add(new Seeded(part, seed));
            }
        }
        var programs = new ArrayList<Expected>();
        for (Language language : Language.CORE) {
            programs.add(new Expected("solution." + language.extension(), exercise.solution(language), all, ""));
            programs.add(new Expected(
                    "starter." + language.extension(), exercise.starter(language), List.of(new Seeded(1, 1)), "*"));
        }
        for (Version version : exercise.versions()) {
            List<Seeded> own = version.part() == 0 ? all : IntegrationGrader.scenarios(version.part(), version.part());
            programs.add(new Expected("version.py: " + version.about(), version.program(), own, version.rule()));
        }
        return programs;
    }
}
