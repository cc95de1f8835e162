package onsite.incident.drill;

import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.catalog.yaml.YamlValue;
import onsite.exercise.Difficulty;
import onsite.exercise.Slug;

/// Reads one `drill.yaml`. The README of `content/incidents` describes its keys.
final class DrillFile {
    private static final int SECONDS_MAX = 600;
    private static final Set<ActionType> SETUP = EnumSet.of(
            ActionType.SET, ActionType.SWITCH_ON, ActionType.SWITCH_OFF, ActionType.ADD_SERVER, ActionType.RUN);

    private record DrillYaml(
            String name,
            Difficulty difficulty,
            int minutes,
            List<String> topics,
            String question,
            LocalTime clock,
            String handover,
            Rule alert,
            Optional<Duration> period,
            List<OperatorAction> setup,
            List<YamlValue> world,
            List<Changed> changes,
            List<Seen> signals,
            List<Tried> actions,
            RootCause cause,
            List<Drill.FollowUp> followUps,
            Drill.Postmortem postmortem) {}

    private record Percent(int value) {}

    private record Rule(UserJourney of, Percent bad, Duration window) {}

    private record Changed(
            Optional<String> release,
            Optional<OperatorAction> setting,
            Optional<String> ago,
            String by,
            String what,
            Optional<String> file,
            List<ReleasePatch> edits,
            Optional<String> migration) {}

    private record Seen(
            String id,
            boolean decides,
            List<YamlValue> when,
            List<String> asks,
            String says,
            Optional<String> misleads,
            Optional<String> but) {}

    private record Tried(
            OperatorAction action, Optional<String> like, ActionEffect effect, Optional<String> damage, String says) {}

    private final YamlBinder binder;
    private final YamlLocations lines;
    private boolean isWrong;

    DrillFile(ErrorSink mistakes) {
        binder = new YamlBinder((line, sentence) -> {
                    isWrong = true;
                    mistakes.at(line, sentence.replaceFirst("\\.$", ""));
                })
                .lenient("a drill")
                .key("window", "for")
                .key("action", "do")
                .defaultValue("setup", List.of())
                .defaultValue("edits", List.of())
                .defaultValue("when", List.of())
                .defaultValue("decides", false)
                .range("minutes", 5, 45)
                .parser(OperatorAction.class, OperatorAction::parse)
                .parser(Percent.class, text -> new Percent(DrillValueParser.number(text, "%", 100)))
                .parser(Duration.class, text -> Duration.ofSeconds(seconds(text)))
                .parser(LocalTime.class, DrillFile::clock);
        lines = binder.lines();
    }

    static int seconds(String text) {
        return DrillValueParser.number(text, "s", SECONDS_MAX);
    }

    private static LocalTime clock(String text) {
        if (!text.matches("([01]\\d|2[0-3]):[0-5]\\d")) {
            throw new IllegalArgumentException("write a time such as 14:58, not " + ErrorText.quoted(text));
        }
        return LocalTime.parse(text);
    }

    Optional<Drill> read(Slug slug, String text) {
        Optional<Drill> drill = binder.read(text, DrillYaml.class).map(whole -> drill(slug, whole));
        return isWrong ? Optional.empty() : drill;
    }

    private Drill drill(Slug slug, DrillYaml whole) {
        Rule rule = whole.alert();
        var scenario = new ShopScenario(
                whole.clock(),
                new AlertRule(rule.of(), rule.bad().value(), (int) rule.window().toSeconds()),
                whole.setup(),
                whole.world().stream()
                        .flatMap(each -> DrillEventAndClueParser.event(each).stream())
                        .sorted(Comparator.comparingInt(ScriptedEvent::at))
                        .toList(),
                changes(whole.changes()));
        var drill = new Drill(
                slug,
                whole.name(),
                whole.difficulty(),
                whole.minutes(),
                whole.topics(),
                whole.question(),
                whole.handover(),
                scenario,
                (int) whole.period().orElse(Duration.ZERO).toSeconds(),
                whole.signals().stream().map(this::signal).toList(),
                whole.actions().stream().map(this::remedy).toList(),
                whole.cause(),
                whole.followUps(),
                whole.postmortem(),
                lines.of(rule).line());
        if (!isWrong) {
            check(drill, whole);
        }
        return drill;
    }

    private void check(Drill drill, DrillYaml whole) {
        AlertRule alert = drill.scenario().alert();
        if (alert.percent() == 0 || alert.seconds() < 5 || alert.seconds() > 30) {
            lines.of(whole, "alert").mistake("an alert needs a share above zero, for 5s to 30s");
        }
        RootCause cause = drill.cause();
        lines.requireKnown(
                cause,
                "since",
                cause.since(),
                drill.sinceChoices().stream().map(RootCause.Choice::id).toList(),
                "change or trigger");
        if (cause.where().isEmpty() || cause.what().isEmpty() || cause.since().isEmpty()) {
            lines.of(cause).mistake("a cause needs at least one answer each for where, what and since");
        }
        if (!drill.scenario().before().stream().allMatch(action -> SETUP.contains(action.verb()))) {
            lines.of(whole, "setup").mistake("before the shift, you can only set, switch, add a server, or run SQL");
        }
        if (drill.signals().stream().noneMatch(IncidentSignal::decides)) {
            lines.of(whole, "signals").mistake("no signal points to the cause: add decides: true to one");
        }
        if (drill.remedies().stream().noneMatch(each -> each.effect() == ActionEffect.FIXES)) {
            lines.of(whole, "actions").mistake("nothing removes the cause: add an action with effect: fixes");
        }
    }

    /// Parses the changes oldest first, checking each against the earlier ones, so that an error is reported on its
    /// own line.
    private List<ChangeLogEntry> changes(List<Changed> written) {
        var changes = new ArrayList<ChangeLogEntry>();
        for (Changed each : written.reversed()) {
            lines.of(each).built(() -> change(each, changes)).ifPresent(changes::addFirst);
        }
        return changes;
    }

    private ChangeLogEntry change(Changed written, List<ChangeLogEntry> earlier) {
        if (written.release().isPresent() == written.setting().isPresent()) {
            throw new IllegalArgumentException("a change is either a release or a setting: write one of the two");
        }
        if (written.ago().isEmpty() && written.release().isEmpty()) {
            throw new IllegalArgumentException("ago is missing: write ago: 3 days");
        }
        var change = new ChangeLogEntry(
                written.release().map(name -> release(name, written)),
                written.setting(),
                written.ago(),
                written.by(),
                written.what(),
                lines.of(written).line());
        change.release().ifPresent(release -> {
            var releases = new ReleaseSources(
                    Stream.concat(Stream.of(change), earlier.stream()).toList());
            int next = releases.newest(release.service());
            if (release.number() != next) {
                throw new IllegalArgumentException(
                        "releases are numbered without gaps, the newest first: this one is " + next);
            }
            var _ = releases.source(release.service(), next, release.file());
        });
        return change;
    }

    private static ChangeLogEntry.Release release(String name, Changed written) {
        if (!name.matches("[a-z]+ [1-9]\\d{0,3}") || written.edits().isEmpty()) {
            throw new IllegalArgumentException("a release has a name such as orders 42, a file, and edits");
        }
        if (written.migration().isPresent() && written.ago().isEmpty()) {
            throw new IllegalArgumentException("only a release that is out can have a migration: add ago");
        }
        String file = written.file().orElse("");
        if (!ReleaseSources.FILES.contains(file)) {
            throw DrillValueParser.unknown(file, "file", ReleaseSources.FILES);
        }
        String[] words = name.split(" ", -1);
        return new ChangeLogEntry.Release(
                ShopService.of(words[0]), Integer.parseInt(words[1]), file, written.edits(), written.migration());
    }

    private IncidentSignal signal(Seen seen) {
        YamlValue at = lines.of(seen);
        if (seen.decides() && seen.when().isEmpty()) {
            at.mistake("nobody could pin this signal: add when, such as {log: Connection refused}");
        }
        if (seen.misleads().isPresent() != seen.but().isPresent()) {
            at.mistake("misleads and but belong together: write both or neither");
        }
        return new IncidentSignal(
                seen.id(),
                seen.decides(),
                seen.when().stream()
                        .flatMap(each -> DrillEventAndClueParser.clue(each).stream())
                        .toList(),
                seen.asks().stream().findFirst().orElse(""),
                seen.says(),
                seen.misleads(),
                seen.but(),
                at.line());
    }

    private AuthoredActionOutcome remedy(Tried tried) {
        var _ = lines.of(tried, "like").built(() -> Pattern.compile(tried.like().orElse("")));
        return new AuthoredActionOutcome(
                tried.action(),
                tried.like(),
                tried.effect(),
                tried.damage().or(tried.action()::damage),
                tried.says(),
                lines.of(tried).line());
    }
}
