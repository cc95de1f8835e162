package onsite.app.study.plan;

import static onsite.app.Ran.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import biweekly.Biweekly;
import biweekly.ICalendar;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import onsite.app.Ran;
import onsite.app.TestContent;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Store;
import onsite.app.platform.text.Terminal;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import onsite.exercise.text.HumanFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// `plan` and `today` with captured streams, and a clock that stands.
@Timeout(120)
@Tag("slow")
class PlanCommandTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /// It is the 2nd of March everywhere.
    private static final Clock NOON = Clock.fixed(
            LocalDateTime.parse("2026-03-02T11:00")
                    .atZone(ZoneId.systemDefault())
                    .toInstant(),
            ZoneOffset.UTC);

    @TempDir
    private Path directory;

    private Ran run(String... words) {
        return Ran.of(Map.of("ONSITE_HOME", directory.toString()), directory, TestContent.FEW, NOON, port -> 0, words);
    }

    private static void assertFitsTheTerminal(Ran ran) {
        assertThat(ran.exit()).as(ran.err()).isZero();
        assertThat(ran.out().lines()).allMatch(line -> line.length() <= Terminal.WIDTH);
    }

    private JsonNode plan(String... more) throws Exception {
        String[] words = new String[more.length + 2];
        words[0] = "plan";
        words[1] = "--json";
        System.arraycopy(more, 0, words, 2, more.length);
        Ran ran = run(words);
        assertThat(ran.exit()).as(ran.err()).isZero();
        return JSON.readTree(ran.out());
    }

    private void assertAddsUp(JsonNode plan, int days, int minutes) {
        assertThat(plan.get("days")).hasSize(days);
        int all = 0;
        Set<String> fresh = new HashSet<>();
        for (JsonNode day : plan.get("days")) {
            int sum = 0;
            for (JsonNode session : day.get("sessions")) {
                sum += session.get("minutes").intValue();
                if (session.get("kind").textValue().equals("new")) {
                    assertThat(fresh.add(session.get("items").get(0).textValue()))
                            .isTrue();
                }
            }
            // This catalog is too small to fill every day.
            assertThat(sum).isBetween(1, minutes);
            assertThat(day.get("minutes").intValue()).isEqualTo(sum);
            all += sum;
        }
        assertThat(plan.get("minutesADay").intValue()).isEqualTo(minutes);
        assertThat(plan.get("minutes").intValue()).isEqualTo(all);
    }

    @Tag("long")
    @Test
    void twelveWeeksOfThreeHoursAddUp() throws Exception {
        JsonNode plan = plan("--date", "2026-05-25", "--hours", "3");

        assertAddsUp(plan, 84, 180);
    }

    @Test
    void nineDaysOfOneHourAddUp() throws Exception {
        assertAddsUp(plan("--date", "2026-03-11", "--hours", "1"), 9, 60);
    }

    @Tag("long")
    @Test
    void daysOffHaveNoWork() throws Exception {
        JsonNode plan = plan(
                "--date",
                "2026-03-30",
                "--hours",
                "1.5",
                "--days-off",
                "sat,Sunday,2026-03-04",
                "--company",
                "Uber",
                "--level",
                "staff",
                "--known",
                "arrays,hashing");

        assertAddsUp(plan, 19, 90);
        for (JsonNode day : plan.get("days")) {
            LocalDate date = LocalDate.parse(day.get("date").textValue());
            assertThat(date.getDayOfWeek().getValue()).isLessThan(6);
            assertThat(date).isNotEqualTo(LocalDate.of(2026, 3, 4));
        }
        assertThat(plan.get("company").textValue()).isEqualTo("uber");
    }

    @Tag("long")
    @Test
    void theTextFitsTheTerminal() {
        Ran ran = run("plan", "--date", "2026-05-25", "--hours", "3");

        assertFitsTheTerminal(ran);
        assertThat(ran.out())
                .startsWith("84 study days of 3 hours until your interview on 2026-05-25")
                .contains("Foundations", "Intermediate", "Advanced", "Mocks", "Mon, Mar 2");
    }

    @Tag("long")
    @Test
    void theCalendarHasEveryDayAndTheInterview() throws Exception {
        Path file = directory.resolve("plan.ics");

        Ran ran = run("plan", "--date", "2026-03-11", "--hours", "1", "--ics", file.toString());

        assertThat(ran.exit()).as(ran.err()).isZero();
        ICalendar calendar = Biweekly.parse(Files.readString(file)).first();
        assertThat(calendar.getEvents()).hasSize(10);
        assertThat(Files.readString(file))
                .contains("UID:onsite-study-2026-03-02", "DTSTART;VALUE=DATE:20260302")
                .contains("UID:onsite-interview-2026-03-11");
    }

    @Test
    void refusesWhatLeavesNoPlan() {
        String[][] cases = {
            {"2026-03-01", "3", "Your interview was on 2026-03-01"},
            {"2026-03-02", "3", "Your interview is today"},
            {"someday", "3", "\"someday\" isn't a date"},
            {"2026-05-25", "0", "isn't enough for a plan"},
            {"2026-05-25", "-1", "isn't a length of time"},
            {"2026-05-25", "", "How many hours a day"},
            {"2026-05-25", "0.1", "isn't enough for a problem"},
            {"2026-05-25", "25", "A day has 24 hours"},
            {"2026-05-25", "1e300", "isn't a length of time"},
            {"2026-05-25", "three", "\"three\" isn't a length of time"},
            {"2026-05-25", "NaN", "\"NaN\" isn't a length of time"},
            {"2029-12-31", "3", "more than two years away"},
        };
        for (String[] given : cases) {
            assertRefused(run("plan", "--date", given[0], "--hours", given[1]), given[2]);
        }
        String[][] options = {
            {"--company", "acme", "There's no company called 'acme'. Choose one of airbnb, amazon"},
            {"--company", "gogle", "did you mean google?"},
            {"--list", "top-3", "no list called 'top-3'"},
            {"--kind", "tiny", "'tiny' isn't a kind of company"},
            {"--weeks", "3", "not both"},
            {"--languages", "cobol", "'cobol' isn't a language"},
            {"--level", "emperor", "'emperor' isn't a level"},
            {"--known", "knitting", "There's no topic called 'knitting'. Use arrays"},
            {"--days-off", "someday", "'someday' isn't a day of the week"},
            {"--days-off", "mon,tue,wed,thu,fri,sat,sun", "Every day until 2026-05-25 is a day off"},
            {"--ics", "/no/such/folder/plan.ics", "can't be written"},
        };
        for (String[] given : options) {
            assertRefused(run("plan", "--date", "2026-05-25", "--hours", "3", given[0], given[1]), given[2]);
        }
    }

    private void keep(LocalDate date, int minutes) {
        try (Store store = Store.open(directory.resolve("onsite.db"))) {
            store.journal()
                    .entries(StoredInterviewTarget.KIND)
                    .put(
                            new StoredInterviewTarget(
                                    Optional.of(new Slug("google")),
                                    Level.STAFF,
                                    date,
                                    minutes,
                                    new TreeSet<>(Set.of(DayOfWeek.SUNDAY)),
                                    new TreeSet<>(),
                                    new TreeSet<>(Set.of(Language.GO)),
                                    new TreeSet<>(),
                                    LocalDate.of(2026, 3, 2),
                                    NOON.instant(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    List.of(),
                                    Optional.empty()),
                            NOON.instant());
        }
    }

    @Tag("long")
    @Test
    void withoutOptionsItPlansForTheTargetThatIsKept() throws Exception {
        assertRefused(run("plan"), "When is your interview?");
        assertRefused(run("today"), "You haven't set a target yet");
        keep(LocalDate.of(2026, 3, 16), 120);

        JsonNode plan = plan();

        assertThat(plan.get("days")).hasSize(12);
        assertThat(plan.get("minutesADay").intValue()).isEqualTo(120);
        assertAddsUp(plan("--hours", "2"), 12, 120);
        assertThat(plan.get("company").textValue()).isEqualTo("google");
        assertThat(plan.get("level").textValue()).isEqualTo("staff");
        assertAddsUp(plan("--hours", "1"), 12, 60);
    }

    @Tag("long")
    @Test
    void todayIsTheFirstDayOfThePlan() throws Exception {
        keep(LocalDate.of(2026, 3, 16), 120);

        JsonNode today = JSON.readTree(run("today", "--json").out());

        assertThat(today.get("sessions")).isEqualTo(plan().get("days").get(0).get("sessions"));
        int listed = today.get("sessions").findValues("minutes").stream()
                .mapToInt(JsonNode::intValue)
                .sum();
        assertThat(today.get("minutes").intValue()).isEqualTo(listed);
        assertThat(today.get("off").booleanValue()).isFalse();
        Ran text = run("today");
        assertFitsTheTerminal(text);
        assertThat(text.out())
                .startsWith("14 days until your interview")
                .contains("Mon, Mar 2", "Today's list: " + HumanFormat.minutes(listed));
    }

    @Tag("long")
    @Test
    void targetThatIsOverIsSaidToBe() {
        keep(LocalDate.of(2026, 3, 1), 120);

        assertRefused(run("plan"), "Your interview was on");
        assertRefused(run("today"), "Your interview was on");
    }

    @Tag("long")
    @Test
    void weeksAreCountedFromToday() throws Exception {
        assertAddsUp(plan("--weeks", "12", "--hours", "3", "--kind", "startup"), 84, 180);
    }

    @Tag("long")
    @Test
    void cardsOfOtherLanguagesAreLeftOut() throws Exception {
        String plan =
                plan("--weeks", "12", "--hours", "3", "--languages", "java").toString();

        assertThat(plan).contains("card:java-").doesNotContain("card:python-", "card:go-");
    }

    @Tag("long")
    @Test
    void calendarGoesToTheStandardOutputToo() throws Exception {
        Ran ran = run("plan", "--weeks", "1", "--hours", "1", "--ics", "-");

        assertThat(Biweekly.parse(ran.out()).first().getEvents()).hasSize(8);
    }

    @Tag("long")
    @Test
    void datesAndHoursAreReadAsPeopleTypeThem() throws Exception {
        assertThat(plan("--date", "Mar 11", "--hours", "1h 30", "--days-off", "Mar 4, 2026, 5 March"))
                .isEqualTo(plan("--date", "2026-03-11", "--hours", "1.5", "--days-off", "2026-03-04,2026-03-05"));
        assertRefused(run("plan", "--date", "04/05/2026", "--hours", "2"), "2026-04-05");
    }

    @Test
    void aStageNarrowsThePlanToItsRounds() throws Exception {
        JsonNode screen = plan("--stage", "screen", "--weeks", "1", "--hours", "2");

        assertThat(screen.findValuesAsText("round")).contains("coding").doesNotContain("design", "behavioral");
        assertThat(run("plan", "--stage", "final", "--weeks", "1", "--hours", "2")
                        .err())
                .contains("isn't a stage. Use assessment, screen or onsite.");
    }
}
